package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/hazard"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
)

// A pool behind DNS can stay with a former primary, where its writes fail until somebody restarts it.

// noteNoRecovery ends a phase whose requests go on failing after all faults. That is a collapse, unless
// connections have stayed with a former primary or are half-open. A restart is sure to cure these, so they
// are charged until the rescue. The scenario names nobody who comes, so they may also last all year.
func (p *phase) noteNoRecovery() {
	pool, caller := experiments.FirstStale(p.world.Pools()), p.halfOpenCaller()
	switch {
	case pool.From != "":
		p.out.Differences = p.out.Differences.With(caveat.About(caveat.StalePool, pool.From, pool.To))
		p.chargeUntilRestart(pool.From, ledger.WhyStalePool)
	case caller != "":
		p.chargeUntilRestart(caller, ledger.WhyHalfOpen)
	default:
		p.out.Collapsed = p.seen.Since
	}
}

func (p *phase) chargeUntilRestart(caller string, why ledger.Cause) {
	share := p.seen.Latest.Share()
	// The failures may have begun long after the repair, as with a late failback.
	counted := min(float64(share*p.worth(p.seen.Since)), max(0, p.harm().Seconds))
	p.book(ledger.Charge{At: p.elapsed(), For: max(0, p.stage.Rescue-p.seen.Since), Basis: ledger.Computed, Harm: ledger.Harm{
		Seconds: float64(share*p.worth(p.stage.Rescue)) - counted,
		Doubt:   ledger.Doubt{More: seconds, Why: why, Wants: ledger.Never},
	}})
	p.out.Differences = p.out.Differences.With(caveat.About(caveat.AssumedRestart, caller, sim.FormatDuration(p.stage.Rescue)))
}

// readPools returns the state of the connections that can stay with a former primary.
func (w *watch) readPools() steady.Pools {
	pools := w.world.Pools()
	stale := experiments.FirstStale(pools)
	return steady.Pools{
		RefuseWrites: stale.From != "" && (stale.Writes || hazard.MayWrite(w.stage.staged)),
		MayGoStale: slices.ContainsFunc(pools, func(pool experiments.Pool) bool {
			return hazard.MayStrandWrites(w.stage.staged, pool) && w.world.Settled(w.changed, pool.Use.To) > w.now()
		}),
	}
}

// halfOpenCaller returns a system that has a call on a half-open connection, or "".
func (w *watch) halfOpenCaller() string {
	for _, caller := range w.world.Cluster.HalfOpen() {
		for _, built := range w.world.Systems {
			if slices.Contains(built.Instance.Members(), caller) {
				return built.Name
			}
		}
	}
	return ""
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
