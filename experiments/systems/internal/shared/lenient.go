package shared

import "nines/nodes/ask"

// Lenient is embedded in the options of a store whose protocol writes the value of any operation
// that it does not know. Callers forward such an operation unchanged.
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
