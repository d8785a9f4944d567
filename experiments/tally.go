package experiments

import (
	"fmt"
	"iter"
	"math"
	"math/bits"
	"slices"
	"time"

	"nines/sim"
	"nines/workloads/measure"
)

// Tally adds up amounts by the time at which they count, in the place of a list of them. It cuts
// time into cells at every edge of the windows that its measures will ask for, so that sums are
// exact. Amounts may come in any order. Get one from Gathering.Tally.
type Tally struct {
	cuts  []sim.Time // where the cells begin
	cells []Sum
	last  int // the cell that was used last

	spread bool          // it counts amounts by their size, too
	faults []string      // whose episodes cut it
	lead   time.Duration // by so much before its edges, an episode cuts it again

	// An amount waits until no episode can begin or end any more that would cut before it.
	waiting []amount
	covered []measure.Window
	final   bool // no further cut can come, so no amount need wait
}

type amount struct {
	at   sim.Time
	size int64
}

// Add counts an amount, which is not negative, at an instant that is not in the future.
func (t *Tally) Add(at sim.Time, size int64) {
	if t.final {
		t.cells[t.find(at)].count(size, t.spread)
		return
	}
	t.waiting = append(t.waiting, amount{at, size})
}

// Cover adds a stretch of time: to each cell the nanoseconds that lie in it. Its end may be in the
// future only when the run is over.
func (t *Tally) Cover(from, to sim.Time) {
	if from < to {
		t.covered = append(t.covered, measure.Window{From: from, To: to})
	}
}

// Cell returns when the cell of an instant begins. No window has an edge between two instants
// of one cell.
func (t *Tally) Cell(at sim.Time) sim.Time { return t.cuts[t.find(at)] }

func (t *Tally) find(at sim.Time) int {
	if i := t.last; t.cuts[i] > at || i+1 < len(t.cuts) && t.cuts[i+1] <= at {
		i, found := slices.BinarySearch(t.cuts, at)
		if t.last = i; !found {
			t.last--
		}
	}
	return t.last
}

func newTally() *Tally { return &Tally{cuts: []sim.Time{math.MinInt64}, cells: make([]Sum, 1)} }

// cut begins a cell at an instant at and after which nothing is counted yet.
func (t *Tally) cut(at sim.Time) {
	if i, found := slices.BinarySearch(t.cuts, at); !found && at != sim.Never {
		t.cuts, t.cells = slices.Insert(t.cuts, i, at), slices.Insert(t.cells, i, Sum{})
	}
}

// cutAround cuts at the edges of a window, and where operations cease to lie before an edge as a whole.
func (t *Tally) cutAround(w measure.Window) {
	for _, edge := range []sim.Time{w.From, w.To} {
		t.cut(edge)
		t.cut(measure.Window{To: edge}.Whole(t.lead).To)
	}
}

// settle counts what no episode from now on can concern.
func (t *Tally) settle(now sim.Time) {
	if now != sim.Never {
		now = now.Add(-t.lead)
	}
	t.waiting = slices.DeleteFunc(t.waiting, func(a amount) bool {
		if a.at < now {
			t.cells[t.find(a.at)].count(a.size, t.spread)
		}
		return a.at < now
	})
	for _, w := range t.covered {
		for i := t.find(w.From); w.From < w.To; i++ {
			to := w.To
			if i+1 < len(t.cuts) {
				to = min(to, t.cuts[i+1])
			}
			t.cells[i].add(0, uint64(to-w.From))
			w.From = to
		}
	}
	t.covered = t.covered[:0]
}

// AddTo adds what lies in a window to a sum. It panics if the window is none that was
// foreseen, because the answer would be a guess.
func (t *Tally) AddTo(sum *Sum, w measure.Window) {
	if w.From >= w.To {
		return
	}
	first, begins := slices.BinarySearch(t.cuts, w.From)
	end, ends := slices.BinarySearch(t.cuts, w.To)
	if !begins || !ends && w.To != sim.Never {
		panic(fmt.Sprintf("experiments: the run has gathered its measures, but not for the time from %v to %v", w.From, w.To))
	}
	for i := first; i < end; i++ {
		sum.join(&t.cells[i])
	}
}

