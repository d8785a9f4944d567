package product

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/document"
)

// Written is a value in the settings of a system.
type Written struct {
	document.Entry
	Path    []string // the keys that lead to it
	Setting *Setting // nil: it is not modelled

	byName bool // it has the Name of the setting, and none of Also
	scope  scope
	site   string // for which alone it counts; see WithSites
}

// Written returns the values in the settings of a system. A list among them stands for its items with blanks between them.
// One that has a map in it stays a list, which no setting takes.
func (p *Product) Written(settings *document.Node, within ...string) (all []Written) {
	if settings == nil {
		return nil
	}
	for _, e := range p.AsMap(settings).Entries {
		path := append(slices.Clip(within), e.Key.Text)
		w := Written{Entry: e, Path: path}
		if s, steps := p.within(w.Name()); s != nil {
			w.Setting, w.byName = s, sameName(steps[len(steps)-1], s.Name)
			w.scope = cmp.Or(s.scopeOf(steps), p.scopes.scopeOf(steps))
		} else {
			w.Value = p.sectionAt(e, len(within))
		}
		if w.Value.Kind == document.Map {
			all = append(all, p.Written(w.Value, path...)...)
			continue
		}
		if text, ok := flat(w.Value); ok && w.Value.Kind == document.List {
			w.Value = &document.Node{Kind: document.Text, Text: text, Pos: w.Value.Pos}
		}
		all = append(all, w)
	}
	return all
}

// flat joins the texts in a list and in its lists. It fails if there is anything else.
func flat(n *document.Node) (text string, ok bool) {
	if n.Kind != document.List {
		return n.Text, n.Kind == document.Text
	}
	parts := make([]string, len(n.Items))
	for i, item := range n.Items {
		if parts[i], ok = flat(item); !ok {
			return "", false
		}
	}
	return strings.Join(parts, " "), true
}

// sectionsMax is how deep a text may stand and still be read as settings, which may hold such texts again.
const sectionsMax = 6

// sectionAt returns the map in a text such as the RedrivePolicy of SQS, or else the value itself.
func (p *Product) sectionAt(e document.Entry, depth int) *document.Node {
	switch {
	case strings.HasPrefix(e.Value.Text, "{"):
		return parsedAt(e.Value)
	case p.isSection(e.Key.Text) && depth < sectionsMax:
		return p.AsMap(e.Value)
	}
	return e.Value
}

// parsedAt returns the tree of a text in JSON or YAML, or else the node itself. The entries get
// the position of the text, so that errors point into the scenario.
func parsedAt(n *document.Node) *document.Node {
	parsed, err := document.Parse("", []byte(n.Text))
	if err != nil {
		return n
	}
	var place func(*document.Node)
	place = func(inner *document.Node) {
		inner.Pos = n.Pos
		for _, e := range inner.Entries {
			place(e.Key)
			place(e.Value)
		}
	}
	place(parsed.Root)
	return parsed.Root
}

// Fold returns the map of settings that has these values. Of two at one path, the later one counts.
func Fold(all []Written) *document.Node {
	m, done := document.NewMap(), make(map[string]bool)
	for i, first := range all {
		name := first.Path[0]
		if done[name] {
			continue
		}
		var inner []Written
		for _, w := range all[i:] {
			if w.Path[0] == name && len(w.Path) == 1 {
				first.Value = w.Value
			} else if w.Path[0] == name {
				inner = append(inner, Written{Entry: w.Entry, Path: w.Path[1:]})
			}
		}
		if done[name] = true; inner != nil {
			first.Value = Fold(inner)
		}
		m.Entries = append(m.Entries, document.Entry{Key: &document.Node{Kind: document.Text, Text: name, Pos: first.Key.Pos}, Value: first.Value})
		m.Pos = m.Entries[0].Key.Pos
	}
	return m
}

// At returns the setting that a name means, which may have sections before it, or nil.
func (p *Product) At(name string) *Setting {
	s, _ := p.within(name)
	return s
}

// within is Named for a name that may have sections before it, as bootstrap.dcs.ttl has. Only known
// sections are skipped, because in another the same word can be another setting. It also returns
// these sections, and after them the name of the setting as it is written.
func (p *Product) within(name string) (s *Setting, steps []string) {
	if directive := strings.Fields(name); len(directive) > 1 { // sentinel down-after-milliseconds mymaster
		name = directive[0] + "." + directive[1]
	}
	if s := p.Named(name); s != nil {
		return s, []string{name}
	}
	if i := strings.LastIndexByte(name, '.'); i >= 0 { // down-after-milliseconds: {mymaster: 5000}
		if s, steps := p.within(name[:i]); s != nil && s.named {
			return s, steps
		}
	}
	for _, section := range p.sections {
		if rest, ok := strings.CutPrefix(spelling(name), spelling(section)+"."); ok {
			if s, steps := p.within(rest); s != nil && !slices.Contains(s.outside, section) {
				return s, append([]string{section}, steps...)
			}
		}
	}
	return nil, nil
}
