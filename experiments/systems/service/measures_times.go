package service

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/measures"
	"nines/nodes/service"
	"nines/sim"
)

const stillThere = " A request that is still waiting when the run ends counts with the time it has waited so far. A result that depends on such a request is a lower bound."

// timing returns what a visit contributes to a measure of time, if it counts, and whether that time
// still grows at the end of the run.
type timing func(v *service.Visit, end sim.Time) (span time.Duration, counts, open bool)

func sojourns(v *service.Visit, end sim.Time) (span time.Duration, counts, open bool) {
	open = v.Left == sim.Never
	return min(v.Left, end).Sub(v.Arrived), open || v.Outcome.OK(), open
}

func waits(v *service.Visit, end sim.Time) (span time.Duration, counts, open bool) {
	open = min(v.Began, v.Left) == sim.Never
	return min(v.Began, end).Sub(v.Arrived), open || v.Began != sim.Never, open
}

// visitTimes is a measure of time, with the counters that stand for it in a run that keeps no visits.
type visitTimes struct {
	of        timing
	all, open counter
}

var sojournTimes, waitTimes = newVisitTimes("sojourns", sojourns), newVisitTimes("waits", waits)

func newVisitTimes(name string, of timing) visitTimes {
	isOpen := func(v *service.Visit) (so, counts bool) { _, _, open := of(v, v.Arrived); return open, open }
	return visitTimes{of, timeCounter(name, of), shareCounter("open "+name, isOpen)}
}

func (t visitTimes) gather(g *experiments.Gathering, args experiments.Arguments) {
	t.all.gather(g, args)
	t.open.gather(g, args)
}

// count returns how many visits count, and how many of them are open.
func (t visitTimes) count(o *experiments.Observation, args experiments.Arguments) (all, open int64) {
	if o.Gathered {
		return t.all.sum(o, args).Count, t.open.sum(o, args).Count
	}
	for v := range arrived(o, args) {
		_, counts, isOpen := t.of(v, o.End)
		all, open = all+measures.One(counts), open+measures.One(isOpen)
	}
	return all, open
}

// values returns what all visits contribute, in ascending order.
func (t visitTimes) values(o *experiments.Observation, args experiments.Arguments) []time.Duration {
	n, _ := t.count(o, args)
	all := make([]time.Duration, 0, n) // growing would take five times the memory
	for v := range arrived(o, args) {
		if span, counts, _ := t.of(v, o.End); counts {
			all = append(all, span)
		}
	}
	slices.Sort(all)
	return all
}

func (t visitTimes) evaluate(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := measures.Either(t.values, t.all.sum)(o, args)
	all, open := t.count(o, args)
	q.Open = fates.OpenAmong(open, all, args)
	return q
}
