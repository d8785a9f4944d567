package run

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// What a reader of a lifetime, or of a time between failures, must know.
const (
	tailAssumed  = "the mean time to an outage assumes that the runs without one would have gone on failing at the same pace"
	sparseProbe  = "requests are so sparse that outages are noticed late, and short ones not at all"
	failsForGood = "mtbf leaves out the time after a failure that is never repaired, and assumes a constant failure rate"
	neverRepeats = "It never happened twice in a run, so the runs show no time between two events."
	firstInstead = " For the time to a first outage, measure time-to-outage."
)

// qualifyLife completes a metric of the time for which something works, with what the scenario says.
func (m *Metric) qualifyLife(s *experiments.Scenario, runs []Run, i int) {
	isStandIn := len(s.Systems) == 0 // of a results folder, whose summary has what was said
	if isStandIn || m.Computed || m.Runs == 0 {
		return
	}
	var having []experiments.Quantity
	for _, run := range runs {
		if q := run.Quantities[i]; q.Defined() {
			having = append(having, q)
		}
	}
	switch {
	case m.Expression.Measure.Lifetime:
		m.extendTail(s, having)
		if gap := m.doubtProbe(s); gap > 0 { // an outage is dated by its first request, and may have begun so much earlier
			m.Interval.Low = min(m.Interval.Low, max(0, m.Interval.Low-gap))
		}
	case m.Expression.Unit() == experiments.Between:
		m.doubtProbe(s)
		m.demandRepeats(s, having)
	}
}

// warn adds to the caveat of a metric.
func (m *Metric) warn(caveat string) {
	m.Interval = m.Interval.With(m.Interval.How().Noted(caveat))
	if m.Caveat != "" {
		caveat = m.Caveat + "; " + caveat
	}
	m.Caveat = caveat
}

// extendTail estimates a mean life in spite of a few censored runs. That needs faults that go on
// coming: a run that has survived all faults would last for ever.
func (m *Metric) extendTail(s *experiments.Scenario, having []experiments.Quantity) {
	if !m.Expression.IsMeanLife() || m.Censored == 0 || !slices.ContainsFunc(s.Faults, faultrate.Has) {
		return
	}
	mean := stats.KaplanMeier(Lifetimes(having)...).MeanWithTail(m.confidence)
	if !math.IsInf(mean.Value, 1) {
		m.Interval = possible(mean, m.Expression.Unit())
		m.warn(tailAssumed)
	}
}

// doubtProbe warns if the time between two requests is longer than the shortest outage, and then returns
// it in nanoseconds. Otherwise it returns 0, as for the events of systems.
func (m *Metric) doubtProbe(s *experiments.Scenario) (gap float64) {
	if m.Expression.Args["load"] == "" {
		return 0
	}
	perSecond := 0.0
	for _, name := range m.Expression.Args.Loads() {
		switch l := s.Load(name); {
		case l.Open != nil:
			perSecond += l.Open.PerSecond
		case l.Closed != nil && l.Closed.Think != nil:
			perSecond += float64(l.Closed.Clients) / (l.Closed.Think.Mean() / 1e9)
		default:
			return 0
		}
	}
	shortest := time.Second // mtbf leaves out the default of tau
	if m.Expression.Args["tau"] != "" {
		shortest = m.Expression.Args.Span("tau")
	}
	if 1e9/perSecond <= float64(shortest) {
		return 0
	}
	m.warn(sparseProbe)
	return 1e9 / perSecond
}

// repeatsUnlikely is the chance below which the lack of any repeated event refutes a constant rate.
const repeatsUnlikely = 0.01

// demandRepeats withholds a time between events that says only how long the runs are. That is so if
// the events come once in a run, and the time after them has still been counted.
func (m *Metric) demandRepeats(s *experiments.Scenario, having []experiments.Quantity) {
	args, once := m.Expression.Args, int64(1)
	if args["load"] == "" {
		once = int64(len(s.Tellers(args["event"], args["system"]))) // for each of them
	}
	repeats := func(q experiments.Quantity) bool { return q.Den > once }
	hasStopped := func(q experiments.Quantity) bool { return args["when"] == "" && q.Num/once < int64(s.Window.Length()) }
	switch isInEveryRun := m.Affected == once*m.Runs; {
	case m.Affected == 0:
	case slices.ContainsFunc(having, hasStopped):
		m.warn(failsForGood)
	case slices.ContainsFunc(having, repeats):
	case isInEveryRun || chanceOfNoRepeat(m.Affected, m.Runs, once) < repeatsUnlikely:
		reason := neverRepeats
		if args["load"] != "" {
			reason += firstInstead
		}
		m.Interval = stats.Interval{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}.With(method.None(method.Data, reason))
		m.Computed, m.Runs, m.Caveat = true, 0, ""
	}
}

// isUnrepeated tells whether the runs were made, and demandRepeats has withheld what they say.
func (v *Variant) isUnrepeated(m Metric) bool { return m.Withheld() != "" && !v.Scenario.Computed() }

// chanceOfNoRepeat returns how likely it is that no run has more than so many events, if they come at random.
func chanceOfNoRepeat(events, runs, most int64) float64 {
	mean := float64(events) / float64(runs)
	sum, term := 1.0, 1.0 // of Poisson's distribution, without its factor exp(-mean)
	for k := int64(1); k <= most; k++ {
		term = float64(term*mean) / float64(k)
		sum += term
	}
	return dist.Exp(float64(float64(runs) * (dist.Log(sum) - mean)))
}
