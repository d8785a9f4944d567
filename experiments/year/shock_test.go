package year_test

import (
	"math"
	"testing"

	"gonum.org/v1/gonum/stat/distuv"

	"nines/experiments/year"
	"nines/sim/tier"
)

// noMajorityUnderShocks returns the share of the time without a majority of some replicas. Each is down by
// itself for a share wear of the time, and a Poisson number of shocks with the mean inForce hits it.
func noMajorityUnderShocks(replicas, wear, inForce, hits float64) (share float64) {
	for shocks := 0.0; shocks < 50; shocks++ {
		down := 1 - (1-wear)*math.Pow(1-hits, shocks)
		share += distuv.Poisson{Lambda: inForce}.Prob(shocks) * distuv.Binomial{N: replicas, P: down}.Survival(replicas/2)
	}
	return share
}

func TestShocksAgainstExactAnswers(t *testing.T) {
	tier.Middle(t)
	const (
		load  = "load: {users: {calls: db, open: 5/s, users: 5, keys: uniform(5)}}\nmeasure: {to: 1m}\n"
		three = "systems: {db: {kind: register, replicas: 3}}\n"
		five  = "systems: {db: {kind: register, replicas: 5}}\n"
		hour  = 1 / (24 * 365.25)
	)
	twoOfThree := func(p float64) float64 { return 3*p*p - 2*p*p*p }
	for name, c := range map[string]struct {
		text string
		down float64 // the share of the time
	}{
		"most of a fleet at once": {five + `faults:
  wear: {crash: each(db), life: exponential(29.7d), repair: exponential(2.28h)}
  shock: {crash: db, hits: 81%, every: exponential(67d), repair: exponential(2.28h)}
`, noMajorityUnderShocks(5, 2.28/(29.7*24+2.28), 2.28/(67*24), 0.81)},
		"small shocks that overlap": {three + `faults:
  wear: {crash: each(db), life: exponential(490d), repair: exponential(137h)}
  shock: {crash: db, hits: 2.5%, every: exponential(12d), repair: exponential(137h)}
`, noMajorityUnderShocks(3, 137.0/(490*24+137), 137.0/(12*24), 0.025)},
		// The repair is long, or else the requests that a single crash cuts off would cost more than the rare outage.
		"three of five in one of a hundred million": {five + `faults:
  shock: {crash: db, hits: 0.1%, every: exponential(1000y), for: 1y}
`, noMajorityUnderShocks(5, 0, 0.001, 0.001)},
		"a weekly plan": {three + `faults:
  shock: {pause: db, hits: 10%, at: 2h, every: 7d, for: 1h}
`, twoOfThree(0.1) / (7 * 24)},
		"a shock with a life": {three + `faults:
  shock: {crash: db, hits: 20%, life: "weibull(1, 9d)", repair: 1d}
`, twoOfThree(0.2) / 10},
		"whole sites": {`sites: {a: 1, b: 1, c: 1}
systems: {db: {kind: register, replicas: 3}}
faults: {grid: {crash: each-site(), hits: 20%, every: exponential(365.25d), for: 4h}}
`, twoOfThree(0.2) * 4 * hour},
		"a small store among the targets": {`systems: {db: {kind: register, replicas: 3}, other: {kind: service, machines: 41}}
faults: {power: {crash: all, hits: 1%, every: exponential(30d), for: 2h}}
`, noMajorityUnderShocks(3, 0, 2.0/(30*24), 0.01)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			options := year.Options{Goal: 1 - c.down/2, Seed: 1, Work: 3 * year.WorkPerSecond}
			got, want := swept(t, pointsOf(t, load+c.text), options)[0].BadMinutes, c.down*year.Minutes
			t.Logf("%.4g, want %.4g", got, want)
			if got.Low > want || got.High < want || math.Abs(got.Value/want-1) > 0.25 {
				t.Fail()
			}
		})
	}
}

// The first point of the curve has no shock at all.
func TestACurveOverHits(t *testing.T) {
	results := swept(t, pointsOf(t, `
systems: {db: {kind: register, replicas: 3}}
load: {users: {calls: db, open: 5/s, users: 5, keys: uniform(5)}}
faults:
  wear: {crash: each(db), life: exponential(10y), repair: 1m}
  shock: {crash: db, hits: 0%, every: exponential(365.25d), for: 10h}
measure: {to: 1m}
study: {axes: {faults.shock.hits: [0%, 50%, 100%]}}
`), year.Options{Seed: 1, Work: year.WorkPerSecond})
	for i, want := range []float64{0, 300, 600} {
		if got := results[i].BadMinutes; math.Abs(got.Value-want) > 6 {
			t.Errorf("point %d: %v minutes, want %v", i, got, want)
		}
	}
}
