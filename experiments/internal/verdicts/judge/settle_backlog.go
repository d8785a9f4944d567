package judge

import (
	"math"
	"slices"

	"nines/experiments"
	"nines/sim"
)

// Trend is where the work that waits is heading.
type Trend uint8

// The trends, from best to worst.
const (
	KeepsUp   Trend = iota // work ends as fast as it comes
	WorkedOff              // faster
	Unclear                // more waits than before, but that may be chance, or a queue that finds its level
	PilesUp                // work ends more slowly than it comes
	Stalled                // work waits, and none ends
)

// backlogParts is into how many equal parts a span is cut. Chance seldom lets a backlog grow in all.
const backlogParts = 8

// Backlog is the course of the unfinished work in a span of time. It tells of the long run only if
// the world had settled when the span began, and if a single job takes far less than the span.
type Backlog struct {
	Arrived  int64  // operations that began in the span
	Stranded int64  // that waited during all of it; if the Trend is KeepsUp, they wait for ever
	System   string // where most wait; empty: for their answers

	from, to  sim.Time
	sizes     [backlogParts + 1]int64
	endedLate int64 // in the second half
	at        map[string]int64
}

// NewBacklog returns that of a span, without any operation.
func NewBacklog(from, to sim.Time) *Backlog {
	return &Backlog{from: from, to: to, at: make(map[string]int64)}
}

// BacklogOf returns the backlog of some loads from an instant until now; without loads, of all.
// The world must follow its work.
func BacklogOf(w *experiments.World, from sim.Time, loads ...int) *Backlog {
	b, work := NewBacklog(from, w.Engine.Now()), WorkOf(w)
	for load := range work.loads {
		if l := &work.loads[load]; loads == nil || slices.Contains(loads, load) {
			for n := range l.count {
				b.Add(l.at(n).At, work.Of(load, n))
			}
		}
	}
	return b
}

// Add counts an operation. Those that began before the span count too.
func (b *Backlog) Add(began sim.Time, r Result) {
	if began > b.to || r.At <= b.from {
		return
	}
	if began > b.from {
		b.Arrived++
	} else if r.At > b.to {
		b.Stranded++
	}
	for i, t := backlogParts, b.to; i >= 0 && began <= t; i-- {
		if r.At > t {
			b.sizes[i]++
		}
		t = b.from + (b.to-b.from)/backlogParts*sim.Time(i-1)
	}
	if r.At > b.to {
		if b.at[r.System]++; b.at[r.System] > b.at[b.System] {
			b.System = r.System
		}
	} else if r.At > b.from+(b.to-b.from)/2 {
		b.endedLate++
	}
}

// Merge adds the backlog of the same span in another run.
func (b *Backlog) Merge(other *Backlog) {
	b.Arrived, b.Stranded = b.Arrived+other.Arrived, b.Stranded+other.Stranded
	b.endedLate += other.endedLate
	for i, size := range other.sizes {
		b.sizes[i] += size
	}
	if b.at[other.System] += other.at[other.System]; b.at[other.System] > b.at[b.System] {
		b.System = other.System
	}
}

// Waiting returns how many operations wait at the end.
func (b *Backlog) Waiting() int64 { return b.sizes[backlogParts] }

// Growth returns how many more wait at the end than at the beginning.
func (b *Backlog) Growth() int64 { return b.Waiting() - b.sizes[0] }

// Undone returns the share of the arriving work that is never done, if the growth goes on.
func (b *Backlog) Undone() float64 { return float64(max(0, b.Growth())) / float64(max(1, b.Arrived)) }

// Saturated tells whether the backlog exceeds a usual one by as much as that of a queue at its very
// limit would. A slight overload looks like that for long before its Trend shows. A queue with room
// keeps its level, so a longer span clears it.
func (b *Backlog) Saturated(usual *Backlog) bool {
	return float64(slices.Max(b.sizes[:])-slices.Max(usual.sizes[:])) > math.Sqrt(float64(b.Arrived))/3
}

// Trend tells growth from chance. The work under way in a system with room varies by the root of
// its amount, and a queue at its very limit wanders by the root of twice the arrivals.
func (b *Backlog) Trend() Trend {
	const least = 10 // operations that show anything
	growth, late := float64(b.Growth()), float64(b.Waiting()-b.sizes[backlogParts/2])
	varies, wanders := math.Sqrt(float64(b.Waiting()+b.sizes[0])), math.Sqrt(float64(2*b.Arrived))
	ended := b.Arrived - b.Growth()
	// While long jobs fill a system that has room, ever more of them end.
	fills := float64(2*b.endedLate-ended) > max(float64(ended)/20, 3*math.Sqrt(float64(ended)))
	goesOn, beyondChance := !fills && 3*late >= growth, growth > 3*wanders || slices.IsSorted(b.sizes[:])
	switch {
	case ended == 0 && (b.Stranded > 0 || b.Waiting() >= least):
		return Stalled
	case growth >= least && goesOn && beyondChance:
		return PilesUp
	case -growth > 3*varies:
		return WorkedOff
	case ended < least && b.Waiting() > 0,
		growth > 2*varies && slices.Min(b.sizes[backlogParts-2:]) > slices.Max(b.sizes[:3]):
		return Unclear
	}
	return KeepsUp
}
