package answer

import "nines/experiments"

// Answer is what a command has found. It is one of AllYears, Review, Curves, Weaknesses, Search, Capacity
// and Witness.
type Answer interface {
	Maker() string
	Warned() []string
	Verdict() Status
}

// OfVariants is an answer that is made of one for each variant of a scenario.
type OfVariants interface {
	Answer

	// Only returns the answer for one variant, or nil if there is none of that name.
	Only(variant string) Answer
}

// Status is a verdict, which decides the exit code. A worse one is greater, so the verdict on several
// things is their maximum.
type Status int

// The verdicts.
const (
	NothingAsked Status = iota // there is only a number
	Met
	Undecided
	Missed
)

// StatusOf returns the verdict on a goal or an expectation.
func StatusOf(met, missed bool) Status {
	switch {
	case missed:
		return Missed
	case met:
		return Met
	}
	return Undecided
}

// worst returns the verdict on several things together.
func worst[T interface{ Verdict() Status }](all []T) (s Status) {
	for _, one := range all {
		s = max(s, one.Verdict())
	}
	return s
}

// MeasureLabel says a measure in words. An answer stores the words, so that its figure needs no scenario.
type MeasureLabel func(experiments.Expression) string
