package plots

import (
	"maps"
	"math"
	"slices"
)

// The measures of a curve, in points of its layout.
const (
	markerApart = 7  // the least distance between two markers of a line, unless one is featured
	dodgeMax    = 12 // between two lines in one category, at most
	dodgeMin    = 5  // and at least
	ownTicksMax = 10 // an axis with more values names round ones
)

// curveDraw is a curve while it is laid out. Curve and Availability are both drawn by it.
type curveDraw struct {
	Curve
	*chart
	annotations []Annotation // one for each line; their slices may be nil
	levels      []reach      // of each line that does not depend on X, and missing for the others
	isDodged    bool         // the lines stand side by side in each category
	isJoined    bool         // lines and shades connect the points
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

func (c Curve) compose(width float64) *sheet { return Availability{Curve: c}.compose(width) }

func (a Availability) compose(width float64) *sheet {
	a.check()
	a.Legend = a.legend()
	isDodged := len(a.X.Categories) > 1
	if len(a.X.Categories) == 1 && len(a.Lines) > 1 {
		a.Curve = a.linesAsCategories()
	}
	d := &curveDraw{Curve: a.Curve, annotations: a.drawn(), isDodged: isDodged, isJoined: a.X.Categories == nil && !a.Discrete}
	d.chart = newChart(a.Title, width, a.Provenance, a.X, a.Y, a.trails(), a.Legend)
	xs, ys := d.coordinates()
	for i, l := range a.Lines {
		d.levels = append(d.levels, missing)
		if l.isLevel() {
			d.levels[i], d.spots[i], d.chart.trails[i].Stops = d.spots[i][0].y, nil, nil
			ys, d.annotations[i] = append(ys, d.levels[i].at, d.levels[i].low, d.levels[i].high), Annotation{}
		}
	}
	d.fillKey()
	d.x, d.y = a.X.ruler(xs, Axis.span), a.Y.ruler(d.withAnnotations(ys), Axis.valueSpan)
	sides := d.divide(a.Downtime, frameHeight(width))
	unit, ticks := d.ticksAcross()
	if a.X.Categories != nil && !d.hasRoomFor(ticks) {
		d.lie(ticks)
		return d.end()
	}
	d.drawFrame(sides, frameHeight(width))
	if a.X.Categories != nil {
		d.dodge()
	} else {
		d.columns(d.frame, notches(ticks, d.x.scale))
	}
	d.goal()
	d.drawData()
	d.drawFoot(unit, ticks)
	return d.end()
}

// linesAsCategories returns a curve of one category with a category for each line, which needs no legend.
func (c Curve) linesAsCategories() Curve {
	lines, names := slices.Clone(c.Lines), maps.Clone(c.Legend.Names)
	x := Axis{Label: c.Legend.Title, Categories: []string{}}
	for i, l := range c.Lines {
		x.Categories, names[l.Name] = append(x.Categories, c.Legend.name(l.Name)), ""
		if len(l.Points) > 0 {
			lines[i].Points = []Sample{{float64(i), l.Points[0].Y}}
		}
	}
	c.X, c.Lines, c.Legend.Title, c.Legend.Names = x, lines, "", names
	return c
}

// fillKey names the lines, and the other marks that occur.
func (d *curveDraw) fillKey() {
	for i, l := range d.Lines {
		hasData := slices.ContainsFunc(d.spots[i], spot.isDrawn)
		switch style := styleOf(i); {
		case d.levels[i].isDrawn():
			d.key.add(l.Name, lineSample(style, nil))
		case d.isJoined || !hasData:
			d.key.addLine(i, l.Name, hasData)
		default:
			d.key.add(l.Name, func(p *page, at point) { p.add(style.marker(at)) })
		}
	}
	d.keyAnnotations()
}

// ticksAcross names the values of X themselves if all of them have room, and otherwise round ones.
func (d *curveDraw) ticksAcross() (unit string, ticks []tick) {
	if d.X.Categories != nil || d.X.Names != nil {
		return d.x.ticks(0)
	}
	values, areWhole := make(map[float64]bool), !d.X.Durations
	for _, l := range d.Lines {
		for _, s := range l.Points {
			if at := d.X.coordinate(s.X); drawable(at) && d.x.holds(at) {
				values[s.X], areWhole = true, areWhole && s.X == math.Trunc(s.X)
			}
		}
	}
	hasOwnRange := d.X.Range != Range{} // its ends may be far from the values
	if len(values) <= ownTicksMax && !hasOwnRange && d.X.Scale != Nines {
		unit, ticks = d.X.ownTicks(slices.Sorted(maps.Keys(values)))
		ticks = d.x.withEdges(ticks)
		if len(ticks) >= max(1, len(values)) && d.allFit(ticks, d.x) {
			return unit, ticks
		}
	}
	return d.fittingTicks(d.x, areWhole && d.X.Scale == Linear)
}

// hasRoomFor tells whether categories can stand side by side.
func (d *curveDraw) hasRoomFor(names []tick) bool {
	slot, lines := (d.x.high-d.x.low)/float64(max(1, len(names))), rowLinesMax
	if slot < barSlotMin {
		lines = 1
	}
	return fitting(notches(names, d.x.scale), slotRoom(slot), lines) && (!d.isDodged || slot >= float64(len(d.spots)*dodgeMin))
}

// dodge sets the lines side by side in each category. On an axis of numbers that would falsify them.
func (d *curveDraw) dodge() {
	slot := (d.x.high - d.x.low) / float64(max(1, len(d.X.Categories)))
	step := min(dodgeMax, float64(0.8*slot/float64(len(d.spots))))
	d.place = func(i int, x, y float64) point { return point{d.x.place(x) + d.offset(i, step), d.y.place(y)} }
}

// offset returns how far the i-th line stands from the middle of a category.
func (d *curveDraw) offset(i int, step float64) float64 {
	if !d.isDodged {
		return 0
	}
	return float64((float64(i) - float64(len(d.spots)-1)/2) * step)
}

// drawData draws all lines, from what may be hidden to what may not.
func (d *curveDraw) drawData() {
	isShaded := d.isShaded()
	var courses []course
	for i := range d.spots {
		d.intervals(i, isShaded)
		courses = append(courses, d.course(i))
	}
	for i := range d.spots {
		d.level(i)
		d.reference(i)
		d.allowance(i)
	}
	if d.isJoined {
		d.lines(d.frame, courses)
	}
	for i := range d.spots {
		d.markers(i)
		d.crossings(i)
	}
}

// level draws a line that does not depend on X, with its interval shaded.
func (d *curveDraw) level(i int) {
	r := d.levels[i]
	if r.hasInterval() {
		low, high := d.across(max(d.y.from, min(d.y.to, r.low))), d.across(max(d.y.from, min(d.y.to, r.high)))
		d.add(styleOf(i).area([]point{low[0], low[1], high[1], high[0]}))
	}
	if d.y.holds(r.at) {
		d.add(styleOf(i).line(d.across(r.at)))
	}
}

// isShadable tells whether a spot has an interval that lies on the scale.
func (s spot) isShadable() bool { return s.isOnScale() && drawable(s.y.low) && drawable(s.y.high) }

// isShaded tells whether the intervals are shades. They are bars if shades would merge, or if some
// interval could be no part of a shade: one figure has one notation.
func (d *curveDraw) isShaded() bool {
	var ribbons []ribbon
	for i, spots := range d.spots {
		needsBar := func(s spot) bool { return s.isDrawn() && s.y.low < s.y.high && !s.isShadable() }
		isAlone := func(run []spot) bool { return len(run) == 1 }
		if slices.ContainsFunc(spots, needsBar) || slices.ContainsFunc(stretches(spots, spot.isShadable), isAlone) {
			return false
		}
		ribbons = append(ribbons, d.ribbon(i))
	}
	return d.isJoined && !merge(d.frame, ribbons)
}

// ribbon returns the edges of the intervals of a line.
func (d *curveDraw) ribbon(i int) (r ribbon) {
	for _, run := range stretches(d.spots[i], spot.isShadable) {
		var lower, upper []point
		for _, s := range run {
			lower, upper = append(lower, d.place(i, s.x.at, s.y.low)), append(upper, d.place(i, s.x.at, s.y.high))
		}
		r.lower, r.upper = append(r.lower, d.frame.confine(lower)), append(r.upper, d.frame.confine(upper))
	}
	return r
}

// intervals shades what lies between the bounds of a line, or draws them as bars.
func (d *curveDraw) intervals(i int, isShaded bool) {
	if isShaded {
		d.shade(styleOf(i), d.ribbon(i))
		return
	}
	for _, s := range d.marked(i) {
		d.whiskerUp(i, s, styleOf(i), narrowCap+0.5)
	}
}

// marked returns the spots of a line that have room for a marker. One that no line reaches always has.
// A featured one is marked in addition, and takes no room from the next.
func (d *curveDraw) marked(i int) (marked []spot) {
	last := math.Inf(-1)
	for k, s := range d.spots[i] {
		isReached := d.isJoined && k > 0 && s.isOnScale() && d.spots[i][k-1].isOnScale()
		x := d.at(i, s).x
		switch {
		case !s.isDrawn():
		case !isReached || x-last >= markerApart:
			marked, last = append(marked, s), x
		case d.isFeatured(i, d.Lines[i].Points[k].X):
			marked = append(marked, s)
		}
	}
	return marked
}

// isFeatured tells whether the figure draws attention to the point of a line at x: by name, or with a ring.
func (d *curveDraw) isFeatured(i int, x float64) bool {
	return slices.Contains(d.Featured, x) || slices.Contains(d.annotations[i].Crossings, x)
}

// markers draws the markers of a line.
func (d *curveDraw) markers(i int) {
	var later []point
	for k := i + 1; k < len(d.spots); k++ {
		later = append(later, d.places(k, d.marked(k))...)
	}
	for _, s := range d.marked(i) {
		if d.shows(s) {
			d.marker(i, s, later, !drawable(s.y.at))
		}
	}
}

// end writes the caption.
func (d *curveDraw) end() *sheet {
	crossing := ""
	if slices.ContainsFunc(d.annotations, func(a Annotation) bool { return len(a.Crossings) > 0 }) && d.hasGoal() {
		crossing = "A ring marks where an estimate reaches the goal."
	}
	return d.close(d.Provenance, d.remarks(), d.Caption, crossing)
}
