package find

import (
	"math"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/stats"
)

// Status is what is known of a candidate, or of a whole search.
type Status string

// A candidate is Invalid if its scenario is wrong, and Refused if it cannot be simulated or
// has no value of a measure.
const (
	Untried   Status = "not tried"
	Undecided Status = "undecided"
	Met       Status = "met"
	Missed    Status = "missed"
	Invalid   Status = "invalid"
	Refused   Status = "refused"
)

// Goal is an expectation that a design must meet.
type Goal struct {
	experiments.Expectation
	Yearly bool // judged over a year, not by runs
	zone   float64
	own    bool // a rule of the scenario, which nobody has named as a goal
}

// WithZone returns the goal with a zone of indifference, as in Options.
func (g Goal) WithZone(zone float64) Goal {
	g.zone = zone
	return g
}

// AtLeast tells whether larger values are better.
func (g Goal) AtLeast() bool { return strings.HasPrefix(g.Relation, ">") }

// Slack returns the width of the zone of indifference, in the unit of the measure.
func (g Goal) Slack() float64 {
	switch {
	case g.Relation == "=":
		return float64(g.zone * g.Tolerance)
	case g.Expression.Unit().Percent():
		return float64(g.zone * min(g.Value, 1-g.Value))
	}
	return float64(g.zone * g.Value)
}

// Limits returns the values at which a verdict of a search changes: those of the goal, the end of
// its zone of indifference, and the goal with one nine more.
func (g Goal) Limits() []float64 {
	limits := judge.Limits(g.Expectation)
	if from, to := g.Range(); limits != nil {
		limits = append(limits, from-g.Slack(), to+g.Slack())
	}
	if stricter, ok := g.withNine(); ok {
		limits = append(limits, stricter.Value)
	}
	return limits
}

// excess returns by how much a value misses the goal. It is negative if there is room.
func (g Goal) excess(value float64) float64 {
	switch g.Relation {
	case ">", ">=":
		return g.Value - value
	case "<", "<=":
		return value - g.Value
	}
	return math.Abs(value-g.Value) - g.Tolerance
}

func (g Goal) judge(i stats.Interval) Status {
	switch {
	case judge.Within(g.Expectation, i.Low, i.High) == judge.Missed:
		return Missed
	case max(g.excess(i.Low), g.excess(i.High)) <= g.Slack():
		return Met
	}
	return Undecided
}

// withNine returns the goal that allows a tenth of the failures. Only a bound on a share
// has one.
func (g Goal) withNine() (_ Goal, ok bool) {
	ok = g.Expression.Unit().Percent() && g.Relation != "=" && g.Value > 0 && g.Value < 1
	if g.AtLeast() {
		g.Value += 9
	}
	g.Value /= 10
	g.Text = g.Expression.Text + " " + g.Relation + " " + stats.Nine(100*g.Value) + "%"
	return g, ok
}

// never tells whether one run refutes a goal.
func (g Goal) never() bool {
	return g.Expression.Unit() == experiments.Judgement || g.Value == 0 && g.Tolerance == 0 && !g.AtLeast()
}

// highest returns the most that the measure can be.
func (g Goal) highest() float64 {
	if g.Expression.Unit().Percent() {
		return 1
	}
	return math.Inf(1)
}
