package course

import (
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/fleet"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/param"
)

// Labels are the words that the lab and the figures show in the place of names, by name.
type Labels struct{ Variants, Load, Faults map[string]string }

// LabelKeys returns the keys of the labels.
func LabelKeys() []param.Param { return new(writtenLabels).Params() }

type writtenLabels struct{ variants, load, faults *document.Node }

// Params returns the keys of the labels.
func (w *writtenLabels) Params() []param.Param {
	return []param.Param{
		{Name: "variants", Value: param.Node(&w.variants, "map"), Doc: "a heading for each variant: {abd: Majority quorum}. The lab shows the variant's name instead once a student changes a setting in which the variants differ"},
		{Name: "load", Value: param.Node(&w.load, "map"), Doc: "a label for the clients of each workload, in lower case: {left: users at A}"},
		{Name: "faults", Value: param.Node(&w.faults, "map"), Doc: "a label for each fault or surge, in lower case: {cut: partition}"},
	}
}

// LabelsOf returns the labels in the tree of a decoded scenario.
func LabelsOf(tree *document.Node) Labels { return ReadLabels(new(document.Reader), tree) }

// ReadLabels reads the labels of a scenario. A name that the scenario lacks is no error, because
// a label must not hinder anyone who deletes a part of a lesson.
func ReadLabels(r *document.Reader, tree *document.Node) Labels {
	w := new(writtenLabels)
	if n := tree.Get("labels"); n != nil {
		(&param.Reader{Reader: r}).ReadMap(n, w.Params(), "labels")
	}
	read := func(n *document.Node) map[string]string {
		labels := make(map[string]string)
		for _, e := range r.Entries(n) {
			labels[e.Key.Text] = sentence(r, e.Value)
		}
		return labels
	}
	return Labels{read(w.variants), read(w.load), read(w.faults)}
}

// PruneLabels removes the labels of names that a scenario lacks. It returns a warning for each
// of these that resembles a name without a label.
func PruneLabels(tree *document.Node) (pruned *document.Node, warnings []string) {
	if tree.Get("labels") == nil {
		return tree, nil
	}
	for _, part := range []struct {
		path, what string
		names      []string
	}{
		{"labels.variants", "variant", Keys(allVariants(tree))},
		{"labels.load", "load", added(tree, "load")},
		{"labels.faults", "fault", slices.Concat(added(tree, "faults"), surges(tree), shocks(tree))},
	} {
		labels := At(tree, part.path)
		unlabelled := slices.DeleteFunc(slices.Clone(part.names), func(name string) bool { return labels.Get(name) != nil })
		for _, name := range Keys(labels) {
			if slices.Contains(part.names, name) {
				continue
			}
			tree = With(tree, part.path+"."+name, nil)
			if unknown := mistake.Unknown(part.what, name, unlabelled); unknown.Meant != "" {
				warnings = append(warnings, part.path+": "+unknown.Error())
			}
		}
	}
	return tree, warnings
}

// shocks returns the labelled names that the shock of a fault with records would have.
func shocks(tree *document.Node) (names []string) {
	for _, fault := range added(tree, "faults") {
		if name := fault + fleet.ShockSuffix; At(tree, "labels.faults."+name) != nil {
			names = append(names, name)
		}
	}
	return names
}

// surges returns the names of those anywhere in a tree. Measures name them as they name faults.
func surges(n *document.Node) (names []string) {
	for _, e := range n.Entries {
		names = append(names, surges(e.Value)...)
		if !strings.HasSuffix("."+e.Key.Text, ".surge") {
			continue
		}
		names = append(names, "surge") // the default
		for _, surge := range append([]*document.Node{e.Value}, e.Value.Items...) {
			if name := surge.Get("name"); name != nil {
				names = append(names, name.Text)
			}
		}
	}
	return names
}
