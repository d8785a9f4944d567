package plots

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// edgeShare is how far an edge lies beyond the scale, as a part of the scale's length.
const edgeShare = 0.13

// ruler is an axis while it is laid out.
//
// Some values have no coordinate: 100 % among nines, 0 among logarithms, and the time between events
// that never happened. They stand on an edge, beyond a break in the axis. So they are beyond all other
// values, as they are in truth.
type ruler struct {
	axis Axis
	scale
	least, most  float64 // the coordinates between which the scale is true
	below, above bool    // there is an edge at from, and one at to
	isBlank      bool    // neither data nor the author gave it a scale, so it names no values
}

// ruler returns the axis with room for some coordinates. span is Axis.span or Axis.valueSpan.
func (a Axis) ruler(coordinates []float64, span func(Axis, []float64) (low, high float64)) ruler {
	r := ruler{axis: a, below: slices.Contains(coordinates, math.Inf(-1)), above: slices.Contains(coordinates, math.Inf(1))}
	from, to := a.limits()
	isCutOff := func(at float64) bool { return !drawable(at) || at < from || at > to }
	r.least, r.most = span(a, slices.DeleteFunc(slices.Clone(coordinates), isCutOff))
	length := r.most - r.least
	if drawable(from) {
		r.least, r.below = from, false
		if r.most <= from {
			r.most = from + length
		}
	}
	if drawable(to) {
		r.most, r.above = to, false
		if r.least >= to {
			r.least = to - length
		}
	}
	r.above = r.above || a.Range.To != nil && !drawable(to) // the author asks for 100 %
	r.from, r.to = r.least, r.most
	if r.below {
		r.from -= float64(edgeShare * (r.most - r.least))
	}
	if r.above {
		r.to += float64(edgeShare * (r.most - r.least))
	}
	r.axis.countsNines = r.needsCounting()
	hasPlace := func(at float64) bool { return !math.IsNaN(at) }
	isScaledByAuthor := a.Categories != nil || a.ends() != nil || a.Range != Range{}
	r.isBlank = !isScaledByAuthor && !slices.ContainsFunc(coordinates, hasPlace)
	return r
}

// needsCounting tells whether an axis of Nines must name their number, and no percentages.
func (r ruler) needsCounting() bool {
	const countable, printable = 7.5, 13 // nines in a percentage
	isAsked, isRefused := strings.Contains(r.axis.Label, "nines"), strings.Contains(r.axis.Label, "%")
	return r.axis.Scale == Nines && (isAsked || r.most > printable || r.most > countable && !isRefused)
}

// between returns the ruler with its ends at two places.
func (r ruler) between(low, high float64) ruler {
	r.low, r.high = low, high
	return r
}

// place returns where a coordinate lies. What the range cuts off lies beyond the ruler's ends.
func (r ruler) place(v float64) float64 {
	const far = 1e9 // points; so that no place is infinite
	switch {
	case math.IsInf(v, 1) && r.above:
		return r.high
	case math.IsInf(v, -1) && r.below:
		return r.low
	}
	return max(-far, min(far, r.at(v)))
}

// holds tells whether a coordinate lies on the ruler.
func (r ruler) holds(v float64) bool {
	slack := 1e-6 * (r.most - r.least) // a value may equal an end of the range but for its last digits
	return v >= r.least-slack && v <= r.most+slack || math.IsInf(v, 1) && r.above || math.IsInf(v, -1) && r.below
}

// interval returns a reach as a whisker wants it: an end on an edge is finite, and one that the
// range cuts off is not.
func (r ruler) interval(of reach) reach {
	end := func(v float64) float64 {
		if r.holds(v) {
			return max(r.from, min(r.to, v))
		}
		return math.Copysign(math.Inf(1), v-r.least)
	}
	of.low, of.high = end(of.low), end(of.high)
	return of
}

// ticks names round values and the edges, about so many steps apart.
func (r ruler) ticks(steps int) (unit string, ticks []tick) {
	unit, ticks = r.axis.ticks(r.least, r.most, steps)
	if r.isBlank {
		return unit, nil // "0.2 %" beside an empty frame would read as a result
	}
	return unit, r.withEdges(ticks)
}

// withEdges adds the names of the edges to some ticks.
func (r ruler) withEdges(ticks []tick) []tick {
	lowest, highest := "0", "∞"
	if r.axis.Scale == Linear {
		lowest = "−∞"
	}
	if r.axis.Scale == Nines && !r.axis.countsNines {
		highest = "100"
	}
	if r.below {
		ticks = slices.Insert(ticks, 0, tick{r.from, lowest})
	}
	if r.above {
		ticks = append(ticks, tick{r.to, highest})
	}
	return ticks
}

// edgeWords says what it means that a value stands on an edge.
func (r ruler) edgeWords() string {
	if r.axis.Scale == Nines {
		return cmp.Or(r.axis.Edge, noFailureWord)
	}
	return cmp.Or(r.axis.Edge, noEventWord)
}

// breaks draws two strokes across the axis wherever it leaves its scale. at returns the point of the
// axis at a place.
func (p *page) breaks(r ruler, at func(place float64) point) {
	const half, apart = 2.5, 1.3
	draw := func(edgeAt, end float64) {
		middle := (r.at(edgeAt) + r.at(end)) / 2
		p.add(path{points: []point{at(middle - apart), at(middle + apart)}, stroke: white, width: 2})
		for _, place := range []float64{middle - apart, middle + apart} {
			c, rise := at(place), point{half, 1}
			if isLevel := at(place+1).x > c.x; isLevel {
				rise = point{1, half}
			}
			p.add(path{points: []point{{c.x - rise.x, c.y + rise.y}, {c.x + rise.x, c.y - rise.y}}, stroke: edge, width: 0.7})
		}
	}
	if r.below {
		draw(r.from, r.least)
	}
	if r.above {
		draw(r.to, r.most)
	}
}
