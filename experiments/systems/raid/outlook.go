package raid

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
	"nines/sim/dist"
)

// Outlook tells when a disk of counters has been filled.
func (h *diskHistory) Outlook(changed sim.Time) (o experiments.Outlook) {
	if slices.Contains(h.out, true) {
		o.Until = changed.Add(h.fillTime)
	}
	return o
}

// Outlook tells whether a rebuild or a recovery is under way. The load decides how long these
// take, so it names a time at which to ask again. It counts the operations that wait for a disk or
// a stripe, because its disks are no machine's and the world does not know them.
func (b *blockArray) Outlook(changed sim.Time) (o experiments.Outlook) {
	busy, stuck := b.recover != nil, false
	for place, rows := range b.array.Rows() {
		d := b.array.Disk(int64(place))
		stuck = stuck || d.Speed() == 0 && d.Queue() > 0
		replaced := d != b.dead[place]
		rebuilds := rows < b.layout.Rows && !b.crashed && !slices.Contains(b.lost, true)
		busy = busy || replaced && rebuilds
	}
	if !stuck { // behind a stuck disk, a longer queue changes nothing
		o.Queued = b.underWay
	}
	if now := b.world.Engine.Now(); busy {
		o.Until = now.Add(max(time.Second, now.Sub(changed)))
	}
	if scrub := b.options.scrub; scrub != nil {
		o.InStep = time.Duration(dist.Saturate(2 * scrub.Mean()))
	}
	return o
}
