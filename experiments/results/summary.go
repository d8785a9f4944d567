package results

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
)

const summaryFile = "summary.json"

// storedSummary is summary.json as it is read. Its numbers and verdicts are the ones that
// are shown, because a later version may pool and judge the same runs differently.
type storedSummary struct {
	Variants, Points []storedPoint
	Expectations     []report.Expectation
	Strict           bool
	Methods          map[string]storedMethod // nil up to release 1.0.0

	byName    map[string]*storedPoint
	byVariant map[string][]*storedPoint
}

// storedPoint is a variant, or a point of a study.
type storedPoint struct {
	Name, Variant string
	Coordinates   report.Coordinates
	Metrics       map[string]storedInterval
	Verdicts      []struct {
		Check string
		Share storedInterval
	}
	Theory       []report.Theory
	Expectations []report.Expectation
}

// storedInterval has nil for what is infinite or not a number.
type storedInterval struct {
	Value, Low, High *float64
	N                int64
	Method           string
}

// readSummary reads summary.json, unless it is gone or was changed. Then the runs are
// summed up again.
func (s *Stored) readSummary() error {
	if !s.isIntact(summaryFile) {
		return nil
	}
	sum := &storedSummary{byName: make(map[string]*storedPoint), byVariant: make(map[string][]*storedPoint)}
	if err := parse(s.folder, summaryFile, sum); err != nil {
		return err
	}
	for _, p := range slices.Concat(sum.Variants, sum.Points) {
		variant := cmp.Or(p.Name, p.Variant)
		if len(sum.Points) == 0 {
			p.Expectations = slices.DeleteFunc(slices.Clone(sum.Expectations), func(x report.Expectation) bool { return x.Variant != variant })
		}
		if p.Metrics == nil {
			p.Metrics = make(map[string]storedInterval)
		}
		for _, v := range p.Verdicts {
			p.Metrics[v.Check] = v.Share
		}
		sum.byName[pointName(variant, p.Coordinates)] = &p
		sum.byVariant[variant] = append(sum.byVariant[variant], &p)
	}
	s.summary = sum
	return nil
}

func pointName(variant string, at report.Coordinates) string {
	return fmt.Sprintf("%q %q", variant, at) // fmt sorts the keys
}

func (sum *storedSummary) at(p experiments.Point) *storedPoint {
	return sum.byName[pointName(p.Variant, report.NewCoordinates(p.Coordinates))]
}

// measures tells whether a column of runs.csv is measured at a point or, if the point has
// no coordinates, anywhere in its variant.
func (sum *storedSummary) measures(p experiments.Point, text string) bool {
	if sum == nil {
		return p.Scenario != nil && slices.ContainsFunc(p.Scenario.Measures, func(e experiments.Expression) bool { return e.Text == text })
	}
	has := func(stored *storedPoint) bool { _, ok := stored.Metrics[text]; return ok }
	if stored := sum.at(p); stored != nil {
		return has(stored)
	}
	return slices.ContainsFunc(sum.byVariant[p.Variant], has)
}

// check demands that the summary has every point, with its measures and expectations.
func (sum *storedSummary) check(points []experiments.Point) error {
	for _, p := range points {
		stored := sum.at(p)
		if stored == nil || len(stored.Metrics) != len(p.Scenario.Measures) || len(stored.Expectations) != len(p.Scenario.Expectations) {
			return fmt.Errorf("%s does not have the measures and expectations of %s", summaryFile, cmp.Or(p.String(), "the scenario"))
		}
	}
	return nil
}

// Result returns what came out, with the intervals and verdicts that were stored. Only if
// summary.json is gone or was changed are they those of this version.
func (s *Stored) Result() *run.Result {
	if s.summary == nil && s.Plan.File.Unrepeatable == nil {
		return s.Plan.SumUp(s.Runs)
	}
	// Without systems, the runs are only counted: nothing is solved or sampled.
	counting := s.Plan
	counting.Points = slices.Clone(s.Plan.Points)
	for i, p := range s.Plan.Points {
		bare := *p.Scenario
		bare.Systems, bare.Faults = nil, nil
		counting.Points[i].Scenario = &bare
	}
	r := counting.SumUp(s.Runs)
	r.Strict = s.summary != nil && s.summary.Strict
	for i, p := range s.Plan.Points {
		if r.Variants[i].Scenario = p.Scenario; s.summary != nil {
			s.summary.at(p).restore(&r.Variants[i], s.summary.Methods, r.Strict)
		}
	}
	return r
}

var statuses = map[string]run.Status{run.Met.String(): run.Met, run.Failed.String(): run.Failed}

// restore replaces what this version says of a point by what is stored.
func (p *storedPoint) restore(v *run.Variant, methods map[string]storedMethod, strict bool) {
	for i := range v.Metrics {
		m := &v.Metrics[i]
		p.Metrics[m.Expression.Text].restore(m)
		how, ok := methods[m.Interval.Method]
		if !ok {
			how = methodFromText(m, v.Scenario)
		}
		how.restore(m)
	}
	for i, x := range p.Expectations {
		v.Restore(i, statuses[x.Status], strict)
	}
	var rows []run.Theory
	for _, stored := range p.Theory {
		if i := slices.IndexFunc(v.Metrics, func(m run.Metric) bool { return m.Expression.Text == stored.Metric }); i >= 0 {
			rows = append(rows, restoredTheory(v, i, stored))
		}
	}
	v.Theory = rows
}

// restoredTheory returns a stored row of theory about the i-th metric.
func restoredTheory(v *run.Variant, i int, stored report.Theory) run.Theory {
	t := run.Theory{Metric: i, Closed: experiments.Closed{Measure: stored.Metric, Source: stored.Source}}
	if k := slices.IndexFunc(v.Theory, func(now run.Theory) bool { return now.Metric == i && now.Source == t.Source }); k >= 0 {
		t = v.Theory[k] // it knows why a row is undecided
	}
	unit := v.Metrics[i].Expression.Unit()
	t.Expected, t.Tolerance = restored(float64(stored.Expected), t.Expected, unit), restored(float64(stored.Tolerance), t.Tolerance, unit)
	switch {
	case stored.Agrees == nil:
		t.Verdict = stats.Undecided
	case *stored.Agrees:
		t.Verdict, t.Short = stats.Agrees, false
	default:
		t.Verdict, t.Short = stats.Differs, false
	}
	return t
}

// restore gives a metric its stored interval.
func (stored storedInterval) restore(m *run.Metric) {
	end := func(x *float64, now float64, side int) float64 {
		switch {
		case x != nil:
			return restored(*x, now, m.Expression.Unit())
		case math.IsNaN(now) || math.IsInf(now, 0):
			return now
		}
		return math.Inf(side)
	}
	now := m.Interval
	m.Interval = stats.Interval{
		Value: end(stored.Value, now.Value, 1), Low: end(stored.Low, now.Low, -1), High: end(stored.High, now.High, 1),
		N: stored.N, Method: stored.Method,
	}
}

// restored converts a stored number to the base unit. If this version finds the same nine
// digits, its further digits are kept, so that figures are drawn to the byte as before.
func restored(stored, now float64, unit experiments.Unit) float64 {
	scale := 1.0
	if unit.Time() {
		scale = 1e9
	}
	if stats.Round(now/scale) == stored {
		return now
	}
	return stats.Round(stored * scale)
}
