package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
	"nines/sim/dist"
)

// A pool behind DNS can stay with a former primary, where its writes fail until somebody restarts it.

// noteNoRecovery ends a phase whose requests go on failing after all faults. That is a collapse, unless
// connections have stayed with a former primary or are half-open. A restart is sure to cure these, so they
// are charged until the rescue. The scenario names nobody who comes, so they may also last all year.
func (p *phase) noteNoRecovery() {
	switch pool, caller := experiments.FirstStale(p.world.Pools()), p.halfOpenCaller(); {
	case pool.From != "":
		p.out.Differences = p.out.Differences.With(caveat.About(caveat.StalePool, pool.From, pool.To))
		p.chargeUntilRestart(pool.From, stalePoolWhy)
	case caller != "":
		p.chargeUntilRestart(caller, halfOpenWhy)
	default:
		p.out.Collapsed = p.since
	}
}

func (p *phase) chargeUntilRestart(caller string, why Cause) {
	share := p.latest.share()
	// The failures may have begun long after the repair, as with a late failback.
	counted := min(float64(share*p.worth(p.since)), max(0, p.out.Yield.Seconds))
	p.out.Yield.Seconds += float64(share*p.worth(p.stage.Rescue)) - counted
	p.out.Yield.Add(Doubt{More: seconds, Why: why, Wants: Never})
	p.out.Differences = p.out.Differences.With(caveat.About(caveat.AssumedRestart, caller, sim.FormatDuration(p.stage.Rescue)))
}

// hidesFailedWrites tells whether a stale pool refuses writes, which may be too rare for a window to show them.
func (p *phase) hidesFailedWrites() bool {
	pool := experiments.FirstStale(p.world.Pools())
	return pool.From != "" && (pool.Writes || p.stage.mayWrite())
}

// mayLeavePoolStale tells whether the lead of a store may still move away from a pool that would not follow.
func (p *phase) mayLeavePoolStale() bool {
	return slices.ContainsFunc(p.world.Pools(), func(pool experiments.Pool) bool {
		return p.stage.mayStrandWrites(pool) && p.world.Settled(p.changed, pool.Use.To) > p.now()
	})
}

// mayStrandWrites tells whether a failover could leave a pool stale that carries writes.
func (s *Stage) mayStrandWrites(pool experiments.Pool) bool {
	return pool.Sticky && (pool.Writes || s.mayWrite())
}

func (s *Stage) mayWrite() bool {
	writes := func(l experiments.Load) bool { return l.Reads < 1 || l.Asks != nil || l.Script != nil }
	return slices.ContainsFunc(s.staged.Loads, writes)
}

// quickReturns returns, by risk, the chance that a former primary is back while its name is out of date,
// so that a pool reconnects to it for good. Trials seldom draw so short a repair.
func (w *watch) quickReturns() map[string]float64 {
	const repairs = 100_000 // are drawn; a chance that these miss adds a few minutes to an incident
	s, chances := w.stage, make(map[string]float64)
	for _, pool := range w.world.Pools() {
		if !s.mayStrandWrites(pool) || len(w.world.System(pool.Use.To).Members()) < 2 {
			continue
		}
		stale := w.world.Settled(w.now(), pool.Use.To).Sub(w.now())
		for _, r := range s.Risks {
			varies, unseats := r.Mend != nil && dist.Deviation(r.Mend) > 0, r.Kind.Downs || r.Kind.Groups
			if chances[r.Name] > 0 || !varies || !unseats || !s.mayHit(r.Target.Groups, []string{pool.Use.To}) {
				continue
			}
			draws := w.world.Engine.Key("year.repairs", sim.NoEntity).At(0, 0)
			for range repairs {
				if dist.Delay(r.Mend, &draws) < stale {
					chances[r.Name] += 1.0 / repairs
				}
			}
		}
	}
	return chances
}

// doubtQuickReturn allows for that in a trial of one incident. On average, half of the year is left.
func (s *Stage) doubtQuickReturn(t *Trial) {
	if chance := s.quickReturns[t.Incidents[0].Risk.Name]; chance > 0 && len(t.Incidents) == 1 {
		t.Yield.Add(Doubt{More: chance * seconds / 2, Why: stalePoolWhy, Wants: Never})
	}
}

// renewPools lets all pools forget their connections. Call it in an event.
func (w *watch) renewPools() {
	for _, pool := range w.world.Pools() {
		pool.Renew()
	}
}

// ageConnections follows skipped time, because their age at a failback decides how long they stay stale.
func (w *watch) ageConnections(skipped time.Duration) {
	for _, pool := range w.world.Pools() {
		if pool.Pinned && pool.MaxAge > 0 {
			w.during(func() { pool.Age(skipped) })
		}
	}
}
