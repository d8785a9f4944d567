package figures

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
	"nines/plots"
	"nines/sim/words"
)

// frontiers draws what one measure costs in another, a point for each value of
// an axis, or for each variant of a study that has none.
func (p *picture) frontiers() {
	shown := []string{p.By}
	for _, point := range p.all() {
		shown = words.Once(shown, p.along(point))
	}
	for _, f := range p.facets(shown...) {
		for _, y := range p.expressions(p.Y, f.points) {
			for _, x := range p.expressions(p.Against, f.points) {
				p.frontier(f, x, y)
			}
		}
	}
}

// along returns the axis whose values label the points of a variant: the figure's, or else the
// variant's first. It is empty if there is none.
func (p *picture) along(point int) string {
	for _, path := range append([]string{p.Along}, p.axes()...) {
		if path != p.By && p.at(point, path) != "" {
			return path
		}
	}
	return ""
}

// frontier draws one sheet.
func (p *picture) frontier(f facet, x, y experiments.Expression) {
	xOnly, yOnly := []experiments.Expression{x}, []experiments.Expression{y}
	s := sheet{facet: f, measures: []experiments.Expression{y, x}, runs: p.Replications}
	s.title = p.against(p.headline(yOnly), p.headline(xOnly))
	across, upward := p.quantity(xOnly, false), p.quantity(yOnly, false)
	across.Goal, upward.Goal = 0, 0
	figure := plots.Frontier{Along: p.Along, Legend: plots.Legend{Names: make(map[string]string)}}
	var xs, ys []plots.Estimate
	var labels []string // of the axes whose values stand at the points
	for _, points := range p.groups(f) {
		trail, path := plots.Trail{Name: p.line(points[0], nil, y, yOnly)}, p.along(points[0])
		for _, at := range p.laidOut(points, path) {
			stop, hasX, hasY := plots.Stop{At: p.at(at, path)}, false, false
			stop.X, hasX = p.value(&s, mark{point: at, measure: x}, across)
			stop.Y, hasY = p.value(&s, mark{point: at, measure: y}, upward)
			if !hasX || !hasY {
				continue
			}
			trail.Stops, xs, ys = append(trail.Stops, stop), append(xs, stop.X), append(ys, stop.Y)
			if path != "" {
				figure.Legend.Names[stop.At], labels = p.style.Value(path, stop.At), words.Once(labels, p.style.AxisLabel(path))
			}
		}
		if len(trail.Stops) > 0 {
			figure.Trails, s.lines = append(figure.Trails, trail), append(s.lines, trail.Name)
		}
	}
	if len(figure.Trails) == 0 {
		return
	}
	xAxis, yAxis := p.style.X(across, xs), p.style.Y(upward, ys)
	for _, t := range figure.Trails {
		for i, stop := range t.Stops {
			t.Stops[i].X, t.Stops[i].Y = xAxis.Drawn(stop.X), yAxis.Drawn(stop.Y)
		}
	}
	if labels != nil {
		figure.Legend.Note = p.style.Rename(p.say("Points are labelled by {1}", p.style.List(labels...)))
	}
	figure.X, figure.Y = xAxis.Axis, yAxis.Axis
	figure.Title, figure.Caption, figure.Provenance = p.heading(s)
	p.add(s, figure)
}

// laidOut returns points in the order of an axis: by size if its values are numbers, and else as they are written.
func (p *picture) laidOut(points []int, path string) []int {
	i := slices.IndexFunc(p.File.Study.Axes, func(a experiments.Axis) bool { return a.Path == path })
	if i < 0 {
		return points
	}
	numbers := axes.Read(p.File.Study.Axes[i]).Numbers
	return slices.SortedStableFunc(slices.Values(points), func(a, b int) int {
		return cmp.Compare(numbers[p.at(a, path)], numbers[p.at(b, path)])
	})
}
