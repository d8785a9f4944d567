package spof

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
	"nines/sim/words"
)

// This file compares a run in which something has crashed with its fault-free baseline. A request
// class is the requests of one workload with the same operation or endpoint. Its flow is the work that
// finished in a time span, plus the growth of its backlog. From the trend judge.PilesUp on, a backlog
// is growing; WorkedOff means that it shrinks. Declined means refused for a business reason, such as
// "sold out". A flow is Untested if nearly all of it was declined.
//
// The outcome Stops is a lasting outage, and Degrades means that some requests keep failing.
// Fate.Behind names the system in which asynchronous work is stuck or lost. Loss.Along lists the
// workloads at the failed site, which are excluded. The grace period is how long errors must persist
// to count as lasting.

// Thresholds for evaluating a request class. Apart from stoppedMost, they are heuristics.
const (
	servedLeast = 0.5                     // the baseline must complete this share to be a useful reference
	stoppedMost = 1 - judge.StoppingShare // in an outage, at most this share of the baseline's success rate remains

	outageErrorsMin = 40                   // failed requests needed to declare an outage
	seenLeast       = 3                    // requests needed to say anything about a class
	largeSample     = 10 * outageErrorsMin // requests beyond which a longer run is unlikely to change the picture
	strayErrorsMax  = 4                    // this many extra errors do not count as lasting
	strayOneIn      = 50                   // unless they are more than one request in 50

	noiseSigmas  = 3 // standard deviations within which a difference may be chance
	outageSigmas = 2 // standard deviations below the outage threshold that confirm an outage

	slowdownFactor = 1.5  // latency relative to the baseline that suggests queueing
	growthFactor   = 1.25 // latency growth between the halves of a span that counts as a trend
)

// spanVerdict is the outcome that one time span of a run indicates. Why is not empty if the span is inconclusive.
type spanVerdict struct {
	Fate
	slowerThanBaseline    bool // work takes longer than in the baseline, so that a queue may be growing
	otherClassesUndecided bool // some request classes are down, and others are still undecided
	longerRunIsFutile     bool // a longer run would not help

	failingLoads []string // the workloads with lasting errors, if the outcome is Degrades
}

// assess compares the run with its baseline from the given time until now, one request class at a time. An
// outage of any class decides the verdict, even if other classes are undecided.
func (p *pairedRun) assess(from sim.Time) spanVerdict {
	run, err := p.run.flows(from, p.now())
	baseline, other := p.baseline.flows(p.baselineSpan(from, p.now()))
	p.err = cmp.Or(p.err, err, other)
	v := spanVerdict{Fate: Fate{Outcome: Harmless}}
	var stopped, harmed []requestClass
	for _, of := range p.classes {
		if slices.Contains(p.loss.Along, of.load) {
			continue
		}
		actual, usual := run.of(of), baseline.of(of)
		// A closed-loop client fails only once per deadline, which gives few errors. The requests that it
		// sent in the baseline therefore count as evidence too.
		load := run.sum(of.load)
		clientsBlocked := load.Counts[fates.Declined] == 0 && baseline.sum(of.load).served() >= largeSample
		workloadDown := load.served() == 0 && (load.failed() >= outageErrorsMin || clientsBlocked)
		switch p.assessClass(&v, of, actual, usual, workloadDown) {
		case Stops:
			stopped = append(stopped, of)
		case Degrades:
			harmed = append(harmed, of)
		}
	}
	p.noteDegraded(&v, run, baseline)
	if stopped == nil {
		v.degrade(run, baseline, harmed, p.gracePeriodOver())
		return v
	}
	first := run.of(stopped[0])
	v.Outcome, v.Affected = Stops, nameClasses(p.classes, stopped)
	v.otherClassesUndecided = v.Why != "" && !v.longerRunIsFutile
	v.Why = ""
	v.Failing, v.Behind = roundShare(1-first.successRate()), first.asyncCulprit() // Failing: the error rate
	return v
}

// noteDegraded records in v the workload whose share of degraded responses, such as fallbacks, exceeds the
// baseline's the most.
func (p *pairedRun) noteDegraded(v *spanVerdict, run, baseline flows) {
	for _, load := range p.evaluatedLoads(p.loss) {
		actual, usual := run.sum(load), baseline.sum(load)
		expected := float64(float64(usual.Counts[fates.Degraded]) / max(1, usual.offered()) * actual.offered())
		more := float64(actual.Counts[fates.Degraded]) - expected
		beyondChance := more > strayErrorsMax+float64(noiseSigmas*math.Sqrt(expected))
		if degraded := roundShare(more / actual.offered()); beyondChance && degraded > v.Degraded {
			v.Degraded = degraded
			if len(p.stage.Loads) > 1 {
				v.DegradedLoad = load
			}
		}
	}
}

// baselineSpan returns the span of the baseline to compare with a span of the run. That is the same span, or
// the baseline's final span if the baseline ends earlier.
func (p *pairedRun) baselineSpan(from, to sim.Time) (sim.Time, sim.Time) {
	if to <= p.baselineEnd {
		return from, to
	}
	return max(sim.Time(p.crashAt), p.baselineEnd-(to-from)), p.baselineEnd
}

