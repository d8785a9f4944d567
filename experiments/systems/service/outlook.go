package service

import (
	"cmp"
	"sort"
	"time"

	"nines/experiments"
	"nines/nodes/routing/balancer"
	"nines/sim"
)

// Outlook tells when the balancers have judged the machines, and how many requests wait.
func (f *farm) Outlook(changed sim.Time) experiments.Outlook {
	s, waiting := f.options, f.ledger.Waiting()
	o := experiments.Outlook{Until: changed, Queued: waiting, Waiting: waiting}
	if s.Threads > 0 || len(s.calls) > 0 || len(s.endpoints) > 0 { // a request that waits for a call holds a thread, or a permit
		o.Queued = f.ledger.Present()
	}
	if c := s.check; c != nil {
		if c.probe == "deep" {
			o.Until = f.world.Settled(changed, f.probed...)
		}
		checks := int64(1)
		if f.wavers() || f.world.Engine.Now() == changed {
			checks = max(c.Fall, c.Rise)
		}
		o.Until = o.Until.Add(time.Duration(checks)*c.Interval + c.Timeout)
	}
	if s.eject != nil {
		o = o.Join(f.ejections(changed))
	}
	if f.cluster != nil {
		o = o.Join(f.cluster.outlook(changed))
	}
	return o
}

// wavers tells whether some balancer is about to change its mind about a machine.
func (f *farm) wavers() bool {
	for _, id := range f.entrances {
		if b, ok := f.world.Cluster.Node(id).Protocol().(*balancer.Balancer); ok && b.Wavers() {
			return true
		}
	}
	for id, s := range f.sidecars { // in any order
		if f.world.Cluster.Node(id).Up() && s.Wavers() {
			return true
		}
	}
	return false
}

// ejections is the outlook of balancers that eject machines, each time for longer.
func (f *farm) ejections(changed sim.Time) (o experiments.Outlook) {
	e, visits := f.options.eject, f.ledger.Visits
	since := func(from sim.Time) int64 {
		return int64(len(visits) - sort.Search(len(visits), func(i int) bool { return visits[i].Arrived >= from }))
	}
	balancers := int64(max(len(f.options.Balancers()), len(f.sidecars)))
	o.Counting = f.world.Counting(changed, 3*e.Errors*f.options.Machines()*balancers, since)
	const growsTo = 10 // times the first ejection
	look, longest := cmp.Or(e.Interval, e.For/3), max(e.For, cmp.Or(e.Longest, growsTo*e.For))
	if f.lastRemoval > changed {
		o.Until, o.Cycle = changed, longest+look
		for times := range time.Duration(growsTo) {
			o.Until = o.Until.Add(min((times+1)*e.For, longest) + look)
		}
	}
	for _, id := range f.targets() {
		if r := f.removed[id]; r != nil && r.occurrence != nil {
			o.Until = max(o.Until, changed.Add(longest+look))
		}
	}
	return o
}
