package yamledit

import (
	"slices"
	"strings"

	"nines/experiments/document"
)

// splice replaces some bytes of a text. Its own lines end with a line feed.
type splice struct {
	from, to int
	text     string
}

// impossible is the splice for what no small edit can do.
var impossible = splice{from: 1}

// edit returns what removes the first difference between two documents.
func (s source) edit(have, want *document.Node) splice {
	if e := s.value(have, want, false, true); e != impossible {
		return e
	}
	return s.reprint(have, want)
}

// value edits a value, which may stand within {…} or […], or be the whole document.
func (s source) value(have, want *document.Node, inFlow, top bool) splice {
	at := s.begin(have)
	first := s.byteAt(at)
	flow := first == '{' || first == '['
	switch {
	case first == '*' || have.Kind != want.Kind:
	case have.Kind == document.Map:
		return s.inMap(have, want, flow || inFlow, top)
	case have.Kind == document.List && len(want.Items)-len(have.Items) >= 0:
		return s.inList(have, want, flow)
	}
	if len(have.Entries)+len(have.Items) > 0 && !flow && first != '*' {
		return impossible
	}
	text := want.String()
	if (first == '"' || first == '\'') && want.Kind == document.Text && !strings.ContainsAny(want.Text, "\"'\\\n") {
		text = string(first) + want.Text + string(first)
	}
	return splice{at, s.tokenEnd(at, inFlow), text}
}

func (s source) inMap(have, want *document.Node, flow, top bool) splice {
	for i, e := range have.Entries {
		switch value := want.Get(e.Key.Text); {
		case Equal(e.Value, value):
		case value == nil && len(have.Entries) == len(want.Entries) && have.Get(want.Entries[i].Key.Text) == nil && s.owns(have, e):
			return s.rename(e.Key, want.Entries[i].Key.Text)
		case value == nil && flow && !s.owns(have, e):
			return splice{s.begin(have), s.tokenEnd(s.begin(have), true), want.String()}
		case value == nil:
			return s.remove(have, e, flow)
		case !s.owns(have, e): // a key of its own wins over a merged one
			return s.add(have, nil, document.Entry{Key: e.Key, Value: value}, flow, top)
		case e.Value.Kind == document.Null || top && !flow && e.Value.Kind == document.Map && len(e.Value.Entries) == 0:
			return s.fill(e, value, flow, top)
		default:
			if edit := s.value(e.Value, value, flow, false); edit != impossible || flow {
				return edit
			}
			return s.replace(e.Key, value, top)
		}
	}
	i := slices.IndexFunc(want.Entries, func(e document.Entry) bool { return have.Get(e.Key.Text) == nil })
	var after *document.Node
	if i > 0 {
		if e := have.Entries[index(have.Entries, want.Entries[i-1].Key.Text)]; s.owns(have, e) {
			after = e.Key
		}
	}
	return s.add(have, after, want.Entries[i], flow, top)
}

// replace prints an entry of a block anew, below its comments.
func (s source) replace(key, value *document.Node, top bool) splice {
	from := s.offset(key)
	to, indent := s.blockEnd(from, true), s.indent(from)
	var b strings.Builder
	for _, comment := range s.comments(from, to) {
		b.WriteString(comment + "\n" + indent)
	}
	return splice{from, to, b.String() + blockEntry(key.Text, value, indent, top)}
}

// rename gives an entry another key. It keeps its place, because the order of calls matters.
func (s source) rename(key *document.Node, name string) splice {
	at := s.begin(key)
	return splice{at, s.tokenEnd(at, true), document.NewText(name).String()}
}

// owns tells whether an entry is written in a map. One that is merged stands at an earlier anchor.
func (s source) owns(m *document.Node, e document.Entry) bool { return s.offset(e.Key) >= s.offset(m) }

// add adds an entry to a map: in a block behind that of a key, or else of the first one.
func (s source) add(m, after *document.Node, e document.Entry, flow, top bool) splice {
	at := s.begin(m)
	if flow {
		items := s.flowItems(at)
		return s.flowInsert(at, items, len(items), flowEntry(e.Key.Text, e.Value))
	}
	if after != nil {
		at = s.offset(after)
	}
	end, indent := s.blockEnd(at, true), s.indent(at)
	return splice{end, end, "\n" + indent + blockEntry(e.Key.Text, e.Value, indent, top)}
}

