package experiments

import (
	"math/bits"
	"slices"
	"time"

	"nines/sim"
	"nines/workloads/history"
)

// Measure is a quantity that scenarios may report and expect things of.
type Measure struct {
	Name    string // yield
	Doc     string
	Args    []Arg
	Unit    Unit
	Example string
	// Synonyms may be written instead of Name. A measure that has such a name wins, unless it is
	// one of a kind and the first argument is no system.
	Synonyms []string
	// Clause says a value in a conclusion: "VALUE of the KIND of LOAD were answered in time
	// WHEN". Arguments stand in capitals. The clause of a Recovery must not claim that it has ended,
	// because its value can be a lower bound.
	Clause string
	// Label says what the values are, beside the axis of a figure: "KIND of LOAD answered
	// in time WHEN". Shares and times have their unit added.
	Label string
	// Title is a short form of Label that does not say which system, workload or period is measured:
	// "PERCENTILE latency of KIND". If it is empty, Label is used.
	Title string
	// Counts is the unit of a plain number, if the name does not say it: "MB/s", "writes".
	Counts string
	// Check returns what is wrong with the arguments in a scenario; nil:
	// nothing can be that their types do not say.
	Check func(s *Scenario, args Arguments) error
	// Evaluate computes the measure of one run, or of a part of it.
	// If a Computed scenario computes the measure, the run has no systems, and the result must be Missing.
	Evaluate func(o *Observation, args Arguments) Quantity
	// Values returns the values of single operations that the measure sums up,
	// for figures of their distribution; nil: it is no such measure.
	Values func(o *Observation, args Arguments) []time.Duration
	// Tasks returns the work behind the measure, for the figure "tasks"; nil: there is none.
	// Phases are the names of its sorts.
	Tasks  func(o *Observation, args Arguments) []Task
	Phases []string
	// Hauls returns the bytes behind the measure, for the figure "routes"; nil: there are none.
	Hauls func(o *Observation, args Arguments) []Haul
	// History returns the operations that a check judges, for the figure "history"; nil: it is no such check.
	// Checks with the same first argument return the same operations.
	History func(o *Observation, args Arguments) history.History
	// Contacts counts failures among the first requests of clients after a fault, for
	// a share that may depend on how often clients ask; nil: it does not.
	Contacts func(o *Observation, args Arguments) []Sample
	// Offered tells that it is over the operations that clients offered, which
	// Expression.DemandBiased asks.
	Offered bool
	// Histories tells that Evaluate reads histories, with Observation.Asked and Seen. They
	// take much memory, so that a run keeps them only for such measures.
	Histories bool
	// Compact tells that Evaluate reads histories only through the methods of Observation, so that
	// a run may pack them.
	Compact bool
	// ByKeys tells that it reads them with AskedByKeys or SeenByKeys alone, for Scenario.Memory.
	ByKeys bool
	// Gather prepares the measure for a run that keeps no operations, in which Evaluate finds
	// Observation.Gathered set. nil: the measure needs them, so that every run keeps them.
	Gather func(g *Gathering, args Arguments)
	// Summed stands for Values in such a run; nil: Values does not depend on operations.
	Summed func(o *Observation, args Arguments) *Sum
	// Traffic tells that Evaluate reads Observation.Traffic. Counting takes time, so a
	// run does it only for such measures.
	Traffic bool
	// Follow makes the Observation.Follower that Evaluate reads. It is nil, or returns nil, if none is needed.
	Follow func(*World) Follower

	// Meter is the name of the argument that says which of Observation.Meters Evaluate reads.
	Meter string
	// Whole tells that only a whole run has the measure: it can be followed
	// neither over time nor by batches.
	Whole bool
	// Progress tells of a judgement whose only argument is a system that it demands progress
	// after the last fault. A hunt applies it to every system of the kind, and gives a
	// world more time if the verdict is Undecided.
	Progress bool
	// Complete tells that a run without a value may be worse than all others, so that an
	// expectation is met only if every run has one.
	Complete bool
	// Once tells that a run has one length of time, so that a percentile is over the runs.
	// With a percentile, Evaluate returns a Recovery.
	Once bool
	// Lifetime tells of a Recovery that a run has one spell, for which something has worked. Without a
	// percentile, its value is the mean and not the median.
	Lifetime bool
	// Defers tells of a kind's measure that one of Registry.Measures with its name wins. So a
	// program keeps its own measure when a kind gains one of that name.
	Defers bool
}

