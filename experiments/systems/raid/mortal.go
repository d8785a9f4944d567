package raid

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
)

// MortalParts returns how many groups of disks can each lose their data only once, for the measure
// mtbf. It is 0 if a group may lose data again, because it gets new disks or loses only some sectors.
func (o *options) MortalParts(s *experiments.Scenario, event string) int64 {
	mayRestore := func(f experiments.Fault) bool {
		_, ends := f.Length()
		return ends || f.Kind.Traits.Disk != faultkind.DiskFailed
	}
	getsDisks := o.renew || o.spares > 0 || slices.ContainsFunc(s.Faults, mayRestore)
	losesSectors := !o.counters || o.latent != nil || o.unreadableDisk() > 0
	if event != loss.Name || getsDisks || losesSectors {
		return 0
	}
	return o.arrays * int64(len(o.layout().Groups()))
}
