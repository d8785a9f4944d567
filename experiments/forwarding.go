package experiments

import (
	"slices"

	"nines/nodes/ask"
)

// Forwarded returns what an operation means to a system to which it is passed on. That is its own
// verb if the system has it, or has no store. Otherwise an operation that changes nothing becomes a
// read if there are reads, and any other becomes the usual operation.
//
// Whoever passes operations on must ask this for each one, and not only for its own Verbs: a system
// without a store gets whatever its callers were asked for.
func (s *Scenario) Forwarded(system string, v *ask.Verb) *ask.Verb {
	verbs := s.Verbs(system)
	hasSeveralKeys := v.Each != nil || v.Transaction
	takesIt := s.Store(system) == "" && !(hasSeveralKeys && s.System(system).Kind.Single)
	switch {
	case takesIt || slices.Contains(verbs, v):
		return v
	case !v.Mutates && slices.Contains(verbs, ask.Read):
		return ask.Read
	}
	return s.UsualVerb(system)
}

// lenient are options of a store that does some operations which its kind does not declare.
type lenient interface {
	// DoesAs returns the verb whose effect such an operation has; nil if the store cannot do it.
	DoesAs(undeclared *ask.Verb) *ask.Verb
}

// effects returns a function that tells what the operations of a store's history did. It is nil if
// their verbs say that.
func (s *Scenario) effects(store string) func(*ask.Verb) *ask.Verb {
	p := s.System(store)
	if p == nil {
		return nil
	}
	options, isLenient := p.Options.(lenient)
	if !isLenient {
		return nil
	}
	return func(v *ask.Verb) *ask.Verb {
		if slices.Contains(p.Kind.Verbs, v) || options.DoesAs(v) == nil {
			return v
		}
		return options.DoesAs(v)
	}
}
