package caveat

import "strings"

// A request that fails has no latency. So a design that rejects half of its requests looks fast, and
// one whose requests time out seems to level off at the deadline. Papers drop captions, so the figure
// itself must warn of this survivorship bias.

// SuccessfulOnly is that warning.
const SuccessfulOnly = "Latency of successful requests only"

// LeavesOutFailures tells whether a measure has that bias. It takes the measure as a scenario writes it,
// which is all that a stored answer keeps.
func LeavesOutFailures(measure string) bool { return strings.HasPrefix(measure, "latency(") }
