package plots

import (
	"cmp"
	"math"
	"slices"
)

// Availability is a Curve of the unavailabilities of a year, whose Y is an axis of Nines. The other
// side names them as time a year. Dashes and dots have a meaning here, so markers tell the lines apart.
type Availability struct {
	Curve
	Downtime    string       // names the other side
	Annotations []Annotation // one for each line
	// Names replace the legend's own entries: "goal", "reference" and "with unobserved failures".
	// The last is also replaced under its former name, "with what was never seen".
	Names map[string]string
	// UnseenInTable leaves the bounds with what was never seen out of the picture.
	UnseenInTable bool
	// Discrete draws points with error bars and no lines, for an X that cannot be interpolated.
	Discrete bool
}

// Annotation is what stands beside a line.
type Annotation struct {
	// Unseen is the upper bound with what was never seen, and Reference what a formula gives. Each
	// has an unavailability or NaN for each point. Only the table has the Verdicts of the points.
	Unseen, Reference []float64
	Verdicts          []string
	Crossings         []float64 // values of X at which the line reaches the goal
	// Shares are further columns of the table, in per cent. All lines have the same ones, at all their points.
	Shares []Line
}

// AvailabilityLines is how many lines of an Availability can be told apart without colours.
const AvailabilityLines = 6

var sixShapes = slices.Concat(shapes, [][]point{
	{{0, -1.35}, {1.1, 0}, {0, 1.35}, {-1.1, 0}},
	{{0, 1.2}, {1.1, -.8}, {-1.1, -.8}},
	{{-1.1, -1.1}, {1.1, -1.1}, {.3, 0}, {1.1, 1.1}, {-1.1, 1.1}, {-.3, 0}},
})

// strokes returns the styles of a line, of its reference and of its bound.
func strokes(i int) (solid, dashed, dotted lineStyle) {
	colour, shape := colours[i%len(colours)], sixShapes[i%len(sixShapes)]
	return lineStyle{colour, 1.5, nil, shape}, lineStyle{colour, 1, dashes[1], shape}, lineStyle{colour, 0.7, dashes[2], shape}
}

// yearMinutes includes the leap days, as the budget of a goal does.
const yearMinutes = 365.25 * 24 * 60

func (a Availability) table() [][]string {
	rows, n := a.Curve.table(), 0
	rows[0] = append(rows[0], "minutes_a_year", "unavailability_with_never_seen", "unavailability_reference", "unavailability_goal", "verdict")
	for i, l := range a.Lines {
		for k, s := range l.Points {
			n++
			more := a.Annotations[i]
			rows[n] = append(rows[n], cell(s.Y.Value*yearMinutes), cell(more.Unseen[k]), cell(more.Reference[k]), cell(cmp.Or(a.Y.Goal, math.NaN())), more.Verdicts[k])
			for _, share := range more.Shares {
				if n == 1 {
					rows[0] = append(rows[0], share.Name+"_percent", share.Name+"_low", share.Name+"_high")
				}
				y := share.Points[k].Y
				rows[n] = append(rows[n], cell(y.Value), cell(y.Low), cell(y.High))
			}
		}
	}
	return rows
}

// availabilityDraw is an Availability while it is laid out.
type availabilityDraw struct {
	curveDraw
	isJoined bool     // lines and bands connect the points
	notes    []string // for the caption; each is said once
}

func (d *availabilityDraw) note(sentence string) {
	if !slices.Contains(d.notes, sentence) {
		d.notes = append(d.notes, sentence)
	}
}

func (a Availability) compose(width float64) *sheet {
	if a.check(); a.UnseenInTable {
		a.Annotations = slices.Clone(a.Annotations)
		for i, more := range a.Annotations {
			a.Annotations[i].Unseen = slices.Repeat([]float64{math.NaN()}, len(more.Unseen))
		}
	}
	d := availabilityDraw{curveDraw: curveDraw{Curve: a.Curve, chart: newChart(a.Title, width, a.Provenance, a.X, a.Y, a.trails())}}
	d.isJoined = a.X.Categories == nil && !a.Discrete
	d.key(a.entries())
	ticks, name := d.sides(a)
	if !d.isJoined {
		d.dodge()
	}
	if at := d.y.within(a.Y.coordinate(a.Y.Goal)); a.Y.Goal != 0 {
		d.add(goalStyle.line([]point{{d.frame.left, at}, {d.frame.right, at}}))
	}
	for _, layer := range []func(int, Annotation){d.band, d.drawReferences, d.estimates} {
		for i, more := range a.Annotations {
			layer(i, more)
		}
	}
	if a.X.Categories == nil {
		d.foot(d.frame, ticks, name)
	} else {
		d.slots(d.frame, ticks, name)
	}
	return d.close(slices.Concat([]string{a.Caption}, d.notes, []string{a.Provenance.String()})...)
}

var goalStyle = lineStyle{colour: ink, width: 0.9, dashes: dashes[3]}

