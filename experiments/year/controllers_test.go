package year_test

import (
	"math"
	"slices"
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

// Each zone fails 12 times a year. After the first outage all pods are in one zone, so half of
// the outages take them all, for 6 minutes. A daily release spreads them again.
func TestPodsStayWhereAZoneDroveThem(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	const zones = `
sites: {a: 0, b: 0}
systems: {web: {kind: service, machines: 2, deploy: {start: 20s, readiness: 5s, pre-stop: 5s}}}
load: {users: {calls: web, open: 2/s}}
faults: {zone: {crash: a, life: exponential(30d), repair: 30m}, other: {crash: b, life: exponential(30d), repair: 30m}}
measure: {to: 1m}
`
	bad := func(settings ...string) year.Estimate {
		s, err := year.New(scenario(t, zones, settings...), year.Options{Seed: 1, Work: year.WorkMin})
		if err != nil {
			t.Fatal(err)
		}
		return s.Result(0.95).BadMinutes
	}
	if drifted := bad(); drifted.Low > 74 || drifted.High < 74 {
		t.Errorf("%+v bad minutes, want about 74", drifted)
	}
	if spread := bad("faults.daily={release: web, every: 1d, for: 5m}"); math.Abs(spread.Value-12) > 10 {
		t.Errorf("with releases %+v bad minutes, want about 12", spread)
	}
}

// The bucket is empty after 28 hours, and then a tenth of the requests fails for ever.
func TestAQuotaThatWasNeverReachedLeavesTheGoalUndecided(t *testing.T) {
	t.Parallel()
	s, err := year.New(scenario(t, `
systems: {api: {kind: service, rate-limit: {rate: 9/s, burst: 100000}}}
load: {users: {calls: api, open: 10/s}}
faults: {out: {crash: api, every: 1y, for: 1m}}
measure: {to: 1m}`), year.Options{Seed: 1, Goal: 0.999, Work: year.WorkMin})
	if err != nil {
		t.Fatal(err)
	}
	if r := s.Result(0.95); r.Met || r.BadMinutes.High < year.Minutes/10 {
		t.Errorf("met is %t, with %+v bad minutes", r.Met, r.BadMinutes)
	}
}

// A canary runs for ten minutes. Its analysis needs the real load only if some requests count against it.
func TestOnlyAFlawedCanaryNeedsTheRealLoad(t *testing.T) {
	tier.Middle(t)
	const canary = `
systems: {web: {kind: service, machines: 3, service: 1ms, deploy: {start: 5s, readiness: 5s, pre-stop: 5s, canary: 10m, rollback: {errors: 50%}}}}
load: {users: {calls: web, open: 50/s, retry: 5}}
faults: {release: {release: web, every: 7d, for: 9m}}
measure: {to: 1m}`
	for settings, thins := range map[string]bool{"": true, "faults.release.errors=5%": false} {
		r := judged(t, year.Options{Work: year.WorkMin / 2}, canary, settings)
		i := slices.IndexFunc(r.Risks, func(risk year.Risk) bool { return risk.Name == "release" })
		if minutes := r.Skipped / float64(r.Risks[i].Episodes); minutes > 5 != thins {
			t.Errorf("with %q, a trial skips %.1f minutes", settings, minutes)
		}
	}
}

// More requests fail after a stall than before it, but only because the rollout has gone on.
func TestABadReleaseIsNoCollapse(t *testing.T) {
	tier.Middle(t)
	r := judged(t, year.Options{Goal: 0.999, Work: year.WorkMin / 2}, `
systems: {web: {kind: service, machines: 4, service: 1ms, deploy: {start: 10s, readiness: 2s, pre-stop: 2s}}}
load: {users: {calls: web, open: 50/s, deadline: 3s}}
faults: {bad: {release: web, errors: 50%, every: 30d, for: 30m}}
measure: {to: 1m}`, "")
	if m := r.Modes[0]; m.Name != "bad" || m.Stalled == nil || m.Collapses != "" {
		t.Errorf("%+v", m)
	}
}
