package plots

import "math"

// The measures of an interval's ends, in points.
const (
	whiskerWidth = 0.9
	capWidth     = 4   // to each side: beyond the marker
	narrowCap    = 2   // where intervals stand close together
	arrowLength  = 4.5 // of the head that ends an open interval
	arrowWidth   = 2.6 // to each side
)

// whisker draws an interval as a bar, upright or level. An end is a cap, or an arrow's head
// if it is beyond the axis. place moves what is beyond the axis to its end.
func (p *page) whisker(style lineStyle, r reach, capped float64, place func(v float64) point) {
	stroke := func(points ...point) { p.add(path{points: points, stroke: style.colour, width: whiskerWidth}) }
	stroke(place(r.low), place(r.high))
	rising := point{0, -1}
	if place(math.Inf(1)).x > place(math.Inf(-1)).x {
		rising = point{1, 0}
	}
	for _, end := range []float64{r.low, r.high} {
		at := place(end)
		beside := func(along, across float64) point {
			return point{at.x + float64(along*rising.x) - float64(across*rising.y), at.y + float64(along*rising.y) + float64(across*rising.x)}
		}
		if back := math.Copysign(arrowLength, -end); math.IsInf(end, 0) {
			stroke(beside(back, -arrowWidth), at, beside(back, arrowWidth))
		} else if capped > 0 {
			stroke(beside(0, -capped), beside(0, capped))
		}
	}
}
