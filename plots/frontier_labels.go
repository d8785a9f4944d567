package plots

import (
	"math"
	"slices"
)

// beside is the style of the words at a point, which have its line's colour.
var beside = textStyle{9, false, ink}

// isCrossed tells whether a straight line from a to b passes through the box. It
// is cut to each of the four sides in turn (Liang, Barsky 1984).
func (b box) isCrossed(from, to point) bool {
	enter, leave := 0.0, 1.0
	for _, side := range [][2]float64{
		{from.x - to.x, from.x - b.left}, {to.x - from.x, b.right - from.x},
		{from.y - to.y, from.y - b.top}, {to.y - from.y, b.bottom - from.y},
	} {
		switch step, room := side[0], side[1]; {
		case step == 0 && room < 0:
			return false
		case step < 0:
			enter = max(enter, room/step)
		case step > 0:
			leave = min(leave, room/step)
		}
	}
	return enter < leave
}

// labelling finds places for the words at points.
type labelling struct {
	frame  frame
	taken  []box      // by words and by markers
	words  int        // how many of the first of these are words
	trails [][2]point // which no words cross
	bars   [][2]point // which they cross where they must
}

// asides lists where words may stand about a point, the best first: of the
// left-hand corner of what they cover.
func asides(at point, width, height float64) (places []point) {
	const near, far = 5, 8 // from the point
	right, left, middle := at.x+near, at.x-near-width, at.x-width/2
	above, below, level := at.y-near-height, at.y+near, at.y-height/2
	return []point{
		{at.x + far, level}, {right, below}, {left, above}, {right, above}, {left, below},
		{middle, above - far/2}, {middle, below + far/2}, {at.x - far - width, level},
	}
}

// find returns the place that is in nobody's way and crossed by the fewest
// intervals; ok is false if there is none.
func (l *labelling) find(at point, words string) (best box, ok bool) {
	width, height := beside.room(words), beside.size
	fewest := 0
	for _, p := range asides(at, width, height) {
		b := box{p.x, p.y, p.x + width, p.y + height}
		inked := box{b.left, b.top, b.left + beside.width(words), b.bottom}
		if !l.isFree(b) || crossing(inked, l.trails) > 0 {
			continue
		}
		if n := crossing(inked, l.bars); !ok || n < fewest {
			best, fewest, ok = b, n, true
		}
	}
	return best, ok
}

// leastHidden returns the one of some places for words at which they hide the least. Words hide no
// other words, unless no place avoids that.
func (l *labelling) leastHidden(corners []point, words string) (best box) {
	const outside, ofWords, ofMarker, ofTrail = 1e6, 1e3, 4, 2 // costs, against that of an interval
	least := math.Inf(1)
	for _, p := range corners {
		b := box{p.x, p.y, p.x + beside.room(words), p.y + beside.size}
		cost := float64(ofTrail*crossing(b, l.trails) + crossing(b, l.bars))
		for i, other := range l.taken {
			if b.meets(other) && i < l.words {
				cost += ofWords
			} else if b.meets(other) {
				cost += ofMarker
			}
		}
		if b.top < l.frame.top || b.bottom > l.frame.bottom {
			cost += outside
		}
		if cost < least {
			best, least = b, cost
		}
	}
	return best
}

// isFree tells whether nothing is where a box would be.
func (l *labelling) isFree(b box) bool {
	isInside := b.left > l.frame.left && b.right < l.frame.right && b.top > l.frame.top && b.bottom < l.frame.bottom
	return isInside && !slices.ContainsFunc(l.taken, b.meets)
}

// crossing counts the lines that pass through a box.
func crossing(b box, lines [][2]point) (n int) {
	for _, line := range lines {
		if b.isCrossed(line[0], line[1]) {
			n++
		}
	}
	return n
}

// labels finds places for the values of what was varied beside their points: for
// the ends of each trail first, and then for what there is room for.
func (d *frontierDraw) labels() (words []text) {
	l := d.obstacles()
	orders, depth := make([][]int, len(d.spots)), 0
	for i, spots := range d.spots {
		orders[i], depth = halving(len(spots)), max(depth, len(spots))
	}
	for rank := range depth {
		for i, spots := range d.spots {
			if rank >= len(spots) {
				continue
			}
			k := orders[i][rank]
			at := d.key.name(d.Trails[i].Stops[k].At)
			if at == "" || !d.shows(spots[k]) {
				continue
			}
			if b, ok := l.find(d.at(i, spots[k]), at); ok {
				style := beside
				style.colour = styleOf(i).colour
				l.taken = append(l.taken, b)
				words = append(words, text{x: b.left, baseline: b.bottom - float64(0.2*style.size), words: at, style: style})
			}
		}
	}
	return words
}

// haloed writes words so that they can be read where the grid and intervals pass below them.
func (p *page) haloed(t text) {
	right, top := t.x+t.style.width(t.words), t.baseline-float64(0.8*t.style.size)
	p.add(path{points: rectangle(t.x, top, right, t.baseline+float64(0.2*t.style.size)), fill: halo}, t)
}

// obstacles returns what words in the frame must avoid.
func (c *chart) obstacles() *labelling {
	const reach = markerRadius + 1
	l := &labelling{frame: c.frame, taken: slices.Clone(c.taken), words: len(c.taken)}
	// In a wider font the values beside the frame grow into it.
	l.frame.left += max(0, float64(c.frame.left*0.2)-5)
	for i := range c.spots {
		for _, s := range c.shown(i) {
			at := c.at(i, s)
			l.taken = append(l.taken, box{at.x - reach, at.y - reach, at.x + reach, at.y + reach})
			if s.x.hasInterval() {
				l.bars = append(l.bars, [2]point{c.place(i, s.x.low, s.y.at), c.place(i, s.x.high, s.y.at)})
			}
			if s.y.hasInterval() {
				l.bars = append(l.bars, [2]point{c.place(i, s.x.at, s.y.low), c.place(i, s.x.at, s.y.high)})
			}
		}
		for _, piece := range c.course(i) {
			for k := 1; k < len(piece) && !c.trails[i].Loose; k++ {
				l.trails = append(l.trails, [2]point{piece[k-1], piece[k]})
			}
		}
	}
	return l
}

// halving orders n numbers from 0 so that the ends come first, and then what
// halves the gaps: 0, 4, 2, 1, 3.
func halving(n int) (order []int) {
	known := make([]bool, n)
	add := func(k int) {
		if !known[k] {
			known[k], order = true, append(order, k)
		}
	}
	if n > 0 {
		add(0)
		add(n - 1)
	}
	for step := n; step > 1; {
		step = (step + 1) / 2
		for k := step; k < n; k += step {
			add(k)
		}
	}
	return order
}
