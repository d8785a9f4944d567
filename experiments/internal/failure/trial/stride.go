package trial

import (
	"slices"
	"time"

	"nines/nodes/resilience/guard"
	"nines/sim"
	"nines/workloads/measure"
)

// Most of a transient is a wait in which all requests succeed: a dead pod is out of rotation within
// a minute, and replaced five minutes later. Such a wait goes by in strides. Each has a thin load
// of probes, and one window at the real load in a drawn place:
//
//	load      #########......#...........#.......####.....#..........####
//	requests  xxxx                               ^ a pod starts
//
// The real load is back at once when a probe fails or a system changes its state.

// probing is the state of a phase's strides.
type probing struct {
	transitions int64    // of the world, at the last look
	realUntil   sim.Time // one of these is followed at the real load
	paused      bool     // the latest windows are from before a stride
	distrusted  bool     // requests have failed in a window between probes that did not
	wasFailing  bool
	lateOnset   sim.Time       // requests first began to fail after a stride, as in a failback; 0: they have not
	lastWindow  measure.Window // at the real load
}

// NearCapacity is the utilisation above which queues build up by chance, so that neither probes
// nor short windows tell how requests fare.
const NearCapacity = 0.7

// rareFailures is the share of failures without any fault up to which probes seldom meet one.
const rareFailures = 0.002

// failoverMax is how long the usual failover of a store, or the removal of a dead pod, takes at most.
const failoverMax = 75 * time.Second

// noteWindow is called after each window at the real load.
func (p *phase) noteWindow(failing bool) {
	if p.stirred() {
		p.transitions, p.realUntil = p.world.Transitions(), p.now().Add(p.step())
		p.usage = p.mark()
	}
	if failing != p.wasFailing {
		p.restartGauges()
	}
	if failing && !p.wasFailing && p.strode && p.lateOnset == 0 {
		p.lateOnset = p.now()
	}
	p.wasFailing = failing
}

// stirred tells whether a system has changed its state since the last look. Changes that go on
// for longer than any rollout belong to the steady state.
func (p *phase) stirred() bool {
	return p.world.Transitions() != p.transitions && p.events()-p.from < p.stage.timerWork()+p.effort.Patience/2
}

// wantsRealLoad tells whether the effort of the trial forbids a thin load, or the first failures do.
// Most of these end within a failover, which a few windows would measure poorly.
func (p *phase) wantsRealLoad() bool {
	early := p.now().Sub(max(p.changed, p.lateOnset)) < failoverMax && p.fails(p.latest)
	forStaleReads := p.effort.Patience > 0 && p.stage.watchesStaleness()
	return early || forStaleReads || p.effort.Load >= Transients && p.outlook.Until > p.now()
}

// mayProbe tells whether probes can stand for the real load until an instant.
func (p *phase) mayProbe(until sim.Time) bool {
	served := p.latest.offered > 0 && p.latest.bad+p.before.bad == 0 && p.usual.share() < rareFailures
	awaitsCatchUp := p.repairs && p.catch.peaks != nil && !p.out.Backlog.Harmless && p.events()-p.from < p.waitWork()
	switch {
	case !served, p.distrusted, awaitsCatchUp, p.now() < p.realUntil:
	case p.effort.Load >= Transients, p.stage.silent != "", p.needsAlerts(), p.saturated():
	default:
		return (p.paused || slices.Max(p.utilisations()) <= NearCapacity) && !p.needsFullLoad(until)
	}
	return false
}

// stride goes a part of the way to an instant, and tells whether it could.
func (p *phase) stride(until sim.Time) bool {
	const growth = 2 // each stride is so many times the time since the change
	s := p.stage
	least, reserve := s.lag+thinWindowsMin*p.step(), s.lag+p.step() // the next change meets the real load
	if p.worse {
		reserve += p.leadIn
	}
	wait := until.Sub(p.now())
	if p.paused && wait > 0 {
		wait = max(wait, least)
	}
	affordable := span(float64(p.waitWork()) / stridesPerWait / s.idle) // heartbeats go on
	length := min(p.left-reserve, wait, max(least, min(growth*p.now().Sub(p.changed), affordable)))
	if length < least || !p.mayProbe(until) {
		return false
	}
	began, sent, failed := p.now(), p.sent, p.probes.bad+p.all.bad
	disturbed := func() bool { return p.stirred() || p.probes.bad+p.all.bad > failed }
	if !p.paused {
		p.lastWindow = measure.Window{From: p.known() - sim.Time(p.step()), To: p.known()}
	}
	quiet, real := p.probe(p.part(length-p.step()), disturbed), time.Duration(0)
	if quiet {
		quiet = p.pulse()
		real = p.lastWindow.To.Sub(p.lastWindow.From)
	}
	if rest := began.Add(length).Sub(p.now()); quiet && rest > 0 {
		quiet = p.probe(rest, disturbed)
	}
	p.gaps = append(p.gaps, gap{sample: p.lastWindow, length: (p.now().Sub(began) - real).Seconds(), thin: true})
	loaded := span((p.sent - sent) / max(p.offering, divisorMin)) // a backlog has grown as in so much time
	if p.since += loaded; p.grows != nil {
		p.out.Backlog.Unfilled += (p.now().Sub(began) - loaded).Seconds()
	}
	if p.paused, p.strode = true, true; quiet {
		p.read()
		return true
	}
	p.transitions = p.world.Transitions()
	p.look(p.step())
	// Harm that only the real load shows may have begun anywhere in the stride.
	p.out.misled = p.out.misled || p.distrusted && p.fails(p.latest)
	return true
}

// pulse runs a window at the real load, until the requests of its first half have their answers.
// It tells whether all went well, with room to spare.
func (p *phase) pulse() bool {
	began := p.now()
	for pending := true; pending && p.left > 0 && p.err == nil; {
		length := min(p.step(), p.left)
		p.all = p.all.plus(p.run(length))
		p.spend(length)
		p.lastWindow, pending = measure.Window{From: began, To: p.now()}, false
		for i, d := range p.stage.demands {
			for _, e := range p.world.Groups[i].Journal().Since(began) {
				switch {
				case !d.counted || e.Succeeded():
				case e.Ended != guard.UnderWay || e.Invoke < p.known():
					p.distrusted = !p.stirred()
					return false
				case e.Invoke < began+(p.now()-began)/2:
					pending = true
				}
			}
		}
	}
	return !p.stirred() && slices.Max(p.utilisations()) <= NearCapacity
}

// resume runs the real load after a stride, until windows show its requests.
func (p *phase) resume() {
	if !p.paused {
		return
	}
	length := min(p.left, max(0, p.thinTo.Add(p.stage.lag).Sub(p.now())))
	p.all, p.since, p.paused = p.all.plus(p.run(length)), p.since+length, false
	p.spend(length)
}

// probeCycle strides through a cycle, and tells whether no request has failed in it.
func (p *phase) probeCycle(cycle time.Duration) bool {
	end, failed := p.now().Add(cycle), p.probes.bad+p.all.bad
	if !p.mayProbe(end) {
		return false
	}
	for p.now() < end && p.left > 0 && p.err == nil {
		if !p.stride(end) {
			p.look(p.step())
		}
		if p.probes.bad+p.all.bad > failed || p.events()-p.from > cycleAllowances*p.allowance(reason{}) {
			return false
		}
	}
	return true
}
