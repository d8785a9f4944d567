package trial

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/workloads/measure"
)

// A rule is pooled over the year if its measure can be written as a share of good cases, and the
// cases of two windows add up.

// Pool is a rule in that form. Its zero value is that of a rule which must hold in each trial.
type Pool struct {
	Goal float64 // the share of the cases that must be good

	// count returns the bad cases of a part of a run, and all its cases.
	count func(part *experiments.Observation) (bad, all float64)

	Best, Worst float64 // the value that is reported if all cases are good, and if none is
	Timed       bool    // the cases are seconds, and count returns only their proportion
	Fixed       bool    // no fault of a system changes how many cases there are
	Rate        float64 // of the cases in a second, where the loads tell it; else 0
}

// hasParts tells whether a measure has a value for any part of a run, as a worst window has not.
func hasParts(m *experiments.Measure) bool {
	return !m.Whole && slices.ContainsFunc(m.Args, func(a experiments.Arg) bool { return a.Type == experiments.ArgWhen })
}

func (s *Stage) poolOf(x experiments.Expectation) (p Pool) {
	e, most := x.Expression, strings.HasPrefix(x.Relation, "<")
	rate, name := s.meanRate(e.Args.Loads()), e.Measure.Name
	ofOpenLoads := rate > 0
	isGoodput := name == "goodput" && e.Args["kind"] == ""
	isMeanLatency := name == "latency" && e.Unit() == experiments.Average
	isPercentile := e.Unit() == experiments.Span && e.Measure.Values != nil && e.Args["percentile"] != ""
	switch {
	case !hasParts(e.Measure) || e.Args["when"] != "" || x.Relation == "=":
	case name == "uptime" && e.Args["load"] != "":
		// Users remember their last answer, so windows do not add up. But those of an open load ask
		// whatever the answers are, and are thus down for as long as their requests would fail.
		if ofOpenLoads && len(e.Args.Loads()) == 1 && !most {
			p = Pool{Goal: x.Value, count: failuresOf(e), Best: 1, Timed: true, Fixed: true}
		}
	case isGoodput && ofOpenLoads && !most:
		p = Pool{Goal: x.Value / rate, count: failuresOf(e), Best: rate, Fixed: true}
	case isMeanLatency && ofOpenLoads && most:
		// No success takes longer than the deadline, so each is bad by the part of it that it took.
		p = Pool{Goal: 1 - x.Value/float64(s.lag), Worst: float64(s.lag), count: func(o *experiments.Observation) (bad, all float64) {
			q := e.Evaluate(o)
			return float64(q.Num) * float64(q.Den) / float64(s.lag), float64(q.Den)
		}}
	case e.Unit() == experiments.Share && most:
		p = Pool{Goal: 1 - x.Value, Worst: 1, Fixed: e.Measure.Offered, count: func(o *experiments.Observation) (bad, all float64) {
			q := e.Evaluate(o)
			return float64(q.Num), float64(q.Den)
		}}
	case e.Unit() == experiments.Share:
		p = Pool{Goal: x.Value, Best: 1, Fixed: e.Measure.Offered, count: func(o *experiments.Observation) (bad, all float64) {
			q := e.Evaluate(o)
			return float64(q.Den - q.Num), float64(q.Den)
		}}
	case isPercentile && most:
		p = Pool{Goal: e.Quantile(), Best: 1, count: func(o *experiments.Observation) (bad, all float64) {
			for _, v := range e.Measure.Values(o, e.Args) {
				bad, all = bad+oneIf(float64(v) > x.Value || x.Relation == "<" && float64(v) == x.Value), all+1
			}
			return bad, all
		}}
	}
	if p.Goal <= 0 || p.Goal >= 1 {
		return Pool{}
	}
	return p
}

// goodShares are the measures that faults lower, besides those of offered requests. They raise any other.
var goodShares = []string{"harvest", "uptime", "succeeded", "hit-rate", "completed", "readable", "locality", "rack-locality"}

// RuleOf returns a rule that makes trials count a share, and whether they can. Its limit means nothing.
func (s *Stage) RuleOf(e experiments.Expression) (x experiments.Expectation, pooled bool) {
	x = experiments.Expectation{Text: e.Text, Expression: e, Relation: "<=", Value: 0.5}
	if e.Measure.Offered || slices.Contains(goodShares, e.Measure.Name) {
		x.Relation = ">="
	}
	return x, s.poolOf(x).Goal > 0
}

// IsAvailability tells whether a share is the yield or the fulfilled work of exactly the counted loads.
func (s *Stage) IsAvailability(e experiments.Expression) bool {
	for i, d := range s.demands {
		if d.counted != slices.Contains(e.Args.Loads(), s.staged.Loads[i].Name) {
			return false
		}
	}
	return (e.Measure.Name == "yield" || fates.IsFulfilled(e)) && e.Args["kind"] == "" && e.Args["when"] == ""
}

// meanRate returns the requests a second of some loads over the year; 0 unless all are counted.
func (s *Stage) meanRate(loads []string) (rate float64) {
	for i, d := range s.demands {
		if slices.Contains(loads, s.staged.Loads[i].Name) {
			if !d.counted {
				return 0
			}
			rate += d.mean
		}
	}
	return rate
}

func failuresOf(e experiments.Expression) func(*experiments.Observation) (bad, all float64) {
	return func(o *experiments.Observation) (bad, all float64) {
		for _, load := range e.Args.Loads() {
			good := measure.Yield(o.Load(load).Operations)
			bad, all = bad+float64(good.Den-good.Num), all+float64(good.Den)
		}
		return bad, all
	}
}

// against counts the bad cases of a window, and all its cases.
func (w *watch) against(p Pool, o *experiments.Observation, in measure.Window) (bad, all float64) {
	const slicesMax = 1000 // limit the cost, and still follow a day to about a minute
	if !p.Timed {
		return p.count(o.During(in.From, max(in.From, in.To)))
	}
	// Short slices keep a busy hour from weighing more than a quiet one.
	var share float64
	since := in.From // no request has told of the time from here on
	for from := in.From; from < in.To; {
		to := min(in.To, from.Add(max(1, w.stage.shortest, in.To.Sub(in.From)/slicesMax)))
		if failed, sent := p.count(o.During(from, to)); sent > 0 {
			share = failed / sent
			bad, since = bad+float64(share*to.Sub(since).Seconds()), to
		}
		from = to
	}
	return bad + float64(share*in.To.Sub(since).Seconds()), max(0, in.To.Sub(in.From).Seconds())
}
