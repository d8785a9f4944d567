package document

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/platform/forbidden"
)

// Document is a parsed text.
type Document struct {
	Name string // as given to Parse
	Root *Node

	Warning string // that the encoding is a guess, if a key or a value may depend on it
}

// Parse reads one YAML document of at most 4 MiB, and the texts of recorded files
// at its end. The name is what errors
// call it, usually its path. The bytes may come from anybody. The error is an
// *Errors: one syntax error, or all duplicate keys and whatever else of YAML is
// not read here.
//
// The language is YAML in an encoding of package charset, without tags, directives, complex keys
// and a second document. Aliases and merge keys are expanded. One rule is added: a plain text
// with an open parenthesis runs to the closing one on its line, so that
// {latency: lognormal(10ms, 0.4)} needs no quotes. Below a key "settings", a value with a tag
// such as !GetAtt is read as a text.
func Parse(name string, raw []byte) (*Document, error) { return parseUpTo(name, raw, BytesMax) }

// ParseStored is [Parse] for the copy of a scenario in a results folder. In a folder of
// an earlier release, defaults and indentation may make that copy larger than [BytesMax].
func ParseStored(name string, raw []byte) (*Document, error) { return parseUpTo(name, raw, storedMax) }

func parseUpTo(name string, raw []byte, rawMax int) (*Document, error) {
	src, files, err := decode(name, raw, rawMax)
	if err != nil {
		return nil, asError([]*Error{err})
	}
	root, found := parse(src, strings.Join(src.lines, "\n"))
	if len(found) > 0 {
		return nil, asError(found)
	}
	if err := putBack(root, files); err != nil {
		return nil, asError([]*Error{err})
	}
	doc := &Document{Name: name, Root: root}
	if src.guess != "" && !isASCII(root) {
		doc.Warning = src.guess
	}
	return doc, nil
}

// parse reads a text that decode has checked. The source holds the lines to be
// shown in errors; they may differ from the text, but not in where things
// stand.
func parse(src *source, text string) (*Node, []*Error) {
	plain := plainBlanks(text)
	if plain == text {
		return parseAsItIs(src, text)
	}
	root, found := parseAsItIs(newSource(src.name, plainBlanks(strings.Join(src.lines, "\n"))), plain)
	if len(found) > 0 { // a title may have a no-break space after a colon
		if root, wrong := parseAsItIs(src, text); len(wrong) == 0 {
			return root, nil
		}
	}
	return root, found
}

func parseAsItIs(src *source, text string) (*Node, []*Error) {
	text = hideCalls(text)
	root, found := load(src, text, nil)
	if len(found) == 0 {
		return root, nil
	}
	if spaced, columns := spaceColons(text); spaced != text {
		if root, wrong := load(src, spaced, columns); len(wrong) == 0 {
			return root, nil
		}
	}
	return root, found
}

// load builds the tree of a text, to which spaceColons may have added columns.
func load(src *source, text string, columns map[int][]int) (*Node, []*Error) {
	loader, _ := yaml.NewLoader(strings.NewReader(text)) // only an option could be wrong
	var first, second yaml.Node
	err := loader.Load(&first)
	if err == nil {
		err = loader.Load(&second)
	}
	b := treeBuilder{source: src, open: make(map[*yaml.Node]bool)}
	switch {
	case err == nil:
		b.failf(&second, "a second YAML document begins here: a file may contain only one")
	case err != io.EOF:
		b.found = append(b.found, syntaxError(src, err))
	case first.Kind == 0 || isOmitted(first.Content[0]):
		b.found = append(b.found, &Error{File: src.name, Message: "the file is empty apart from comments: write key: value"})
	default:
		if columns != nil {
			unspace(&first, columns)
		}
		return b.node(&first, 0, false), b.found
	}
	return nil, b.found
}

// isOmitted reports whether nobody wrote the value, as after the colon of "a:".
func isOmitted(n *yaml.Node) bool {
	return n.Kind == yaml.ScalarNode && n.Style == 0 && n.Value == ""
}

// treeBuilder turns the library's tree into nodes.
type treeBuilder struct {
	source *source
	count  int // nodes so far
	found  []*Error

	bytes      int                 // of texts so far
	full       bool                // a limit on the size was reported
	open       map[*yaml.Node]bool // the anchors that are being built
	expanding  *yaml.Node          // the outermost alias that is being built
	inFiles    bool                // recorded files may hold any character
	inSettings bool                // of a product
}

