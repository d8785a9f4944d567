package plots

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// timelineDraw is a time line while it is laid out, from top to bottom.
type timelineDraw struct {
	Timeline
	*page
	x      timeScale
	graphs []graph
	most   int        // lines in a panel
	barred bool       // some intervals are bars
	values []Estimate // of all lines
	hidden int        // values that have no place
}

// graph is a panel while it is laid out.
type graph struct {
	Panel
	lines [][]moment
	y     ruler
	key   key
	unit  string
	ticks []tick
}

// moment is a point in the coordinate of its panel's axis.
type moment struct {
	time time.Duration
	reach
}

func (t Timeline) compose(width float64) *sheet {
	t.check()
	d := timelineDraw{Timeline: t, page: newPage(t.Title, t.Provenance, width)}
	for _, p := range t.Panels {
		d.graphs = append(d.graphs, d.graph(p))
	}
	d.columns()
	if d.hasOneKey() {
		d.keyAcross(d.graphs[0].key, LegendTop, d.x.low)
	}
	lanes := d.bandNames()
	for i, g := range d.graphs {
		if i > 0 {
			d.y += panelGap
		}
		d.panel(g, lanes, i == 0)
	}
	d.timeAxis()
	if d.hasOneKey() {
		d.keyAcross(d.graphs[0].key, LegendBottom, d.x.low)
	}
	bars := ""
	if d.barred {
		bars = "Error bars show confidence intervals at the markers."
	}
	return d.close(t.Provenance, placeless(d.hidden), t.Caption, t.Provenance.note(d.values...), bars)
}

// hasOneKey tells whether one legend serves all panels.
func (d *timelineDraw) hasOneKey() bool {
	return len(d.graphs) > 0 && !slices.ContainsFunc(d.graphs, func(g graph) bool { return !g.key.equals(d.graphs[0].key) })
}

// graph finds the coordinates of a panel's values.
func (d *timelineDraw) graph(p Panel) graph {
	g, axis := graph{Panel: p, key: key{Legend: d.Legend}}, p.axis()
	var all []float64
	for k, s := range p.Series {
		var line []moment
		for i, point := range s.Points {
			if d.Bucket > 0 && i > 0 && point.At-s.Points[i-1].At > d.Bucket {
				line = append(line, moment{reach: missing}) // a bucket without a value
			}
			m, e := moment{point.At, missing}, Estimate{Value: point.Value, Low: s.bound(s.Low, i), High: s.bound(s.High, i)}
			if drawable(e.Value) {
				m.at = axis.position(e.Value)
			}
			if !math.IsNaN(e.Low) && !math.IsNaN(e.High) {
				m.low, m.high = axis.interval(e)
			}
			if drawable(e.Value) && !m.isDrawn() {
				d.hidden++
			}
			line, d.values, all = append(line, m), append(d.values, e), append(all, m.at)
			if drawable(m.low) && drawable(m.high) || axis.Scale == Nines {
				all = append(all, m.low, m.high)
			}
		}
		g.lines = append(g.lines, line)
		g.key.addLine(k, s.Name, slices.ContainsFunc(line, moment.isDrawn))
	}
	g.y = axis.ruler(all, panelSpan)
	g.unit, g.ticks = g.y.ticks(4)
	return g
}

// panelSpan returns the coordinates that the axis of a panel reaches.
func panelSpan(a Axis, coordinates []float64) (low, high float64) {
	if a.Scale != Linear {
		return a.span(coordinates)
	}
	low, high = min(a.Low, a.High), max(a.Low, a.High)
	for _, at := range coordinates {
		if drawable(at) {
			low, high = min(low, at), max(high, at)
		}
	}
	if low == high {
		high += max(1, math.Abs(high)) // for next to a great value 1 is nothing
	}
	if a.Durations {
		low, high = max(0, low), max(high, low+10) // a tick is a whole nanosecond
	}
	return low, high
}

// columns divides the width between the values' axis, the panels, and a legend beside them.
func (d *timelineDraw) columns() {
	var values, names float64
	for _, g := range d.graphs {
		d.most = max(d.most, len(g.lines))
		values = max(values, labelsWidth(g.ticks))
		names = max(names, g.key.widthBeside(d.width))
	}
	from, to := d.span()
	d.x = newTimeScale(from, to, margin+values+6, d.right()-max(names, panelPadding))
}

// bandName is where the name of a band stands.
type bandName struct {
	words string
	x     float64 // middle
	lane  int     // rows above the panel
}

// bandNames finds a place for the name of each band, in as few rows as there
// must be. A name that would overlap itself is left out: the shade is known.
func (d *timelineDraw) bandNames() []bandName {
	bands := slices.Clone(d.Bands)
	slices.SortStableFunc(bands, func(a, b Band) int { return cmp.Compare(a.From, b.From) })
	var placed []bandName
	var ends []float64 // of the last name in each lane
	last := map[string]float64{}
	for _, b := range bands {
		words := noted.shorten(b.Name, d.x.high-d.x.low)
		half := noted.room(words) - noted.width(words)/2 // a wider font grows to the right
		left, right := d.x.time(b.From), d.x.time(max(b.From, b.To))
		middle := max(d.x.low+half, min(d.x.high-half, (left+right)/2))
		if end, again := last[b.Name]; words == "" || !d.visible(b) || again && end > middle-half {
			continue
		}
		lane := slices.IndexFunc(ends, func(end float64) bool { return end <= middle-half })
		if lane < 0 {
			lane = len(ends)
			ends = append(ends, 0)
		}
		ends[lane] = middle + half + 6
		last[b.Name] = ends[lane]
		placed = append(placed, bandName{words, middle, lane})
	}
	return placed
}

