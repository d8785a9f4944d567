package find_test

import (
	"io"
	"math"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/stats"
	"nines/plots"
)

// A point on the good side of the goal reads as "met", so only a value that the answer covers is drawn there.
func TestCapacityFigureClaimsNoMoreThanTheSearch(t *testing.T) {
	goal := find.Goal{Expectation: experiments.Expectation{
		Expression: experiments.Expression{Text: "queued", Measure: &experiments.Measure{Name: "queued", Unit: experiments.Count}},
		Relation:   "<", Value: 10,
	}}
	probe := func(load float64, status find.Status, low, high float64) *find.Probe {
		estimate := find.Estimate{Interval: stats.Interval{Value: (low + high) / 2, Low: low, High: high}}
		return &find.Probe{Value: load, Candidate: &find.Candidate{Status: status, Estimates: []find.Estimate{estimate}}}
	}
	met, across, missed := probe(1, find.Met, 1, 2), probe(2, find.Undecided, 8, 11), probe(3, find.Missed, 20, 30)
	tooShort, refused := probe(4, find.Undecided, 1, 2), probe(5, find.Refused, 1, 2)
	lower, tooClose := probe(0.5, find.Undecided, 1, 2), probe(2, find.Undecided, 9, 9.9)
	overloaded := probe(2, find.Missed, 1, 2)
	for _, c := range []struct {
		status     find.Status
		best, next *find.Probe
		probes     []*find.Probe
		drawn      []float64
		gaps       int
	}{
		{find.Undecided, met, missed, []*find.Probe{met, across, missed}, []float64{1, 2, 3}, 0},
		{find.Met, met, missed, []*find.Probe{met, tooClose, missed, tooShort}, []float64{1, 2, 3}, 0},
		{find.Undecided, met, refused, []*find.Probe{lower, met, tooShort, refused}, []float64{0.5, 1}, 0},
		{find.Undecided, nil, nil, []*find.Probe{tooShort}, nil, 0},
		{find.Met, met, overloaded, []*find.Probe{met, overloaded, missed}, []float64{1, 3}, 1},
	} {
		limit := find.Limit{Path: "load", Goals: []find.Goal{goal}, Status: c.status, Best: c.best, Next: c.next, Probes: c.probes}
		f := limit.Figure("", plots.Provenance{})
		var drawn []float64
		for _, p := range f.Lines[0].Points {
			if !math.IsNaN(p.Y.Value) {
				drawn = append(drawn, p.X)
			}
		}
		if gaps := len(f.Lines[0].Points) - len(drawn); gaps != c.gaps {
			t.Errorf("the line through %v has %d gaps, want %d", drawn, gaps, c.gaps)
		}
		for _, end := range []*find.Probe{c.best, c.next} {
			if end != nil && !slices.Contains(f.Featured, end.Value) {
				t.Errorf("the answer names %v, but the figure features %v", end.Value, f.Featured)
			}
		}
		if saysSo := strings.Contains(f.Caption, "left out"); !slices.Equal(drawn, c.drawn) || saysSo != (len(drawn) < len(c.probes)) {
			t.Errorf("drew %v, want %v: %s", drawn, c.drawn, f.Caption)
		}
		if err := plots.WriteSVG(io.Discard, f); err != nil {
			t.Error(err)
		}
	}
}

func TestFiguresOfLatencySayThatFailuresAreLeftOut(t *testing.T) {
	for text, want := range map[string]string{"latency(users, p99)": "Latency of successful requests only", "wait(web)": ""} {
		goals := []find.Goal{{Expectation: experiments.Expectation{
			Expression: experiments.Expression{Text: text, Measure: &experiments.Measure{Unit: experiments.Span}},
			Relation:   "<", Value: 10,
		}}}
		limit := find.Limit{Goals: goals}
		search := find.Result{Goals: goals, Candidates: []*find.Candidate{{File: &experiments.File{}}}}
		capacity, frontier := limit.Figure("", plots.Provenance{}), search.Figure("", find.Options{})
		if capacity.Provenance.Subset != want || frontier.Provenance.Subset != want {
			t.Errorf("the figures of %s say %q and %q, want %q", text, capacity.Provenance.Subset, frontier.Provenance.Subset, want)
		}
	}
}

// As in every figure, values that span a factor of twenty get a logarithmic axis. The goal is one of them.
func TestCapacityFigureHasTheUsualScales(t *testing.T) {
	for _, c := range []struct {
		unit         experiments.Unit
		load, result float64 // of the second probe; the first has 1 and 10
		goal         float64
		x, y         plots.Scale
	}{
		{experiments.Span, 19, 190, 12, plots.Linear, plots.Linear},
		{experiments.Span, 20, 200, 12, plots.Logarithmic, plots.Logarithmic},
		{experiments.Count, 2, 200, 12, plots.Linear, plots.Logarithmic},
		{experiments.Span, 2, 11, 200, plots.Linear, plots.Logarithmic},
	} {
		goal := find.Goal{Expectation: experiments.Expectation{
			Expression: experiments.Expression{Text: "wait", Measure: &experiments.Measure{Name: "wait", Unit: c.unit}},
			Relation:   "<", Value: c.goal,
		}}
		probe := func(load, result float64) *find.Probe {
			estimate := find.Estimate{Interval: stats.Interval{Value: result, Low: result, High: result}}
			return &find.Probe{Value: load, Candidate: &find.Candidate{Estimates: []find.Estimate{estimate}}}
		}
		probes := []*find.Probe{probe(1, 10), probe(c.load, c.result)}
		limit := find.Limit{Path: "load", Goals: []find.Goal{goal}, Best: probes[1], Probes: probes}
		f := limit.Figure("", plots.Provenance{})
		if f.X.Scale != c.x || f.Y.Scale != c.y {
			t.Errorf("%+v: the scales are %v and %v", c, f.X.Scale, f.Y.Scale)
		}
	}
}
