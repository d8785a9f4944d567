package plots

import (
	"math"
	"slices"
)

// This file draws what stands beside the estimates of a curve: the values of a formula, the
// allowance for unobserved failures, and where a line reaches its goal.

const (
	referenceBeyond = 1.5 // decades by which a reference may lengthen the axis
	crossSize       = 4.2 // of a reference's marker, to each side: beyond that of the estimate
	ringRadius      = 6
)

// withAnnotations adds the coordinates of allowances and references to those of the estimates.
// A formula may promise any number of nines, and must not flatten the rest.
func (d *curveDraw) withAnnotations(estimates []float64) []float64 {
	low, high := d.Y.span(estimates)
	all := estimates
	for _, a := range d.annotations {
		for _, v := range a.Unseen {
			all = append(all, d.Y.coordinate(v))
		}
		for _, v := range a.Reference {
			if at := d.Y.coordinate(v); d.Y.Scale == Linear || at > low-referenceBeyond && at < high+referenceBeyond {
				all = append(all, at)
			}
		}
	}
	return all
}

// referenceStyle and allowanceStyle return the strokes of these marks for a line.
func referenceStyle(of lineStyle) lineStyle { return lineStyle{colour: of.colour, width: 0.5} }
func allowanceStyle(of lineStyle) lineStyle {
	return lineStyle{colour: of.colour, width: 0.7, dashes: dashes[2]}
}

// cross returns the marker of a reference.
func (l lineStyle) cross(at point) path {
	arms := []point{{-1, -1}, {1, 1}, {0, 0}, {1, -1}, {-1, 1}, {0, 0}}
	return path{points: placed(arms, at, crossSize), stroke: l.colour, width: 0.7}
}

// keyAnnotations adds the references and the allowances to the legend, if there are any.
func (d *curveDraw) keyAnnotations() {
	has := func(values func(Annotation) []float64) bool {
		return slices.ContainsFunc(d.annotations, func(a Annotation) bool { return slices.ContainsFunc(values(a), drawable) })
	}
	grey := lineStyle{colour: pale}
	if style := referenceStyle(grey); has(func(a Annotation) []float64 { return a.Reference }) {
		d.key.add(referenceWord, lineSample(style, style.cross))
	}
	if has(func(a Annotation) []float64 { return a.Unseen }) {
		d.key.add(allowanceWord, func(p *page, at point) {
			p.stem(allowanceStyle(grey), point{at.x, at.y - 5}, point{at.x, at.y + 5})
		})
	}
}

// reference draws what a formula gives for the points of a line.
func (d *curveDraw) reference(i int) {
	style := referenceStyle(styleOf(i))
	var spots []spot
	for k, v := range d.annotations[i].Reference {
		spots = append(spots, spot{d.spots[i][k].x, d.Y.reach(exact(v), d.Provenance)})
	}
	for _, run := range stretches(spots, spot.isOnScale) {
		for _, piece := range d.frame.clip(d.places(i, run)) {
			if d.isJoined {
				d.add(style.line(piece))
			}
		}
	}
	last := point{math.Inf(-1), 0}
	for _, s := range spots {
		if at := d.at(i, s); d.shows(s) && distance(at.x-last.x, at.y-last.y) >= 2*markerApart {
			d.add(style.cross(at))
			last = at
		}
	}
}

// allowance lengthens the intervals of a line by what was never seen. These are bounds, so no line joins them.
func (d *curveDraw) allowance(i int) {
	for k, v := range d.annotations[i].Unseen {
		s, bound := d.spots[i][k], d.Y.coordinate(v)
		if !d.shows(s) || !drawable(bound) {
			continue
		}
		from, to := d.at(i, s), d.place(i, s.x.at, max(d.y.from, bound))
		if d.y.holds(bound) {
			d.stem(allowanceStyle(styleOf(i)), from, to)
		} else {
			d.add(allowanceStyle(styleOf(i)).line([]point{from, to}))
		}
	}
}

// stem draws an upright or a level line that ends in a cap.
func (p *page) stem(style lineStyle, from, to point) {
	side := point{capWidth, 0}
	if math.Abs(to.x-from.x) > math.Abs(to.y-from.y) {
		side = point{0, capWidth}
	}
	p.add(style.line([]point{from, to}))
	p.add(path{points: []point{{to.x - side.x, to.y - side.y}, {to.x + side.x, to.y + side.y}}, stroke: style.colour, width: 1})
}

// crossings rings the places at which a line reaches the goal.
func (d *curveDraw) crossings(i int) {
	colour := styleOf(i).colour
	for _, x := range d.annotations[i].Crossings {
		s := spot{reach{at: d.X.coordinate(x)}, reach{at: d.Y.coordinate(d.Y.Goal)}}
		k := slices.IndexFunc(d.Lines[i].Points, func(s Sample) bool { return s.X == x })
		isEstimated := k >= 0 && d.spots[i][k].isDrawn()
		if isEstimated {
			s = d.spots[i][k]
		}
		if !d.shows(s) {
			continue
		}
		at := d.at(i, s)
		if !isEstimated { // below a marker, this line to the axis would look like an error bar
			d.add(path{points: []point{{at.x, at.y + ringRadius}, {at.x, d.frame.bottom}}, stroke: colour, width: 0.5})
		}
		d.add(path{points: ring(at), stroke: colour, width: 1})
	}
}

// ring returns the outline around a crossing. At this size, the round marker would show its corners.
func ring(center point) []point {
	const corners = 36
	circle := make([]point, corners)
	for i := range circle {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / corners)
		circle[i] = point{math.Round(cos*1e3) / 1e3, math.Round(sin*1e3) / 1e3} // the last bits differ between processors
	}
	return placed(circle, center, ringRadius)
}
