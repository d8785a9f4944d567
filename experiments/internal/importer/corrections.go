package importer

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/param"
	"nines/sim/words"
)

// This file applies the corrections, which are the user's overrides from the --with file. decode.Respell reconciles
// keys that have several names. In a param.Value schema, Shorthand is the key that a bare scalar sets, and Named
// marks a map whose keys the user chooses.

// correct returns tree with the user's corrections applied, as a scenario's variant overrides its base. It notes
// anything that they add, because a misspelled name silently creates a new system or call.
func (d *draft) correct(tree *document.Node, o Options) (*document.Node, error) {
	var r document.Reader
	if o.Corrections == nil {
		return tree, nil
	}
	_, changes, err := decode.Respell(tree, o.Registry, r.Entries(o.Corrections)...)
	if r.Add(err); r.Err() != nil {
		return nil, r.Err()
	}
	for i := range changes {
		changes[i] = nestBelowScalar(tree, changes[i])
	}
	corrected := r.Apply(tree, changes...)
	// The schema of a service is enough to expand shorthands: other kinds use the same ones.
	service, link := param.Value{Inner: o.Registry.System(callgraph.Service).New().Params()}, param.Value{Shorthand: "latency"}
	service.Inner[slices.IndexFunc(service.Inner, func(p param.Param) bool { return p.Name == "pools" })].Value.Shorthand = "size" // of each entry
	if now := corrected.Get("links"); now != nil {
		links := param.Value{Inner: []param.Param{{Name: "default", Value: link}, {Name: "internet", Value: link}}}
		corrected = yamledit.With(corrected, []string{"links"}, keepShorthands(tree.Get("links"), now, links))
	}
	for _, e := range tree.Get("systems").Entries {
		name, now := e.Key.Text, yamledit.At(corrected, "systems", e.Key.Text)
		if now != nil && now != e.Value {
			// A call whose probability is corrected loses `when`, which limits it to some code paths.
			now = keepShorthands(e.Value, withoutOverriddenWhen(e.Value, now), service)
			if endpoints := now.Get("endpoints"); endpoints != nil { // move the long endpoints map to the end
				now = yamledit.With(yamledit.With(now, []string{"endpoints"}, nil), []string{"endpoints"}, endpoints)
			}
			corrected = yamledit.With(corrected, []string{"systems", name}, now)
		}
		// `proxy` and `forward` configure a separate load balancer, so drop the guess of client-side balancing.
		if balancer := now.Get("balancer"); d.comments[balancer].guess && (now.Get("proxy") != nil || now.Get("forward") != nil) {
			corrected = yamledit.With(corrected, []string{"systems", name, "balancer"}, nil)
		}
	}
	var added []string
	for _, a := range additions(tree, corrected, nil) {
		if added = append(added, a.path); a.meant != "" {
			added[len(added)-1] += fmt.Sprintf(" (did you mean %q?)", a.meant)
			d.likelyTypos = append(d.likelyTypos, a)
		}
	}
	if added != nil {
		d.note("The corrections add entries that are not in the imported files: %s.", words.List(added, "and"))
	}
	return corrected, r.Err()
}

// markUncorrectedEntries keeps a comment that speaks of each entry of a map, such as a service's guessed calls.
// A correction of one entry replaces the whole map, but says nothing about the others, so each gets the comment.
func (d *draft) markUncorrectedEntries(before, after *document.Node) {
	if before == after || after == nil {
		return
	}
	shared := d.comments[before]
	for _, e := range before.Entries {
		now := after.Get(e.Key.Text)
		if now == e.Value && shared.each != "" && d.comments[now].text == "" {
			d.comments[now] = comment{text: shared.each, guess: shared.guess}
		}
		d.markUncorrectedEntries(e.Value, now)
	}
}

