package service

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"time"

	"nines/experiments"
	"nines/nodes/resilience/limit"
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
		if slices.ContainsFunc(f.balancers(), (*balancer.Balancer).Wavers) || f.world.Engine.Now() == changed {
			checks = max(c.Fall, c.Rise)
		}
		o.Until = o.Until.Add(c.lasts(checks))
	}
	if s.eject != nil {
		o = o.Join(f.ejections(changed))
	}
	if s.forward != nil {
		o = o.Join(f.timeouts(changed)).Join(f.retries(changed))
	}
	if f.cluster != nil {
		o = o.Join(f.cluster.outlook(changed))
	}
	if f.dns != nil {
		o = o.Join(f.dnsOutlook(changed, o.Until))
	}
	return o.Join(f.limits(changed)).Join(f.longJobs(changed))
}

// limits is the outlook of what the machines do about overload. It all depends on how many requests
// come, so it is Counting and no timer: time at a thin load would not stand for it.
func (f *farm) limits(changed sim.Time) (o experiments.Outlook) {
	s, now := f.options, f.world.Engine.Now()
	within := func(at sim.Time, times int64, d time.Duration) bool { return now.Sub(at)/time.Duration(times) < d }
	lately := func(at sim.Time, d time.Duration) bool { return at > 0 && within(at, 1, max(d, time.Second)) }
	strained := lately(f.ledger.Strained, 0)
	if slow := s.slowest(f.world.Scenario); s.Threads > 0 && !s.Overload.Buffer { // threads that were taken together come free together
		o.Counting, o.Cycle = within(changed, 3, slow), slow
		strained = strained || slow > 0 && f.ledger.Present() > s.Threads/2
	}
	if r := s.rateLimit; r != nil {
		strained = strained || lately(f.ledger.Strained, r.Memory())
		o.Counting = o.Counting || within(changed, 3, r.Memory()) && (strained && r.Algorithm != limit.TokenBucket || f.mayRunDry(changed))
		if r.Algorithm == limit.TokenBucket { // a small excess empties a bucket slowly
			// One bucket may be empty while that of another machine or user is on its way.
			token := 1 + r.Memory()/time.Duration(r.Size())
			drains := lately(f.ledger.Drained, token) && (!strained || lately(f.ledger.Overdrawn, token))
			o.Counting = o.Counting || drains && within(changed, 50, r.Memory())
		} else if strained {
			o.Cycle = max(o.Cycle, r.Window)
		}
	}
	if all := f.ledger.Limits; len(all) > 0 {
		windows := int64(10)
		if strained { // the next probe may raise the limit
			windows = limit.ProbeEvery * (all[len(all)-1].Requests + 1)
		}
		since := func(from sim.Time) int64 {
			return int64(len(all) - sort.Search(len(all), func(i int) bool { return all[i].At >= from }))
		}
		o.Counting = o.Counting || within(changed, windows, s.adaptive.Window) || f.world.Counting(changed, 10*windows*s.Machines(), since)
	}
	if d := s.degrade; d != nil && f.ledger.Strained > 0 {
		o.Counting = o.Counting || within(changed, 2, d.For)
		if strained {
			o.Cycle = max(o.Cycle, d.For)
		}
	}
	o.Metered = strained || o.Counting
	return o
}

// mayRunDry tells whether a rate limit is asked for more than its rate, or whether it is too early to tell.
func (f *farm) mayRunDry(changed sim.Time) bool {
	const telling = 400 // tokens, in which even a small excess shows
	now, seconds := f.world.Engine.Now(), max(2, telling/f.options.rateLimit.PerSecond)
	early := now.Sub(changed).Seconds() < seconds && f.visitsSince(changed) > 0 || f.world.Counting(changed, telling/4, f.visitsSince)
	overdrawn := f.ledger.Overdrawn > 0 && now.Sub(f.ledger.Overdrawn).Seconds() < seconds/2
	return now == changed || early || overdrawn
}

func (f *farm) visitsSince(from sim.Time) int64 {
	visits := f.ledger.Visits
	return int64(len(visits) - sort.Search(len(visits), func(i int) bool { return visits[i].Arrived >= from }))
}

// balancers returns those that run, in any order.
func (f *farm) balancers() (all []*balancer.Balancer) {
	for _, id := range f.entrances {
		if b, ok := f.world.Cluster.Node(id).Protocol().(*balancer.Balancer); ok {
			all = append(all, b)
		}
	}
	for id, s := range f.sidecars {
		if f.world.Cluster.Node(id).Up() {
			all = append(all, s.Balancer)
		}
	}
	return all
}

// timeouts is the outlook of balancers that learn from their own time-outs.
func (f *farm) timeouts(changed sim.Time) (o experiments.Outlook) {
	s := f.options
	if s.eject == nil && s.balance != "least-connections" && !strings.HasPrefix(s.balance, "two-choices") {
		return o
	}
	for _, b := range f.balancers() {
		o.Until = max(o.Until, changed.Add(b.Patience()))
	}
	return o
}

// retries keeps the real load while balancers retry under a limit, which a thinner one would not reach.
func (f *farm) retries(changed sim.Time) experiments.Outlook {
	lately := f.world.Engine.Now().Sub(changed) / 2
	retries := func(b *balancer.Balancer) bool { return b.RetriedWithin(lately) }
	return experiments.Outlook{Metered: f.options.forward.Concurrent > 0 && slices.ContainsFunc(f.balancers(), retries)}
}

// ejections is the outlook of balancers that eject machines, each time for longer.
func (f *farm) ejections(changed sim.Time) (o experiments.Outlook) {
	e := f.options.eject
	balancers := max(int64(len(f.options.Balancers()))*max(1, f.options.balancersPerSite), int64(len(f.sidecars)))
	o.Counting = f.world.Counting(changed, 3*e.Errors*f.options.Machines()*balancers, f.visitsSince)
	look, longest := cmp.Or(e.Interval, e.For/3), f.longestEjection()
	ejected, out := f.ejected(changed)
	o.Metered = ejected || out // each return costs a number of requests, not a share
	if ejected && e.Trial {
		o.Cycle = longest + look + f.timeouts(0).Until.Sub(0)
		o.Until = changed.Add(o.Cycle)
	} else if ejected {
		o.Until, o.Cycle = changed, longest+look
		for times := range time.Duration(growsTo) {
			o.Until = o.Until.Add(min((times+1)*e.For, longest) + look)
		}
	}
	if out {
		o.Until = max(o.Until, changed.Add(longest+look))
	}
	return o
}

// ejected tells whether a machine has been removed since an instant, and whether one is out now.
// One that health checks keep out does not count, because the end of an ejection brings it no request.
func (f *farm) ejected(since sim.Time) (lately, out bool) {
	balancers := f.balancers()
	for _, id := range f.targets() {
		r := f.removed[id]
		if r != nil && slices.ContainsFunc(balancers, func(b *balancer.Balancer) bool { return !b.KeepsOut(id) }) {
			lately, out = lately || r.renewed > since, out || r.occurrence != nil
		}
	}
	return lately, out
}
