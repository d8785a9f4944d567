package run

import (
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/stats"
)

// compute stands in for the run of a computed scenario. Only replication 0 has values. There are
// further ones only in a study whose other points are simulated, and they are empty.
func (x *execution) compute(j job) (Run, error) {
	p := x.Points[j.point]
	r := Run{Point: j.point, Variant: p.Variant, Replication: j.replication}
	for _, m := range p.Scenario.Measures {
		r.Quantities = append(r.Quantities, experiments.Quantity{Unit: m.Unit(), Missing: true})
	}
	if x.Finished != nil {
		r.Trail = x.Trail(j.point, j.replication) // a folder has one for each run, however short
	}
	if j.replication > 0 {
		return r, nil
	}
	o, err := computed.Compute(p.Scenario, x.Plan.Seed, x.Interrupted)
	if err != nil {
		return Run{}, err
	}
	r.outcome, r.Digest, r.Caveats, r.Differences = o, o.Digest, o.Caveats, o.Caveats.Strings()
	return r, nil
}

// recompute gives a run its values again if it was read from a folder, whose runs do not have them.
func (r *Run) recompute(s *experiments.Scenario, seed uint64, interrupted func() bool) (err error) {
	if r.outcome == nil {
		r.outcome, err = computed.Compute(s, seed, interrupted)
	}
	return err
}

// computedMetric returns a measure of a computed scenario, whose first run is given.
func computedMetric(s *experiments.Scenario, e experiments.Expression, first *Run, seed uint64) Metric {
	var v computed.Value
	err := first.recompute(s, seed, nil)
	if err != nil {
		v.Withheld = "The computation failed: " + err.Error() + "."
	} else {
		v = first.outcome.Of(e)
	}
	m := Metric{Expression: e, Computed: true, confidence: Confidence}
	if v.Withheld != "" {
		m.Interval = stats.Interval{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}.With(method.None(method.Data, v.Withheld))
		return m
	}
	m.Runs, m.Exact = 1, v.Exact
	m.Interval = stats.Interval{Value: v.Value, Low: v.Low, High: v.High, N: v.Samples}.With(method.Named(v.Method))
	return m
}

// Withheld returns a sentence that says why a computed metric has no estimate, or "" if it has one.
func (m Metric) Withheld() string {
	if !m.Computed || m.Runs > 0 {
		return ""
	}
	return m.Interval.How().Name
}

// Computed tells whether all variants were computed, so that the runs stand for nothing.
func (r *Result) Computed() bool {
	return !slices.ContainsFunc(r.Variants, func(v Variant) bool { return !v.Scenario.Computed() })
}
