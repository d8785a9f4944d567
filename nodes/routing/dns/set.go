package dns

import (
	"slices"

	"nines/nodes"
	"nines/sim"
)

// RecordSet is a name with several addresses, each of which a Checker withdraws while it is unhealthy.
type RecordSet struct {
	now   func() sim.Time
	flips map[nodes.ID][]sim.Time // when an address was withdrawn and restored, in turn
}

// NewRecordSet returns a set whose addresses have always been healthy. Its changes are dated by
// now, which must not run backwards: the engine's time.
func NewRecordSet(now func() sim.Time) *RecordSet {
	return &RecordSet{now, make(map[nodes.ID][]sim.Time)}
}

// HealthyAt tells whether a look-up at a time could return an address. A change counts from its instant on.
func (r *RecordSet) HealthyAt(address nodes.ID, at sim.Time) bool {
	flips, _ := slices.BinarySearch(r.flips[address], at+1)
	return flips%2 == 0
}

func (r *RecordSet) healthy(address nodes.ID) bool { return r.HealthyAt(address, r.now()) }

func (r *RecordSet) flip(address nodes.ID) { r.flips[address] = append(r.flips[address], r.now()) }