// fill gives a value to a key that has none, or an empty one.
func (s source) fill(e document.Entry, value *document.Node, flow, top bool) splice {
	key := s.offset(e.Key)
	colon := key + strings.IndexByte(s.text[key:], ':') + 1
	to := colon
	if at := s.skipBlanks(colon); !strings.ContainsRune("#,}\r\n\x00", rune(s.byteAt(at))) {
		to = s.tokenEnd(at, flow)
	}
	if flow {
		return splice{colon, to, " " + value.String()}
	}
	end := s.lineEnd(to)
	first, below, _ := strings.Cut(blockValue(value, s.indent(key), top), "\n")
	return splice{colon, end, strings.TrimSuffix(first+s.text[to:end]+"\n"+below, "\n")}
}

// remove takes an entry out of a map, and leaves its comments.
func (s source) remove(m *document.Node, e document.Entry, flow bool) splice {
	key := s.offset(e.Key)
	if !s.owns(m, e) {
		return impossible
	}
	if !flow {
		end := s.blockEnd(key, true)
		if comments := s.comments(key, end); comments != nil || !s.leads(key) {
			return splice{key, end, strings.Join(comments, "\n"+s.indent(key))}
		}
		return splice{s.starts[s.line(key)], s.nextLine(end), ""}
	}
	items := s.flowItems(s.begin(m))
	switch i := slices.IndexFunc(items, func(item span) bool { return item.from == key }); {
	case i < 0:
		return impossible
	case i > 0 && !s.leads(key):
		return splice{items[i-1].to, items[i].to, ""}
	case s.byteAt(items[i].to) == ',':
		return splice{key, s.skipBlanks(items[i].to + 1), ""}
	default:
		return splice{key, items[i].to, ""}
	}
}

// inList edits a list that is to be at least as long as it is.
func (s source) inList(have, want *document.Node, flow bool) splice {
	i, at := 0, s.begin(have)
	for i < len(have.Items) && Equal(have.Items[i], want.Items[i]) {
		i++
	}
	switch {
	case len(have.Items) == len(want.Items):
		return s.value(have.Items[i], want.Items[i], flow, false)
	case flow:
		return s.flowInsert(at, s.flowItems(at), i, want.Items[i].String())
	case i == 0:
		return splice{at, at, "- " + want.Items[i].String() + "\n" + s.indent(at)}
	}
	dash := at
	for range i - 1 {
		dash = s.skipComments(s.blockEnd(dash, false))
	}
	end := s.blockEnd(dash, false)
	return splice{end, end, "\n" + s.indent(at) + "- " + want.Items[i].String()}
}

// flowInsert makes a text item i of the collection that opens somewhere. It gets a line of its own
// if its neighbour has one.
func (s source) flowInsert(open int, items []span, i int, text string) splice {
	switch {
	case len(items) == 0:
		return splice{open + 1, open + 1, text}
	case i < len(items) && s.leads(items[i].from):
		return splice{items[i].from, items[i].from, text + ",\n" + s.indent(items[i].from)}
	case i < len(items):
		return splice{items[i].from, items[i].from, text + ", "}
	}
	last := items[len(items)-1]
	end, indent := s.lineEnd(last.to), s.indent(last.from)
	rest := s.text[last.to:end]
	switch code, _, _ := strings.Cut(rest, "#"); {
	case !s.leads(last.from):
		return splice{last.to, last.to, ", " + text}
	case strings.TrimSpace(code) == ",":
		return splice{end, end, "\n" + indent + text + ","}
	case strings.TrimSpace(code) == "":
		return splice{last.to, end, "," + rest + "\n" + indent + text}
	}
	return splice{last.to, last.to, ",\n" + indent + text}
}

func flowEntry(key string, value *document.Node) string {
	return document.NewText(key).String() + ": " + value.String()
}

// blockEntry prints an entry from its key on.
func blockEntry(key string, value *document.Node, indent string, top bool) string {
	return document.NewText(key).String() + ":" + blockValue(value, indent, top || key == "variants") // which grow, like the parts
}

// blockValue prints what follows a colon. The entries of a part of the document and the maps of a
// list have a line each, so that more can be added.
func blockValue(n *document.Node, indent string, top bool) string {
	if !hasLines(n) && !(top && len(n.Entries) > 0) {
		return " " + n.String()
	}
	var b strings.Builder
	indent += "  "
	for _, e := range n.Entries {
		b.WriteString("\n" + indent + blockEntry(e.Key.Text, e.Value, indent, false))
	}
	for _, item := range n.Items {
		b.WriteString("\n" + indent + "- " + item.String())
	}
	return b.String()
}

// hasLines tells whether a tree has a list of maps.
func hasLines(n *document.Node) bool {
	return len(n.Items) > 0 && n.Items[0].Kind == document.Map ||
		slices.ContainsFunc(n.Entries, func(e document.Entry) bool { return hasLines(e.Value) })
}
