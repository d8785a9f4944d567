package hdfs

import (
	"math/bits"
	"slices"
	"testing"

	"nines/sim"
)

// without returns a stripe, one piece to a rack, that lacks the pieces of a mask.
func without(p *Planner, lost uint) []Replica {
	stripe := stripeOn(slices.Repeat([]int{1}, int(p.Width))...)
	return slices.DeleteFunc(stripe, func(r Replica) bool { return lost>>r.Piece&1 != 0 })
}

// Huang et al. give 86 % for four losses.
func TestALocalCodeSurvivesMostLossesOfFour(t *testing.T) {
	p := plannerOf(10, TwoRacks, Erasure{Data: 6, Local: 2, Parity: 2, Write: 6, PerMillion: million})
	var survived [11]int
	for lost := range uint(1 << p.Width) {
		if p.Decodes(without(p, lost)) {
			survived[bits.OnesCount(lost)]++
		}
	}
	if want := [11]int{1, 10, 45, 120, 180}; survived != want {
		t.Errorf("patterns survived, by their losses: got %v, want %v", survived, want)
	}
}

func TestALocalCodeIsRepairedByWhatIsLeft(t *testing.T) {
	// The pieces 0 to 5 and 12 are one group, 6 to 11 and 13 the other. 14 and 15 are global.
	p, draws := plannerOf(20, TwoRacks, Erasure{Data: 12, Local: 2, Parity: 2, Write: 12, PerMillion: million}), sim.Key(1).At(0, 0)
	for _, c := range []struct {
		lost  uint
		level urgency
		reads int
	}{
		{1 << 7, tooFew, 6},
		{1 << 12, tooFew, 6},
		{1 << 14, tooFew, 12},
		{1<<0 | 1<<1, veryFew, 12},
		{1<<0 | 1<<6, tooFew, 12},
		{1<<0 | 1<<1 | 1<<6, veryFew, 12},
		{1<<0 | 1<<1 | 1<<2, lastCopy, 12},
		{1<<0 | 1<<1 | 1<<2 | 1<<3, missing, 0},
	} {
		live, reads := without(p, c.lost), 0
		queue, waits := p.Queue(live)
		if waits {
			_, reads = p.Order(live, nil, &draws)
		}
		if urgency(queue) != c.level || reads != c.reads {
			t.Errorf("lost %016b: queue %d and %d reads, want %d and %d", c.lost, queue, reads, c.level, c.reads)
		}
	}
}

func TestAReadMinimumStopsReadsButNoRepair(t *testing.T) {
	p := plannerOf(9, TwoRacks, Erasure{Data: 6, Parity: 3, Write: 6, Read: 7, PerMillion: million})
	six := without(p, 0b111)
	_, waits := p.Queue(six)
	if !p.Serves(without(p, 0b11)) || p.Serves(six) || !p.Decodes(six) || !waits {
		t.Error("seven pieces must serve, and six must be repaired but not serve")
	}
}
