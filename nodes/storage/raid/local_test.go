package raid

import (
	"math/bits"
	"slices"
	"testing"

	"nines/nodes/view"
)

// lostWithLocalGroups is the rule of a maximally recoverable code: each local parity
// makes up for one dead disk of its group, and each global parity for one more.
func lostWithLocalGroups(l Layout, dead uint64) bool {
	left, first := int64(bits.OnesCount64(dead)), int64(0)
	for group := range l.LocalGroups {
		size := (l.Data() - group + l.LocalGroups - 1) / l.LocalGroups
		members := uint64(1<<size-1)<<first | 1<<(l.Data()+group)
		if dead&members != 0 {
			left--
		}
		first += size
	}
	return left > l.Checks-l.LocalGroups
}

// localRig returns a full LRC(6,2,2). Its groups are on the disks 0, 1, 2, 6 and 3, 4, 5, 7.
func localRig(t *testing.T) *rig {
	r := newRig(t, ReedSolomon, 10, Options{Layout: Layout{Checks: 4, LocalGroups: 2}})
	r.fill()
	return r
}

// readDisks returns which of the first ten disks something reads from.
func (r *rig) readDisks(f func()) (places []int) {
	var before []uint64
	for _, d := range r.made[:10] {
		before = append(before, d.Counts().Reads)
	}
	f()
	for place, reads := range before {
		if r.made[place].Counts().Reads > reads {
			places = append(places, place)
		}
	}
	return places
}

func TestARebuildReadsOnlyItsLocalGroup(t *testing.T) {
	for place, want := range map[int64][]int{1: {0, 2, 6}, 7: {3, 4, 5}, 9: {0, 1, 2, 3, 4, 5}} {
		r := localRig(t)
		got := r.readDisks(func() {
			r.array.Replace(place, r.disk())
			r.run()
		})
		if !slices.Equal(got, want) {
			t.Errorf("the rebuild of disk %d reads %v, want %v", place, got, want)
		}
		r.check()
	}
}

func TestARebuildOfBlankRowsKeepsOnlyItsLocalGroupBusy(t *testing.T) {
	r := localRig(t)
	r.array.Fail(4)
	got := slices.Collect(r.array.busyWith(0, 4).All)
	if !slices.Equal(got, []int{3, 4, 5, 7}) {
		t.Errorf("the pieces %v are busy", got)
	}
}

// The other group is beyond repair, which does not concern this one.
func TestADegradedReadReadsOnlyItsLocalGroup(t *testing.T) {
	r := localRig(t)
	for _, place := range []int64{0, 1, 2, 6, 4} {
		r.array.Fail(place)
	}
	var err error
	got := r.readDisks(func() { err = r.read(4*testChunk, testChunk) })
	if err != nil || !slices.Equal(got, []int{3, 5, 7}) {
		t.Errorf("the read asks the disks %v: %v", got, err)
	}
	lost := r.array.layout.Unreadable(0, r.array.Rows())
	if lost != 3*testRows*testChunk {
		t.Errorf("%d bytes are lost, want those of three disks", lost)
	}
	var drawing view.Drawing
	r.array.Draw(&drawing)
	var says []string
	for _, cell := range drawing.Grids[0].Cells[0] {
		says = append(says, cell.Text+" "+cell.Says)
	}
	want := []string{
		"D1 cannot be rebuilt", "D2 cannot be rebuilt", "D3 cannot be rebuilt", "D4 data", "D5 on a failed disk", "D6 data",
		"L1 cannot be rebuilt", "L2 local parity", "G1 global parity", "G2 global parity",
	}
	if !slices.Equal(says, want) {
		t.Errorf("the first stripe is drawn as %q", says)
	}
}

func TestASmallWriteLeavesOtherLocalParitiesAlone(t *testing.T) {
	r := localRig(t)
	reads, writes := r.cost(func() { r.write(0, 512) })
	if reads != 4 || writes != 4 {
		t.Errorf("%d reads and %d writes, want 4 of each", reads, writes)
	}
	r.check()
}

// A rebuild that reads three disks of six meets half of the read errors.
func TestReadErrorsFollowWhatARebuildReads(t *testing.T) {
	const rows, perBit = 500, 1e-5
	r := newRig(t, ReedSolomon, 10, Options{Layout: Layout{Checks: 4, LocalGroups: 2, Rows: rows}, Unreadable: perBit})
	r.array.Replace(1, r.disk())
	r.run()
	// A chunk has an error with the chance 1 − exp(−8 × 2048 × 1e-5) = 15.1 %: 227 ± 14 of 3 × 500.
	got := r.array.Counts().Unreadable
	if got < 227-4*14 || got > 227+4*14 {
		t.Errorf("%d reads failed, want about 227", got)
	}
}
