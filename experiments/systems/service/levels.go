package service

import (
	"cmp"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/sim/dist"
)

var (
	_ experiments.Leveled = (*farm)(nil)
	_ contract.Autoscaled = (*farm)(nil)
)

// Levels returns the threads, and the permits and connections that a call may hold beyond the deadline.
// It takes each overdue request to hold one of each.
func (f *farm) Levels(since sim.Time, deadline time.Duration) (all []experiments.Level) {
	const defaultPermits = 25 // of a bulkhead
	o, stuck := f.options, f.overdue(deadline)
	late, holds := f.lateCalls(deadline)
	add := func(name string, each int64, utilisation float64) {
		all = append(all, experiments.Level{Name: name, Limit: each * o.fewestServing(), Stuck: stuck, Utilisation: utilisation, Holds: holds})
	}
	if o.Threads > 0 {
		add("threads", o.Threads, f.threadUtilisation(since, deadline))
	}
	if limits := f.ledger.Limits; len(limits) > 0 {
		add("adaptive permits", limits[len(limits)-1].Requests, 0)
	}
	for i := range late {
		if b := late[i].Options.Settings().Bulkhead; b != nil {
			add("permits", cmp.Or(b.Permits, defaultPermits), 0)
		}
		if p := o.shared[callee(&late[i])]; p != nil {
			add("pooled connections", max(1, p.Size)*max(1, p.Streams), 0)
		}
	}
	return all
}

// mayLackDeadline tells whether calls may go on after the deadline of their load: some service does not
// pass it on, or calls another without waiting. The first service that asks tells all others.
func (f *farm) mayLackDeadline() bool {
	if f.lacksDeadline != nil {
		return *f.lacksDeadline
	}
	var lacks bool
	for _, built := range f.world.Systems {
		if other, ok := built.Instance.(*farm); ok {
			other.lacksDeadline, lacks = &lacks, lacks || other.options.KeepsDeadline || other.detachesService()
		}
	}
	return lacks
}

func (f *farm) detachesService() bool {
	for c := range f.options.written() {
		if !c.Options.detached {
			continue
		}
		if _, ok := f.world.System(callee(c)).(*farm); ok {
			return true
		}
	}
	return false
}

// lateCalls returns those that may outlast a deadline, and the longest of their time limits.
func (f *farm) lateCalls(deadline time.Duration) (late calls, longest time.Duration) {
	if !f.mayLackDeadline() {
		return nil, 0
	}
	for c := range f.options.written() {
		p := c.Options.Settings()
		limit := cmp.Or(p.Deadline, p.Timeout, experiments.Endless)
		if limit != experiments.Endless {
			limit = time.Duration(dist.Saturate(float64(limit) * float64(c.Options.inARow())))
		}
		if limit > deadline {
			late, longest = append(late, *c), max(longest, limit)
		}
	}
	return late, longest
}

// overdue counts the requests that have been on a machine for longer than a deadline.
func (f *farm) overdue(deadline time.Duration) int64 {
	count, visits := f.ledger.Present(), f.ledger.Visits
	for _, v := range visits[int64(len(visits))-f.visitsSince(f.world.Engine.Now()-sim.Time(deadline)):] {
		if v.Left == sim.Never {
			count--
		}
	}
	return count
}

// threadUtilisation is that of the machines that have had requests.
func (f *farm) threadUtilisation(since sim.Time, deadline time.Duration) float64 {
	now, visits := f.world.Engine.Now(), f.ledger.Visits
	var held time.Duration
	machines := make(map[uint32]bool)
	for _, v := range visits[int64(len(visits))-f.visitsSince(since-sim.Time(deadline)):] {
		if from, to := max(v.Began, since), min(v.Freed, now); from < to {
			held, machines[v.Machine] = held+to.Sub(from), true
		}
	}
	return float64(held) / max(1, float64(now.Sub(since))*float64(f.options.Threads)*float64(len(machines)))
}

// Autoscales implements contract.Autoscaled.
func (f *farm) Autoscales() bool { return f.options.autoscale != nil }

// SuspendScaling implements contract.Autoscaled.
func (f *farm) SuspendScaling() { f.cluster.Controller.SuspendScaling() }

// AssumeWork implements contract.Autoscaled.
func (f *farm) AssumeWork(machines float64) { f.cluster.Controller.AssumeWork(machines) }
