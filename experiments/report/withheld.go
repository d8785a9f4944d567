package report

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/run"
	"nines/sim/words"
)

// withheld gives each reason for which a computation has no estimate once, with the measures and the
// variants or points concerned.
func withheld(r *run.Result) (all caveat.List) {
	var reasons []string
	gaps := make(map[string]*gap)
	for i := range r.Variants {
		v := &r.Variants[i]
		for _, m := range v.Metrics {
			reason := m.Withheld()
			if reason == "" || computed.LeavesOut(v.Scenario, m.Expression) { // its expectation has the reason
				continue
			}
			if !v.Scenario.Computed() && !isWanted(v, m) {
				continue
			}
			reasons, gaps[reason] = words.Once(reasons, reason), cmp.Or(gaps[reason], new(gap))
			gaps[reason].add(m.Expression.Text, short(v))
		}
	}
	for _, reason := range reasons {
		g, some := gaps[reason], ""
		if g.values < len(g.measures)*len(g.points) {
			some = "one or more of "
		}
		c := caveat.New(caveat.NoEstimate, g.measures, reason, some)
		if len(g.points) < len(r.Variants) {
			c.Where = byVariant(r, g.points)
		}
		all = append(all, c)
	}
	return all
}

// isWanted tells whether a scenario reports a measure by name, or expects something of it.
func isWanted(v *run.Variant, m run.Metric) bool {
	return m.Limits != nil || slices.ContainsFunc(v.Scenario.Asked, func(e experiments.Expression) bool { return e.Text == m.Expression.Text })
}

// gap is what is withheld for one reason. Not each of its measures need be so at each of its points.
type gap struct {
	measures, points []string
	values           int
}

func (g *gap) add(measure, point string) {
	g.measures, g.points, g.values = words.Once(g.measures, measure), words.Once(g.points, point), g.values+1
}

// byVariant shortens the names of some points: a variant stands for its points if all are among them.
func byVariant(r *run.Result, points []string) (names []string) {
	for i := range r.Variants {
		v := &r.Variants[i]
		isSpared := func(other run.Variant) bool {
			return other.Scenario.Name == v.Scenario.Name && !slices.Contains(points, short(&other))
		}
		switch {
		case !slices.Contains(points, short(v)):
		case slices.ContainsFunc(r.Variants, isSpared):
			names = append(names, short(v))
		default:
			names = words.Once(names, v.Scenario.Name)
		}
	}
	return names
}

// noValue says that a metric has no number.
func noValue(m run.Metric) string {
	if m.Withheld() != "" {
		return "no estimate"
	}
	return "no value"
}
