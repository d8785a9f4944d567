package contract

import (
	"time"

	"nines/experiments"
)

// Parts is the number of equal slices into which the measured window is divided to detect an
// overload collapse. It must be at most 64, because a set of slices is a uint64.
const Parts = 60

// PartLength returns the length of one slice, rounded up.
func PartLength(w experiments.Window) time.Duration { return (w.Length() + Parts - 1) / Parts }

// Crowder is implemented by the account of a system that records when it was overloaded.
type Crowder interface {
	// Crowded returns a bit for each slice of the window in which most requests found no free capacity.
	Crowded(o *experiments.Observation, system string) uint64
}
