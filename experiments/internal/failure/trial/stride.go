package trial

import (
	"slices"
	"time"

	"nines/experiments/internal/failure/steady"
	"nines/nodes/resilience/guard"
	"nines/sim"
	"nines/workloads/measure"
)

// probing is what a phase needs to carry out its strides.
type probing struct {
	transitions int64          // of the world, at the last look
	wasFailing  bool           // in the window before
	lastWindow  measure.Window // at the real load
}

// noteWindow is called after each window at the real load.
func (p *phase) noteWindow(failing bool) {
	if p.stirred() {
		p.transitions, p.seen.Strides.RealUntil = p.world.Transitions(), p.now().Add(p.windowMin())
		p.usage = p.mark()
	}
	if failing != p.wasFailing {
		p.restartGauges()
	}
	if failing && !p.wasFailing && p.strode && p.seen.Strides.LateOnset == 0 {
		p.seen.Strides.LateOnset = p.now()
	}
	p.wasFailing = failing
}

// stirred tells whether a system has changed its state since the last look. Changes that go on
// for longer than any rollout belong to the steady state.
func (p *phase) stirred() bool {
	return p.world.Transitions() != p.transitions && p.events()-p.from < p.stage.timerWork()+p.effort.Patience/2
}

// stride lets time go by with probes, and one window at the real load. It ends early when a request
// fails or a system changes its state.
func (p *phase) stride(length time.Duration) {
	at := p.place()
	began, sent, failed := p.now(), p.sent, p.probes.Bad+p.seen.All.Bad
	disturbed := func() bool { return p.stirred() || p.probes.Bad+p.seen.All.Bad > failed }
	if !p.seen.Strides.Paused {
		p.lastWindow = measure.Window{From: p.known() - sim.Time(p.windowMin()), To: p.known()}
	}
	quiet, real := p.probe(p.part(length-p.windowMin()), disturbed), time.Duration(0)
	if quiet {
		quiet = p.pulse()
		real = p.lastWindow.To.Sub(p.lastWindow.From)
	}
	if rest := began.Add(length).Sub(p.now()); quiet && rest > 0 {
		quiet = p.probe(rest, disturbed)
	}
	p.gaps = append(p.gaps, gap{sample: p.lastWindow, place: at, length: (p.now().Sub(began) - real).Seconds(), thin: true})
	loaded := steady.Span((p.sent - sent) / max(p.offering, divisorMin)) // a backlog has grown as in so much time
	p.seen.Since += loaded
	if p.seen.Backlogs.Grows != nil {
		p.out.Backlog.Unfilled += (p.now().Sub(began) - loaded).Seconds()
	}
	p.seen.Strides.Paused, p.strode = true, true
	if quiet {
		p.read()
		return
	}
	p.transitions = p.world.Transitions()
	p.look(p.windowMin())
	// Harm that only the real load shows may have begun anywhere in the stride.
	p.out.misled = p.out.misled || p.seen.Strides.Distrusted && p.fails(p.seen.Latest)
}

// pulse runs a window at the real load, until the requests of its first half have their answers.
// It tells whether all went well, with room to spare.
func (p *phase) pulse() bool {
	began := p.now()
	for pending := true; pending && p.left > 0 && p.err == nil; {
		length := min(p.windowMin(), p.left)
		p.seen.All = p.seen.All.Plus(p.run(length))
		p.spend(length)
		p.lastWindow, pending = measure.Window{From: began, To: p.now()}, false
		for i, d := range p.stage.demands {
			for _, e := range p.world.Groups[i].Journal().Since(began) {
				switch {
				case !d.counted || e.Succeeded():
				case e.Ended != guard.UnderWay || e.Invoke < p.known():
					p.seen.Strides.Distrusted = !p.stirred()
					return false
				case e.Invoke < began+(p.now()-began)/2:
					pending = true
				}
			}
		}
	}
	return !p.stirred() && slices.Max(p.utilisations()) <= steady.NearCapacity
}

// resume runs the real load after a stride, until windows show its requests.
func (p *phase) resume() {
	if !p.seen.Strides.Paused {
		return
	}
	length := min(p.left, max(0, p.thinTo.Add(p.stage.lag).Sub(p.now())))
	p.seen.All, p.seen.Since, p.seen.Strides.Paused = p.seen.All.Plus(p.run(length)), p.seen.Since+length, false
	p.spend(length)
}

// probeCycle strides through a cycle, and tells whether no request has failed in it.
func (p *phase) probeCycle(cycle time.Duration) bool {
	end, failed := p.now().Add(cycle), p.probes.Bad+p.seen.All.Bad
	if !steady.MayProbe(p.view(), end) {
		return false
	}
	for p.now() < end && p.left > 0 && p.err == nil {
		if length := steady.StrideLength(p.view(), end); length > 0 {
			p.stride(length)
		} else {
			p.look(p.windowMin())
		}
		if p.probes.Bad+p.seen.All.Bad > failed || p.events()-p.from > cycleAllowances*p.allowance() {
			return false
		}
	}
	return true
}
