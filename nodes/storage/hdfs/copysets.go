package hdfs

import "slices"

// ring is an order of the DataNodes in which the racks take turns. Cut into runs as long as a block
// is wide, it gives the copysets. If the last run is too short, it goes on at the beginning.
type ring struct {
	nodes []int // by place
	place []int // by DataNode
}

func newRing(racks []span, nodes int) ring {
	r := ring{place: make([]int, nodes)}
	for turn := 0; len(r.nodes) < nodes; turn++ {
		for _, rack := range racks {
			node := rack.first + turn
			if node < rack.end {
				r.place[node], r.nodes = len(r.nodes), append(r.nodes, node)
			}
		}
	}
	return r
}

// copyset is a run of a ring.
type copyset struct {
	*ring
	first, width int
}

// offset returns how far a DataNode comes after the first of the copyset.
func (c copyset) offset(node int) int { return (c.place[node] - c.first + len(c.nodes)) % len(c.nodes) }

func (c copyset) has(node int) bool { return c.offset(node) < c.width }

// copysetOf returns the copyset of a block, which is the one that has the most of its holders.
func (r *ring) copysetOf(holders []int, width int) (best copyset) {
	most := 0
	for _, holder := range holders {
		c, members := copyset{r, r.place[holder] / width * width, width}, 0
		for _, node := range holders {
			members += int(one(c.has(node)))
		}
		if members > most || members == most && c.first < best.first {
			best, most = c, members
		}
	}
	return best
}

// pickInCopyset returns a member of a block's copyset that fits, or else the next DataNode of the
// ring that does; -1 if there is none. So all blocks of a copyset get the same stand-in for a member
// that has failed, and repairs add few new sets.
func (p *placer) pickInCopyset(w *placementRequest, chosen []int, perRack int) int {
	c := p.ring.copysetOf(chosen, min(w.scheme.width(), len(p.nodes)))
	turn := c.offset(chosen[0]) // so that the members take turns at the parity
	for _, avoided := range [...]bool{false, true} {
		for offset := range c.nodes {
			if offset < c.width {
				offset = (offset + turn) % c.width
			}
			node := c.nodes[(c.first+offset)%len(c.nodes)]
			if p.nodes[node].avoided == avoided && p.fits(w, chosen, node, perRack) {
				return node
			}
		}
	}
	return -1
}

// standIns returns the holders of a block that are outside its copyset, if it has one.
func (p *placer) standIns(s *scheme, holders []int) []int {
	if p.rule != Copysets {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(holders), p.ring.copysetOf(holders, s.width()).has)
}
