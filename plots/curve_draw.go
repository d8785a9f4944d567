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
	nudgeMax    = 5   // between two lines at one value, at most
)

// curveDraw is a curve while it is laid out.
type curveDraw struct {
	Curve
	chart
	isCrowded bool // shades or markers would hide each other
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
	d := curveDraw{Curve: c, chart: newChart(c.Title, width, c.Provenance, c.X, c.Y, c.trails())}
	ticks, name := d.axes(c.X, c.Y, Axis.span, curveHeight)
	if c.X.Categories != nil && !d.hasRoomFor(ticks) {
		return c.drawHorizontal(width)
	}
	d.goal(c.Y)
	d.dodge()
	var courses []course
	for i := range d.spots {
		d.intervals(i)
		courses = append(courses, d.course(i))
	}
	d.names(d.frame, d.endings(), 1)
	if c.X.Categories == nil { // categories have no order, and no line joins them
		d.lines(d.frame, courses)
		for i := range d.spots {
			d.towardsBounds(i)
		}
	}
	for i := range d.spots {
		d.markers(i)
	}
	if c.X.Categories == nil {
		d.foot(d.frame, ticks, name)
	} else {
		d.categories(d.frame, ticks, name)
	}
	return d.end()
}

// end writes the caption.
func (d *curveDraw) end() *sheet {
	apart := ""
	if d.isCrowded {
		apart = "Points with the same x value are drawn side by side."
	}
	return d.close(d.Caption, apart, d.bounds(), d.openings(d.X, d.Y), d.remarks(), d.Provenance.String())
}

// hasRoomFor tells whether categories can stand side by side.
func (d *curveDraw) hasRoomFor(names []notch) bool {
	slot, lines := (d.frame.right-d.frame.left)/float64(max(1, len(names))), rowLinesMax
	if slot < barSlotMin {
		lines = 1
	}
	return fitting(names, slotRoom(slot), lines) && slot >= float64(len(d.spots)*nudgeMax)
}

// dodge lets the lines stand beside each other: in a category, and where they are crowded.
func (d *curveDraw) dodge() {
	var step float64
	if d.X.Categories != nil {
		slot := (d.x.high - d.x.low) / float64(len(d.X.Categories))
		step = min(dodgeMax, float64(0.8*slot/float64(len(d.spots))))
	} else if d.isCrowded = d.crowded(); d.isCrowded {
		step = min(nudgeMax, 2*panelPadding/float64(len(d.spots)-1))
	}
	for i := range d.shift {
		d.shift[i] = float64((float64(i) - float64(len(d.spots)-1)/2) * step)
	}
}

// crowded tells whether the shades of the lines would merge, or a marker hide another.
func (d *curveDraw) crowded() bool {
	var ribbons []ribbon
	var markers []point // of the lines before
	for i, spots := range d.spots {
		own := d.places(i, slices.DeleteFunc(slices.Clone(spots), func(s spot) bool { return !s.isDrawn() }))
		if slices.ContainsFunc(own, func(p point) bool { return beneath(p, markers) > 1 }) {
			return true
		}
		ribbons, markers = append(ribbons, d.ribbon(i)), append(markers, own...)
	}
	return merge(d.frame, ribbons)
}

func (s spot) isBounded() bool { return s.isDrawn() && s.y.hasInterval() && !s.isBound() }

// ribbon returns the edges of the intervals of a line.
func (d *curveDraw) ribbon(i int) (r ribbon) {
	for _, run := range stretches(d.spots[i], spot.isBounded) {
		var lower, upper []point
		for _, s := range run {
			x := d.place(i, s).x
			lower, upper = append(lower, point{x, d.y.within(s.y.low)}), append(upper, point{x, d.y.within(s.y.high)})
		}
		if len(run) > 1 {
			r.lower, r.upper = append(r.lower, lower), append(r.upper, upper)
		}
	}
	return r
}

// intervals shades what lies between the bounds of a line, or draws them as bars: beside
// other lines, around a spot without neighbours, and where they are open.
func (d *curveDraw) intervals(i int) {
	style, capped, isShaded := evenStyle(i), float64(capWidth), d.X.Categories == nil && !d.isCrowded
	if isShaded {
		d.shade(style, d.ribbon(i))
	}
	if d.isCrowded {
		capped = narrowCap
	}
	whisker := func(s spot, capped float64) {
		d.whisker(style, s.y, capped, func(v float64) point { return point{d.place(i, s).x, d.y.within(v)} })
	}
	for _, run := range stretches(d.spots[i], spot.isBounded) {
		for _, s := range d.marked(i, run) {
			if !isShaded || len(run) == 1 || s.y.isOpen() {
				whisker(s, capped)
			}
		}
	}
	for _, s := range d.spots[i] {
		if s.isBound() && s.y.isOpen() {
			whisker(s, 0)
		}
	}
}

// course returns where a line runs between its values.
func (d *curveDraw) course(i int) (c course) {
	for _, run := range stretches(d.spots[i], func(s spot) bool { return s.isDrawn() && !s.isBound() }) {
		c = append(c, d.places(i, run))
	}
	return c
}

// marked returns those of some spots that have room for a marker. A bound always has.
func (d *curveDraw) marked(i int, spots []spot) (marked []spot) {
	last := math.Inf(-1)
	for _, s := range spots {
		switch x := d.place(i, s).x; {
		case s.isBound():
			marked = append(marked, s)
		case s.isDrawn() && (x-last >= markerApart || d.X.Categories != nil):
			marked, last = append(marked, s), x
		}
	}
	return marked
}

// markers draws the markers of a line; that of a bound is its own.
func (d *curveDraw) markers(i int) {
	for _, s := range d.marked(i, d.spots[i]) {
		if s.isBound() {
			d.add(evenStyle(i).pointing(d.place(i, s), 0, s.y.beyond))
		} else {
			d.add(evenStyle(i).marker(d.place(i, s)))
		}
	}
}

// towardsBounds joins the bounds of a line to its neighbours, by a dotted line:
// it is no data. A neighbour that lies where the bound points is not joined, because the
// line would seem to turn back.
func (d *curveDraw) towardsBounds(i int) {
	spots := d.spots[i]
	isPast := func(bound, other spot) bool {
		return !other.isBound() && float64(bound.y.beyond)*(other.y.at-bound.y.at) > 0
	}
	for k := 1; k < len(spots); k++ {
		if a, b := spots[k-1], spots[k]; (a.isBound() || b.isBound()) && a.isDrawn() && b.isDrawn() && !isPast(a, b) && !isPast(b, a) {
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
		return "Open triangles: no failure in any run. They mark a bound on the probability that a run has a failure."
	default:
		return "Open triangles: no failure in " + plural(counts[0], "run") + ". They mark a bound on the probability that a run has a failure."
	}
}
