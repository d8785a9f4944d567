package results

import (
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/run"
)

// storedMethod is what summary.json keeps of how a metric was found, so that no reader has to
// interpret the text of its method.
type storedMethod struct {
	method.Method
	Computed bool   `json:"computed,omitempty"` // it is not from the runs
	Exact    bool   `json:"exact,omitempty"`    // it was computed without sampling
	Caveat   string `json:"caveat,omitempty"`
}

// summaryWithMethods is summary.json as it is written.
type summaryWithMethods struct {
	Summary
	Methods map[string]storedMethod `json:"methods"` // by the "method" of an interval
}

func withMethods(r *run.Result) summaryWithMethods {
	methods := make(map[string]storedMethod)
	for _, v := range r.Variants {
		for _, m := range v.Metrics {
			methods[m.Interval.Method] = storedMethod{m.Interval.How(), m.Computed, m.Computed && m.Exact, m.Caveat}
		}
	}
	return summaryWithMethods{newSummary(r), methods}
}

func (stored storedMethod) restore(m *run.Metric) {
	m.Interval, m.Caveat = m.Interval.With(stored.Method), stored.Caveat
	if stored.Computed {
		m.Computed, m.Exact = true, stored.Exact
	}
	switch {
	case stored.Computed && stored.Lacks == method.Data: // it was withheld
		m.Runs = 0
	case stored.Computed: // no run of a computed scenario has the value
		m.Runs = max(m.Runs, 1)
	}
}
