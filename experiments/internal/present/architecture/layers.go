package architecture

import (
	"fmt"
	"slices"
)

// This file lays out the diagram in rows (layers), with callers above their callees. A box is a workload or
// a system, and a card is its drawing.

const (
	wideMax     = 1100 // a wider picture could not be read on a page
	cardMax     = 220  // maximum width of a card, in pixels
	cardGap     = 14
	layerGap    = 40 // minimum gap between layers
	gapPerArrow = 4  // extra gap, so that many arrows stay distinguishable
	sweeps      = 4  // rounds of crossing reduction (a heuristic)
)

// layerSlot is a place in a layer: a card, or the lane of an arrow that passes the layer.
type layerSlot struct {
	card         *card // nil: a lane
	x, width     int
	above, below []*layerSlot // connected slots in the adjacent layers
}

func (s *layerSlot) middle() int { return s.x + s.width/2 }

// Wide returns the layered diagram as SVG. It falls back to Narrow if the layers are too wide or the calls
// form a cycle.
func (g *Graph) Wide() string {
	layers, routes := g.layers()
	width := arrange(layers)
	if width > wideMax || slices.ContainsFunc(g.calls, (*call).back) {
		return g.Narrow()
	}
	var p picture
	tops, bottoms := make([]int, len(layers)), make([]int, len(layers))
	for i, layer := range layers {
		if i > 0 {
			arrows := 0
			for _, s := range layer {
				arrows += len(s.above)
			}
			tops[i] = bottoms[i-1] + layerGap + min(gapPerArrow*arrows, 2*layerGap)
		}
		for _, s := range layer {
			if c := s.card; c != nil {
				c.x, c.y = s.x, tops[i]
				bottoms[i] = max(bottoms[i], c.y+c.height)
				p.card(c)
			}
		}
	}
	for _, c := range g.failedLast() {
		route := routes[c]
		first, x := route[0].card, route[0].port(route[0].below, route[1])
		path := fmt.Sprintf("M%d %d", x, first.y+first.height)
		for i, s := range route[1:] {
			from, to := bottoms[first.layer+i], tops[first.layer+i+1]-headLength
			next := s.port(s.above, route[i])
			path += fmt.Sprintf("V%dC%d %d %d %[3]d %[4]d %d", from, x, (from+to)/2, next, to)
			x = next
		}
		p.arrow(c, path, fmt.Sprintf("M%d %dl-4 -7h8z", x, tops[c.to.layer]))
	}
	return p.framed(width, bottoms[len(layers)-1])
}

// failedLast returns the calls in the order in which they are drawn, so that none hides a failed one.
func (g *Graph) failedLast() []*call {
	return slices.SortedStableFunc(slices.Values(g.calls), func(a, b *call) int { return int(min(a.failed, 1) - min(b.failed, 1)) })
}

// layers returns the slots of each layer, and the slots that each call passes through. A call that skips a
// layer gets an empty slot there (a dummy vertex), so that its arrow avoids the cards.
func (g *Graph) layers() (layers [][]*layerSlot, routes map[*call][]*layerSlot) {
	layers, routes = make([][]*layerSlot, g.boxes[len(g.boxes)-1].layer+1), make(map[*call][]*layerSlot)
	of := make(map[*box]*layerSlot)
	for _, b := range g.boxes {
		c := g.card(b, cardMax)
		of[b] = &layerSlot{card: c, width: c.width}
		layers[b.layer] = append(layers[b.layer], of[b])
	}
	for _, c := range g.calls {
		route := []*layerSlot{of[c.from]}
		for layer := c.from.layer + 1; layer <= c.to.layer; layer++ {
			last, s := route[len(route)-1], of[c.to]
			if layer < c.to.layer {
				s = new(layerSlot)
				layers[layer] = append(layers[layer], s)
			}
			last.below = append(last.below, s)
			s.above = append(s.above, last)
			route = append(route, s)
		}
		routes[c] = route
	}
	return layers, routes
}

// arrange orders and positions the slots of each layer with the barycenter heuristic, so that few arrows
// cross. It returns the width of the diagram.
func arrange(layers [][]*layerSlot) (width int) {
	for _, layer := range layers {
		width = max(width, pack(layer, 0))
	}
	for _, layer := range layers {
		spread(layer, width)
	}
	order := func(layer []*layerSlot, neighbours func(*layerSlot) []*layerSlot) {
		slices.SortStableFunc(layer, func(a, b *layerSlot) int { return a.barycenter(neighbours(a)) - b.barycenter(neighbours(b)) })
		spread(layer, width)
	}
	for range sweeps {
		for _, layer := range slices.Backward(layers[1:]) {
			order(layer, func(s *layerSlot) []*layerSlot { return slices.Concat(s.below, s.above) })
		}
		for _, layer := range layers {
			order(layer, func(s *layerSlot) []*layerSlot {
				if s.above == nil {
					return s.below
				}
				return s.above
			})
		}
	}
	return width
}

// barycenter returns the mean x of the neighbours, or the slot's own x if it has none.
func (s *layerSlot) barycenter(neighbours []*layerSlot) (sum int) {
	if len(neighbours) == 0 {
		return s.middle()
	}
	for _, n := range neighbours {
		sum += n.middle()
	}
	return sum / len(neighbours)
}

// pack places the slots from left to right, with more extra pixels around each card. It returns their
// total width.
func pack(layer []*layerSlot, more int) int {
	x := 0
	for _, s := range layer {
		margin := 0
		if s.card != nil {
			margin = more / 2
		}
		s.x = x + margin
		x = s.x + s.width + margin + cardGap
	}
	return x - cardGap
}

// spread shares the free width among the cards of a layer.
func spread(layer []*layerSlot, width int) {
	cards := 0
	for _, s := range layer {
		if s.card != nil {
			cards++
		}
	}
	pack(layer, (width-pack(layer, 0))/max(cards, 1))
}

// port returns the x at which the arrow to or from a neighbour meets the slot. Ports are evenly spaced in
// the order of the neighbours, so that their arrows do not cross.
func (s *layerSlot) port(neighbours []*layerSlot, neighbour *layerSlot) int {
	left := 0
	for _, n := range neighbours {
		if n.x < neighbour.x {
			left++
		}
	}
	return s.x + s.width*(left+1)/(len(neighbours)+1)
}
