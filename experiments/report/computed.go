package report

import (
	"slices"

	"nines/experiments"
	"nines/experiments/run"
	"nines/sim/words"
)

// computed says which of the numbers that are shown are not from the runs, and how they
// were found. Of several that were sampled it describes the least certain one.
func (a *answer) computed(shown func(experiments.Expression) bool) (notes []string) {
	for _, exact := range []bool{true, false} {
		var measures, variants []string
		var worst run.Metric
		spread := func(m run.Metric) float64 { return m.Interval.High / m.Interval.Low }
		for _, v := range a.result.Variants {
			for _, m := range v.Metrics {
				if !m.Computed || m.Exact != exact || !shown(m.Expression) {
					continue
				}
				if measures == nil || spread(m) > spread(worst) {
					worst = m
				}
				measures, variants = words.Once(measures, m.Expression.Text), append(variants, quoted(&v))
			}
		}
		if measures == nil {
			continue
		}
		what := words.List(measures, "and")
		switch variants = slices.Compact(variants); {
		case len(variants) == len(a.result.Variants):
		case a.result.Study:
			what += " in " + words.Count(len(variants), "configuration")
		default:
			what += " of " + words.Some(variants, namedMax)
		}
		how := worst.Interval.How()
		note := what + ": " + how.Name
		switch {
		case exact:
		case len(variants) > 1:
			note += ", 95% CI, at worst " + how.Details
		default:
			note += ", 95% CI, " + how.Details
		}
		notes = append(notes, note)
	}
	return notes
}