// Arg is one argument of a measure, in order.
type Arg struct {
	Name     string
	Type     ArgType
	Optional bool   // may be left out: the next one that fits takes the text
	Default  string // what it is then; empty: see the measure's Doc
	Doc      string // what it means; empty: its type says it
}

// String names the argument as an error text would.
func (a Arg) String() string { return a.Name + ", " + a.Type.String() }

// ArgType is what an argument names.
type ArgType uint8

const (
	// ArgLoads is a load group, or several joined by "+".
	ArgLoads ArgType = iota
	// ArgSystem is a system.
	ArgSystem
	// ArgPart is a load or a system.
	ArgPart
	// ArgWhen is a part of the run: "before cut", "during cut", "after cut".
	ArgWhen
	// ArgPercentile is p50, p99, p99.9 and so on.
	ArgPercentile
	// ArgKind is "reads" or "writes", or an endpoint that a load asks for.
	ArgKind
	// ArgFault is a fault.
	ArgFault
	// ArgSpan is a length of time.
	ArgSpan
	// ArgCount is a whole number from 1.
	ArgCount
	// ArgEvent is an event that systems tell of themselves.
	ArgEvent
	// ArgText is anything else, judged by the measure's Check.
	ArgText
	// ArgEndpoint is an endpoint of a service.
	ArgEndpoint
	// ArgShare is a share above 0, such as 99.9%.
	ArgShare
)

// String says what the argument is, as an error text would.
func (t ArgType) String() string {
	return [...]string{
		"a workload, or several as in left+right", "a system", "a workload or a system", "a part of the run: before, during or after, followed by the name of a fault", "a percentile such as p99",
		"reads or writes", "a fault", "a length of time such as 1s", "a whole number such as 3", "an event of a system", "a text", "an endpoint", "a share such as 90%",
	}[t]
}

// Unit says how a quantity is printed and pooled.
type Unit uint8

const (
	// Share is a ratio of counts: pooled as a ratio of sums, printed in per cent.
	Share Unit = iota
	// Count is a number of things in a run: averaged.
	Count
	// Span is a length of time in nanoseconds: averaged.
	Span
	// PerOperation is a ratio of counts, printed as a plain number.
	PerOperation
	// Judgement is a verdict, not a number.
	Judgement
	// Chance is whether something happened in a run, 1 of 1 or 0 of 1: the share
	// of runs in which it did, with an interval for a proportion.
	Chance
	// Between is the mean time from one occurrence to the next: exposure in
	// nanoseconds over occurrences, pooled as a rate.
	Between
	// Recovery is how long something lasts, of which some may not have seen its
	// end: pooled by Kaplan and Meier's estimate.
	Recovery
	// Average is the mean of lengths of time in nanoseconds, over requests or other
	// things: pooled over all things of all runs, because the mean of the runs' means
	// would be another one.
	Average
)

// String names the unit as an error text would.
func (u Unit) String() string {
	return [...]string{
		"a share such as 99%", "a number", "a duration such as 20ms", "a number", "a pass/fail check",
		"a share such as 99%", "a duration such as 20h", "a duration such as 20ms", "a duration such as 20ms",
	}[u]
}

// Ratio tells whether quantities of this unit are quotients of counts.
func (u Unit) Ratio() bool { return u == Share || u == PerOperation }

// Quotient tells whether runs are pooled by their numerators and denominators,
// which must then be kept beside the value.
func (u Unit) Quotient() bool { return u.Ratio() || u == Between }

// Weighted tells whether runs count by their denominators when they are pooled.
func (u Unit) Weighted() bool { return u.Ratio() || u == Average }

// Time tells whether the base unit of the values is the nanosecond.
func (u Unit) Time() bool { return u == Span || u == Between || u == Recovery || u == Average }

