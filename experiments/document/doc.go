// Package document reads YAML that anybody may have written, hands it to a
// scenario model as typed values, and says everything that is wrong with it at
// once, each time with the place, the line, a caret and what to do.
//
// # The idea
//
// A YAML library turns a file into Go values and loses where they stood; its
// errors speak of Go types. Here the file becomes a small tree of nodes that
// know their place. A Reader takes values out of it and notes what does not
// fit, so that the program reads straight on and asks once, at the end:
//
//	bytes ──Parse──▶ tree ──overlays──▶ tree ──Reader──▶ model
//	                  │                  ▲                 │
//	                  ▼                  │                 ▼
//	             Print, Hash      variants, --set,    all errors,
//	                                  like            by position
//
// The smallest program:
//
//	parsed, err := document.Parse("cap.yaml", bytes)
//	if err != nil {
//		return err
//	}
//	var r document.Reader
//	f := r.Map(parsed.Root)
//	deadline := r.Duration(f.Need("deadline"))
//	rate := r.Rate(f.Get("open"))
//	f.Done()
//	return r.Err()
//
// which answers a file that holds "deadlin: 5" and "open: 80" with
//
//	cap.yaml:1:1: unknown key "deadlin"; did you mean "deadline"?
//	    deadlin: 5
//	    ^
//	cap.yaml:2:7: 80 has no unit: write 80/s or 80/min
//	    open: 80
//	          ^
//
// # Hostile input
//
// A document may come from anybody. It has at most 4 MiB, and the YAML
// library takes time and memory in proportion to that. What it has read is
// bounded in depth and number (limits.go), because overlays and printing cost
// more. Aliases and merge keys can make a small file large, so the bounds hold
// for what they expand to. Inherit has a bound of its own for the same reason.
//
// # Calls
//
// The library would end lognormal(10ms, 0.4) at the comma. Parse hides the
// marks inside the parentheses of a call from it, one character for one, and
// brings them back in the texts it returns (calls.go).
//
// # Glossary
//
//   - Node: a value (Null, Text, List or Map) with its place. Nodes are never
//     changed; overlays return new trees that share what they left alone.
//   - Overlay: entries whose keys are dotted paths, from a variant, an axis or
//     --set, laid over a tree by Apply.
//   - Scope: what an error is met in when one file is read several times, such
//     as "variant abd".
//   - Canonical text: what Print writes; equal trees give equal bytes.
//
// # Sources
//
// YAML 1.2.2 (https://yaml.org/spec/1.2.2/); overlays follow RFC 7396, JSON
// Merge Patch; suggestions use the optimal string alignment distance (F. J.
// Damerau, A technique for computer detection and correction of spelling
// errors, CACM 7(3), 1964).
package document