// Resolution is by what share of itself a percentile of a Sum may differ from the exact one.
const Resolution = 0.002

// An octave has the amounts from a power of two up to the next, in 256 equal steps. The
// middle of a step is at most 1/512 away from any amount in it. Amounts below 512 have a step each.
const (
	stepBits = 8
	steps    = 1 << stepBits
)

// Sum is what some cells of a Tally hold. The zero Sum is empty.
type Sum struct {
	Count int64 // of the amounts

	high, low   uint64 // their sum
	least, most int64
	octaves     []*[steps]int64
}

func (s *Sum) add(high, low uint64) {
	var carry uint64
	s.low, carry = bits.Add64(s.low, low, 0)
	s.high += high + carry
}

func (s *Sum) count(size int64, spread bool) {
	s.widen(size, size)
	s.Count++
	s.add(0, uint64(size))
	if !spread {
		return
	}
	shift := max(0, bits.Len64(uint64(size))-stepBits-1)
	step := shift*steps + int(size>>shift)
	s.octave(step / steps)[step%steps]++
}

func (s *Sum) widen(least, most int64) {
	if s.Count == 0 {
		s.least, s.most = least, most
	}
	s.least, s.most = min(s.least, least), max(s.most, most)
}

func (s *Sum) octave(i int) *[steps]int64 {
	for len(s.octaves) <= i {
		s.octaves = append(s.octaves, nil)
	}
	if s.octaves[i] == nil {
		s.octaves[i] = new([steps]int64)
	}
	return s.octaves[i]
}

func (s *Sum) join(other *Sum) {
	if other.Count > 0 {
		s.widen(other.least, other.most)
	}
	s.Count += other.Count
	s.add(other.high, other.low)
	for i, counts := range other.octaves {
		if counts != nil {
			own := s.octave(i)
			for step, n := range counts {
				own[step] += n
			}
		}
	}
}

// Over returns the sum of the amounts divided by a positive number, rounded down.
func (s *Sum) Over(divisor int64) int64 {
	quotient, _ := bits.Div64(s.high, s.low, uint64(divisor))
	return int64(quotient)
}

// sizes yields the amounts in ascending order, each within the Resolution, with how many there are.
func (s *Sum) sizes() iter.Seq2[time.Duration, int64] {
	return func(yield func(time.Duration, int64) bool) {
		for i, counts := range s.octaves {
			shift := max(0, i-1)
			for step := 0; counts != nil && step < steps; step++ {
				middle := int64((i-shift)*steps+step)<<shift + 1<<shift/2
				if counts[step] > 0 && !yield(time.Duration(max(s.least, min(middle, s.most))), counts[step]) {
					return
				}
			}
		}
	}
}

// ranked returns the amount that has so many before it.
func (s *Sum) ranked(before int64) time.Duration {
	for size, count := range s.sizes() {
		if before -= count; before < 0 {
			return size
		}
	}
	panic("experiments: the sizes of the amounts were not gathered")
}

// Times returns the mean of amounts that are lengths of time, or the percentile that the
// arguments ask for.
func (s *Sum) Times(args Arguments) Quantity {
	switch mean := args["percentile"] == ""; {
	case mean && s.Count == 0:
		return Quantity{Unit: Average, Missing: true}
	case mean:
		return Quantity{Unit: Average, Num: s.Over(s.Count), Den: s.Count}
	case s.Count == 0:
		return Quantity{Unit: Span, Missing: true}
	}
	rank := (args.Percentile("percentile")*s.Count + measure.ShareWhole - 1) / measure.ShareWhole
	return Quantity{Unit: Span, Num: int64(s.ranked(rank - 1))}
}
