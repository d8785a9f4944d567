// Package traits holds the facts that a system states about itself, and that follow from its settings
// alone. A kind fills in [Traits] in one method of its options, and everybody reads them with [Of].
//
// What depends on a run, or on an argument, is asked through an interface instead. The page
// docs/reference/interfaces.md lists both.
package traits