// entries name the lines, and the strokes that occur.
func (a Availability) entries() (all []keyEntry) {
	add := func(name string, style lineStyle, marker func(lineStyle, point) path) {
		all = append(all, keyEntry{name, func(p *page, at point) {
			p.add(style.line([]point{{at.x - keyWidth/2, at.y}, {at.x + keyWidth/2, at.y}}))
			if marker != nil {
				p.add(marker(style, at))
			}
		}})
	}
	for i, l := range a.Lines {
		if solid, _, _ := strokes(i); l.Name != "" {
			add(l.Name, solid, lineStyle.marker)
		}
	}
	_, dashed, dotted := strokes(0)
	dashed.colour, dotted.colour = pale, pale
	if a.Y.Goal != 0 {
		add(cmp.Or(a.Names["goal"], "goal"), goalStyle, nil)
	}
	if slices.ContainsFunc(a.Annotations, func(n Annotation) bool { return slices.ContainsFunc(n.Reference, drawable) }) {
		add(cmp.Or(a.Names["reference"], "reference"), dashed, nil)
	}
	const unseen, formerly = "with unobserved failures", "with what was never seen"
	if !a.UnseenInTable {
		add(cmp.Or(a.Names[unseen], a.Names[formerly], unseen), dotted, lineStyle.boundMarker)
	}
	return all
}

// boundMarker returns the marker of a bound.
func (l lineStyle) boundMarker(at point) path {
	return path{points: placed(l.shape, at, 0.7*markerRadius), fill: white, stroke: l.colour, width: 0.7}
}

// sides lays out the frame and names both of its sides. It returns what stands below.
func (d *availabilityDraw) sides(a Availability) ([]notch, string) {
	var xs, ys []float64
	for i, spots := range d.spots {
		for k, s := range spots {
			// A formula may promise any number of nines, and must not flatten the rest.
			promised := min(a.Y.coordinate(a.Annotations[i].Reference[k]), s.y.at+1.5)
			xs, ys = append(xs, s.x.at), append(ys, s.y.at, s.y.low, s.y.high, promised, a.Y.coordinate(a.Annotations[i].Unseen[k]))
		}
	}
	xLow, xHigh := a.X.span(xs)
	low, high := a.Y.span(ys)
	unit, across := a.X.ticks(xLow, xHigh, 7)
	_, nines := a.Y.ticks(low, high, 8)
	times := slices.Clone(nines)
	for i, t := range times {
		times[i].label = durationName(math.Pow(10, -t.value)*yearMinutes*60e9, func(v float64) string {
			return plain(roundedTo(v, 2))
		})
	}
	other := headed.shorten(a.Downtime, d.width/2)
	d.write(headed, other, d.right()-headed.room(other), d.page.y+headed.ascent(), 0)
	for _, line := range headed.wrap(cmp.Or(a.Y.Label, "availability"), d.right()-2*margin-headed.room(other)) {
		d.paragraph(headed, line)
	}
	f := frame{margin + labelsWidth(nines) + 6, d.page.y + 3, d.right() - labelsWidth(times) - 6, d.page.y + curveHeight + 60}
	inset := float64(panelPadding)
	if a.Discrete { // the outer points are shifted apart, and their references are dashes to both sides
		inset *= 3
	}
	d.frame, d.x, d.y = f, scale{xLow, xHigh, f.left + inset, f.right - inset}, scale{low, high, f.bottom - panelPadding, f.top + panelPadding}
	d.rows(f, notches(nines, d.y))
	d.add(path{points: []point{{f.right, f.top}, {f.right, f.bottom}}, stroke: edge, width: 0.7})
	for _, n := range notches(times, d.y) {
		d.write(ticked, n.name, f.right+5, n.at+float64(ticked.size*0.35), 0)
	}
	return notches(across, d.x), a.X.name(unit)
}

// knot is an unavailability at a value of X.
type knot struct{ x, y float64 }

// runs returns the stretches in which some values of a line have a place. Points that are not joined stand alone.
func (d *availabilityDraw) runs(i int, value func(k int) float64) [][]knot {
	var all []knot
	for k, s := range d.Lines[i].Points {
		if all = append(all, knot{s.X, value(k)}); !d.isJoined {
			all = append(all, knot{})
		}
	}
	return stretches(all, func(k knot) bool { return k.y > 0 })
}

func (d *availabilityDraw) at(i int, k knot) point {
	return point{d.x.within(d.X.coordinate(k.x)) + d.shift[i], d.y.at(d.Y.coordinate(k.y))}
}

// through joins knots by powers of x, or in proportion where x is not above 0. Crossings are
// interpolated like that, so they lie on the line whatever the scale is.
func (d *availabilityDraw) through(i int, run []knot) []point {
	const steps = 12
	points := []point{d.at(i, run[0])}
	for k, b := range run[1:] {
		for step, a := 1.0, run[k]; step < steps && d.X.Scale == Linear; step++ {
			part := step / steps
			between := knot{a.x + float64(part*(b.x-a.x)), a.y + float64(part*(b.y-a.y))}
			if a.x > 0 {
				between = knot{a.x * math.Pow(b.x/a.x, part), a.y * math.Pow(b.y/a.y, part)}
			}
			points = append(points, d.at(i, between))
		}
		points = append(points, d.at(i, b))
	}
	return points
}

