package kinds

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/product"
	"nines/sim/words"
)

// Selection has names of kinds. The empty selection selects everything.
type Selection []string

// Select returns the kinds that some names of kinds or products stand for.
func Select(registry *experiments.Registry, names ...string) (Selection, error) {
	var selection Selection
	for _, name := range names {
		kind := registry.System(name)
		if p := product.Find(registry, name); p != nil {
			kind = p.Kind
		}
		if kind == nil {
			return nil, unknown(registry, name)
		}
		selection = words.Once(selection, kind.Kind)
	}
	return selection, nil
}

func unknown(registry *experiments.Registry, name string) error {
	names := product.Names(registry)
	for _, kind := range registry.Systems {
		names = append(names, kind.Kind)
	}
	slices.Sort(names)
	if near := words.Nearest(name, names); near != "" {
		return fmt.Errorf("no kind %q; did you mean %s?", name, near)
	}
	return fmt.Errorf("no kind %q; there are: %s", name, strings.Join(names, ", "))
}

// Has tells whether a kind is selected.
func (s Selection) Has(kind string) bool { return len(s) == 0 || slices.Contains(s, kind) }

// Matches tells whether any system of a scenario is of a selected kind.
func (s Selection) Matches(scenario *experiments.Scenario) bool {
	selected := func(system experiments.Placed) bool { return s.Has(system.Kind.Kind) }
	return len(s) == 0 || slices.ContainsFunc(scenario.Systems, selected)
}
