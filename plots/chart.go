package plots

import (
	"fmt"
	"math"
	"slices"
)

// chart is what curves and frontiers have in common while they are laid out:
// two axes, a legend, and a trail of spots for each line.
type chart struct {
	*page
	provenance Provenance
	trails     []Trail
	spots      [][]spot // of each trail
	key        key
	frame      frame
	x, y       ruler
	// place returns where two coordinates of the i-th trail are drawn.
	place func(i int, x, y float64) point
	// across returns the ends of a line across the frame at a coordinate of y.
	across func(y float64) []point
	taken  []box // by words in the frame
}

// spot is a stop in the coordinates of both axes.
type spot struct{ x, y reach }

func (s spot) isDrawn() bool { return s.x.isDrawn() && s.y.isDrawn() }

// isOnScale tells whether a line may pass through a spot. An edge is no part of the scale.
func (s spot) isOnScale() bool { return drawable(s.x.at) && drawable(s.y.at) }

func newChart(title string, width float64, p Provenance, x, y Axis, trails []Trail, legend Legend) *chart {
	c := &chart{page: newPage(title, p, width), provenance: p, trails: trails, key: key{Legend: legend}}
	c.place = func(_ int, x, y float64) point { return point{c.x.place(x), c.y.place(y)} }
	c.across = func(y float64) []point { return []point{{c.frame.left, c.y.place(y)}, {c.frame.right, c.y.place(y)}} }
	for _, t := range trails {
		var spots []spot
		for _, s := range t.Stops {
			spots = append(spots, spot{x.reach(s.X, p), y.reach(s.Y, p)})
		}
		c.spots = append(c.spots, spots)
	}
	return c
}

// coordinates returns all that the axes need room for.
func (c *chart) coordinates() (xs, ys []float64) {
	for _, s := range slices.Concat(c.spots...) {
		if s.x.isDrawn() {
			xs, ys = append(xs, s.x.at, s.x.low, s.x.high), append(ys, s.y.at, s.y.low, s.y.high)
		}
	}
	return xs, ys
}

// at returns where a spot of the i-th trail is drawn.
func (c *chart) at(i int, s spot) point { return c.place(i, s.x.at, s.y.at) }

// places returns where some spots of the i-th trail are drawn.
func (c *chart) places(i int, spots []spot) (points []point) {
	for _, s := range spots {
		points = append(points, c.at(i, s))
	}
	return points
}

// shows tells whether a spot has a marker's place within both ranges.
func (c *chart) shows(s spot) bool { return c.x.holds(s.x.at) && c.y.holds(s.y.at) }

// shown returns the spots of the i-th trail that lie within both ranges.
func (c *chart) shown(i int) []spot {
	return slices.DeleteFunc(slices.Clone(c.spots[i]), func(s spot) bool { return !c.shows(s) })
}

// course returns where the i-th trail runs between its values.
func (c *chart) course(i int) (pieces course) {
	for _, run := range stretches(c.spots[i], spot.isOnScale) {
		pieces = append(pieces, c.frame.clip(c.places(i, run))...)
	}
	return pieces
}

// whiskerUp draws the interval of a spot along the upright axis, as far as the range has it.
func (c *chart) whiskerUp(i int, s spot, style lineStyle, capped float64) {
	if r := c.y.interval(s.y); s.y.hasInterval() && r.low != r.high && c.x.holds(s.x.at) {
		c.whisker(style, r, capped, func(v float64) point { return c.place(i, s.x.at, max(c.y.from, min(c.y.to, v))) })
	}
}

// marker draws the marker of a spot. It is open if a measure is on an edge, and grows where later
// markers would hide it.
func (c *chart) marker(i int, s spot, later []point, isOpen bool) {
	style, at := styleOf(i), c.at(i, s)
	if size := style.beneath(at, later); isOpen {
		c.add(style.outlined(style.shape, at, size))
	} else {
		c.add(style.sized(at, size))
	}
}

// remarks count the values that are not drawn, and say why there are values without an interval.
func (c *chart) remarks() string {
	hidden := 0
	var all []Estimate
	for i, spots := range c.spots {
		for k, s := range spots {
			stop := c.trails[i].Stops[k]
			all = append(all, stop.X, stop.Y)
			if !c.shows(s) && !math.IsNaN(stop.X.Value) && !math.IsNaN(stop.Y.Value) {
				hidden++
			}
		}
	}
	return placeless(hidden) + " " + c.provenance.note(all...)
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
