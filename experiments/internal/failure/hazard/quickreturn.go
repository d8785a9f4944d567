package hazard

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/sim"
	"nines/sim/dist"
)

// QuickReturn is the hazard that a former primary is back while its name is out of date. A pool behind DNS
// then reconnects to it for good, and its writes fail. Trials seldom draw so short a repair.
//
// It assumes that this happens whenever the repair is shorter than the store's reaction, and that
// nobody restarts the pool in the rest of the year, which is half of it on average.
type QuickReturn struct {
	stores  []staleStore
	repairs sim.Key // draws them
}

// staleStore is a replicated one whose pools would not follow a failover.
type staleStore struct {
	name  string
	stale time.Duration // until its name is up to date
}

// MayWrite tells whether some load may write.
func MayWrite(s *experiments.Scenario) bool {
	writes := func(l experiments.Load) bool { return l.Reads < 1 || l.Asks != nil || l.Script != nil }
	return slices.ContainsFunc(s.Loads, writes)
}

// MayStrandWrites tells whether a failover could leave a pool stale that carries writes.
func MayStrandWrites(s *experiments.Scenario, pool experiments.Pool) bool {
	return pool.Sticky && (pool.Writes || MayWrite(s))
}

func surveyQuickReturn(w *experiments.World) QuickReturn {
	h, now := QuickReturn{repairs: w.Engine.Key("year.repairs", sim.NoEntity)}, w.Engine.Now()
	for _, pool := range w.Pools() {
		store := pool.Use.To
		if MayStrandWrites(w.Scenario, pool) && len(w.System(store).Members()) > 1 {
			h.stores = append(h.stores, staleStore{store, w.Settled(now, store).Sub(now)})
		}
	}
	return h
}

// Under implements Hazard.
func (h QuickReturn) Under(r Rates) Bound {
	chances := make(map[string]float64) // by risk
	for _, risk := range r.Risks {
		chances[risk.Name] = h.chance(r, risk)
	}
	return func(t Trial) []ledger.Charge {
		if len(t.Incidents) != 1 { // the modes of single incidents count all repairs
			return nil
		}
		return []ledger.Charge{forGood(chances[t.Incidents[0].Risk.Name]*modes.Year/2, ledger.WhyStalePool)}
	}
}

// chance returns that of so short a repair.
func (h QuickReturn) chance(r Rates, risk *modes.Risk) float64 {
	const repairs = 100_000 // are drawn; a chance that these miss adds a few minutes to an incident
	// Each trial has the repair that does not vary.
	varies, unseats := risk.Mend != nil && dist.Deviation(risk.Mend) > 0, risk.Kind.Downs || risk.Kind.Groups
	var longest time.Duration
	for _, store := range h.stores {
		if varies && unseats && r.mayHit(risk.Target.Groups, []string{store.name}) {
			longest = max(longest, store.stale)
		}
	}
	if longest == 0 {
		return 0
	}
	var short float64
	draws := h.repairs.At(0, 0)
	for range repairs {
		if dist.Delay(risk.Mend, &draws) < longest {
			short++
		}
	}
	return short / repairs
}
