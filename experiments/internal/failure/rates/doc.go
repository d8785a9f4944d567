// Package rates finds the parts of a scenario that have no failure rate, and gives them typical ones.
//
//	Missing      which machines and sites never fail
//	Assume       adds a fault for them, marked assumed: true
//	Assumed      lists the faults with that mark
//	PremisesOf   which replicas never fail together, and which zones never fail
//
// The added faults are ordinary ones, so a stored scenario repeats its answer, and still says what
// was assumed. The typical rates are guesses, not measurements.
//
// A risk is a fault with a rate. An outage is a risk that takes its target down without a plan: a
// release, a scheduled restart and a slow machine are risks, but no outages. A provider is a system
// that somebody else runs, so neither its machines nor its site get a rate.
package rates
