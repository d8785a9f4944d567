package find

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/spread"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
	"nines/plots"
)

// Figure draws the goal that decides against the cost, for the candidates that were simulated.
// A line joins those that are better than all cheaper ones.
func (s *Search) Figure(r *Result, title string) plots.Frontier { return r.Figure(title, s.options) }

// Figure is Search.Figure for a result whose search is gone. Of the options it needs Cost and Seed.
func (r *Result) Figure(title string, o Options) plots.Frontier {
	shown := deciding(r.Goals, r.Candidates)
	g, c := r.Goals[shown], r.Candidates[0]
	f := plots.Frontier{
		Title: title, Along: strings.Join(c.Labels(), ", "), Y: g.axis(),
		X:          plots.Axis{Label: "Cost", TableLabel: "cost: " + cmp.Or(o.Cost, "machines"), Names: make(map[float64]string)},
		Provenance: plots.Provenance{Method: "95% confidence intervals", Seed: o.Seed, Scenario: c.File.BaseName(), Subset: g.subset()},
	}
	f.Caption = "Each point is a design that was simulated: " + f.Along + ". A design is on the frontier if no design of equal or lower cost did better."
	if o.Cost == "" {
		f.X.Label = "Machines"
	} else {
		f.Caption += " The cost is " + o.Cost + "."
	}
	trails := []plots.Trail{{Name: "frontier"}, {Name: "others", Loose: true}}
	record := math.Inf(1)
	for _, c := range r.Candidates {
		if c.Estimates == nil {
			continue
		}
		var values []string
		for _, setting := range axes.Applied(c.Settings) {
			values = append(values, setting.Text)
		}
		e := c.Estimates[shown]
		stop := plots.Stop{At: strings.Join(values, ", "), X: plots.Estimate{Value: c.Cost, Low: math.NaN()}, Y: g.drawn(e)}
		if p := c.Price; p == nil {
			f.X.Names[c.Cost] = stats.Nine(c.Cost)
		} else {
			stop.X, f.X.Names = plots.Estimate{Value: c.Cost, Low: p.Low, High: p.High, N: int(p.N)}, nil
		}
		if c == r.Best {
			stop.At += " (best)"
		}
		on := &trails[1]
		if c.Status == Missed && g.excess(e.Value) <= 0 { // for a reason that the axis does not show
			stop.At += " (missed)"
		}
		if g.excess(e.Value) < record {
			on, record = &trails[0], g.excess(e.Value)
		}
		on.Stops = append(on.Stops, stop)
	}
	for _, t := range trails {
		if t.Stops != nil {
			f.Trails = append(f.Trails, t)
		}
	}
	return f
}

// deciding returns the first of the goals that keep most candidates from passing. It uses only what
// a stored folder holds.
func deciding(goals []Goal, candidates []*Candidate) int {
	failed := make([]int, len(goals))
	for _, c := range candidates {
		for i, e := range c.Estimates {
			if c.Status != Met && e.Method != judge.NoValue && (e.LongRun == Missed || goals[i].excess(e.Value) > 0) {
				failed[i]++
			}
		}
	}
	return slices.Index(failed, slices.Max(failed))
}

func (g Goal) axis() plots.Axis {
	a := plots.Axis{Label: g.Expression.Label(), TableLabel: g.Expression.Text, Goal: g.Value, Durations: g.Expression.Unit().Time()}
	switch _, nines := g.withNine(); {
	case nines && g.AtLeast():
		a.Scale, a.Goal = plots.Nines, 1-g.Value
	case nines:
		a.Scale = plots.Logarithmic
	}
	if g.Yearly {
		a.Label, a.TableLabel = a.Label+" over a year", a.TableLabel+" of a year"
	}
	return a
}

// subset warns that a latency leaves out the requests that fail, as they do near a limit. It gives no
// share, because a search knows only that of all workloads together.
func (g Goal) subset() string {
	if caveat.LeavesOutFailures(g.Expression.Text) {
		return caveat.SuccessfulOnly
	}
	return ""
}

// drawn returns an estimate as the axis wants it. An axis of nines takes the share that fails.
func (g Goal) drawn(e Estimate) plots.Estimate {
	if g.axis().Scale == plots.Nines {
		e.Interval = e.Complement()
	}
	if e.Value == 0 {
		e.High += e.Unseen
	}
	return plots.Estimate{Value: stats.Round(e.Value), Low: stats.Round(e.Low), High: stats.Round(e.High), N: int(e.N)}
}

// Figure draws the goal that decides against the values near the limit.
func (l *Limit) Figure(title string, from plots.Provenance) plots.Curve {
	var tried []*Candidate
	for _, p := range l.Probes {
		tried = append(tried, p.Candidate)
	}
	shown := deciding(l.Goals, tried)
	g := l.Goals[shown]
	from.Subset = cmp.Or(from.Subset, g.subset())
	f := plots.Curve{
		Title: title, X: plots.Axis{Label: l.Path}, Y: g.axis(), Provenance: from, Lines: []plots.Line{{Name: cmp.Or(l.Variant, g.Expression.Text)}},
		Caption: "Each point is a value that was simulated. Above the system's capacity, the results depend on the length of the runs.",
	}
	f.Legend.Names = map[string]string{g.Expression.Text: ""} // the axis says that
	if l.Unit != "" {
		f.X.Label += ", " + l.Unit
	}
	// The search narrows down on the answer, so that is where the points are closest.
	for _, end := range []*Probe{l.Best, l.Next} {
		if end != nil {
			f.Featured = append(f.Featured, end.Value)
		}
	}
	line := &f.Lines[0]
	isAnyLeftOut := false
	var gap []plots.Sample // the values left out since the last point: no line may cross them
	for _, p := range l.Probes {
		if p.Estimates == nil {
			continue
		}
		// Above the answer, a number on the good side of the goal is no "met": the runs ended before
		// a queue could build up, or the backlog grew elsewhere.
		if !l.covers(p.Value) && g.judge(p.Estimates[shown].Interval) == Met {
			gap = append(gap, plots.Sample{X: p.Value, Y: plots.Estimate{Value: math.NaN()}})
			isAnyLeftOut = true
			continue
		}
		line.Points, gap = append(line.Points, gap...), nil
		line.Points = append(line.Points, plots.Sample{X: p.Value, Y: g.drawn(p.Estimates[shown])})
	}
	g.chooseScales(&f)
	if isAnyLeftOut {
		f.Caption = "Higher values that only seem to meet the goal are left out. " + f.Caption
	}
	return f
}

// chooseScales suits the axes of a curve to its line. The scale of a share follows from the goal alone.
func (g Goal) chooseScales(f *plots.Curve) {
	var along, measured []float64
	for _, point := range f.Lines[0].Points {
		along, measured = append(along, point.X), append(measured, point.Y.Value)
	}
	f.X.Scale = spread.Scale(along)
	if !g.Expression.Unit().Percent() {
		f.Y.Scale = spread.Scale(append(measured, g.Value))
	}
}

// covers tells whether the answer speaks for a value: it is below the best one, or inside the final,
// narrow bracket, where a value is undecided because it is too close to the goal.
func (l *Limit) covers(value float64) bool {
	if l.Status == Met && l.Next != nil {
		return value < l.Next.Value
	}
	return l.Best != nil && value <= l.Best.Value
}
