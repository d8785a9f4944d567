package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
)

// Driver lets time go by in one world of a Bench. Between its calls the load is the real one.
type Driver struct {
	bench *Bench
	p     phase
	onset mark // of the fault; before that, of the real load
}

// Begin runs the world up to an instant, at which its own faults begin. These last for ever.
func (d *Driver) Begin(at sim.Time) error {
	p, s := &d.p, d.p.stage
	p.run(max(0, at.Sub(p.now())-1)) // all machines are still up
	if !d.Thins() {                  // otherwise the bench has measured these
		s.findCandidates(p.world)
		s.reacts = max(p.prospect(p.now()).Until.Sub(p.now()), s.Watch)
	}
	p.run(max(0, at.Sub(p.now())))
	s.leaks = slices.ContainsFunc(p.leakyLevels(), func(l experiments.Level) bool { return l.Holds > 0 })
	for i := range p.world.Scenario.Faults {
		p.inForce = append(p.inForce, change{Blow: experiments.Blow{Fault: &p.world.Scenario.Faults[i]}})
	}
	p.from = p.events()
	p.noteChange()
	d.onset = p.usage
	p.readLevels()
	return p.err
}

// Advance runs the real load up to an instant.
func (d *Driver) Advance(to sim.Time) error {
	p := &d.p
	p.seen.Before, p.seen.Latest, p.seen.Strides.Paused = p.seen.Latest, p.run(to.Sub(p.now())), false
	p.noteWindow(p.fails(p.seen.Latest))
	p.readLevels()
	return p.err
}

// Thins tells whether Stride and Outage may be used.
func (d *Driver) Thins() bool { return d.bench.thins }

// Stride goes a part of the way to an instant until which only timers run. That is a stride if
// probes can stand for the real load, and otherwise a few windows.
func (d *Driver) Stride(until sim.Time) error {
	const looks = 16 // in the time since the load was last thin, so that a long wait has few
	p := &d.p
	p.left = lasting
	p.read()
	if length := steady.StrideLength(p.view(), until); length > 0 {
		p.stride(length)
	} else {
		p.look(max(p.windowMin(), p.now().Sub(max(p.changed, p.thinTo))/looks))
	}
	return p.err
}

// Outage sends probes up to an instant, for a caller who expects them all to fail. It stops when one
// succeeds. Where a system acts on the number of requests, it runs the real load instead.
func (d *Driver) Outage(to sim.Time) error {
	p := &d.p
	p.read()
	if p.outlook.Metered {
		return d.Advance(to)
	}
	served := p.probes.Offered - p.probes.Bad
	p.left = lasting
	p.probe(to.Sub(p.now()), func() bool { return p.probes.Offered-p.probes.Bad > served })
	return p.err
}

// RealSince returns since when the load has been the real one.
func (d *Driver) RealSince() sim.Time { return d.p.thinTo }

// Loaded returns in how much time the real load would have sent the requests since the fault.
func (d *Driver) Loaded() time.Duration { return steady.Span((d.p.sent - d.onset.sent) / d.p.offering) }

// Leak is a level that requests hold beyond their deadline, and that may yet reach its limit.
type Leak struct {
	System string // empty: there is none
	Level  string
	Rising bool // otherwise the run is only too short to rule out a slow leak
	UsedUp bool // as many requests are stuck as any level of the system allows
}

// Leak returns one that rises, if any does, and of these one that is not used up.
func (d *Driver) Leak() (leak Leak) {
	d.p.left = lasting
	for _, t := range steady.LevelTrends(d.p.view()) {
		found := Leak{System: t.System, Level: t.Level.Name, Rising: t.NewHigh, UsedUp: t.Level.Stuck >= t.Level.Limit}
		// The fault is never repaired, so what is never given back runs out however slowly it is taken.
		mayFillLater := t.Level.Holds == experiments.Endless && t.Safe != experiments.Endless
		if (t.MayFill || mayFillLater) && (!leak.Rising || leak.UsedUp && found.Rising) {
			leak = found
		}
	}
	return leak
}

