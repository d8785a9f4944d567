package decode

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/param"
	"nines/sim/words"
)

// Respell returns a scenario and changes to it with the names that their synonyms stand for, as
// File.Written has them. Entries keep their order. The error is a *document.Errors, for a key that
// is there under two names.
func Respell(tree *document.Node, reg *experiments.Registry, changes ...document.Entry) (*document.Node, []document.Entry, error) {
	d := newDecoder(reg)
	d.fine(func(d *decoder) { d.readProducts(tree) })
	s := d.fileSpeller(tree, changes...)
	tree, changes = s.texts(s.keys(tree)), slices.Clone(changes)
	for i := range changes {
		changes[i] = s.change(changes[i])
	}
	return tree, changes, d.Err()
}

// Where a file names keys and measures, outside of the parts that are run. * is each entry or item.
var (
	changesAt  = []string{"study.variants.*", "mutant.*", "challenge.trials.*"}
	choicesAt  = []string{"study.axes", "study.variants.*.axes", "study.skip.*", "study.only.*", "challenge.may"} // paths, each with values
	pathsAt    = []string{"study.lockstep.*", "figures.*.x", "figures.*.by", "figures.*.along", "challenge.may"}
	formulasAt = []string{"reference.*.formula", "reference.*.*.formula", "reference.*.tolerance", "reference.*.*.tolerance"}
	measuresAt = []string{"measure.report", "study.primary", "expect.*", "reference.*.measure", "reference.*.*.measure", "figures.*.x", "figures.*.y", "challenge.goal.*"}
)

// fileSpeller returns a speller that knows of the changes in the file, too.
func (d *decoder) fileSpeller(tree *document.Node, settings ...document.Entry) *speller {
	changes := slices.Clone(settings)
	new(speller).everywhere(tree, changesAt, func(n *document.Node) *document.Node {
		changes = append(changes, n.Entries...)
		return n
	})
	for _, axis := range axes.Written(tree) {
		for _, value := range axis.Value.Items {
			changes = append(changes, document.NewEntry(axis.Key.Text, value))
		}
	}
	return d.speller(tree, changes...)
}

// everywhere changes what stands at some paths.
func (s *speller) everywhere(n *document.Node, paths []string, change func(*document.Node) *document.Node) *document.Node {
	for _, path := range paths {
		step, rest, _ := strings.Cut(path, ".")
		below := func(n *document.Node) *document.Node { return s.everywhere(n, []string{rest}, change) }
		switch {
		case path == "":
			n = change(n)
		case step == "*" && n.Kind == document.List:
			n = eachItem(n, below)
		default:
			n = s.eachEntry(n, func(e document.Entry) document.Entry {
				if step == "*" || step == e.Key.Text {
					e.Value = below(e.Value)
				}
				return e
			})
		}
	}
	return n
}

// reword changes the texts, or the lists of texts, at some paths.
func (s *speller) reword(tree *document.Node, paths []string, change func(string) string) *document.Node {
	return s.everywhere(tree, paths, func(n *document.Node) *document.Node {
		return eachItem(n, func(item *document.Node) *document.Node { return withText(item, change(item.Text)) })
	})
}

// keys respells the keys of a file, and the paths that lead to them.
func (s *speller) keys(tree *document.Node) *document.Node {
	tree = s.everywhere(s.node(tree, place{}), changesAt, func(n *document.Node) *document.Node { return s.eachEntry(n, s.change) })
	tree = s.everywhere(tree, choicesAt, func(n *document.Node) *document.Node {
		return s.eachEntry(n, func(e document.Entry) document.Entry {
			path, p := s.path(e.Key.Text)
			value := func(n *document.Node) *document.Node { return s.node(n, p) }
			if s.shownAs(e.Key.Text, path); p.mean && e.Value.Kind == document.Map {
				e.Value = s.everywhere(e.Value, []string{"from", "to"}, value)
			} else if e.Value.Text != "any" {
				e.Value = eachItem(e.Value, value)
			}
			return document.Entry{Key: withText(e.Key, path), Value: e.Value}
		})
	})
	return s.reword(tree, pathsAt, s.pathText)
}

