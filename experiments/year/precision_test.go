package year_test

import (
	"math"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/year"
	"nines/sim/tier"
)

// All downtimes of this study are below the 2.6 minutes that a curve resolves in any case.
const failovers = `
systems: {db: {kind: primary, replicas: 3, detector: {timeout: 1s}}}
load: {users: {calls: db, open: 20/s, users: 1, keys: uniform(100), patience: 200ms, deadline: 1s}}
faults: {wear: {crash: each(db), life: exponential(30d), repair: exponential(30m)}}
measure: {to: 60s}
study: {axes: {faults.wear.life: [exponential(30d), exponential(90d), exponential(1y)]}}
`

func sweptGroup(t *testing.T, points []experiments.Point, work int64) []year.Point {
	t.Helper()
	var scenarios []*experiments.Scenario
	for _, p := range points {
		scenarios = append(scenarios, p.Scenario)
	}
	all, err := year.Sweep(scenarios, year.Options{Seed: 1, Work: work}, false)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func ninesSpanned(p year.Point) float64 {
	const floor = 3e-7 * year.Minutes
	bad := p.Study.Result(0.95).BadMinutes
	return math.Log10(max(bad.High, floor) / max(bad.Low, floor))
}

// The work is so small that none goes into more precision than that.
func TestSmallDowntimesAreKnownToHalfANine(t *testing.T) {
	for i, p := range sweptGroup(t, pointsOf(t, failovers), 2*year.WorkPerSecond) {
		if ninesSpanned(p) > 0.5 || p.Imprecise != nil {
			t.Errorf("point %d spans %.2f nines; its imprecision is %+v", i, ninesSpanned(p), p.Imprecise)
		}
	}
}

// Without the long restarts, the estimate is half of the truth, and its interval still within half a nine.
func TestCheapTrialsMakeSmallDowntimesPrecise(t *testing.T) {
	points := pointsOf(t, `
systems:
  api: {kind: service}
  web: {kind: service, calls: {api: {timeout: 200ms, breaker: {preset: gobreaker, wait: 5s}}}}
load: {users: {calls: web, open: 20/s}}
faults: {wear: {crash: api, life: exponential(90d), repair: exponential(10s)}}
measure: {to: 60s}
`)
	// An outage ends with the first probe after the restart.
	const cycle, restart, crashes = 5.25, 10.0, 365.25 / 90
	want := crashes * cycle / (1 - math.Exp(-cycle/restart)) / 60
	if bad := sweptGroup(t, points, 8*year.WorkPerSecond)[0].Study.Result(0.95).BadMinutes; math.Abs(bad.Value-want) > 0.145*want {
		t.Errorf("got %v, want %.3g", bad, want)
	}
}

func TestAnImprecisePointNamesTheWorkThatHelps(t *testing.T) {
	tier.Middle(t)
	points := pointsOf(t, failovers, "load.users.open=100/s")
	var needs int64
	for i, p := range sweptGroup(t, points, year.WorkMin) {
		if isWide := ninesSpanned(p) > 0.5; isWide != (p.Imprecise != nil) {
			t.Errorf("point %d spans %.2f nines; its imprecision is %+v", i, ninesSpanned(p), p.Imprecise)
		} else if isWide {
			needs = max(needs, p.Imprecise.Needs)
		}
	}
	if needs == 0 {
		t.Fatal("no point asks for more work")
	}
	for i, p := range sweptGroup(t, points, needs) {
		if ninesSpanned(p) > 0.5 {
			t.Errorf("with a work of %d, point %d spans %.2f nines", needs, i, ninesSpanned(p))
		}
	}
}

// The pool may grow for hours, until it has all connections of the server.
func TestAPointThatNoBudgetHelpsNamesARemedy(t *testing.T) {
	p := sweptGroup(t, pointsOf(t, `
systems: {db: {kind: primary, replicas: 1, connections: 10}}
load: {users: {calls: db, open: 1/s, deadline: 5s, pool: {size: 10, idle: 8h}, query: 1s}, apps: {calls: db, open: 1/s}}
faults: {f: {slow: db, factor: 1.1, life: exponential(100d), repair: 1m}}
measure: {to: 60s}
`), year.WorkMin)[0]
	if got := p.Imprecise; got == nil || got.Needs != 0 || !strings.Contains(got.Remedy, "idle timeout") {
		t.Errorf("the point spans %.2f nines; its imprecision is %+v", ninesSpanned(p), got)
	}
}
