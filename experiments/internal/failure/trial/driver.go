package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
)

// Driver lets time go by in one world of a Bench. Between its calls the load is the real one.
type Driver struct {
	bench *Bench
	p     phase
	onset mark // of the fault; before that, of the real load
}

// Begin runs the world up to the instant of its own fault, which lasts for ever.
func (d *Driver) Begin(f *experiments.Fault) error {
	p := &d.p
	p.run(max(0, f.At.Sub(p.now())))
	p.stage.leaks = slices.ContainsFunc(p.leakyLevels(), func(l experiments.Level) bool { return l.Holds > 0 })
	p.inForce, p.from = []change{{Blow: experiments.Blow{Fault: f}}}, p.events()
	p.noteChange()
	d.onset = p.usage
	p.readLevels()
	return p.err
}

// Advance runs the real load up to an instant.
func (d *Driver) Advance(to sim.Time) error {
	p := &d.p
	p.before, p.latest, p.paused = p.latest, p.run(to.Sub(p.now())), false
	p.noteWindow(p.fails(p.latest))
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
	if p.read(); !p.stride(until) {
		p.look(max(p.step(), p.now().Sub(max(p.changed, p.thinTo))/looks))
	}
	return p.err
}

// Outage sends probes up to an instant, for a caller who expects them all to fail. It stops when one
// succeeds. Where a system acts on the number of requests, it runs the real load instead.
func (d *Driver) Outage(to sim.Time) error {
	p := &d.p
	if p.read(); p.outlook.Metered {
		return d.Advance(to)
	}
	served := p.probes.offered - p.probes.bad
	p.left = lasting
	p.probe(to.Sub(p.now()), func() bool { return p.probes.offered-p.probes.bad > served })
	return p.err
}

// RealSince returns since when the load has been the real one.
func (d *Driver) RealSince() sim.Time { return d.p.thinTo }

// Loaded returns in how much time the real load would have sent the requests since the fault.
func (d *Driver) Loaded() time.Duration { return span((d.p.sent - d.onset.sent) / d.p.offering) }

// Leak is a level that requests hold beyond their deadline, and that may yet reach its limit.
type Leak struct {
	System string // empty: there is none
	Level  string
	Rising bool // otherwise the run is only too short to rule out a slow leak
}

// Leak returns one that rises, if any does.
func (d *Driver) Leak() Leak {
	p := &d.p
	p.left = lasting
	system, _ := p.fills()
	if system == "" {
		return Leak{}
	}
	first, now := p.stuck[0], p.stuck[len(p.stuck)-1]
	watched := d.Loaded()
	for i, l := range now.levels {
		var peak int64 // in the first half, so that a level which only wavers does not count
		for _, r := range p.stuck {
			if 2*r.sent <= first.sent+now.sent {
				peak = max(peak, r.levels[i].Stuck)
			}
		}
		if l.Stuck > peak && l.Holds > watched && timeToLimit(l, peak, watched/2) != experiments.Endless {
			return Leak{System: p.world.Systems[i].Name, Level: l.Name, Rising: true}
		}
	}
	return Leak{System: system}
}

// MayCollapse tells whether the present state is worth a provocation. Closed clients send less when
// answers are slow.
func (d *Driver) MayCollapse() bool { return d.bench.open && !d.Idle() }

// Idle tells whether all systems are stateless services that would bear fifty tries of each request.
func (d *Driver) Idle() bool {
	const nearlyIdle = 0.02
	p := &d.p
	stateful := func(b experiments.Built) bool {
		_, stateless := b.Instance.(judge.Interchangeable)
		return !stateless || holdsCopies(b.Instance)
	}
	if p.thinTo <= d.onset.at {
		p.usage = d.onset // the gauges may have been restarted only just now
	}
	unmeasured := p.stage.leaks || p.stage.limitsBandwidth() || slices.ContainsFunc(p.world.Systems, stateful)
	return !unmeasured && !p.prospect(p.changed).Metered && slices.Max(p.utilisations()) <= nearlyIdle
}

func (s *Stage) limitsBandwidth() bool {
	t := s.staged.Topology
	sites := append(t.Sites(), experiments.Internet)
	return slices.ContainsFunc(sites, func(from string) bool {
		return slices.ContainsFunc(sites, func(to string) bool { return t.Link(from, to).BytesPerSecond > 0 })
	})
}