// Erratic tells whether chance may set off outages in the state that has lasted since an instant.
func (d *Driver) Erratic(since sim.Time) bool {
	const (
		noticeable = 1e-3 // of the time: over a minute a day
		queueing   = 0.4  // the utilisation from which time-outs come in runs, and not independently
	)
	p := phase{watch: d.sinceOnset(), outlook: d.p.prospect(d.p.changed)}
	since = max(since, p.thinTo)
	return p.outlook.Erratic || slices.ContainsFunc(p.triggers(since, p.now().Sub(since).Seconds()), func(t ownedTrigger) bool {
		watched := t.Share() == 1 && t.cycles(p.outlook)
		return !watched && t.Affects > 0 && (t.Share() > noticeable || slices.Max(p.utilisations()) > queueing)
	})
}

// Stalls is what the provocations of a state have shown. That of a later state goes on from it, and
// stalls only the systems that are hit or busier.
type Stalls struct {
	Provocation
	healthy, stalledAt []float64 // utilisations, by system
}

// Healthy returns from where the provocations under a fault go on.
func (s Stalls) Healthy() Stalls { return Stalls{healthy: s.healthy} }

// Provoke tries to make the present state collapse. The requests from then on tell nothing of the fault.
func (d *Driver) Provoke(earlier Stalls) (Stalls, error) {
	return d.provoking(earlier, d.p.provokeLasting)
}

// ProvokeWhileShort sends probes until the lost pods are out of rotation, and provokes that state if
// they are not yet replaced. It follows Begin.
func (d *Driver) ProvokeWhileShort(earlier Stalls) (Stalls, error) {
	p := &d.p
	p.left, p.stress = lasting, &Stress{Provoke: true}
	return d.provoking(earlier, func() {
		for waits := true; waits && p.out.Provocation.Outcome == Unprovoked; {
			waits = p.left > 0 && p.err == nil && p.probeTimers()
		}
	})
}

func (d *Driver) provoking(earlier Stalls, provoke func()) (Stalls, error) {
	p := &d.p
	p.stage.utilisations = earlier.healthy
	if len(p.inForce) == 0 {
		p.stage.utilisations = d.sinceOnset().utilisations()
	}
	p.out.Provocation, p.stalledAt = earlier.Provocation, earlier.stalledAt
	provoke()
	return Stalls{p.out.Provocation, p.stage.utilisations, p.stalledAt}, p.err
}

// MayCollapse tells whether the present state is worth a provocation. Closed clients send less when
// answers are slow.
func (d *Driver) MayCollapse() bool { return d.bench.open && !d.Idle() }

// Idle tells whether all systems are stateless services that would bear fifty tries of each request.
func (d *Driver) Idle() bool {
	const nearlyIdle = 0.02
	p := &d.p
	stateful := func(b experiments.Built) bool {
		_, stateless := b.Instance.(contract.Interchangeable)
		return !stateless || p.stage.holdsCopies(b.Name)
	}
	unmeasured := p.stage.leaks || p.stage.limitsBandwidth() || slices.ContainsFunc(p.world.Systems, stateful)
	return !unmeasured && !p.prospect(p.changed).Metered && slices.Max(d.sinceOnset().utilisations()) <= nearlyIdle
}

// sinceOnset returns a copy of the watch whose utilisations are those since the onset, unless the load
// was thin. The gauges may have been restarted only just now.
func (d *Driver) sinceOnset() *watch {
	w := *d.p.watch
	if w.thinTo <= d.onset.at {
		w.usage = d.onset
	}
	return &w
}

func (s *Stage) limitsBandwidth() bool {
	t := s.staged.Topology
	sites := append(t.Sites(), experiments.Internet)
	return slices.ContainsFunc(sites, func(from string) bool {
		return slices.ContainsFunc(sites, func(to string) bool { return t.Link(from, to).BytesPerSecond > 0 })
	})
}
