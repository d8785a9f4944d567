package trial

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/check"
	"nines/workloads/history"
	"nines/workloads/measure"
)

// Whether a read is stale depends on the last write of its key. So stale reads follow a change
// only as fast as the keys are written again, however steady the answers look. With many keys, that
// is too slow for any test of a trend. A renewal counts these keys instead.

// renewal is how far writes have replaced the data from before a change, as a window of reads shows it.
type renewal struct {
	watched time.Duration // from the change to the middle of the window
	writes  float64       // that were acknowledged since the change

	reads   float64 // answered or not
	renewed float64 // those whose key has had one of these writes
	stale   float64

	// Of the stale reads:
	leftover float64 // have missed a write from before the change
	stuck    float64 // the same, although their key is renewed
	old      float64 // are so old that the time watched may have limited their age
	ageing   float64 // may still pass the age that a rule allows
}

// isOfStaleness tells whether a measure is about the age of what reads return.
func isOfStaleness(e experiments.Expression) bool {
	return e.Measure.Histories && e.Args["load"] != "" && slices.Contains([]string{"stale", "staleness", "versions-behind"}, e.Measure.Name)
}

// renewalOf examines the reads that a rule is about.
func renewalOf(x experiments.Expectation, o *experiments.Observation, change sim.Time, in measure.Window) renewal {
	r := renewal{watched: max(1, (in.From + (in.To-in.From)/2).Sub(change))}
	loads := x.Expression.Args.Loads()
	meant := func(op *history.Op) bool {
		return op.Verb == ask.Read && op.Invoke >= in.From && op.Invoke < in.To && slices.Contains(loads, op.Group)
	}
	var counted []string
	for _, load := range loads {
		if store := o.Scenario.Store(o.Scenario.Load(load).Calls); !slices.Contains(counted, store) {
			counted = append(counted, o.Scenario.Joined(store)...)
			r.count(o.Seen(store), change, meant)
		}
	}
	if limitsAge := x.Expression.Unit() == experiments.Span; limitsAge && float64(r.watched) < agesWatched*x.Value && r.old > 0 {
		r.ageing = r.stale
	}
	return r
}

// agesWatched is how many times an age must have gone by before reads of that age have their lasting share.
const agesWatched = 3

// count adds the history of one store.
func (r *renewal) count(h history.History, change sim.Time, meant func(*history.Op) bool) {
	written := make(map[uint64]sim.Time) // by key, the first time
	for i := range h {
		if op := &h[i]; op.Verb != ask.Read && op.Outcome == ask.OK && op.Invoke >= change {
			r.writes++
			if at, known := written[op.Key]; !known || op.Return < at {
				written[op.Key] = op.Return
			}
		}
	}
	isRenewed := func(read *history.Op) bool {
		at, known := written[read.Key]
		return known && at < read.Invoke
	}
	for i := range h {
		if op := &h[i]; meant(op) {
			r.reads++
			r.renewed += oneIf(isRenewed(op))
		}
	}
	for _, age := range check.MeasureStaleness(h).Reads {
		if age.Versions > 0 && meant(age.Read) {
			leftover := age.Age > age.Read.Invoke.Sub(change)
			r.stale++
			r.leftover += oneIf(leftover)
			r.stuck += oneIf(leftover && isRenewed(age.Read))
			r.old += oneIf(agesWatched*age.Age > r.watched)
		}
	}
}

// tellingReads is how many reads show a share at all.
const tellingReads = 100

// unrenewed returns the share of the reads whose key still has a value from before the change.
func (r renewal) unrenewed() float64 { return 1 - r.renewed/max(1, r.reads) }

// complete tells whether further writes would change nothing.
func (r renewal) complete() bool {
	const negligible = 0.005 // far below the sampling error of a window
	return r.ageing == 0 && (r.writes == 0 || r.reads >= tellingReads && r.unrenewed() <= negligible)
}

// healed tells whether reads show no trace of the time before the change.
func (r renewal) healed() bool { return r.leftover == 0 && r.reads >= tellingReads }

// growth bounds the share of the reads whose keys are renewed in so many further seconds. Hot keys
// come first, so the renewal only slows down.
func (r renewal) growth(seconds float64) float64 {
	return min(r.unrenewed(), atMost(r.renewed)/max(1, r.reads)*(1+seconds/r.watched.Seconds()))
}

// turnover returns about for how many seconds a key that is not renewed yet stays so.
func (r renewal) turnover() float64 {
	const margin = 2 // for keys that are colder than the renewed ones
	turns := -dist.Log(1 - max(1, r.renewed)/(r.reads+2))
	return margin * r.watched.Seconds() / min(1, turns)
}

// atMost is about the upper 95% confidence limit of a Poisson count.
func atMost(count float64) float64 { return count + float64(2*math.Sqrt(count)) + 3 }
