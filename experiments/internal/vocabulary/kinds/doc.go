// Package kinds selects scenarios by the kinds of their systems. A product, such as postgres,
// counts as its kind, both in a selection and in a scenario. It also reads the sample of
// references that each kind offers for a quick validation, and finds the kind of fault that a name means.
package kinds
