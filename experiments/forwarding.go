package experiments

import (
	"slices"

	"nines/nodes/ask"
)

// Forwarded returns what an operation means to a system to which it is passed on. That is its own
// verb if the system has it, or has no store. A store may also know an operation that it does not declare.
// Otherwise one that changes nothing becomes a read if there are reads, and any other the usual operation.
//
// The callers that World.Caller makes for a kind without Verbs apply this by themselves.
func (s *Scenario) Forwarded(system string, v *ask.Verb) *ask.Verb {
	p := s.System(system)
	if p == nil { // the decoder follows calls before it has refused wrong names
		return v
	}
	verbs, effect := s.Verbs(system), s.effects(s.Store(system))
	hasSeveralKeys := v.Each != nil || v.Transaction
	takesIt := s.Store(system) == "" && !(hasSeveralKeys && p.Kind.Single)
	switch {
	case takesIt || slices.Contains(verbs, v):
		return v
	case effect != nil && effect(v) != nil:
		return effect(v)
	case !v.Mutates && slices.Contains(verbs, ask.Read):
		return ask.Read
	}
	return s.UsualVerb(system)
}

// translation returns the ask.Options.Translate of the calls from one system to another. It looks at
// each operation, because the Verbs of the caller do not tell what it gets: a system without a store
// gets whatever its own callers were asked for.
func (s *Scenario) translation(from, to string) func(*ask.Verb) *ask.Verb {
	caller := s.System(from)
	if caller == nil || caller.Kind.Verbs != nil { // it chooses its operations itself
		return nil
	}
	declared, effect := s.Verbs(to), s.effects(s.Store(to))
	return func(v *ask.Verb) *ask.Verb {
		// A lenient store gets the verb that it got in earlier releases, because digests cover it.
		if slices.Contains(declared, v) || effect != nil && effect(v) != nil {
			return v
		}
		return s.Forwarded(to, v)
	}
}

// lenient are options of a store that does some operations which its kind does not declare.
type lenient interface {
	// DoesAs returns the verb whose effect such an operation has; nil if the store cannot do it.
	DoesAs(undeclared *ask.Verb) *ask.Verb
}

// effects returns a function that is DoesAs for a lenient store, but returns nil for the verbs that
// the store declares. For any other system it returns nil.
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
		if slices.Contains(p.Kind.Verbs, v) {
			return nil
		}
		return options.DoesAs(v)
	}
}
