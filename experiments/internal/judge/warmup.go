package judge

import (
	"math"
	"slices"

	"nines/experiments"
)

// WarmUp holds the limits of a warm-up: for how many events since its start it waits for each sort of
// change. A limit of 0 means that the change is not awaited. Commands differ in these limits, because
// some repeat the warm-up in every run and others pay for it once.
//
// A system that adapts has no limit here. A caller that stops waiting for it has no steady state.
type WarmUp struct {
	Silent uint64 // a system cannot tell when it has settled
	Ageing uint64 // cached values are younger than in the long run
	Timers uint64 // timers run
	Cold   uint64 // a cache fills

	// Presettled names the systems whose adapting the caller has accounted for in another way.
	Presettled []string
}

// Limits of a [WarmUp], in events.
const (
	Unlimited = math.MaxUint64

	// CacheEventsMax is what a warm-up that every run repeats may spend on caches. A large cache takes
	// hours, so it cannot always be awaited. The value is a heuristic.
	CacheEventsMax = 250_000
)

// Await returns what a warm-up must still wait for after it has spent some events, or the zero value if
// it is over. The least predictable change comes first, so a result with an Until means that only time
// has to pass until then.
//
// An expiry is never awaited. It matters only if it uncovers a fault, which the caller must judge.
func (w WarmUp) Await(p Prospect, spent uint64) Pending {
	silent, timers, cold := p.Pending(Silent), p.Pending(Reacting), p.Pending(Warming)
	awaits := func(change Pending, limit uint64) bool { return change.Cause != Settled && spent < limit }
	adapting := slices.IndexFunc(p.adapting, func(system string) bool { return !slices.Contains(w.Presettled, system) })
	switch {
	case awaits(silent, w.Silent):
		return silent
	case adapting >= 0:
		return Pending{Cause: Counting, System: p.adapting[adapting]}
	case awaits(p.ageing, w.Ageing):
		return p.ageing
	case awaits(timers, w.Timers):
		return timers
	case awaits(cold, w.Cold):
		return cold
	}
	return Pending{}
}

// noteCounting tells apart the two ways in which further requests can change a system. A cache, which is
// known by its timers that run in step, only ages. Anything else adapts, and may behave quite differently
// afterwards: an autoscaler leaves one machine of three, or a rate limit runs out of tokens.
func (p *Prospect) noteCounting(system string, o experiments.Outlook) {
	onlyAges := o.InStep > 0 && !o.Metered
	switch {
	case o.Counting && onlyAges:
		p.ageing = Pending{Cause: Counting, System: system}
	case o.Counting:
		p.adapting = append(p.adapting, system)
	}
}