// node builds a value, which may stand inside {…} or […].
func (b *treeBuilder) node(n *yaml.Node, depth int, flow bool) *Node {
	at := b.source.at(n.Line, n.Column)
	_, first := at.around()
	if n.Anchor != "" {
		b.open[n] = true
		defer delete(b.open, n)
	}
	if n.Style&yaml.TaggedStyle != 0 { // also behind an anchor
		first = '!'
	}
	if n.Kind != yaml.AliasNode {
		b.count, b.bytes = b.count+1, b.bytes+utf8.RuneCountInString(n.Value)
	}
	switch flow = flow || n.Style&yaml.FlowStyle != 0; {
	case b.full:
	case b.count > nodesMax:
		b.full = true
		b.exceed(n, "the document is too large: more than %d keys and values", nodesMax)
	case b.bytes > bytesMax:
		b.full = true
		b.exceed(n, "the document is too large: more than %d characters", bytesMax)
	case depth > depthMax:
		b.exceed(n, "nested more than %d levels deep", depthMax)
	case b.isForeignCall(n):
		return &Node{Kind: Text, Text: b.foreignCall(n), Pos: at}
	case unread(first) != "":
		b.failf(n, "%s", unread(first))
	case n.Kind == yaml.AliasNode:
		return b.alias(n, depth)
	case n.Kind == yaml.DocumentNode:
		return b.node(n.Content[0], depth, flow)
	case n.Kind == yaml.MappingNode:
		entries := b.entries(n.Content, depth, flow)
		return &Node{Kind: Map, Entries: entries, Pos: at, index: indexOf(entries)}
	case n.Kind == yaml.SequenceNode:
		b.checkCommas(n.Content)
		list := &Node{Kind: List, Pos: at}
		for _, item := range n.Content {
			if !b.full {
				list.Items = append(list.Items, b.node(item, depth+1, flow))
			}
		}
		return list
	case n.Tag != "!!null":
		return &Node{Kind: Text, Text: b.text(n, flow, b.inFiles && depth == 2), Pos: at}
	}
	return &Node{Pos: at}
}

// entries builds the entries of a map from its keys and values in turn, and
// reports the keys that come twice, each with both of its places.
func (b *treeBuilder) entries(content []*yaml.Node, depth int, flow bool) (entries []Entry) {
	lines := make(map[string]int, len(content)/2)
	var merged []Entry
	mergedAt := 0
	for i := 0; i < len(content) && !b.full; i += 2 {
		key, value := b.key(content[i], depth, flow), content[i+1]
		if first, twice := lines[key.Text]; twice {
			message := fmt.Sprintf("duplicate key %s: the first is on line %d", quoted(key.Text), first)
			b.found = append(b.found, newError(key.Pos, message, b.duplicateHint()))
			continue
		}
		lines[key.Text] = key.Pos.Line
		if flow && isOmitted(value) && len(b.found) == 0 {
			if i > 0 && touches(content[i-1], content[i]) && commaInNumber.MatchString(content[i-1].Value+","+key.Text) {
				b.split(content[i-1], content[i], commaHint)
			} else {
				b.checkColon(key, value)
			}
		}
		if content[i].Tag == "!!merge" {
			merged, mergedAt = b.merged(value, depth, flow), len(entries)
			continue
		}
		if depth == 0 {
			b.inFiles = key.Text == "files" && value.Kind == yaml.MappingNode
		}
		outer := b.inSettings
		b.inSettings = outer || leadsToSettings(key.Text)
		entries = append(entries, Entry{key, b.node(value, depth+1, flow)})
		b.inSettings = outer
	}
	if merged != nil {
		return mergeAt(entries, mergedAt, merged)
	}
	return entries
}

// checkColon reports a key without a colon. {a, b} is a map of keys to nothing
// in YAML; nobody means that.
func (b *treeBuilder) checkColon(key *Node, value *yaml.Node) {
	switch before, _ := b.source.at(value.Line, value.Column).around(); {
	case before == 0 || before == ':':
	case strings.Contains(key.Text, ":"):
		b.found = append(b.found, cmp.Or(misleading(b.source, key.Pos.Line), notAnEntry(key.Pos)))
	default:
		message := quoted(key.Text) + " has no value: a map is {key: value}, a list is [a, b]"
		b.found = append(b.found, newError(key.Pos, message, typoHint(key.Text)))
	}
}

// key builds a key, which is a text whatever it looks like.
func (b *treeBuilder) key(n *yaml.Node, depth int, flow bool) *Node {
	before, _ := b.source.at(n.Line, n.Column).around()
	word := *cmp.Or(n.Alias, n)
	if word.Kind != yaml.ScalarNode || isOmitted(&word) || before == '?' {
		b.failf(n, "a key is a word or a quoted text: write key: value")
		return &Node{Pos: b.source.at(n.Line, n.Column)}
	}
	word.Tag, word.Line, word.Column = "", n.Line, n.Column
	return b.node(&word, depth, flow)
}

// text returns a scalar; escapes may have brought in what decode kept out.
func (b *treeBuilder) text(n *yaml.Node, flow, isFile bool) string {
	text := reveal(n.Value)
	if strings.ContainsRune(text, utf8.RuneError) && (!isFile || n.Style != yaml.DoubleQuotedStyle || strings.ContainsRune(b.source.line(n.Line), utf8.RuneError)) {
		b.found = append(b.found, notUTF8(b.source.at(n.Line, n.Column)))
	} else if i := strings.IndexFunc(text, forbidden.Rune); i >= 0 && !isFile {
		r, _ := utf8.DecodeRuneInString(text[i:])
		b.failf(n, "character %U is not allowed in a document", r)
	}
	if flow && n.Style == 0 && strings.Count(text, "(") > strings.Count(text, ")") {
		b.found = append(b.found, newError(b.source.at(n.Line, n.Column), `this "(" is not closed on its line: close it, or quote the text`, typoHint(text)))
	}
	return text
}

func (b *treeBuilder) failf(n *yaml.Node, format string, args ...any) {
	b.found = append(b.found, newError(b.source.at(n.Line, n.Column), fmt.Sprintf(format, args...), ""))
}
