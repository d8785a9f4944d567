package plots

import (
	"fmt"
	"math"
	"slices"
)

// chart is what curves and frontiers have in common while they are laid out:
// two axes, and a trail of spots for each line.
type chart struct {
	*page
	provenance Provenance
	trails     []Trail
	spots      [][]spot // of each trail
	frame      frame
	x, y       scale     // of coordinates
	shift      []float64 // of each trail to the right, if they stand beside each other
}

// spot is a stop in the coordinates of both axes.
type spot struct{ x, y reach }

func (s spot) isDrawn() bool { return s.x.isDrawn() && s.y.isDrawn() }

func (s spot) isBound() bool { return s.isDrawn() && (s.x.isBound() || s.y.isBound()) }

func newChart(title string, width float64, p Provenance, x, y Axis, trails []Trail) chart {
	c := chart{page: newPage(title, width), provenance: p, trails: trails, shift: make([]float64, len(trails))}
	for _, t := range trails {
		var spots []spot
		for _, s := range t.Stops {
			spots = append(spots, spot{x.reach(s.X, p), y.reach(s.Y, p)})
		}
		c.spots = append(c.spots, spots)
	}
	return c
}

// axes divides the sheet between the axes and the names at the lines' ends, and
// draws what the values are read from. It returns what stands below. towards
// returns the span of the lower axis.
func (c *chart) axes(x, y Axis, towards func(Axis, []float64) (low, high float64), height float64) (ticks []notch, name string) {
	var xs, ys []float64
	for _, s := range slices.Concat(c.spots...) {
		if s.isDrawn() {
			xs, ys = append(xs, s.x.at, s.x.low, s.x.high), append(ys, s.y.at, s.y.low, s.y.high)
		}
	}
	xLow, xHigh := towards(x, xs)
	yLow, yHigh := y.valueSpan(ys)
	xUnit, across := x.ticks(xLow, xHigh, 7)
	yUnit, upward := y.ticks(yLow, yHigh, 6)
	c.paragraph(headed, y.name(yUnit))
	top := c.page.y + 3
	c.frame = frame{
		margin + labelsWidth(upward) + 6, top,
		c.right() - namesWidth(c.endings()), top + max(height, namesHeight(len(c.spots))) + 2*panelPadding,
	}
	c.x = scale{xLow, xHigh, c.frame.left + panelPadding, c.frame.right - panelPadding}
	c.y = scale{yLow, yHigh, c.frame.bottom - panelPadding, c.frame.top + panelPadding}
	c.rows(c.frame, notches(upward, c.y))
	return notches(across, c.x), x.name(xUnit)
}

// within returns the place of a coordinate; what is beyond the axis is moved to
// its end.
func (s scale) within(v float64) float64 { return s.at(max(s.from, min(s.to, v))) }

// place returns where a spot of the i-th trail is drawn.
func (c *chart) place(i int, s spot) point {
	return point{c.x.within(s.x.at) + c.shift[i], c.y.within(s.y.at)}
}

// endings returns the rightmost point of each trail, from which its name is not
// far; one without data ends at the foot.
func (c *chart) endings() (all []ending) {
	// Among loose points, a line to a name would look like data.
	loose := slices.ContainsFunc(c.trails, func(t Trail) bool { return t.Loose })
	for i, spots := range c.spots {
		e := ending{name: c.trails[i].Name, at: point{c.frame.right, c.y.low}, isBare: true}
		for _, s := range spots {
			if p := c.place(i, s); s.isDrawn() && (e.isBare || p.x >= e.at.x) {
				e.at, e.isBare = p, false
			}
		}
		e.isApart = loose
		all = append(all, e)
	}
	return all
}

// remarks count what logarithms have no place for, and say why there are values
// without an interval.
func (c *chart) remarks() string {
	hidden := 0
	var all []Estimate
	for i, spots := range c.spots {
		for k, s := range spots {
			stop := c.trails[i].Stops[k]
			all = append(all, stop.X, stop.Y)
			if !s.isDrawn() && drawable(stop.X.Value) && drawable(stop.Y.Value) {
				hidden++
			}
		}
	}
	return placeless(hidden) + " " + c.provenance.note(all...)
}

// openings explains the arrows, if an interval is open.
func (c *chart) openings(x, y Axis) string {
	for _, s := range slices.Concat(c.spots...) {
		switch {
		case s.isDrawn() && s.y.isOpen():
			return y.openEnds()
		case s.isDrawn() && s.x.isOpen():
			return x.openEnds()
		}
	}
	return ""
}

// placeless says how many values are not drawn, if there are any.
func placeless(n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf("Values that cannot be shown on these axes: %d.", n)
}

// exact is a value on an axis that is none of a measure.
func exact(v float64) Estimate { return Estimate{Value: v, Low: math.NaN(), High: math.NaN()} }

// goal draws the goal of the upright axis, if it has one.
func (c *chart) goal(y Axis) {
	if y.Goal != 0 {
		at := c.y.within(y.coordinate(y.Goal))
		c.add(path{points: []point{{c.frame.left, at}, {c.frame.right, at}}, stroke: ink, width: 0.9, dashes: dashes[1]})
	}
}
