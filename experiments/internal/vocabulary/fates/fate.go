package fates

import "nines/sim"

// Fate is the outcome of an operation, including all the asynchronous work that it caused. Fates
// are ordered from best to worst. Work with several parts gets the worst of their fates; several
// attempts at one part get the best.
type Fate uint8

// The fates. Waiting can still become any other.
const (
	Done     Fate = iota // stored, handled, shipped
	Degraded             // a fallback replaced a call that stores nothing, or an optional part is missing
	Declined             // refused for a business reason, such as "sold out"
	Waiting              // under way, or in a backlog
	Late                 // not finished within the load's fulfil-within
	Failed               // an error, a missed deadline, or an order that was undone
	Lost                 // acknowledged, and then dropped, dead-lettered, wiped or thrown away by a fallback
)

// String returns the fate in a word.
func (f Fate) String() string {
	return [...]string{"done", "degraded", "declined", "waiting", "late", "failed", "lost"}[f]
}

// Fulfilled reports whether the work was completed, possibly degraded.
func (f Fate) Fulfilled() bool { return f <= Degraded }

// Harm reports whether the work is late, failed or lost. Waiting is a failure only if it lasts
// forever, which a single operation cannot show; see judge.Backlog.
func (f Fate) Harm() bool { return f >= Late }

// Result is the fate of one operation.
type Result struct {
	Fate   Fate
	Stored bool     // it is done only for as long as a Holder keeps its job, so it can still be lost
	At     sim.Time // when it ended; sim.Never while it waits, even if it is Late already
	System string   // where it is queued or failed; empty if the response itself shows the fate
}

// And returns the result of work that needs two parts.
func (r Result) And(other Result) Result {
	if other.Fate > r.Fate {
		r, other = other, r
	}
	if !r.Fate.Harm() {
		r.At, r.Stored = max(r.At, other.At), r.Stored || other.Stored
	}
	return r
}

// or returns the better result of two attempts at the same part, or the earlier if they are equal.
func (r Result) or(other Result) Result {
	sameButEarlier := other.Fate == r.Fate && other.At < r.At
	if other.Fate < r.Fate || sameButEarlier {
		return other
	}
	return r
}

// Waits returns the result of work that has not ended.
func Waits() Result { return Result{Fate: Waiting, At: sim.Never} }

// Counts has the number of operations by their Fate.
type Counts [Lost + 1]int64

// Add counts an operation.
func (c *Counts) Add(f Fate) { c[f]++ }

// Fulfilled returns the number of completed operations, including degraded ones.
func (c Counts) Fulfilled() int64 { return c[Done] + c[Degraded] }

// Harmed returns the number of late, failed and lost operations.
func (c Counts) Harmed() int64 { return c[Late] + c[Failed] + c[Lost] }

// Judged returns the denominator of the measure fulfilled: all operations that were not declined.
func (c Counts) Judged() int64 { return c.Fulfilled() + c[Waiting] + c.Harmed() }

// TestedMin is the minimum share of operations that are not declined. With fewer, the systems
// behind the declining one have hardly been exercised. The value is a heuristic.
const TestedMin = 0.1

// Untested reports whether so many operations were declined that less than TestedMin of them remain.
func (c Counts) Untested() bool { return c[Declined] > (1/TestedMin-1)*c.Judged() }
