package hdfs

import (
	"slices"
	"testing"

	"nines/sim"
)

const rackSize = 10

func plannerOf(racks int, rule Placement, e Erasure) *Planner {
	o := Default()
	o.Files, o.FileSize, o.Placement, o.Erasure = 1, 1<<30, rule, e
	return NewPlanner(o, slices.Repeat([]int{rackSize}, racks))
}

var sixAndThree = Erasure{Data: 6, Parity: 3, Write: 6, PerMillion: million}

// stripeOn returns a stripe that has so many pieces on each rack.
func stripeOn(counts ...int) (replicas []Replica) {
	for rack, count := range counts {
		for i := range count {
			replicas = append(replicas, Replica{rack*rackSize + i, uint8(len(replicas))})
		}
	}
	return replicas
}

func TestRepairFillsTheRackThatLacksItsShare(t *testing.T) {
	for _, c := range []struct{ counts, want []int }{
		{[]int{3, 2, 2, 1}, []int{3}},
		{[]int{2, 2, 2, 2}, []int{0, 1, 2, 3}},
		{[]int{5, 2, 1}, []int{1, 2}}, // nine divide by three, so any rack below three will do
	} {
		p, draws := plannerOf(len(c.counts), TwoRacks, sixAndThree), sim.Key(1).At(0, 0)
		var racks []int
		for range 100 {
			targets, _ := p.Order(stripeOn(c.counts...), nil, &draws)
			racks = append(racks, targets[0].DataNode/rackSize)
		}
		slices.Sort(racks)
		if got := slices.Compact(racks); !slices.Equal(got, c.want) {
			t.Errorf("%v: the piece went to the racks %v, want %v", c.counts, got, c.want)
		}
	}
}

func TestAnEmptyRackGetsAPieceOfTheFullest(t *testing.T) {
	p, draws, live := plannerOf(3, TwoRacks, sixAndThree), sim.Key(1).At(0, 0), stripeOn(4, 5, 0)
	for range 100 {
		targets, _ := p.Order(live, nil, &draws)
		from, to := live[targets[0].Piece].DataNode/rackSize, targets[0].DataNode/rackSize
		if from != 1 || to != 2 {
			t.Fatalf("a piece moved from rack %d to %d, want from 1 to 2", from, to)
		}
	}
}

func TestSurplusKeepsOnlyTheRacksOfItsRule(t *testing.T) {
	heard := func(int) bool { return true }
	used := func(node int) int64 { return int64(node) } // the last is the fullest
	for _, c := range []struct {
		rule    Placement
		holders []int
		want    int
	}{
		{TwoRacks, []int{0, 1, 10, 20}, 20},
		{TwoRacks, []int{0, 1, 2, 20}, 2},
		{Spread, []int{0, 1, 10, 20}, 1},
	} {
		var live []Replica
		for _, node := range c.holders {
			live = append(live, Replica{DataNode: node})
		}
		if got := c.holders[plannerOf(3, c.rule, Erasure{}).Surplus(live, heard, used)]; got != c.want {
			t.Errorf("rule %d deletes the copy on %d of %v, want that on %d", c.rule, got, c.holders, c.want)
		}
	}
}

// setOf names the DataNodes of some replicas, whatever their order.
func setOf(replicas []Replica) (set uint64) {
	for _, r := range replicas {
		set |= 1 << r.DataNode
	}
	return set
}

func TestCopysetsAreDisjointAndARepairAddsOne(t *testing.T) {
	for _, e := range []Erasure{{}, {Data: 4, Parity: 2, Write: 4, PerMillion: million}} {
		p, draws := plannerOf(3, Copysets, e), sim.Key(1).At(0, 0)
		var blocks [][]Replica
		sets := make(map[uint64]bool)
		for range 1000 {
			block := p.Place(&draws)
			blocks, sets[setOf(block)] = append(blocks, block), true
			if _, waits := p.Queue(block); waits {
				t.Fatalf("%v is not on all racks", block)
			}
		}
		disjoint := 3 * rackSize / int(p.Width)
		if len(sets) != disjoint {
			t.Errorf("width %d: %d sets, want %d", p.Width, len(sets), disjoint)
		}
		const failed = 14
		p.SetLive([]int{failed}, false)
		for _, block := range blocks {
			live := slices.DeleteFunc(slices.Clone(block), func(r Replica) bool { return r.DataNode == failed })
			targets, _ := p.Order(live, nil, &draws)
			sets[setOf(append(live, targets...))] = true
			if len(targets) == 0 {
				continue
			}
			all := append(block, targets...) // the member is back, and is the fuller one
			surplus := p.Surplus(all, func(int) bool { return true }, func(node int) int64 { return one(node == failed) })
			if all[surplus] != targets[0] {
				t.Fatalf("%v is deleted of %v, want the stand-in", all[surplus], all)
			}
		}
		if len(sets) != disjoint+1 {
			t.Errorf("width %d: %d sets after a repair, want %d", p.Width, len(sets), disjoint+1)
		}
	}
}

func TestCopysetsUseAllOfUnevenRacks(t *testing.T) {
	o := Default()
	o.Placement = Copysets
	p, draws := NewPlanner(o, []int{1, 4, 6}), sim.Key(1).At(0, 0)
	var used uint64
	for range 200 {
		block := p.Place(&draws)
		used |= setOf(block)
		if _, waits := p.Queue(block); waits {
			t.Fatalf("%v is not on all racks", block)
		}
	}
	if used != 1<<11-1 {
		t.Errorf("only the DataNodes %011b are used", used)
	}
}
