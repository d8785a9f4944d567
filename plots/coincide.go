package plots

import (
	"cmp"
	"math"
	"slices"
)

// The measures of lines that coincide, in points.
const (
	stripeLength = 7
	stripeWidth  = 2
	coinciding   = 1.2 // lines that are closer hide each other
)

// course is where a line runs: its unbroken stretches, each from left to right.
type course [][]point

// level returns the height of a line at a place, or NaN where it has none.
func (c course) level(x float64) float64 {
	for _, points := range c {
		if k := firstFrom(points, x); k > 0 && k < len(points) {
			a, b := points[k-1], points[k]
			return a.y + float64((b.y-a.y)*((x-a.x)/(b.x-a.x)))
		}
	}
	return math.NaN()
}

// firstFrom returns the index of the first point that is not left of a place.
func firstFrom(points []point, x float64) int {
	k, _ := slices.BinarySearchFunc(points, x, func(p point, x float64) int { return cmp.Compare(p.x, x) })
	return k
}

// piece returns the part of a line between two places, or nil if it has a gap there.
func (c course) piece(from, to float64) []point {
	for _, points := range c {
		if first, end := firstFrom(points, from), firstFrom(points, to); first > 0 && end < len(points) {
			return slices.Concat([]point{{from, c.level(from)}}, points[first:end], []point{{to, c.level(to)}})
		}
	}
	return nil
}

// follows tells whether two lines coincide between two places.
func (c course) follows(other course, from, to float64) bool {
	for _, x := range []float64{from, (from + to) / 2, to} {
		if !(math.Abs(c.level(x)-other.level(x)) < coinciding) {
			return false
		}
	}
	return true
}

// lines draws lines. Where some coincide they take turns, so that each is seen and none
// is moved from its value.
func (p *page) lines(f frame, courses []course) {
	for i, c := range courses {
		for _, points := range c {
			p.add(styleOf(i).line(points))
		}
	}
	for turn := range int((f.right - f.left) / stripeLength) {
		from := f.left + float64(turn*stripeLength) + 0.01 // a line has no level at its very beginning
		to := from + stripeLength
		for i, c := range courses {
			var together []int
			for k, other := range courses {
				if c.follows(other, from, to) {
					together = append(together, k)
				}
			}
			if len(together) > 1 && together[turn%len(together)] == i {
				p.stripes(c.piece(from, to), together, turn)
			}
		}
	}
}

// stripes paints a piece that some lines share, beginning with the one whose turn it is.
// Only a steep piece is long enough for more than one.
func (p *page) stripes(piece []point, together []int, turn int) {
	stripe := func(points []point, turn int) {
		p.add(path{points: points, stroke: styleOf(together[turn%len(together)]).colour, width: stripeWidth})
	}
	if piece != nil {
		stripe(piece, turn)
	}
	for k := 1; k < len(piece); k++ {
		a, b := piece[k-1], piece[k]
		n := int(math.Abs(b.y-a.y) / stripeLength)
		at := func(i int) point {
			part := float64(i) / float64(n)
			return point{a.x + float64(part*(b.x-a.x)), a.y + float64(part*(b.y-a.y))}
		}
		for i := 1; i < n; i++ {
			stripe([]point{at(i), at(i + 1)}, turn+i)
		}
	}
}

// ribbon is the edges of the intervals of a line.
type ribbon struct{ lower, upper course }

// merge tells whether shades would lie on each other for more than a tenth of a frame's
// width. Their colours would add up to grey.
func merge(f frame, ribbons []ribbon) bool {
	mixed := 0.0
	for x := f.left + 1; x < f.right; x += 2 {
		var spans [][2]float64 // top and bottom
		isMixed := false
		for _, r := range ribbons {
			if top, bottom := r.upper.level(x), r.lower.level(x); bottom-top > stripeWidth {
				isMixed = isMixed || slices.ContainsFunc(spans, func(s [2]float64) bool { return min(bottom, s[1])-max(top, s[0]) > stripeWidth })
				spans = append(spans, [2]float64{top, bottom})
			}
		}
		if isMixed {
			mixed += 2
		}
	}
	return 10*mixed > f.right-f.left
}

// shade fills the intervals of a line.
func (p *page) shade(style lineStyle, r ribbon) {
	for k, lower := range r.lower {
		upper := slices.Clone(r.upper[k])
		slices.Reverse(upper)
		p.add(style.area(slices.Concat(lower, upper)))
	}
}

// beneath returns how large a marker of this style must be to show around the later ones that lie on it.
func (l lineStyle) beneath(at point, later []point) (size float64) {
	// These are multiples of the usual size, chosen by eye at column width.
	const (
		rim         = 0.55 // leaves a visible rim around one later marker
		triangleRim = 0.85 // a triangle covers the least of its circle
		sizeMax     = 2.7  // a larger marker would hide its neighbours
	)
	size, step := 1.0, rim
	isTriangle := len(l.shape) == 3
	if isTriangle {
		step = triangleRim
	}
	for _, p := range later {
		if distance(p.x-at.x, p.y-at.y) < markerRadius {
			size += step
		}
	}
	return min(size, sizeMax)
}
