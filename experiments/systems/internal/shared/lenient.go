package shared

import (
	"nines/experiments"
	"nines/nodes/ask"
)

// Lenient is embedded in the options of a store whose protocol writes the value of any operation
// that it does not know. Callers leave the verb of such an operation as it is, because a digest
// covers that verb.
type Lenient struct{}

// DoesAs returns the verb whose effect an undeclared operation has. It returns nil if to write the
// operation's value to its key is not what the operation means.
func (Lenient) DoesAs(v *ask.Verb) *ask.Verb {
	switch {
	case v == ask.Delete: // its value is ask.Nil
		return v
	case v.Mutates && v.Takes("NEW") && v.Each == nil && !v.Transaction:
		return ask.Write
	}
	return nil
}

// TakesAsItIs tells whether the store behind a system is Lenient about a verb.
func TakesAsItIs(s *experiments.Scenario, system string, v *ask.Verb) bool {
	store := s.System(s.Store(system))
	if store == nil {
		return false
	}
	options, isLenient := store.Options.(interface{ DoesAs(*ask.Verb) *ask.Verb })
	return isLenient && options.DoesAs(v) != nil
}
