package service

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/balance"
	"nines/nodes/routing/balancer"
)

// WatchJobs lets a queue see what becomes of its messages behind the balancers.
func (f *farm) WatchJobs(watch func(machine nodes.ID, job ask.ID, answer *ask.Answer)) {
	f.ledger.WatchJobs(watch)
}

// BalancesInTurn tells whether the balancers choose as a queue does.
func (f *farm) BalancesInTurn() bool {
	_, inTurn := f.options.policy().(*balance.RoundRobin)
	return inTurn && f.options.balancersPerSite <= 1
}

// Changes grows whenever BalancesNeutrally may change.
func (f *farm) Changes() uint64 { return f.world.Cluster.Changes() + f.rotations }

// BalancesNeutrally tells whether it does not matter which machine a balancer chooses for a caller:
// exactly those that run are in rotation, and all of them can be reached and are equally fast.
func (f *farm) BalancesNeutrally(caller nodes.ID) bool {
	c := f.world.Cluster
	running := slices.DeleteFunc(f.targets(), func(id nodes.ID) bool { return c.Contact(caller, id).Closed })
	differs := func(id nodes.ID) bool {
		n := c.Node(id)
		return !c.Contact(caller, id).Heard() || n.Slowness() != c.Node(running[0]).Slowness() || f.options.inReserve(n.Site(), c.Node(caller).Site())
	}
	if len(running) == 0 || slices.ContainsFunc(running, differs) {
		return false
	}
	if !f.options.Balanced() {
		return slices.Equal(f.sidecars[caller].Rotation(), running)
	}
	for _, id := range f.entrances {
		b, runs := c.Node(id).Protocol().(*balancer.Balancer)
		isCutOff := func(machine nodes.ID) bool { return !c.Contact(id, machine).Heard() }
		if !runs || !c.Contact(caller, id).Heard() || !slices.Equal(b.Rotation(), running) || slices.ContainsFunc(running, isCutOff) {
			return false
		}
	}
	return true
}
