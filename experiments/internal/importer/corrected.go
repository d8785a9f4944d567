package importer

import (
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/scenarios/yamledit"
)

// corrected lists the values of the user's corrections, however their paths are written.
// The import keeps what they refer to, even where it would leave it out by itself.
type corrected []correction

type correction struct {
	path  []string
	value *document.Node // no map, unless it is empty
}

func listCorrections(n *document.Node, above ...string) (all corrected) {
	for _, e := range yamledit.Entries(n) {
		path := slices.Concat(above, strings.Split(e.Key.Text, "."))
		if len(e.Value.Entries) == 0 {
			all = append(all, correction{path, e.Value})
		}
		all = append(all, listCorrections(e.Value, path...)...)
	}
	return all
}

// names tells whether a correction is about a system or its load, or calls it.
func (c corrected) names(system string) bool {
	return slices.ContainsFunc(c, func(one correction) bool {
		return slices.Contains(one.path, system) && one.path[0] == "systems" || slices.Contains(one.path, system+loadSuffix) || one.value.Text == system
	})
}

// touches tells whether a correction is at a path, or below it.
func (c corrected) touches(path ...string) bool {
	return slices.ContainsFunc(c, func(one correction) bool { return one.isBelow(path...) })
}

func (c correction) isBelow(path ...string) bool {
	return len(c.path) >= len(path) && slices.Equal(c.path[:len(path)], path)
}

func (c corrected) changesLoad(name string) bool { return c.touches("load", name) }

// serviceKeys are those of an imported service that no store has.
var serviceKeys = []string{"service", "threads", "cores", "queue", "errors", "check", "balancer", "deploy", "autoscale", missingKey}

func (c correction) isOfService() bool {
	return len(c.path) > 2 && c.path[0] == "systems" && slices.Contains(serviceKeys, c.path[2])
}

// overrule lets the corrections decide what a store is. A kind of their own drops the settings of the product that
// was found, and the keys of a service undo a guess.
func (c corrected) overrule(w *workload.Workload) {
	name := callgraph.Plain(w.Name)
	isGuess := w.Sign != "" || w.Product == workload.OtherStore || w.Product == workload.OtherBroker
	for _, one := range c {
		switch {
		case w.Product == "" || !one.isBelow("systems", name) || one.value.Kind == document.Null:
		case one.isBelow("systems", name, "kind") && one.value.Text == callgraph.Service, isGuess && one.isOfService():
			w.Program, w.Keys = workload.Program{}, nil
		case one.isBelow("systems", name, "kind") && one.value.Text != w.Product && w.Operated:
			w.Product, w.Keys = one.value.Text, nil
		}
	}
}

// withRemovedKeys returns a tree that has each missing call and other key of a service which a correction removes.
// So an answer stays valid when the import comes to know it by itself.
func (c corrected) withRemovedKeys(tree *document.Node) *document.Node {
	for _, one := range c {
		if !one.isOfService() || one.value.Kind != document.Null {
			continue
		}
		isWholeKey := len(one.path) == 3 || one.path[2] == missingKey
		if isWholeKey && yamledit.At(tree, one.path[:2]...) != nil && yamledit.At(tree, one.path...) == nil {
			tree = yamledit.With(tree, one.path, document.NewMap())
		}
	}
	return tree
}