// band shades the intervals of a line. Those that stand alone or reach 100 % are bars.
func (d *availabilityDraw) band(i int, more Annotation) {
	style, _, _ := strokes(i)
	points := d.Lines[i].Points
	for _, run := range stretches(points, func(s Sample) bool { return s.Y.Value > 0 }) {
		var lower, upper []knot
		for _, s := range run {
			lower, upper = append(lower, knot{s.X, s.Y.High}), append(upper, knot{s.X, cmp.Or(s.Y.Low, s.Y.Value)})
		}
		if len(run) > 1 && d.isJoined {
			d.shade(style, ribbon{course{d.through(i, lower)}, course{d.through(i, upper)}})
		}
	}
	lacks := func(k int) bool { return k < 0 || k == len(points) || !(points[k].Y.Value > 0) }
	for k, s := range d.spots[i] {
		y, top := points[k].Y, d.y.high
		switch {
		case y.Value == 0:
			s.y.low = d.Y.orInfinite(cmp.Or(y.High, more.Unseen[k]), 1)
			d.note("An arrow without a filled marker: no failure was observed.")
		case s.y.isOpen():
			s.y.low, top = d.Y.coordinate(y.High), max(top, d.place(i, s).y-3*arrowLength)
			d.note(d.Y.openEnds())
		case !s.isBounded(), d.isJoined && !(lacks(k-1) && lacks(k+1)):
			continue
		}
		d.whisker(style, s.y, narrowCap, func(v float64) point { return point{d.place(i, s).x, max(top, d.y.within(v))} })
	}
}

// drawReferences draws the reference of a line, and the bound with what was never seen.
func (d *availabilityDraw) drawReferences(i int, more Annotation) {
	_, dashed, dotted := strokes(i)
	for _, run := range d.runs(i, func(k int) float64 { return more.Reference[k] }) {
		points := d.through(i, run)
		if p := points[0]; len(run) == 1 {
			points = []point{{p.x - 7.5, p.y}, {p.x + 7.5, p.y}}
		}
		if slices.ContainsFunc(points, func(p point) bool { return !d.frame.spans(p) }) {
			d.note("A reference goes beyond the axis.")
		}
		for _, piece := range d.frame.clip(points) {
			d.add(dashed.line(piece))
		}
	}
	for _, run := range d.runs(i, func(k int) float64 { return more.Unseen[k] }) {
		d.trace(i, run, dotted, dotted.boundMarker)
	}
}

func (f frame) spans(p point) bool { return p.y >= f.top && p.y <= f.bottom }

// clip returns the pieces of a line between the top and the bottom of a frame.
func (f frame) clip(points []point) [][]point {
	cut := slices.Clone(points[:1])
	for k, b := range points[1:] {
		for _, y := range []float64{f.top, f.bottom} {
			if a := points[k]; (a.y < y) != (b.y < y) {
				cut = append(cut, point{a.x + float64((b.x-a.x)*((y-a.y)/(b.y-a.y))), y})
			}
		}
		cut = append(cut, b)
	}
	return stretches(cut, f.spans)
}

// trace draws a run with the markers that have room.
func (d *availabilityDraw) trace(i int, run []knot, style lineStyle, marker func(point) path) {
	d.add(style.line(d.through(i, run)))
	last := math.Inf(-1)
	for _, k := range run {
		if p := d.at(i, k); p.x-last >= 2*markerApart {
			d.add(marker(p))
			last = p.x
		}
	}
}

// estimates draws a line and its crossings. A marker grows where those of later lines would hide it.
func (d *availabilityDraw) estimates(i int, more Annotation) {
	style, _, _ := strokes(i)
	var later []point
	for k := i + 1; k < len(d.spots); k++ {
		later = append(later, d.places(k, d.spots[k])...)
	}
	for _, run := range d.runs(i, func(k int) float64 { return d.Lines[i].Points[k].Y.Value }) {
		d.trace(i, run, style, func(p point) path { return style.sized(p, beneath(p, later)) })
	}
	for _, x := range more.Crossings {
		at := d.at(i, knot{x, d.Y.Goal})
		if k := slices.IndexFunc(d.Lines[i].Points, func(s Sample) bool { return s.X == x && s.Y.Value > 0 }); k >= 0 {
			at = d.place(i, d.spots[i][k])
		} else { // below a marker, this line to the axis would look like an error bar
			d.add(path{points: []point{{at.x, at.y + ringRadius}, {at.x, d.frame.bottom}}, stroke: style.colour, width: 0.5})
		}
		d.add(path{points: ring(at), stroke: style.colour, width: 1})
		d.note("A ring marks where an estimate reaches the goal.")
	}
}

const ringRadius = 6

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