// assessClass returns the outcome for one request class, given its flow in the run and in the baseline.
// workloadDown means that its whole workload has an outage. If the outcome is Undecided, it sets v.Why.
func (p *pairedRun) assessClass(v *spanVerdict, of requestClass, actual, usual flow, workloadDown bool) Outcome {
	name, harmed := QuoteAffected(nameClasses(p.classes, []requestClass{of})[0]), actual.excessErrors(usual.count) > 0
	limit := float64(stoppedMost * usual.successRate() * actual.offered())
	// Distance of the successes from the outage threshold, in standard deviations of a binomial count.
	above := (actual.served() - limit) / math.Sqrt((1-stoppedMost)*limit)
	early, late := actual.halves[0], actual.halves[1]
	slower := actual.latency() > slowdownFactor*usual.latency() || p.queuesAboveBaseline
	v.slowerThanBaseline = v.slowerThanBaseline || slower || actual.trend == judge.WorkedOff

	clearlyDown := above < -outageSigmas && actual.failed() >= outageErrorsMin
	hasWorkDeadline := p.stage.Load(of.load).FulfilWithin > 0 // stage: the scenario under test
	willBeLate := actual.trend == judge.PilesUp && hasWorkDeadline && late.latency() > growthFactor*early.latency()
	mayBecomeLate := slower && actual.trend < judge.PilesUp && hasWorkDeadline
	// flaps: errors are expected in bursts, so a change is no trend.
	errorRateChanges := !p.flaps && (early.excessErrors(late) > strayErrorsMax || late.excessErrors(early) > strayErrorsMax)
	latencyGrows := slower && late.latency()-usual.latency() > growthFactor*math.Abs(early.latency()-usual.latency())
	switch {
	case whyUnusable(name, usual) != "":
		v.Why = whyUnusable(name, usual)
		v.longerRunIsFutile = usual.backlog.Arrived >= largeSample && usual.trend < judge.PilesUp
	case harmed && actual.trend == judge.WorkedOff:
		v.Why = "the backlog of " + name + " was still draining"
	case clearlyDown, workloadDown && actual.failed() >= seenLeast:
		return Stops
	case actual.Untested():
		v.Why, v.longerRunIsFutile = "nearly all requests of "+name+" are declined", actual.backlog.Arrived >= largeSample
	case actual.served() < seenLeast:
		v.Why = "too few requests of " + name + " were seen"
	case above < noiseSigmas:
		v.Why = "the error rate of " + name + " is too close to 90%, the threshold for an outage"
	case actual.trend == judge.Unclear:
		v.Why = "the backlog of " + name + " may still be growing"
	case willBeLate:
		v.Why = "the backlog of " + name + " is growing, but no work had exceeded `fulfil-within` yet"
	case mayBecomeLate && actual.backlog.Saturated(usual.backlog): // it peaks like a queue at 100% utilisation
		v.Why = "the backlog of " + name + " may still be growing" // the least growth makes all work late in the end
	case harmed && errorRateChanges:
		v.Why = "the error rate of " + name + " was still changing"
	case latencyGrows && actual.trend != judge.PilesUp:
		v.Why = "the latency of " + name + " was still growing"
	case harmed:
		return Degrades
	default:
		return Harmless
	}
	return Undecided
}

// whyUnusable returns why a flow of the baseline is too unhealthy or too small to compare with, or "" if it is
// usable.
func whyUnusable(name string, f flow) string {
	switch {
	case f.Untested():
		return "even with no failure, nearly all requests of " + name + " are declined; add stock so that requests reach the downstream systems"
	case f.trend >= judge.PilesUp:
		return "even with no failure, the backlog of " + name + " keeps growing; add workers or reduce the load"
	case f.offered() == 0:
		return "too few requests of " + name + " were seen"
	case f.successRate() < servedLeast:
		return "even with no failure, most requests of " + name + " fail"
	}
	return ""
}

// degrade sets the outcome to Degrades and lists the workloads of the given classes, worst first. If late
// is set, the grace period is over, and workloads with only a few stray errors are ignored.
func (v *spanVerdict) degrade(run, baseline flows, classes []requestClass, late bool) {
	failing := func(p requestClass) float64 {
		return baseline.sum(p.load).successRate() - run.sum(p.load).successRate()
	}
	slices.SortStableFunc(classes, func(a, b requestClass) int { return cmp.Compare(failing(b), failing(a)) })
	for _, p := range classes {
		if late && run.sum(p.load).excessErrors(baseline.sum(p.load)) <= min(strayErrorsMax, run.sum(p.load).offered()/strayOneIn) {
			continue
		}
		if v.failingLoads == nil {
			v.Outcome, v.Failing, v.Behind = Degrades, roundShare(failing(p)), run.of(p).asyncCulprit()
		}
		v.failingLoads = words.Once(v.failingLoads, p.load)
	}
	v.Affected = v.failingLoads
}
