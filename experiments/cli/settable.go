package cli

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/platform/shell"
	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
)

// settable is a place in a scenario that --set can change.
type settable struct {
	path    string   // systems.store.protocol
	now     string   // what stands there, on one line; empty: nothing
	choices []string // what may stand there, if that can be told
	doc     string   // of a parameter
}

// settables returns the places that a scenario has, or that its systems and
// faults could have, in its order.
func (a *app) settables(f *experiments.File) (all []settable) {
	for _, part := range f.Tree.Entries {
		switch path := part.Key.Text; path {
		case "lesson", "labels", "question", "tour", "challenge", "products":
		case "systems":
			for _, entry := range new(document.Reader).Inherit(part.Value, "like").Entries {
				all = append(all, a.ofSystem(path, entry)...)
			}
		case "faults":
			for _, entry := range part.Value.Entries {
				all = append(all, a.ofFault(path, entry)...)
			}
		case "load":
			all = append(all, ofLoads(f.Tree, path, part.Value)...)
		case "study":
			for _, entry := range part.Value.Entries {
				if entry.Key.Text != "variants" { // their keys are paths themselves
					all = append(all, leaves(path+"."+entry.Key.Text, entry.Value)...)
				}
			}
		default:
			all = append(all, leaves(path, part.Value)...)
		}
	}
	return all
}

// leaves returns the places at and below a node.
func leaves(path string, n *document.Node) (all []settable) {
	if n.Kind != document.Map {
		return []settable{{path: path, now: n.String()}}
	}
	for _, entry := range n.Entries {
		all = append(all, leaves(path+"."+entry.Key.Text, entry.Value)...)
	}
	return all
}

// ofSystem adds to what a system says what its kind could say.
func (a *app) ofSystem(path string, entry document.Entry) []settable {
	path += "." + entry.Key.Text
	all := leaves(path, entry.Value)
	var kinds []string
	for _, kind := range a.registry.Systems {
		kinds = append(kinds, kind.Kind)
		if n := entry.Value.Get("kind"); n != nil && n.Text == kind.Kind {
			all = withParams(all, path, entry.Value, kind.New().Params())
		}
	}
	for _, p := range product.All(a.registry) {
		kinds = append(kinds, p.Name)
		if n := entry.Value.Get("kind"); n != nil && n.Text == p.Name {
			all = withParams(all, path, entry.Value, p.Kind.New().Params())
			for _, s := range p.Settings {
				all = withChoices(all, path+".settings."+s.Name, s.Values, s.Doc)
			}
		}
	}
	return withChoices(all, path+".kind", kinds, "")
}

// scheduleKeys are those that every fault may have.
var scheduleKeys = []string{"at", "for", "every", "life", "repair", "until", "availability"}

// ofFault adds to what a fault says what its kind could say.
func (a *app) ofFault(path string, entry document.Entry) []settable {
	path += "." + entry.Key.Text
	all := leaves(path, entry.Value)
	for _, kind := range a.registry.Faults {
		if entry.Value.Get(kind.Name) != nil {
			all = withParams(all, path, entry.Value, kind.New().Params())
		}
	}
	for _, key := range scheduleKeys {
		all = withChoices(all, path+"."+key, nil, "when the fault occurs; see nines explain schedules")
	}
	return all
}

// ofLoads lets each load have the keys of the others, for they are inherited,
// and names the sites and systems that are there.
func ofLoads(tree *document.Node, path string, loads *document.Node) (all []settable) {
	var keys []string
	for _, entry := range loads.Entries {
		for _, part := range entry.Value.Entries {
			if key := part.Key.Text; key != "like" && key != "script" && !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
	}
	known := map[string][]string{"at": course.Keys(tree.Get("sites")), "calls": course.Keys(tree.Get("systems")), "pinned": {"true", "false"}}
	for _, entry := range loads.Entries {
		own := path + "." + entry.Key.Text
		below := leaves(own, entry.Value)
		for _, key := range keys {
			below = withChoices(below, own+"."+key, known[key], "as in another workload")
		}
		all = append(all, below...)
	}
	return all
}

// withParams adds the parameters of a kind, and those within them: where authors
// choose names, for each that is there.
func withParams(all []settable, path string, there *document.Node, params []param.Param) []settable {
	for _, p := range params {
		at, value := path+"."+p.Name, there.Get(p.Name)
		switch {
		case p.Value.Named:
			for _, name := range course.Keys(value) {
				all = withParams(all, at+"."+name, value.Get(name), p.Value.Inner)
			}
		case len(p.Value.Inner) > 0 && (value == nil || value.Kind == document.Map):
			all = withParams(all, at, value, p.Value.Inner)
		default:
			all = withChoices(all, at, p.Value.Choices, intro.CutAt(p.Doc, ". ", "; ")) // "gobreaker only: ..." is not cut at its colon
		}
	}
	return all
}

// withChoices says what may stand at a place, which is added unless it is
// there.
func withChoices(all []settable, path string, choices []string, doc string) []settable {
	i := slices.IndexFunc(all, func(s settable) bool { return s.path == path })
	if i < 0 {
		return append(all, settable{path: path, choices: choices, doc: doc})
	}
	all[i].choices, all[i].doc = choices, doc
	return all
}

// keyword is how a place is completed up to its value, and what is said of it.
func (s settable) keyword() (word, description string) {
	if s.now != "" {
		return s.path + "=", "now " + s.now
	}
	return s.path + "=", s.doc
}

// values are the words that may stand at a place: all, or else the one that
// does, unless a shell would take it apart.
func (s settable) values() []string {
	switch {
	case s.choices != nil:
		return s.choices
	case s.now != "" && !strings.HasPrefix(shell.QuotePOSIX(s.now), "'"):
		return []string{s.now}
	}
	return nil
}
