package find

import (
	"fmt"
	"maps"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
)

// unfinished returns a Caveat if a run of the scenario ends before its story does. No steady load
// has the single surges and faults, the scripts or the loads that end, so nothing else would tell.
func unfinished(s experiments.Scenario, goals []Goal, o Options) caveat.List {
	passes := slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return ends(l, &s) || l.Open != nil && l.Open.Surges != nil })
	strikes := slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return isOnce(f, &s) })
	episodic := passes || strikes || slices.ContainsFunc(goals, func(g Goal) bool { return g.episodic(&s) })
	if len(s.Loads) == 0 || !episodic || o.stopped() != nil {
		return nil
	}
	judge.Follow(&s)
	w := s.Build(sim.Options{Seed: o.Seed, Interrupted: o.Interrupted})
	defer w.Engine.Close()
	if w.Engine.Run(s.Window.To) != nil { // the verdict rests on this very run, so this is an interruption
		return nil
	}
	ahead := judge.Look(w, 0)
	if w.Engine.Run(s.Window.End()) != nil {
		return nil
	}
	only := func(state, key string) caveat.List {
		return caveat.List{caveat.About(caveat.Unfinished, "measure."+key, sim.FormatDuration(s.Window.Length()), state)}
	}
	left := judge.BacklogOf(w, 0)
	if left.Undone() > 0.01 {
		return only(fmt.Sprintf("%.0f%% of the work is still queued in %s", 100*left.Undone(), judge.QuotedSystem(left.System)), "drain")
	} else if (passes || strikes) && endsFailing(w.Observe()) {
		return only("most requests still fail", "to")
	}
	for i, system := range s.Systems {
		if o := ahead.Outlooks[i]; o.Counting && o.Metered {
			return only(judge.QuotedSystem(system.Name)+" has not reached a steady state", "to")
		}
		atItsEnd := func(g Goal) bool {
			return g.Expression.Args["system"] == system.Name && g.Expression.Measure.Name == "oversold"
		}
		if stocked, ok := w.Systems[i].Instance.(judge.Stocked); ok && slices.ContainsFunc(goals, atItsEnd) && !soldOut(stocked) {
			return only(judge.QuotedSystem(system.Name)+" has not sold out", "to")
		}
	}
	return nil
}

// soldOut tells whether the stock of some key is used up, or nothing is sold from a stock at all.
func soldOut(system judge.Stocked) bool {
	stock, taken := system.Sales(0)
	return len(taken) == 0 || slices.Max(slices.Collect(maps.Values(taken))) >= stock
}

// endsFailing tells whether most of the last requests of some load have failed.
func endsFailing(seen *experiments.Observation) bool {
	const last = 20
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
