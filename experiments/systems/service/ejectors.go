package service

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes/routing/balancer"
	"nines/nodes/service"
	"nines/sim"
)

// growsTo is how many times the first ejection the longest one lasts by default.
const growsTo = 10

func (f *farm) longestEjection() time.Duration {
	e := f.options.eject
	if e.Trial {
		return e.For
	}
	return max(e.For, cmp.Or(e.Longest, growsTo*e.For))
}

// Ejectors implements judge.Ejecting.
func (f *farm) Ejectors(since sim.Time, seconds float64) (all []experiments.Trigger, left float64) {
	const mostDefault = 10 // per cent, as in balancer.Eject
	e := f.options.eject
	if e == nil || e.Errors == 0 || e.On != 0 && e.On&balancer.Erred == 0 {
		return nil, 1
	}
	visits, byMachine := f.ledger.Visits[int64(len(f.ledger.Visits))-f.visitsSince(since):], make(map[uint32]experiments.Trigger)
	for _, v := range visits {
		t := byMachine[v.Machine]
		if t.Calls++; v.Outcome >= service.Failed && v.Outcome != service.Present {
			t.Failed++
		}
		byMachine[v.Machine] = t
	}
	machines, balancers := float64(len(byMachine)), float64(max(1, len(f.balancers())))
	for _, id := range slices.Sorted(maps.Keys(byMachine)) {
		if t := byMachine[id]; t.Failed > 0 {
			t.Failures, t.Window, t.Lasts, t.Affects = e.Errors, e.Errors, f.longestEjection(), float64(len(visits))/seconds
			if t.PerSecond = t.Affects / machines / balancers; e.Trial { // errors add up, whatever succeeds between them
				t.Window += (e.Errors - 1) * int64(t.PerSecond*e.For.Seconds())
			}
			all = append(all, t)
		}
	}
	out := float64(cmp.Or(e.Most, mostDefault)) * max(machines, float64(f.options.Machines())) / 100
	if all == nil || e.Strict && out < 1 {
		return nil, 1
	}
	return all, 1 - min(math.Ceil(out), float64(len(all)))/machines
}
