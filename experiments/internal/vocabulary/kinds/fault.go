package kinds

import (
	"reflect"
	"slices"

	"nines/experiments"
)

// Fault returns the kind of fault that a scenario means by a name, or nil. A program may replace a
// built-in fault with its own, but cannot declare traits, so the result has those of the replaced one.
func Fault(registry *experiments.Registry, name string) *experiments.FaultKind {
	kind := registry.Fault(name)
	if kind == nil || !reflect.ValueOf(kind.Traits).IsZero() {
		return kind
	}
	first := registry.Faults[slices.IndexFunc(registry.Faults, func(k *experiments.FaultKind) bool { return k.Name == name })]
	if first == kind {
		return kind
	}
	heir := *kind
	heir.Traits = first.Traits
	return &heir
}
