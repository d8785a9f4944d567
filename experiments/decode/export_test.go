package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/param"
)

// KeyLabel is the label of a key that a study can vary.
type KeyLabel struct {
	Table string // the kind or part, and the author's names on the way; its labels must differ
	Path  string
	Label string
	IsMap bool // it may share its label with one of its own keys
}

// KeyLabels returns the labels of all keys of a registry and of the scenario.
func KeyLabels(r *experiments.Registry) (all []KeyLabel) {
	var walk func(table string, root, keys []param.Param, above []string)
	walk = func(table string, root, keys []param.Param, above []string) {
		for i, p := range keys {
			if meant, _ := meantBy(p.Name, keys); meant != &keys[i] {
				continue
			}
			steps := append(slices.Clip(above), p.Name)
			l := labelWalk{}.in(root, "", steps)
			all = append(all, KeyLabel{table, strings.Join(steps, "."), l.text(nil), p.Value.Inner != nil})
			if p.Value.Named {
				walk(table+" "+strings.Join(steps, "."), root, p.Value.Inner, append(steps, "x"))
			} else {
				walk(table, root, p.Value.Inner, steps)
			}
		}
	}
	add := func(table string, keys []param.Param) { walk(table, keys, keys, nil) }
	add("scenario", param.Only(fixedKeys()["scenario"], course.Changeable...))
	for _, part := range []string{"links", "clocks", "load", "measure"} {
		add(part, fixedKeys()[part])
	}
	add("pair", []param.Param{pairKey()})
	add("racks", rackKeys)
	for _, kind := range r.Systems {
		add(kind.Kind, systemKeys(kind))
	}
	for _, kind := range append(slices.Clip(r.Faults), &experiments.FaultKind{Name: "own"}) {
		add("fault "+kind.Name, faultKeys(kind))
	}
	return all
}