func (s *speller) pathText(text string) string {
	text, _ = s.path(text)
	return text
}

var (
	dottedPath = regexp.MustCompile(`\pL[\pL\pM\p{Nd}_.-]*`)
	braced     = regexp.MustCompile(`\{[^}]*\}`)
)

// texts respells the measures and formulas of a file. The decoder reads them as they are written,
// so that errors point at the right column.
func (s *speller) texts(tree *document.Node) *document.Node {
	var kinds []*experiments.System
	for _, system := range slices.Sorted(maps.Keys(s.kinds)) {
		for _, kind := range s.kinds[system] {
			kinds = words.Once(kinds, kind)
		}
	}
	measure := func(text string) string {
		head, inside, _ := strings.Cut(text, "(")
		head = strings.TrimRight(head, " ")
		begin := strings.LastIndexAny(head, " :{") + 1 // after not, or the name of a variant
		first := strings.TrimSpace(inside[:max(0, strings.IndexAny(inside, ",+)"))])
		ofLoad := tree.Get("load").Get(first) != nil && s.kindsOf(first) == nil
		return head[:begin] + s.measureName(head[begin:], ofLoad, kinds) + text[len(head):]
	}
	tree = s.everywhere(s.reword(tree, measuresAt, measure), changesAt, func(n *document.Node) *document.Node {
		return s.eachEntry(s.reword(n, []string{"measure.report"}, measure), func(e document.Entry) document.Entry {
			if e.Key.Text == "measure.report" {
				e.Value = s.reword(e.Value, []string{""}, measure)
			}
			return e
		})
	})
	tree = s.reword(tree, []string{"conclusion"}, func(text string) string { return braced.ReplaceAllStringFunc(text, measure) })
	return s.reword(tree, formulasAt, func(text string) string { return dottedPath.ReplaceAllStringFunc(text, s.pathText) })
}

// measureName returns the name of the measure that a word is a synonym of, or else the word. A
// measure that bears the word wins. But one of these kinds does not if a load is asked about.
func (d *decoder) measureName(word string, ofLoad bool, kinds []*experiments.System) string {
	if d.registry.Measure(word, nil) != nil {
		return word
	}
	name := word
	look := func(measures []*experiments.Measure) {
		if i := slices.IndexFunc(measures, func(m *experiments.Measure) bool { return slices.Contains(m.Synonyms, word) }); i >= 0 {
			name = measures[i].Name
		}
	}
	if look(d.registry.Measures); ofLoad {
		return name
	}
	for _, kind := range kinds {
		if d.registry.Measure(word, kind) != nil {
			return word
		}
		look(kind.Measures)
	}
	return name
}

// shownAs notes that the answer has another name for something than the author has.
func (d *decoder) shownAs(written, name string) {
	if written != name {
		d.renamed = words.Once(d.renamed, written+" is shown as "+name)
	}
}

// leftBehind warns of a size that a system does not get from its former kind, or from a model
// of another kind. A key is kept only under its own name, although a synonym looks as if it were.
func (d *decoder) leftBehind(s *experiments.Scenario, system document.Entry, table []param.Param) {
	former := d.former.Get(system.Key.Text)
	if like := former.Get("like"); like != nil && former.Get("kind") != nil {
		former = s.Resolved.Get("systems").Get(like.Text)
	}
	kind := former.Get("kind")
	if kind == nil || d.kindNamed(kind.Text) == nil || kind.Text == system.Value.Get("kind").Text {
		return
	}
	for _, e := range former.Entries {
		if p, _ := meantBy(e.Key.Text, table); p != nil && (p.Name != e.Key.Text || !takes(d.kindNamed(kind.Text), p.Name)) && system.Value.Get(p.Name) == nil && e.Value.Pos.Line > 0 {
			d.warn(s, "systems."+system.Key.Text, fmt.Sprintf("%s: %s is not carried over from another kind; to keep it, write %s: %[2]s beside the new kind", e.Key.Text, e.Value, p.Name))
		}
	}
}
