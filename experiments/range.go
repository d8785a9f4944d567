package experiments

// Range is an input of a fault that is only known to lie between two values, such as
// repair: 1h..4h. It is a guess, not a distribution: the scenario has its middle.
//
// A place in the range is a number from 0, the low end, to 1, the high end.
type Range struct {
	Path string // dotted: faults.wear.repair
	Text string // as written: 1h..4h

	// Value returns the value at a place, as a scenario would have it. Except at the ends
	// and the middle, it is rounded.
	Value func(place float64) string
	// At returns the scenario with that value, without its expectations. Other ranges keep
	// their middles. It must not be called from several goroutines at once.
	At func(place float64) (*Scenario, error)
}