// OfRuns tells whether the values of runs are shares of these: so many of them
// had something.
func (u Unit) OfRuns() bool { return u == Judgement || u == Chance }

// Repeats tells whether all that runs with the same value say is that value.
// How often something happens, or how long it lasts, has an interval even then.
func (u Unit) Repeats() bool { return u != Chance && u != Between && u != Recovery }

// Percent tells whether values are shares of one, printed in per cent.
func (u Unit) Percent() bool { return u == Share || u.OfRuns() }

// Obstacle is a code for what kept a run from deciding a measure. Results folders store it.
type Obstacle string

// Quantity is the value of a measure in one run, in integers, so that it is
// the same on every machine.
type Quantity struct {
	Unit    Unit
	Num     int64 // the count, the span in nanoseconds, or the numerator
	Den     int64 // denominator of a ratio; 0 means that nothing was offered: undefined. Of an Average, how many things it is over
	Missing bool  // there is none in this run

	// Unknown is set with Missing if there is a value that the run could not see. Otherwise the
	// measure does not apply to the run.
	Unknown bool
	// Open is how many of a Share's Den still wait for their outcome. They are not in Num.
	Open int64
	// Obstacle is why the value is Unknown or the verdict Undecided, if that changes the advice.
	// With the verdict Holds, it is why the check has tested less than it seems.
	Obstacle Obstacle

	Spells []Spell // of a Recovery: all that there were in this run

	Verdict Verdict         // of a Judgement
	Reason  string          // why it is violated, in a sentence
	Witness history.History // the operations that show it
	Story   []Moment        // how it came about, where no operations can show that; results do not keep it
}

// Moment is something that happened in a run.
type Moment struct {
	At   sim.Time
	Text string // a sentence without its full stop
}

// Spell is something that lasted for a while.
type Spell struct {
	Length time.Duration
	Ended  bool // false: the run was over before it was, so that it lasts longer
}

// Verdict is the answer of a check about one run.
type Verdict uint8

const (
	// Undecided means that the budget was used up.
	Undecided Verdict = iota
	// Holds means that no violation was found in this run.
	Holds
	// Violated means that a witness was found.
	Violated
)

// Duration returns a Span as a time.Duration.
func (q Quantity) Duration() time.Duration { return time.Duration(q.Num) }

// Defined tells whether the run has a value of the measure at all: the yield
// of a load that offered nothing is not 0 and not 1, and no percentile of no
// latencies exists. A time in which nothing happened is a value: it bounds how
// often that does.
func (q Quantity) Defined() bool {
	switch {
	case q.Unit.Ratio():
		return q.Den != 0
	case q.Unit == Between:
		return q.Num > 0
	case q.Unit == Recovery:
		return len(q.Spells) > 0
	}
	return !q.Missing
}

// Parts returns the numerator and the denominator by which runs are pooled.
func (q Quantity) Parts() (num, den float64) {
	num, den = float64(q.Num), float64(q.Den)
	if q.Unit == Average {
		num *= den
	}
	return num, den
}

// Equal tells whether two quantities have the same value.
func (q Quantity) Equal(other Quantity) bool {
	if !q.Defined() || !other.Defined() {
		return q.Defined() == other.Defined()
	}
	if q.Unit.Ratio() {
		return equalProducts(q.Num, other.Den, other.Num, q.Den)
	}
	return q.Num == other.Num && (q.Den == other.Den || q.Unit == Average) && q.Verdict == other.Verdict && slices.Equal(q.Spells, other.Spells)
}

// equalProducts tells whether a·b = c·d, exactly: an int64 does not hold the
// products of two counts.
func equalProducts(a, b, c, d int64) bool {
	high, low := bits.Mul64(magnitude(a), magnitude(b))
	otherHigh, otherLow := bits.Mul64(magnitude(c), magnitude(d))
	sameSign := (a < 0) != (b < 0) == ((c < 0) != (d < 0))
	return high == otherHigh && low == otherLow && (sameSign || high|low == 0)
}

// magnitude returns the absolute value, that of the least int64 too.
func magnitude(x int64) uint64 {
	if x < 0 {
		return -uint64(x)
	}
	return uint64(x)
}
