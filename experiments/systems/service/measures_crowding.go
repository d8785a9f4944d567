package service

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes/service"
	"nines/sim"
)

// crowding counts, in each part of a run, how many more requests had to wait or were turned away
// than had their turn at once.
type crowding struct {
	from, to sim.Time
	length   time.Duration
	excess   [contract.Parts]int64
}

func crowdingOf(o *experiments.Observation, system string) *crowding {
	return experiments.Once(o, "crowding of "+system, func(whole *experiments.Observation) *crowding {
		w := whole.Scenario.Window
		return &crowding{from: w.From, to: w.To, length: contract.PartLength(w)}
	})
}

func (c *crowding) see(v *service.Visit) {
	if v.Arrived < c.from || v.Arrived >= c.to {
		return
	}
	if part := v.Arrived.Sub(c.from) / c.length; v.Began > v.Arrived {
		c.excess[part]++
	} else {
		c.excess[part]--
	}
}

// Crowded implements contract.Crowder. A run has either gathered the counts or kept the visits.
func (a *account) Crowded(o *experiments.Observation, system string) (parts uint64) {
	c := *crowdingOf(o, system)
	for i := range a.visits {
		c.see(&a.visits[i])
	}
	for i, excess := range c.excess {
		if excess > 0 {
			parts |= 1 << i
		}
	}
	return parts
}
