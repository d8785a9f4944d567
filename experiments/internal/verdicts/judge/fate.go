package judge

import "nines/sim"

// Fate is what has become of an operation, and of all the work that it has caused. The order is
// from best to worst: work of several parts has the worst of their fates, and several attempts at
// one part have the best.
type Fate uint8

// The fates. Waiting can still become any other.
const (
	Done     Fate = iota // stored, handled, shipped
	Degraded             // a fallback stood in for something that keeps nothing, or an optional part is missing
	Declined             // it got a no, such as "sold out"
	Waiting              // under way, or in a backlog
	Late                 // not finished within the load's fulfil-within
	Failed               // an error, a missed deadline, or an order that was undone
	Lost                 // confirmed, and then dropped, dead-lettered, wiped or thrown away by a fallback
)

// String returns the fate in a word.
func (f Fate) String() string {
	return [...]string{"done", "degraded", "declined", "waiting", "late", "failed", "lost"}[f]
}

// Fulfilled tells whether the work has ended well.
func (f Fate) Fulfilled() bool { return f <= Degraded }

// Harm tells whether the work has ended badly. Waiting is harm only if it lasts for ever, which
// no single operation shows.
func (f Fate) Harm() bool { return f >= Late }

// Result is the fate of one operation.
type Result struct {
	Fate   Fate
	Stored bool     // it is done only for as long as a Holder keeps its job, so it can still be lost
	At     sim.Time // when it ended; sim.Never while it waits, even if it is Late already
	System string   // where it waits or came to harm; empty: its answer says so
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

// or returns the result of two attempts at the same part.
func (r Result) or(other Result) Result {
	if other.Fate < r.Fate || other.Fate == r.Fate && other.At < r.At {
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

// Fulfilled returns how many have ended well.
func (c Counts) Fulfilled() int64 { return c[Done] + c[Degraded] }

// Harmed returns how many have ended badly.
func (c Counts) Harmed() int64 { return c[Late] + c[Failed] + c[Lost] }

// Judged returns how many count in a share: all that were not declined.
func (c Counts) Judged() int64 { return c.Fulfilled() + c[Waiting] + c.Harmed() }

// TestedMin is the share of the operations that must not be declined. Fewer show little of the
// systems behind the one that says no.
const TestedMin = 0.1

// Untested tells whether less than TestedMin was judged.
func (c Counts) Untested() bool { return c[Declined] > (1/TestedMin-1)*c.Judged() }
