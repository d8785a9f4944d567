package hazard

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/scenarios/circles"
	"nines/nodes"
	"nines/sim/dist"
)

// HalfOpen is the hazard that hung calls bring a machine near its capacity. A call without a time limit or
// keep-alive hangs for ever if its machine vanishes while it waits for the answer. It keeps its thread and its
// connection. The instant of a crash decides how many do, so trials can be lucky, and over a year the leaks of
// all crashes add up.
//
// It assumes that no caller restarts, and that the strikes and the calls under way are Poisson.
type HalfOpen struct {
	callers      []unguarded        // on average
	utilisations map[string]float64 // by system
}

// unguarded is what such calls put at stake in one system, for each of its machines.
type unguarded struct {
	system  string
	limit   float64 // of the scarcest level that they hold
	calls   float64 // that would hang
	seconds float64 // the integral of calls over time
}

// unguardedIn returns the systems whose calls can hold a level for ever.
func unguardedIn(w *experiments.World, deadline time.Duration) (all []unguarded) {
	for _, built := range w.Systems {
		var limits []int64
		for _, l := range w.Levels(built.Name, w.Engine.Now(), deadline) {
			if l.Holds == experiments.Endless {
				limits = append(limits, l.Limit)
			}
		}
		if limits == nil {
			continue
		}
		members := built.Instance.Members()
		calls, total := w.Cluster.Unguarded(members)
		machines := float64(max(1, len(members)))
		all = append(all, unguarded{built.Name, float64(slices.Min(limits)) / machines, float64(calls) / machines, total.Seconds() / machines})
	}
	return all
}

// HalfOpenStake returns the largest share of a system's threads or connections that a crash would now
// leave hanging. possible is false if no system has calls that can hold these for ever.
func HalfOpenStake(w *experiments.World, deadline time.Duration) (share float64, possible bool) {
	all := unguardedIn(w, deadline)
	for _, u := range all {
		share = max(share, u.calls/u.limit)
	}
	return share, all != nil
}

// surveyHalfOpen takes the calls at both ends of some time.
func surveyHalfOpen(before, after []unguarded, length time.Duration, utilisations map[string]float64) HalfOpen {
	for i := range after {
		u := &after[i]
		if k := slices.IndexFunc(before, func(b unguarded) bool { return b.system == u.system }); k >= 0 {
			u.seconds = max(0, u.seconds-before[k].seconds)
		}
		u.calls = u.seconds / max(time.Nanosecond, length).Seconds()
	}
	return HalfOpen{after, utilisations}
}

// Under implements Hazard.
func (h HalfOpen) Under(r Rates) Bound {
	var chance float64
	for _, u := range h.callers {
		callees, utilisation := r.Scenario.System(u.system).Uses(), h.utilisations[u.system]
		for _, callee := range callees { // a pool is a level of the system that it leads to
			utilisation = max(utilisation, h.utilisations[callee])
		}
		awaited := circles.Order(callees, func(name string) []string { return r.Scenario.System(name).Uses() })
		var strikes float64 // a year, for one machine
		for _, risk := range r.Risks {
			if r.maySilence(risk, awaited) {
				strikes += risk.PerYear / float64(risk.Sources)
			}
		}
		room := max(1, math.Ceil(u.limit*(steady.NearCapacity-utilisation)))
		chance += chanceToLeak(room, strikes, u.calls)
	}
	return shareOfYear(chance, ledger.WhyHalfOpen)
}

// Foresees tells whether the bound covers the requests that are stuck in a system: all hang on
// half-open connections, and no more of them than the time without faults has led it to expect.
func (h HalfOpen) Foresees(w *experiments.World, system string, stuck int64) bool {
	const deviations, few = 4, 2 // by which a Poisson count may exceed its mean
	i := slices.IndexFunc(h.callers, func(u unguarded) bool { return u.system == system && u.calls > 0 })
	if i < 0 || stuck > int64(len(w.Cluster.HalfOpen())) {
		return false
	}
	mean := float64(h.callers[i].calls * float64(len(w.System(system).Members())))
	return float64(stuck) <= mean+float64(deviations*math.Sqrt(mean))+few
}

// maySilence tells whether a risk can make a machine of some systems vanish without a reset.
func (in Rates) maySilence(r *modes.Risk, systems []string) bool {
	if r.Kind.Downs && r.Kind.Machinewide {
		return in.mayHit(r.Target.Groups, systems)
	}
	// After a shorter cut the server still sends its answer.
	isShort := r.Mend != nil && dist.Deviation(r.Mend) == 0 && r.Mend.Mean() < float64(nodes.RetransmitLimit)
	return (r.Kind.Groups || r.Kind.Path) && !isShort
}

// chanceToLeak bounds the chance that a year leaves at least so many calls hanging. The number of
// strikes and the calls that each leaves are Poisson. This is Markov's inequality for z^leaks - 1.
func chanceToLeak(room, strikes, calls float64) float64 {
	const (
		leastLog, largestLog = 1e-3, 30 // of z
		step                 = 1.2
		exponentMax          = 500 // keeps the powers finite
	)
	power := func(exponent float64) float64 { return dist.Exp(min(exponent, exponentMax)) - 1 }
	chance := 1.0
	for logZ := leastLog; logZ < largestLog; logZ *= step {
		ofOneStrike := power(calls * power(logZ))
		chance = min(chance, power(strikes*ofOneStrike)/power(room*logZ))
	}
	if chance < negligibleChance {
		return 0
	}
	return chance
}
