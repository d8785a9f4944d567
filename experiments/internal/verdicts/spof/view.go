package spof

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/sim/words"
)

const (
	servedLeast = 0.5                     // the share of a part that the baseline fulfils, for a loss to be judged by it
	stoppedMost = 1 - judge.StoppingShare // what is left of that share if the part is stopped
	failedLeast = 40                      // requests of a part that show that it is stopped
	seenLeast   = 3                       // and that it is not
	strayMost   = 4                       // failures after a long time that are no lasting harm
)

// view is what a span of a run shows. It has a Why if a longer run must tell.
type view struct {
	Fate
	strained bool // work takes longer than in the baseline, so that a queue may be growing
	partial  bool // it Stops some parts, and others are not clear yet
	futile   bool // a longer run would not help

	failingLoads []string // of which some requests still fail, if it Degrades
}

// look compares the work of a run from an instant until now with that of the baseline.
func (p *pair) look(from sim.Time) view {
	run, err := p.run.flows(from, p.now())
	baseline, other := p.baseline.flows(p.inSight(from, p.now()))
	p.err = cmp.Or(p.err, err, other)
	v := view{Fate: Fate{Outcome: Harmless}}
	var stopped, harmed []part
	for _, of := range p.parts {
		if slices.Contains(p.loss.Along, of.load) {
			continue
		}
		is, usual := run.of(of), baseline.of(of)
		// Closed clients fail only once in a deadline, so what they would have sent counts too.
		load := run.sum(of.load)
		heldBack := load.Counts[judge.Declined] == 0 && baseline.sum(of.load).served() >= 10*failedLeast
		dead := load.served() == 0 && (load.failed() >= failedLeast || heldBack)
		switch p.judgePart(&v, of, is, usual, dead) {
		case Stops:
			stopped = append(stopped, of)
		case Degrades:
			harmed = append(harmed, of)
		}
	}
	p.noteDegraded(&v, run, baseline)
	if stopped == nil {
		v.degrade(run, baseline, harmed, p.patient())
		return v
	}
	first := run.of(stopped[0])
	v.Outcome, v.Affected, v.partial, v.Why = Stops, nameParts(p.parts, stopped), v.Why != "" && !v.futile, ""
	v.Failing, v.Behind = share(1-first.share(), 0), first.behind()
	return v
}

// noteDegraded finds the load with the greatest share of work that the loss leaves fulfilled only in part.
func (p *pair) noteDegraded(v *view, run, baseline flows) {
	for _, load := range p.loadsLeftBy(p.loss) {
		is, usual := run.sum(load), baseline.sum(load)
		expected := float64(float64(usual.Counts[judge.Degraded]) / max(1, usual.offered()) * is.offered())
		more := float64(is.Counts[judge.Degraded]) - expected
		beyondChance := more > strayMost+float64(3*math.Sqrt(expected))
		if degraded := share(more/is.offered(), 0); beyondChance && degraded > v.Degraded {
			v.Degraded = degraded
			if len(p.stage.Loads) > 1 {
				v.DegradedLoad = load
			}
		}
	}
}

// inSight returns the span of the baseline that stands for one of a run.
func (p *pair) inSight(from, to sim.Time) (sim.Time, sim.Time) {
	if to <= p.baselineEnd {
		return from, to
	}
	return max(sim.Time(p.at), p.baselineEnd-(to-from)), p.baselineEnd
}

// judgePart returns the outcome for one part; dead says that its whole load is stopped.
// If that is Undecided, the view says why.
func (p *pair) judgePart(v *view, of part, is, usual flow, dead bool) Outcome {
	name, harmed := QuoteAffected(nameParts(p.parts, []part{of})[0]), is.excess(usual.count) > 0
	limit := float64(stoppedMost * usual.share() * is.offered())
	above := (is.served() - limit) / math.Sqrt((1-stoppedMost)*limit) // in standard deviations
	early, late := is.halves[0], is.halves[1]
	slower := is.latency() > 1.5*usual.latency() || p.queues
	v.strained = v.strained || slower || is.trend == judge.WorkedOff
	switch {
	case unfit(name, usual) != "":
		v.Why, v.futile = unfit(name, usual), usual.backlog.Arrived >= 10*failedLeast && usual.trend < judge.PilesUp
	case harmed && is.trend == judge.WorkedOff:
		v.Why = "the backlog of " + name + " was still draining"
	case above < -2 && is.failed() >= failedLeast, dead && is.failed() >= seenLeast:
		return Stops
	case is.Untested():
		v.Why, v.futile = "nearly all requests of "+name+" are declined", is.backlog.Arrived >= 10*failedLeast
	case is.served() < seenLeast:
		v.Why = "too few requests of " + name + " were seen"
	case above < 3:
		v.Why = "the error rate of " + name + " is too close to 90%, the threshold for an outage"
	case is.trend == judge.Unclear:
		v.Why = "the backlog of " + name + " may still be growing"
	case is.trend == judge.PilesUp && p.stage.Load(of.load).FulfilWithin > 0 && late.latency() > 1.25*early.latency():
		v.Why = "the backlog of " + name + " is growing, but no work had exceeded `fulfil-within` yet"
	case slower && is.trend < judge.PilesUp && p.stage.Load(of.load).FulfilWithin > 0 && is.backlog.Saturated(usual.backlog):
		v.Why = "the backlog of " + name + " may still be growing" // the least growth makes all work late in the end
	case harmed && !p.flaps && (early.excess(late) > strayMost || late.excess(early) > strayMost):
		v.Why = "the error rate of " + name + " was still changing"
	case slower && is.trend != judge.PilesUp && late.latency()-usual.latency() > 1.25*math.Abs(early.latency()-usual.latency()):
		v.Why = "the latency of " + name + " was still growing"
	case harmed:
		return Degrades
	default:
		return Harmless
	}
	return Undecided
}

// unfit returns why a flow of the baseline cannot show what a loss does; empty: it can.
func unfit(name string, f flow) string {
	switch {
	case f.Untested():
		return "even with no failure, nearly all requests of " + name + " are declined; add stock so that requests reach the downstream systems"
	case f.trend >= judge.PilesUp:
		return "even with no failure, the backlog of " + name + " keeps growing; add workers or reduce the load"
	case f.offered() == 0:
		return "too few requests of " + name + " were seen"
	case f.share() < servedLeast:
		return "even with no failure, most requests of " + name + " fail"
	}
	return ""
}

// degrade names the loads of which some requests fail, the worst first. In the end a few stray
// failures do not count.
func (v *view) degrade(run, baseline flows, parts []part, late bool) {
	failing := func(p part) float64 { return baseline.sum(p.load).share() - run.sum(p.load).share() }
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(failing(b), failing(a)) })
	for _, p := range parts {
		if late && run.sum(p.load).excess(baseline.sum(p.load)) <= min(strayMost, run.sum(p.load).offered()/50) {
			continue
		}
		if v.failingLoads == nil {
			v.Outcome, v.Failing, v.Behind = Degrades, share(failing(p), 0), run.of(p).behind()
		}
		v.failingLoads = words.Once(v.failingLoads, p.load)
	}
	v.Affected = v.failingLoads
}
