package find

import (
	"fmt"
	"maps"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
)

// unfinished repeats the first run of s, and returns a caveat if it ends too early to show the
// outcome: work is still queued, most requests still fail, or a quota, autoscaler or stock is still
// changing. The steady-state check cannot catch this, because it excludes one-off surges and
// faults, scripts, and workloads that end.
func unfinished(s experiments.Scenario, goals []Goal, o Options) caveat.List {
	transientLoad := slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return endsEarly(l, &s) || l.Open != nil && l.Open.Surges != nil })
	oneOffFault := slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return isOneOff(f, &s) })
	transient := transientLoad || oneOffFault
	lengthMatters := transient || slices.ContainsFunc(goals, func(g Goal) bool { return g.dependsOnRun(&s) })
	needsCheck := len(s.Loads) > 0 && lengthMatters
	if !needsCheck || o.stopped() != nil {
		return nil
	}
	fates.Follow(&s) // track asynchronous work, to measure the backlog
	w := s.Build(sim.Options{Seed: o.Seed, Interrupted: o.Interrupted})
	defer w.Engine.Close()
	if w.Engine.Run(s.Window.To) != nil { // the same run succeeded before, so this is an interruption
		return nil
	}
	ahead := judge.Look(w, sim.Start)        // each system's forecast (Outlook) of what can still change
	if w.Engine.Run(s.Window.End()) != nil { // includes the drain: extra time for requests to finish
		return nil
	}
	endedWith := func(state, key string) caveat.List { // key: the setting under measure to increase
		return caveat.List{caveat.About(caveat.Unfinished, "measure."+key, sim.FormatDuration(s.Window.Length()), state)}
	}
	left := judge.BacklogOf(w, sim.Start)
	if left.Undone() > inFlightMax { // a larger share is unfinished than in a healthy run
		return endedWith(fmt.Sprintf("%.0f%% of the work is still queued in %s", 100*left.Undone(), judge.QuotedSystem(left.System)), "drain")
	}
	if transient && endsFailing(w.Observe()) {
		return endedWith("most requests still fail", "to")
	}
	for i, system := range s.Systems {
		if o := ahead.Outlooks[i]; o.Counting && o.Metered { // an autoscaler or rate limit is still reacting to requests
			return endedWith(judge.QuotedSystem(system.Name)+" has not reached a steady state", "to")
		}
		isOversold := func(g Goal) bool {
			return g.Expression.Args["system"] == system.Name && g.Expression.Measure.Name == "oversold"
		}
		// Overselling can happen only when the stock runs out.
		stocked, hasStock := w.Systems[i].Instance.(contract.Stocked)
		mustSellOut := hasStock && slices.ContainsFunc(goals, isOversold)
		if mustSellOut && !soldOut(stocked) {
			return endedWith(judge.QuotedSystem(system.Name)+" has not sold out", "to")
		}
	}
	return nil
}

// soldOut tells whether the stock of some key is used up, or nothing is sold from a stock at all.
func soldOut(system contract.Stocked) bool {
	stock, taken := system.Sales(sim.Start)
	return len(taken) == 0 || slices.Max(slices.Collect(maps.Values(taken))) >= stock
}

// endsFailing reports whether more than half of the last requests of some workload failed.
func endsFailing(seen *experiments.Observation) bool {
	const last = 20 // heuristic: enough that a few random errors are no majority
	for _, l := range seen.Loads {
		failed := 0
		for _, e := range l.Operations[max(0, len(l.Operations)-last):] {
			if !e.Succeeded() {
				failed++
			}
		}
		if failed > last/2 {
			return true
		}
	}
	return false
}