// nestBelowScalar rewrites a change whose dotted path continues below a scalar in tree. For example, if query is
// 5ms, then `query.cancel: true` becomes `query: {cancel: true}`. Other changes are returned as they are.
func nestBelowScalar(tree *document.Node, change document.Entry) document.Entry {
	steps := strings.Split(change.Key.Text, ".")
	for i := len(steps) - 1; i > 0; i-- {
		if n := yamledit.At(tree, steps[:i]...); n != nil && n.Kind == document.Text {
			at := func(text string) *document.Node {
				return &document.Node{Kind: document.Text, Text: text, Pos: change.Key.Pos}
			}
			for _, step := range slices.Backward(steps[i:]) {
				change.Value = &document.Node{Kind: document.Map, Pos: change.Key.Pos, Entries: []document.Entry{{Key: at(step), Value: change.Value}}}
			}
			return document.Entry{Key: at(strings.Join(steps[:i], ".")), Value: change.Value}
		}
	}
	return change
}

// addition is a system, load, endpoint or call that exists only in the corrections, possibly because of a typo.
type addition struct {
	path, meant string         // its dotted path, and a similar existing name or ""
	key         *document.Node // gives the position for an error
}

// additions returns the systems, loads, endpoints and calls that after has and before lacks. path locates both
// subtrees.
func additions(before, after *document.Node, path []string) (added []addition) {
	named := len(path) > 0 && slices.Contains([]string{"systems", "load", "endpoints", "calls"}, path[len(path)-1])
	for _, e := range after.Entries {
		way := append(slices.Clip(path), e.Key.Text)
		if was := before.Get(e.Key.Text); was == nil && named {
			var known []string
			for i := 0; before != nil && i < len(before.Entries); i++ {
				known = append(known, before.Entries[i].Key.Text)
			}
			added = append(added, addition{strings.Join(way, "."), words.Nearest(e.Key.Text, known), e.Key})
		} else if was != e.Value && (path != nil || was != nil) {
			added = append(added, additions(was, e.Value, way)...)
		}
	}
	return added
}

// locateErrors returns the errors of an invalid corrected scenario, positioned where the user can fix them. Likely
// typos come first, followed by the errors in the corrections file. If any error has no position in that file,
// inText is used instead, which has the same errors positioned in the generated scenario.
func (d *draft) locateErrors(tree *document.Node, o Options, inText error) error {
	var r document.Reader
	for _, typo := range d.likelyTypos {
		if typo.key.Pos.Line > 0 {
			r.Errorf(typo.key, "the imported files have no %s; did you mean %q?", typo.path, typo.meant)
		}
	}
	_, err := decode.Tree(o.Name, tree, o.Registry)
	if placed, ok := errors.AsType[*document.Errors](err); !ok || slices.ContainsFunc(placed.List, func(e *document.Error) bool { return e.Line == 0 }) {
		err = inText
	}
	r.Add(err)
	return r.Err()
}

// keepShorthands preserves an imported shorthand value when a correction replaces it with a map, by moving it
// under its full key. For example, `query: {cancel: true}` keeps the time from `query: 5ms`. v is the schema of
// the value.
func keepShorthands(before, after *document.Node, v param.Value) *document.Node {
	if before == nil || before == after || after.Kind != document.Map {
		return after
	}
	kept := *after
	kept.Entries = slices.Clone(after.Entries)
	// v.Instead is a word, such as "off", that stands in place of the whole map.
	wasShorthand := before.Kind == document.Text && before.Text != v.Instead && !v.Named && v.Shorthand != ""
	if wasShorthand && after.Get(v.Shorthand) == nil {
		kept.Entries = slices.Insert(kept.Entries, 0, document.NewEntry(v.Shorthand, before))
		return &kept
	}
	for i, e := range kept.Entries {
		inner := v
		if inner.Named = false; !v.Named {
			j := slices.IndexFunc(v.Inner, func(p param.Param) bool { return p.Name == e.Key.Text })
			if j < 0 {
				continue
			}
			inner = v.Inner[j].Value
		}
		kept.Entries[i].Value = keepShorthands(before.Get(e.Key.Text), e.Value, inner)
	}
	return &kept
}
