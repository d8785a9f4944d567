package lab

import (
	"regexp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/report"
	"nines/experiments/run"
)

// Estimate is a measure of a variant, over the runs that have been made.
type Estimate struct {
	Title   Text   `json:"title"`
	Variant string `json:"variant"`
	Value   Text   `json:"value"`
	Low     string `json:"low"` // of the 95% interval; empty: there is none
	High    string `json:"high"`
	Runs    int64  `json:"runs"` // 0 if it is computed
}

// estimator sums up the runs of the variants that a lesson is about, while others are still made.
type estimator struct {
	file   *experiments.File
	wanted []experiments.Passage
	runs   map[string][]run.Run    // by variant
	summed map[string]*run.Variant // some of these
	counts map[string]int          // how many
}

const estimatesMax = 8

// newEstimator wants the measures of the conclusion, and the primary one and all computed ones of the
// variants on screen.
func newEstimator(file *experiments.File, shown []*experiments.Scenario) *estimator {
	e := &estimator{file: file, runs: make(map[string][]run.Run), summed: make(map[string]*run.Variant), counts: make(map[string]int)}
	asked := slices.Clone(file.Conclusion)
	for _, s := range shown {
		asked = append(asked, experiments.Passage{Measure: file.Study.Primary, Variant: s.Name})
	}
	for _, p := range asked {
		if p.Words = ""; p.Measure != "" && !slices.Contains(e.wanted, p) && len(e.wanted) < estimatesMax {
			e.wanted = append(e.wanted, p)
		}
	}
	for _, s := range shown {
		for _, m := range s.Measures {
			p := experiments.Passage{Measure: m.Text, Variant: s.Name}
			if computed.Gives(s, m) && !slices.Contains(e.wanted, p) { // no curve shows it
				e.wanted = append(e.wanted, p)
			}
		}
	}
	return e
}

// add takes the runs of each variant in the order of their replications, as one worker makes them.
func (e *estimator) add(r run.Run) {
	if slices.ContainsFunc(e.wanted, func(p experiments.Passage) bool { return p.Variant == r.Variant }) {
		r.Trail = nil
		e.runs[r.Variant] = append(e.runs[r.Variant], r)
	}
}

// estimates sums up a variant again when it has a quarter more runs, which bounds the work.
func (e *estimator) estimates() []Estimate {
	all := new(run.Result)
	for _, point := range e.file.Bases() {
		name := point.Variant
		if runs := e.runs[name]; 4*len(runs) > 5*e.counts[name] {
			plan := run.NewPlan(e.file, run.Options{Seed: e.file.Study.Seed, Replications: int64(len(runs))})
			plan.Points = []experiments.Point{point}
			e.summed[name], e.counts[name] = &plan.SumUp(runs).Variants[0], len(runs)
		}
		if v := e.summed[name]; v != nil {
			all.Variants = append(all.Variants, *v)
		}
	}
	return e.of(all)
}

func (e *estimator) of(r *run.Result) (all []Estimate) {
	for _, p := range e.wanted {
		for i := range r.Variants {
			m, ok := r.Variants[i].Metric(p.Measure)
			if (ok || m.Withheld() != "") && r.Variants[i].Scenario.Name == p.Variant {
				value, low, high := report.Told(withoutNoun(m))
				if r.Variants[i].Scenario.Computed() {
					m.Runs = 0
				}
				all = append(all, Estimate{titleOf(e.file, m.Expression), p.Variant, Translated(value), low, high, m.Runs})
			}
		}
	}
	return all
}

// nouns matches units such as "messages", but no symbols such as MB/s.
var nouns = regexp.MustCompile(`^[a-z ]+$`)

// withoutNoun returns a metric that is printed without what it counts, because its title says that.
func withoutNoun(m run.Metric) run.Metric {
	if measure := *m.Expression.Measure; nouns.MatchString(measure.Counts) {
		measure.Counts, m.Expression.Measure = "", &measure
	}
	return m
}
