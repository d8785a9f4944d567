package architecture

import (
	"fmt"
	"slices"
)

// This file lays out the diagram in one column. A box is a workload or a system, and a card is its drawing.
// A lane is a vertical track for arrows. A back call is one that closes a cycle.

const (
	narrowWidth = 356 // a 390px phone screen, less the margins of the report
	laneWidth   = 12  // at most
	lanesMax    = 120 // maximum total width of the lanes
	portGap     = 9   // between two arrows at a card
)

// Narrow returns the diagram for a phone as SVG: one column of boxes, with a lane for each caller's arrows
// on its left.
func (g *Graph) Narrow() string {
	lanes, count := g.lanes()
	step := max(2, min(laneWidth, lanesMax/max(count, 1)))
	left := min(count*step, lanesMax) + 2*headLength
	var p picture
	cards, callers, y := make(map[*box]*card), make(map[*box][]*box), 0
	for _, c := range g.calls {
		callers[c.to] = append(callers[c.to], c.from)
	}
	for i, b := range g.boxes {
		if i > 0 && b.layer != g.boxes[i-1].layer {
			y += cardGap
		}
		c := g.card(b, narrowWidth-left)
		c.x, c.y = left, y
		c.width, c.height = narrowWidth-left, max(c.height, portGap*(len(callers[b])+2))
		cards[b], y = c, y+c.height+padding
		slices.SortStableFunc(callers[b], func(a, b *box) int { return lanes[a] - lanes[b] })
		p.card(c)
	}
	for _, c := range g.failedLast() {
		from, to := cards[c.from], cards[c.to]
		x := left - headLength - (lanes[c.from]+1)*step
		out, in := from.y+from.height-padding-4, to.y+portGap*(slices.Index(callers[c.to], c.from)+1)
		bend := 5 // corner radius; negative for an arrow that leads upwards
		if c.back() {
			bend = -5
		}
		path := fmt.Sprintf("M%d %dH%dq-5 0 -5 %dV%dq0 %[4]d 5 %[4]dH%[6]d", left, out, x+5, bend, in-bend, left-headLength)
		p.arrow(c, path, fmt.Sprintf("M%d %dl-7 -4v8z", left, in))
	}
	return p.framed(narrowWidth, y-padding)
}

// lanes gives each caller the innermost lane that is free between its row and those of its callees.
func (g *Graph) lanes() (of map[*box]int, count int) {
	of = make(map[*box]int)
	var taken []int // for each lane, the last row that uses it
	for row, b := range g.boxes {
		first, last := row, row
		for _, c := range g.calls {
			if c.from == b {
				last = max(last, slices.Index(g.boxes, c.to))
			}
			if c.from == b && c.back() { // it arrives above the arrows that leave that row
				first = min(first, slices.Index(g.boxes, c.to)-1)
			}
		}
		if last == first {
			continue
		}
		lane := slices.IndexFunc(taken, func(until int) bool { return until <= first })
		if lane < 0 {
			lane, taken = len(taken), append(taken, 0)
		}
		of[b], taken[lane] = lane, last
	}
	return of, len(taken)
}
