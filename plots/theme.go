package plots

import (
	"image/color"

	"gonum.org/v1/plot/vg"
)

// The measures of a figure, in points of its layout. 480 points are 640 pixels
// on a plain screen: small enough that the words stay readable when a telephone
// shrinks the figure to 390.
const (
	margin         = 10
	panelHeight    = 92 // between the lowest and the highest value, at least
	panelPadding   = 6  // around it, so that no line lies on the edge
	panelGap       = 12 // between two panels
	markerDistance = 56 // between two markers of a line
	markerRadius   = 3
)

var (
	titled = textStyle{13, true, ink}
	headed = textStyle{10.5, true, ink}
	named  = textStyle{10.5, false, ink}
	ticked = textStyle{10, false, pale}
	noted  = textStyle{9, false, pale}
)

// dashes and shapes have other cycles than colours, so that the combinations
// last for 210 lines.
var dashes = [][]vg.Length{nil, {6, 3}, {1.5, 2.5}, {9, 3, 2, 3}, {3, 2}}

var shapes = [][]point{
	{{1, 0}, {.87, .5}, {.5, .87}, {0, 1}, {-.5, .87}, {-.87, .5}, {-1, 0}, {-.87, -.5}, {-.5, -.87}, {0, -1}, {.5, -.87}, {.87, -.5}},
	{{-.9, -.9}, {.9, -.9}, {.9, .9}, {-.9, .9}},
	{{0, -1.2}, {1.1, .8}, {-1.1, .8}},
	{{0, -1.35}, {1.1, 0}, {0, 1.35}, {-1.1, 0}},
	{{0, 1.2}, {1.1, -.8}, {-1.1, -.8}},
	{{-1.1, -1.1}, {1.1, -1.1}, {.3, 0}, {1.1, 1.1}, {-1.1, 1.1}, {-.3, 0}},
}

// lineStyle is what tells a line from the others.
type lineStyle struct {
	colour color.NRGBA
	width  float64
	dashes []vg.Length
	shape  []point
}

// styleOf returns the style of the i-th line.
func styleOf(i int) lineStyle {
	return lineStyle{colour: colours[i%len(colours)], width: 1.5, dashes: dashes[i%len(dashes)], shape: shapes[i%len(shapes)]}
}

// line returns a line in this style.
func (l lineStyle) line(points []point) path {
	return path{points: points, stroke: l.colour, width: l.width, dashes: l.dashes}
}

// area returns what an interval covers.
func (l lineStyle) area(points []point) path {
	c := l.colour
	c.A = 45
	return path{points: points, fill: c}
}

// marker returns the marker of the line, with an edge that parts it from what
// is below.
func (l lineStyle) marker(at point) path { return l.sized(at, 1) }

// sized returns the marker, some times as large.
func (l lineStyle) sized(at point, size float64) path {
	return path{points: placed(l.shape, at, size*markerRadius), fill: l.colour, stroke: white, width: 0.4}
}

// onward returns an open triangle that points to the right.
func (l lineStyle) onward(at point) path {
	return l.outlined([]point{{1.2, 0}, {-.8, 1.1}, {-.8, -1.1}}, at, 1.2)
}

// hollow returns an open circle.
func (l lineStyle) hollow(at point) path { return l.outlined(shapes[0], at, 1.1) }

// outlined returns a shape that is filled with the ground.
func (l lineStyle) outlined(shape []point, at point, size float64) path {
	return path{points: placed(shape, at, size*markerRadius), fill: white, stroke: l.colour, width: 1.1}
}

// placed returns the closed outline of a shape of a size around a place.
func placed(shape []point, at point, size float64) (points []point) {
	for _, p := range shape {
		points = append(points, point{at.x + float64(size*p.x), at.y + float64(size*p.y)})
	}
	return append(points, points[0])
}
