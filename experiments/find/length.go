package find

import (
	"errors"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/stats"
)

// This file checks whether the runs of a probe (one value of the searched setting) were long enough
// for its verdict. Each sample is one run. requestsFirst, requestsFull and requestsMax are run sizes
// in requests: the initial size, the size that confirms a verdict, and the largest. Backlog trends are
// ordered: from judge.Unclear on the backlog may be growing, and from judge.PilesUp on it is. A
// refusal is an error that ends one probe, but not the search.

// Thresholds for deciding whether runs were long enough. All are heuristics.
const (
	saturated       = 0.99 // utilisation at which a resource has no spare capacity
	driftLikely     = 2    // standard errors of drift that call for longer runs
	driftCertain    = 3    // standard errors of latency drift that, with saturation, show overload
	driftNegligible = 0.15 // relative change that is ignored, however significant
	nearly          = 0.8  // share of a wanted number of requests that suffices, since arrivals are random
	tailSamples     = 10   // requests that a run needs beyond a goal's percentile
	latenciesPerRun = 20   // minimum run length, in mean latencies
	growthMax       = 8    // largest factor by which runs are lengthened in one step
)

// checkRunLength corrects the verdict of p for the bias of short runs. Runs start with empty queues,
// which is optimistic, and with cold caches, which is pessimistic. It marks p as overloaded, or
// withdraws the verdict and asks for longer runs, or leaves the verdict as it is. all holds the request
// totals of its runs.
func (c *Climb) checkRunLength(p *Probe, all requests) error {
	openLoop := slices.ContainsFunc(p.File.Variants[0].Loads, func(l experiments.Load) bool { return l.Open != nil })
	backlog := c.backlog(p)
	latencyRises := drift(p.samples, requests.latency) > driftCertain && p.Length > 2*roundedSeconds(all.latency())
	p.Overloaded = openLoop && p.topUtilisation() > saturated && latencyRises
	if p.Overloaded {
		p.Status = Missed
		return nil
	}
	needed := c.neededLength(p, all, openLoop)
	// Closed-loop clients limit the requests in flight, but not the asynchronous work that they cause.
	asyncBacklog := p.backlogIn != "" && p.requests >= requestsFirst/2 // backlogIn: the system that queues such work
	mayGrowForever := p.backlogGrows && (openLoop || asyncBacklog)
	if p.Status != Missed && mayGrowForever {
		if p.provesOverload(backlog) {
			p.Status, p.Overloaded = Missed, true
			return nil
		}
		const growth = 3 // to see whether the backlog levels off; heuristic
		needed = max(needed, growth*p.Length)
	}
	return p.requireLength(needed, all)
}

// neededLength returns how long runs must be for the current verdict of p to be trusted.
func (c *Climb) neededLength(p *Probe, all requests, openLoop bool) time.Duration {
	least := nearly * requestsFirst
	for _, g := range c.limit.Goals {
		least = max(least, min(tailSamples/(1-g.Expression.Quantile()), requestsMax/2))
	}
	needed := p.lengthForRequests(least)
	latencyDrift, failureDrift := drift(p.samples, requests.latency), drift(p.samples, requests.errorRate)
	if p.Status == Missed {
		// Falling latency is no recovery if many requests fail: in a collapse they fail ever faster.
		const fewFailures = 0.1
		speedsUp := latencyDrift < -driftLikely && all.errorRate() < fewFailures
		recovers := failureDrift < -driftLikely || speedsUp
		if recovers && p.requests < requestsFull {
			needed = max(needed, 2*p.Length)
		}
		return needed
	}
	if max(latencyDrift, failureDrift) > driftLikely {
		needed = max(needed, 2*p.Length)
	}
	if openLoop {
		// A queue forgets its initial state in about 2/idle² arrivals. Ask for about ten times that.
		const relaxation = 25
		idle := 1 - p.topUtilisation()
		needed = max(needed, p.lengthForRequests(min(relaxation/(idle*idle), requestsFull)*nearly))
	}
	return max(needed, roundedSeconds(latenciesPerRun*all.latency()))
}

// provesOverload reports whether a growing backlog shows overload, and not just a queue that is
// filling to its steady level. That takes full-size runs, unless the case is obvious.
func (p *Probe) provesOverload(backlog *judge.Backlog) bool {
	// If nearly all work is unfinished, jobs may simply take longer than the run. Both are heuristics.
	const undoneMin, undoneMax = 0.1, 0.9
	fallsBehind := backlog.Undone() > undoneMin && backlog.Undone() < undoneMax // the backlog's growth, as a share of the arrivals
	obvious := p.backlogIn != "" && (p.topUtilisation() > saturated || fallsBehind)
	conclusive := p.requests >= nearly*requestsFull || obvious
	return backlog.Trend() >= judge.PilesUp && conclusive
}

// requireLength withdraws the verdict of p if its runs are shorter than needed, and asks for longer
// ones. If the runs cannot be doubled any more, a miss stands and any other probe is undecidable.
func (p *Probe) requireLength(needed time.Duration, all requests) error {
	if needed <= p.Length {
		return nil
	}
	const requestsForRate = 10 // with fewer, lengthForRequests is unreliable; heuristic
	longest := p.lengthForRequests(requestsMax)
	latencyTooLong := p.requests >= requestsForRate && roundedSeconds(latenciesPerRun*all.latency()) > longest
	canDouble := longest >= 2*p.Length && p.Length < roundedSeconds(secondsMax)/growthMax
	switch {
	case latencyTooLong && p.Status != Missed:
		return refusal{errors.New("a run would need more than 400,000 requests")}
	case canDouble:
		withMargin := needed + needed/4
		p.Status = Undecided
		p.wantedLength = min(max(2*p.Length, withMargin), growthMax*p.Length, longest)
	case p.Status != Missed:
		p.Status, p.undecidable = Undecided, true
	}
	return nil
}

// backlog merges the backlogs of all runs of p, and sets p.backlogGrows and p.backlogIn from their
// trend.
func (c *Climb) backlog(p *Probe) *judge.Backlog {
	window := p.File.Variants[0].Window
	all := judge.NewBacklog(window.From, window.To)
	for _, s := range p.samples {
		all.Merge(s.backlog)
	}
	ignored := c.ignoreAsync && all.System != "" // System is empty if the backlog is requests awaiting a response
	p.backlogGrows = all.Trend() >= judge.Unclear && !ignored
	p.backlogIn = ""
	if p.backlogGrows {
		p.backlogIn = all.System
	}
	return all
}

// drift returns how much a statistic rises from the first third of a run to the last third, in
// standard errors over the samples. It is negative for a fall, and 0 for a negligible change.
func drift(samples []sample, of func(requests) float64) float64 {
	var changes []float64
	level := 0.0
	for _, s := range samples {
		changes = append(changes, of(s.late)-of(s.early))
		level += min(of(s.early), of(s.late)) / float64(len(samples))
	}
	const oneSigma = 0.68 // the confidence level whose half-width is about one standard error
	i := stats.Mean(changes, oneSigma)
	if math.Abs(i.Value) <= driftNegligible*level {
		return 0
	}
	return i.Value / max(i.High-i.Value, 1e-12) // identical runs have no error to divide by
}
