package plots

import (
	"math"
	"slices"
)

// The measures of a curve, in points of its layout.
const (
	curveHeight = 170 // of the values, at least
	markerApart = 9   // the least distance between two markers of a line
	dodgeMax    = 12  // between two lines in one category, at most
	capWidth    = 4   // of an interval's end, to each side: beyond the marker
)

// curveDraw is a curve while it is laid out.
type curveDraw struct {
	Curve
	chart
}

// trails returns the lines with both of their measures.
func (c Curve) trails() (all []Trail) {
	for _, l := range c.Lines {
		t := Trail{Name: l.Name}
		for _, s := range l.Points {
			t.Stops = append(t.Stops, Stop{X: exact(s.X), Y: s.Y})
		}
		all = append(all, t)
	}
	return all
}

func (c Curve) compose(width float64) *sheet {
	c.check()
	d := curveDraw{c, newChart(c.Title, width, c.Provenance, c.X, c.Y, c.trails())}
	ticks, name := d.axes(c.X, c.Y, Axis.span, curveHeight)
	d.goal(c.Y)
	d.dodge()
	for i := range d.spots {
		d.intervals(i)
	}
	d.names(d.frame, d.endings(), len(d.spots))
	for i := range d.spots {
		d.line(i)
	}
	legend := ""
	if c.X.Categories == nil {
		d.foot(d.frame, ticks, name)
	} else {
		legend = d.categories(d.frame, ticks, name)
	}
	return d.close(c.Caption, legend, d.bounds(), d.remarks(), c.Provenance.String())
}

// dodge lets the lines stand beside each other in a category.
func (d *curveDraw) dodge() {
	if d.X.Categories == nil {
		return
	}
	slot := (d.x.high - d.x.low) / float64(len(d.X.Categories))
	step := min(dodgeMax, float64(0.8*slot/float64(len(d.spots))))
	for i := range d.shift {
		d.shift[i] = float64((float64(i) - float64(len(d.spots)-1)/2) * step)
	}
}

// intervals shades what lies between the bounds of a line, or draws them as
// bars: in categories, and around a spot without neighbours.
func (d *curveDraw) intervals(i int) {
	style := styleOf(i, len(d.spots))
	bounded := func(s spot) bool { return s.isDrawn() && s.y.hasInterval() }
	for _, run := range stretches(d.spots[i], bounded) {
		var lower, upper []point
		for _, s := range run {
			x := d.place(i, s).x
			lower, upper = append(lower, point{x, d.y.within(s.y.low)}), append(upper, point{x, d.y.within(s.y.high)})
		}
		if d.X.Categories != nil || len(run) == 1 {
			for k := range run {
				d.whisker(style, lower[k], upper[k])
			}
			continue
		}
		slices.Reverse(upper)
		d.add(style.area(append(lower, upper...)))
	}
}

// whisker draws an interval as a bar with ends, upright or level.
func (p *page) whisker(style lineStyle, low, high point) {
	stroke := func(a, b point) { p.add(path{points: []point{a, b}, stroke: style.colour, width: 1.1}) }
	stroke(low, high)
	across := point{capWidth, 0}
	if low.y == high.y && low.x != high.x {
		across = point{0, capWidth}
	}
	for _, end := range []point{low, high} {
		stroke(point{end.x - across.x, end.y - across.y}, point{end.x + across.x, end.y + across.y})
	}
}

// line draws a line with its markers; that of a bound is its own. Categories
// have no order, and no line joins them.
func (d *curveDraw) line(i int) {
	style := styleOf(i, len(d.spots))
	if d.X.Categories == nil {
		for _, run := range stretches(d.spots[i], func(s spot) bool { return s.isDrawn() && !s.isBound() }) {
			d.add(style.line(d.places(i, run)))
		}
		d.towardsBounds(i)
	}
	last := math.Inf(-1)
	for _, s := range d.spots[i] {
		p := d.place(i, s)
		switch {
		case s.isBound():
			d.add(style.pointing(p, 0, s.y.beyond))
		case s.isDrawn() && p.x-last >= markerApart:
			d.add(style.marker(p))
			last = p.x
		}
	}
}

// towardsBounds joins the bounds of a line to its neighbours, by a dotted line:
// it is no data.
func (d *curveDraw) towardsBounds(i int) {
	spots := d.spots[i]
	for k := 1; k < len(spots); k++ {
		if a, b := spots[k-1], spots[k]; (a.isBound() || b.isBound()) && a.isDrawn() && b.isDrawn() {
			d.add(path{points: d.places(i, spots[k-1:k+1]), stroke: styleOf(i, len(d.spots)).colour, width: 0.6, dashes: dashes[2]})
		}
	}
}

// places returns where some spots of a line are drawn.
func (d *curveDraw) places(i int, spots []spot) (points []point) {
	for _, s := range spots {
		points = append(points, d.place(i, s))
	}
	return points
}

// bounds explains the open triangles. Where they are of different numbers of
// replications, none is named.
func (d *curveDraw) bounds() string {
	var counts []int
	for i, spots := range d.spots {
		for k, s := range spots {
			if s.isBound() {
				counts = append(counts, d.Provenance.of(d.Lines[i].Points[k].Y).N)
			}
		}
	}
	switch {
	case counts == nil:
		return ""
	case d.Y.Scale != Nines:
		return bounding
	case counts[0] == 0 || slices.Min(counts) != slices.Max(counts):
		return "Open triangles: no failure in any replication. They mark a limit for the chance that a run has one."
	default:
		return "Open triangles: no failure in " + plural(counts[0], "replication") + ". They mark a limit for the chance that a run has one."
	}
}
