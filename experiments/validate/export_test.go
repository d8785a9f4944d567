package validate

// UntilNoticed saves the time of the mutants that a test of Survives does not need.
func (o Options) UntilNoticed() Options {
	o.untilNoticed = true
	return o
}
