package figures

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/plots"
)

// factorOf is what values of a unit are multiplied by: shares are drawn in per
// cent. Times stay nanoseconds, and the figure chooses their unit.
func factorOf(u experiments.Unit) float64 {
	if u.Percent() {
		return 100
	}
	return 1
}

// axisUnit returns the same for all units whose values can share an axis.
func axisUnit(m experiments.Expression) experiments.Unit {
	switch u := m.Unit(); {
	case u.Percent():
		return u
	case u.Time():
		return experiments.Span
	}
	return experiments.Count
}

// estimate scales an interval of a unit; one that says nothing is none.
func estimate(i stats.Interval, u experiments.Unit, factor float64) plots.Estimate {
	if u.Percent() && !math.IsNaN(i.Value) {
		i = i.Within(0, 1)
	}
	return scaled(i, factor)
}

// scaled multiplies an interval, which may lie on either side of 0.
func scaled(i stats.Interval, factor float64) plots.Estimate {
	e := plots.Estimate{Value: i.Value * factor, Low: i.Low * factor, High: i.High * factor, N: int(i.N)}
	if math.IsInf(i.Value, 1) {
		return e // a bound
	}
	if math.IsInf(i.Low, 0) && math.IsInf(i.High, 0) {
		e.Low, e.High = math.NaN(), math.NaN()
	}
	return e
}

// quantity returns what an axis of some measures of one unit measures. With mayFail, shares of
// requests are drawn from those that failed, which their tables have too.
func (p *picture) quantity(measures []experiments.Expression, mayFail bool) chart.Quantity {
	u := measures[0].Unit()
	q := chart.Quantity{Label: p.headline(measures), TableLabel: label(measures), Dimension: axes.DimensionOf(u), Goal: p.goal(measures)}
	hasOffered := slices.ContainsFunc(measures, func(m experiments.Expression) bool { return m.Measure.Offered })
	isTinyShare := u == experiments.Share && p.rare(measures) // an axis of nines would have it at 0 %
	switch {
	case p.Kind == experiments.FigureNines && !isTinyShare:
		q.Failing, q.Usual = true, axes.Nines
	case p.rare(measures):
		q.IsRare = true
	default:
		q.Failing = mayFail && hasOffered
	}
	switch {
	case u == experiments.Chance && q.Failing:
		event := common(measures).Args["event"]
		q.Label, q.TableLabel = p.say("Probability of no {1}", p.style.Rename(cmp.Or(event, "outage"))), "runs without "+event
	case u == experiments.Chance && q.IsRare:
		q.TableLabel = "share of " + q.TableLabel
	case u == experiments.Recovery && measures[0].Measure.Lifetime:
		q.Edge = p.style.Rename(p.say("only a lower bound is known"))
	case u == experiments.Recovery:
		q.Edge = p.style.Rename(p.say("no end observed"))
	case p.Computed():
		q.Edge = p.style.Rename(p.say("exactly 0"))
	case u == experiments.Share && !hasOffered:
		q.Edge = p.style.Rename(p.say("in all runs"))
	}
	if period := p.period(measures); period > 0 {
		q.Label = p.say("{1} within {2}", q.Label, p.style.Duration(float64(period)))
	}
	return q
}

// period returns how long the runs are in which some measures count events, if that is part of their
// meaning and the same for all points. Otherwise it is 0.
func (p *picture) period(measures []experiments.Expression) (length time.Duration) {
	const mission = time.Hour // a shorter run is an incident, whose outcome does not depend on when the run ends
	for _, point := range p.all() {
		w := p.scenario(point).Window
		if length != 0 && w.To.Sub(w.From) != length {
			return 0
		}
		length = w.To.Sub(w.From)
	}
	for _, m := range measures {
		countsInWholeRun := m.Event != nil && m.Args["when"] == ""
		growsWithLength := m.Unit() == experiments.Count || m.Unit() == experiments.Chance && length >= mission
		if !countsInWholeRun || !growsWithLength {
			return 0
		}
	}
	return length
}

// rare tells whether some measure has a computed value that is too small for per cent, or
// too long for a duration.
func (p *picture) rare(measures []experiments.Expression) bool {
	const leastPercent, longest = 1e-4, float64(100 * 365 * 24 * time.Hour)
	for _, v := range p.artist.Variants {
		for _, e := range measures {
			if m, _ := v.Metric(e.Text); m.Computed && (m.Interval.Value < leastPercent || m.Interval.Value > longest) {
				return true
			}
		}
	}
	return false
}

// expressions returns the measures of those names that have a value somewhere.
func (a *artist) expressions(texts []string, points []int) (found []experiments.Expression) {
	for _, text := range texts {
		for _, point := range points {
			if m, ok := a.Variants[point].Metric(text); ok {
				found = append(found, m.Expression)
				break
			}
		}
	}
	return found
}

// methods says in short how the intervals were found.
func methods(all []method.Method) string {
	if words := method.Caption(all); words != "" {
		return fmt.Sprintf("%g%% confidence intervals: %s", 100*run.Confidence, method.Display(words))
	}
	return ""
}
