package placement

import (
	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/sim"
)

// Layout returns that of the surveyed world.
func (c *Cluster) Layout() modes.Layout { return c.first() }

// After returns the layout that some faults leave, each of which strikes once.
func (c *Cluster) After(faults []experiments.Fault, seed uint64) modes.Layout {
	r := c.newReplay(nil, seed)
	for _, f := range faults {
		r.after(f.At.Sub(sim.Start).Seconds(), func() {
			r.blow(experiments.Blow{Fault: &f, For: f.For}, c.hits[aim{f.Name, 0}][0])
		})
	}
	for len(r.agenda) > 0 {
		r.step()
	}
	return r.pods
}
