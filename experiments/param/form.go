package param

// Form is the kind of value that a parameter takes, for schemas and input fields.
type Form int

// The forms of values.
const (
	FormOther   Form = iota // only Says describes it
	FormChoice              // one of Choices, or Instead
	FormChoices             // a list of Choices
	FormNumber
	FormDuration
)

// form is what a constructor knows of the values that it reads.
type form struct {
	kind        Form
	least, most string
	says        string // the description that it gave
}

// Form returns the kind of value, and the bounds of a number as they are written; "" is no bound.
// Whoever gives a value another description may also take other values, so that is a FormOther.
func (v Value) Form() (kind Form, least, most string) {
	if v.Says != v.form.says {
		return FormOther, "", ""
	}
	return v.form.kind, v.form.least, v.form.most
}

// As declares the form of a value, such as one that its owner reads.
func (v Value) As(kind Form) Value {
	v.form = form{kind: kind, says: v.Says}
	return v
}

// asNumber returns the value as a FormNumber with bounds.
func asNumber[T int64 | float64](v Value, bounds []T, text func(T) string) Value {
	v = v.As(FormNumber)
	if len(bounds) > 0 {
		v.form.least = text(bounds[0])
	}
	if len(bounds) > 1 {
		v.form.most = text(bounds[1])
	}
	return v
}
