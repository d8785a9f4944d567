package trial

import (
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/workloads/measure"
)

// thinSpan is time that went by at a thin load.
type thinSpan struct {
	measure.Window
	place  place
	weight float64 // the bad seconds for which a failed request stands; 0: its requests do not count
}

// thinAt returns the span that holds an instant, or nil.
func (w *watch) thinAt(t sim.Time) *thinSpan {
	for i := len(w.thinned) - 1; i >= 0 && w.thinned[i].To > t; i-- {
		if w.thinned[i].From <= t {
			return &w.thinned[i]
		}
	}
	return nil
}

// Requests a second of a thin load.
const (
	idleRate  = 0.5 // keep the timers of the systems going
	probeRate = 5   // see an outage of a second
	thinMax   = 0.1 // of the real load; more would save too little
)

// thinness returns the share of the load that is left where only timers matter.
func (s *Stage) thinness() float64 { return min(thinMax, idleRate/s.rate) }

// thinly runs something at a share of the load.
func (w *watch) thinly(factor, weight float64, run func()) {
	w.thinned = append(w.thinned, thinSpan{measure.Window{From: w.now(), To: sim.Never}, w.place(), weight})
	w.pace(factor)
	run()
	w.pace(1)
	w.thinTo, w.thinned[len(w.thinned)-1].To = w.now(), w.now()
	w.usage = w.mark()
}

// assumeTraffic tells the systems that some time has gone by at a share of the load.
func (w *watch) assumeTraffic(d time.Duration, factor float64) {
	all := float64(w.offering * d.Seconds())
	for _, built := range w.world.Systems {
		if system, ok := built.Instance.(contract.Replicating); ok {
			system.AssumeTraffic(contract.Traffic{Sent: all * factor, Omitted: all * max(0, 1-factor), PerSecond: w.offering})
		}
	}
}

// thin lets time go by whose requests do not count, because a thin load fares otherwise than the real one.
func (w *watch) thin(d time.Duration) { w.thinly(w.stage.thinness(), 0, func() { w.advance(d) }) }

// probe lets time go by at a thin load whose requests stand for the real ones. It stops early when
// something disturbs it, and tells whether nothing has.
func (p *phase) probe(d time.Duration, disturbed func() bool) (quiet bool) {
	const (
		probesMax = 2000 // of one span, so that a wait of hours costs little
		looksMax  = 4000
		promptly  = 50 * time.Millisecond
	)
	began, at, quiet := p.now(), p.place(), true
	factor := min(thinMax, max(idleRate, min(probeRate, probesMax/max(1, d.Seconds())))/p.stage.rate)
	weight := 1 / (factor * p.stage.rate)
	p.thinly(factor, weight, func() {
		for end := began.Add(d); quiet && p.now() < end && p.err == nil; quiet = !disturbed() {
			p.advance(min(max(promptly, d/looksMax), end.Sub(p.now())))
			p.seen.All = p.seen.All.Plus(p.collect())
		}
	})
	d = p.now().Sub(began)
	p.assume(at, ledger.Probed, 0, d)
	p.spend(d)
	p.out.Thinned, p.out.Resolution = p.out.Thinned+p.worth(d), max(p.out.Resolution, weight)
	return quiet
}

func (w *watch) countProbe(thin *thinSpan, succeeded bool) {
	if thin.weight == 0 {
		return
	}
	w.probes.Offered++
	if !succeeded {
		w.probes.Bad++
		w.probed += thin.weight
		w.bookAt(thin.place, ledger.Charge{Basis: ledger.Probed, Seconds: thin.weight})
	}
}

// awaitThinly lets the timers of a Thin trial run out. Probes give an estimate of that time, but no bound.
func (p *phase) awaitThinly() {
	if p.effort.Load != steady.Thin || p.operator != nil || p.stage.silent != "" {
		return
	}
	if p.repairs && p.catch.peaks != nil { // only the real load shows how fast a backlog is worked off
		first := min(p.left, p.stage.lag+p.windowMin())
		p.run(first)
		p.spend(first)
		if p.catch.draining {
			return
		}
	}
	at, thinned, probed := p.place(), p.out.Thinned, p.probed
	for p.left > 0 && p.err == nil && p.events()-p.from < p.stage.timerWork()/2 {
		if !p.probeTimers() {
			break
		}
	}
	thinned, probed = p.out.Thinned-thinned, p.probed-probed
	if !p.cancels && p.stress == nil {
		unknown := ledger.Doubt{More: max(0, thinned-probed), Less: probed, Why: ledger.WhyThin}
		p.bookAt(at, ledger.Charge{For: p.elapsed() - at.elapsed, Basis: ledger.Unknown, Doubt: unknown})
	}
	p.from = p.events()
}

// probeTimers goes a part of the way to the end of the timers, and tells whether any was running.
func (p *phase) probeTimers() bool {
	o, failed := p.prospect(p.changed), p.probes.Bad
	if o.Until <= p.now() {
		return false
	}
	p.probe(min(p.left, max(p.stage.lag+p.windowMin(), min(o.Until.Sub(p.now()), p.now().Sub(p.changed)/2))), func() bool { return false })
	if o.Short && p.probes.Bad == failed {
		p.provokeWhileShort()
	}
	return true
}