// visible tells whether a part of the band lies on the time axis.
func (d *timelineDraw) visible(b Band) bool {
	return max(b.From, b.To) >= d.x.first && float64(b.From-d.x.first) <= d.x.to
}

// panel draws one panel: heading, names of the bands, shades, grid, lines.
func (d *timelineDraw) panel(g graph, names []bandName, isFirst bool) {
	d.y += 2
	d.paragraph(headed, g.y.axis.title(g.unit))
	if !d.hasOneKey() {
		d.keyAcross(g.key, LegendTop, d.x.low)
		d.keyAcross(g.key, LegendBottom, d.x.low) // below its panel, it would seem to belong to the next
	}
	if isFirst {
		d.y += d.writeBandNames(names)
	}
	top := d.y + 3
	room := max(panelHeight, g.key.heightBeside(d.width))
	d.y = top + room + 2*panelPadding
	y := g.y.between(top+panelPadding+room, top+panelPadding)
	f := frame{d.x.low, top, d.x.high, d.y}
	d.shades(top, d.y)
	d.rows(f, notches(g.ticks, y.scale))
	d.breaks(y, func(at float64) point { return point{f.left, at} })
	var courses []course
	var ribbons []ribbon
	for _, line := range g.lines {
		var pieces course
		for _, run := range d.course(line, moment.isDrawn, func(m moment) float64 { return y.place(m.at) }) {
			pieces = append(pieces, f.clip(run)...)
		}
		courses = append(courses, pieces)
		if !d.Provenance.tooFew() {
			ribbons = append(ribbons, ribbon{
				d.course(line, moment.hasInterval, func(m moment) float64 { return y.within(m.low) }),
				d.course(line, moment.hasInterval, func(m moment) float64 { return y.within(m.high) }),
			})
		}
	}
	d.intervals(f, g, ribbons, y)
	d.lines(f, courses)
	for i, line := range g.lines {
		for _, m := range d.marked(line, i) {
			if y.holds(m.at) {
				d.add(styleOf(i).marker(point{d.middle(m), y.place(m.at)}))
			}
		}
	}
	if isFirst || !d.hasOneKey() {
		d.keyBeside(g.key, f)
	}
}

// writeBandNames writes the names above the first panel and returns their
// height. The lowest lane comes first.
func (d *timelineDraw) writeBandNames(names []bandName) (height float64) {
	for _, n := range names {
		height = max(height, float64(float64(n.lane+1)*noted.line()))
	}
	for _, n := range names {
		bottom := d.y + height - float64(float64(n.lane)*noted.line())
		d.write(noted, n.words, n.x, bottom-2, 0.5)
	}
	return height
}

// shades draws the bands of one panel.
func (d *timelineDraw) shades(top, bottom float64) {
	for _, b := range d.Bands {
		if !d.visible(b) {
			continue
		}
		left, right := d.x.time(b.From), d.x.time(max(b.From, b.To))
		d.add(path{points: rectangle(left, top, right, bottom), fill: shade})
		for _, x := range []float64{left, right} {
			d.add(path{points: []point{{x, top}, {x, bottom}}, stroke: edge, width: 0.6, dashes: dashes[4]})
		}
	}
}

// outline returns the places of some moments, given their heights: one each,
// or the two ends of their buckets.
func (d *timelineDraw) outline(moments []moment, height func(moment) float64) (points []point) {
	for _, m := range moments {
		at := height(m)
		points = append(points, point{d.x.time(m.time), at})
		if d.Bucket > 0 {
			points = append(points, point{d.x.after(m.time, d.Bucket), at})
		}
	}
	return points
}

// course returns where those moments run that have a height.
func (d *timelineDraw) course(line []moment, has func(moment) bool, height func(moment) float64) (c course) {
	for _, run := range stretches(line, has) {
		c = append(c, d.outline(run, height))
	}
	return c
}

// intervals shades what lies between the bounds, up to the edge where one of them is
// beyond. If the shades would merge, the markers have bars instead.
func (d *timelineDraw) intervals(f frame, g graph, ribbons []ribbon, y ruler) {
	if !merge(f, ribbons) {
		for i, r := range ribbons {
			d.shade(styleOf(i), r)
		}
		return
	}
	d.barred = true
	for i, line := range g.lines {
		for _, m := range d.marked(line, i) {
			if r := y.interval(m.reach); m.hasInterval() && r.low != r.high {
				d.whisker(styleOf(i), r, narrowCap, func(v float64) point { return point{d.middle(m), y.within(v)} })
			}
		}
	}
}

// middle returns the place of a moment's marker.
func (d *timelineDraw) middle(m moment) float64 { return d.x.after(m.time, d.Bucket/2) }

// marked returns the moments of the i-th line that have a marker. Markers keep a distance,
// and their first one depends on i, so that those of coinciding lines do not coincide.
func (d *timelineDraw) marked(line []moment, i int) (marked []moment) {
	next := d.x.low + float64(markerDistance*(float64(i)+0.5)/float64(d.most))
	for _, run := range stretches(line, moment.isDrawn) {
		isAlone := len(run) == 1 && d.Bucket == 0 // a line through one point is invisible
		for _, m := range run {
			if d.middle(m) < next && !isAlone {
				continue
			}
			marked = append(marked, m)
			for next <= d.middle(m) {
				next += markerDistance
			}
		}
	}
	return marked
}

// timeAxis writes the instants and the axis' name below the last panel.
func (d *timelineDraw) timeAxis() {
	from, to := d.span()
	unit, ticks := timeTicks(from, to, 7)
	d.foot(frame{d.x.low, d.y, d.x.high, d.y}, notches(ticks, d.x.scale), cmp.Or(d.Axis, "simulated time")+", "+unit)
}
