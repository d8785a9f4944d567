package yamltree

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"iter"
	"regexp"

	"go.yaml.in/yaml/v4"
)

// BytesMax is the size of the largest text that callers should parse. Its tree takes many times as much memory.
const BytesMax = 16 << 20

// DepthMax is the deepest nesting that is read.
const DepthMax = 200

// Aliases may expand a text to expansionFactor times its size plus expansionSlack bytes. This heuristic leaves
// room for ordinary anchors, and stops exponential expansion ("billion laughs").
const (
	expansionFactor = 2
	expansionSlack  = 1 << 20
)

var (
	startsJSON = regexp.MustCompile(`^[\s[]*\{\s*"`)
	nextJSON   = regexp.MustCompile(`(\}\s*\n)\{`)
	surrogate  = regexp.MustCompile(`\\u[dD][89a-fA-F]`)
)

// Problem is an error in a text. It never quotes the text, which may contain passwords.
type Problem struct {
	Line int // 0 if it is unknown
	Text string
}

// Documents yields the documents of a text in UTF-8, and ends with the first problem. Each alias is replaced
// by the node of its anchor, so a node may have several parents.
func Documents(raw []byte) iter.Seq2[*yaml.Node, *Problem] {
	return func(yield func(*yaml.Node, *Problem) bool) {
		text, r := asYAML(raw), resolver{left: expansionFactor*len(raw) + expansionSlack}
		loader, _ := yaml.NewLoader(bytes.NewReader(text)) // only an option could be wrong
		for {
			var root yaml.Node
			if err := loader.Load(&root); errors.Is(err, io.EOF) {
				return
			} else if err != nil {
				yield(nil, &Problem{LineOf(err, text), "this is not valid YAML: " + advice(text)})
				return
			}
			if p := r.resolve(&root, 0); !yield(&root, p) || p != nil {
				return
			}
		}
	}
}

// asYAML makes a JSON stream acceptable to the YAML parser, keeping line numbers. It separates the consecutive
// objects that kubectl and jq print, and replaces escaped surrogates, which YAML rejects, by harmless characters.
func asYAML(raw []byte) []byte {
	if !startsJSON.Match(raw) {
		return raw
	}
	return surrogate.ReplaceAll(nextJSON.ReplaceAll(raw, []byte("$1--- {")), []byte(`\u25`))
}

// resolver replaces aliases by their anchors, while enforcing the limits on size and depth.
type resolver struct {
	left int // the remaining size limit: one per node, plus the bytes of its value
}

func (r *resolver) resolve(n *yaml.Node, depth int) *Problem {
	if r.left -= 1 + len(n.Value); r.left < 0 {
		return &Problem{n.Line, "aliases repeat this so often that the file becomes too large"}
	}
	if depth > DepthMax {
		return &Problem{n.Line, fmt.Sprintf("this is nested more than %d levels deep", DepthMax)}
	}
	for i, child := range n.Content {
		n.Content[i] = cmp.Or(child.Alias, child)
		if p := r.resolve(n.Content[i], depth+1); p != nil {
			return p
		}
	}
	return nil
}

// advice names a likely cause of a syntax error that is hard to see, or comes from pasting.
func advice(raw []byte) string {
	causes := [][2]string{ // the text to look for, and the advice
		{"\n```", "remove the Markdown code fences"},
		{"\u00a0", "replace the no-break spaces"},
		{"\n\t", "indent with spaces, not with tabs"},
	}
	for _, cause := range causes {
		if bytes.Contains(raw, []byte(cause[0])) && !startsJSON.Match(raw) {
			return "check this line, and " + cause[1]
		}
	}
	return "check the indentation, quotes and brackets here and in the lines above"
}

// LineOf takes only the line from an error of the library, because its message may quote a value.
func LineOf(err error, raw []byte) int {
	one, is := errors.AsType[*yaml.LoadError](err)
	if !is {
		return 0
	}
	if one.Stage == yaml.ReaderStage { // it counts only bytes
		return LineAt(raw, one.Mark.Index)
	}
	return one.Mark.Line
}

// LineAt returns the 1-based line number of a byte offset.
func LineAt(raw []byte, offset int) int {
	return 1 + bytes.Count(raw[:min(offset, len(raw))], []byte("\n"))
}
