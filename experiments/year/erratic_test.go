package year_test

import (
	"slices"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/tier"
)

// touchyPod needs three minutes to start, and one liveness probe that takes a second ends it.
const touchyPod = `
systems:
  web: {kind: service, cores: 1, service: exponential(10ms), deploy: {start: 3m, startup: {failure-threshold: 300}, liveness: {failure-threshold: 1}}}
load: {users: {calls: web, rate: 6/s, deadline: 5s}}
`

// During each fault all requests succeed, until chance sets off an outage that is longer than a sample.
func TestOutagesThatChanceSetsOff(t *testing.T) {
	tier.Middle(t)
	for name, c := range map[string]struct{ design, fault string }{
		"a slow pod is restarted": {touchyPod, "slow: web, factor: 10"},
		"retries hide errors from all but the probes": {`
systems: {web: {kind: service, deploy: {start: 2m, startup: {failure-threshold: 30}, liveness: {probe: deep}}}}
load: {users: {calls: web, rate: 2/s, deadline: 5s, retry: 6}}
`, "errors: web, share: 20%"},
		"six errors in a row open a breaker": {`
systems:
  tax: {kind: service}
  web: {kind: service, calls: {tax: {timeout: 200ms, retry: {times: 9, backoff: none}, breaker: {preset: gobreaker, wait: 5m}}}}
load: {users: {calls: web, rate: 2/s}}
`, "errors: tax, share: 25%"},
		"an ejection overloads the other machine": {`
systems: {web: {kind: service, machines: 2, cores: 1, service: 300ms, eject: {errors: 5}}}
load: {users: {calls: web, rate: 4/s, deadline: 5s, retry: 5}}
`, "errors: web.1, share: 20%"},
		"the last machine fails a health check": {`
systems: {web: {kind: service, machines: 2, cores: 1, service: exponential(100ms), check: {interval: 10s, fall: 1, rise: 5}}}
load: {users: {calls: web, rate: 6/s, deadline: 5s}}
`, "kill: web.1"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			const perYear, runs, runMinutes = 365.25 / 30, 10, 70
			var minutes []float64
			for seed := range uint64(runs) {
				requests := observed(t, scenario(t, c.design+"faults: {f: {"+c.fault+", at: 1m, for: 1h}}\nmeasure: {to: 70m, report: []}"), seed).Load("users").Operations
				var failed int
				for _, e := range requests {
					failed += count(!e.Succeeded())
				}
				minutes = append(minutes, perYear*runMinutes*float64(failed)/float64(len(requests)))
			}
			truth := stats.Mean(minutes, 0.95)
			r := decided(t, c.design+"faults: {f: {"+c.fault+", mtbf: 30d, repair: 1h}}\n", 1, truth.Value/2, year.Yield)
			if bad := r.BadMinutes; !r.Missed || bad.High < truth.Low || bad.Low > truth.High {
				t.Errorf("%v minutes, and %v in plain runs; missed is %t", bad, truth, r.Missed)
			}
		})
	}
}

// Plain runs of this pod fail about a sixth of their requests.
func TestRestartsWithoutAnyFaultMeetNoGoal(t *testing.T) {
	tier.Middle(t)
	r := judged(t, year.Options{Goal: 0.9, Work: year.WorkMin / 2}, touchyPod+`faults: {f: {kill: web, mtbf: 1y, repair: 1m}}
measure: {to: 1m}`, "systems.web.service=exponential(100ms)")
	if r.Met || r.BadMinutes.High < year.Minutes/6 {
		t.Errorf("met is %t, with %v minutes", r.Met, r.BadMinutes)
	}
}

func TestAnOpenBreakerIsNoCollapse(t *testing.T) {
	tier.Middle(t)
	for _, wait := range []string{"1m", "5m"} {
		r := judged(t, year.Options{Goal: 0.999, Work: year.WorkMin / 4}, `
systems:
  tax: {kind: service, cores: 50, service: 10ms}
  web: {kind: service, calls: {tax: {timeout: 200ms, breaker: {preset: gobreaker, wait: `+wait+`}}}}
load: {users: {calls: web, rate: 10/s}}
faults: {f: {kill: web, mtbf: 1y, repair: 1m}}
measure: {to: 1m}`, "")
		provoked := slices.ContainsFunc(r.Modes, func(m year.Mode) bool { return slices.Contains(m.Stalled, "tax") })
		if collapses := r.Caveats.Only(caveat.CanCollapse); len(collapses) > 0 || !provoked {
			t.Errorf("with a wait of %s: %v; provoked is %t", wait, collapses, provoked)
		}
	}
}

// The fallback's quota lasts for 72 minutes, so each of 12.1 outages a year costs 168 minutes.
func TestHarmThatOnlyPatientTrialsSeeMissesTheGoal(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	r := decided(t, `
systems:
  maps: {kind: service}
  spare: {kind: service, rate-limit: {rate: 0.1/s, algorithm: sliding-window, window: 1d}}
  web: {kind: service, calls: {maps: {timeout: 200ms, fallback: spare}}}
load: {users: {calls: web, rate: 2/s}}
faults: {f: {kill: maps, mtbf: 30d, repair: 4h}}
`, 1, 526, year.Yield)
	if bad := r.BadMinutes; !r.Missed || bad.Low > 2034 || bad.High < 2034 {
		t.Errorf("missed is %t, with %v minutes", r.Missed, bad)
	}
}

// Plain runs fail 5% of the requests during these faults, which is 6 minutes a year. The sweep ends
// after a few trials, which may well show no failure.
func TestLongQueuesBoundWhatAHealthCheckMayDo(t *testing.T) {
	tier.Middle(t)
	points := pointsOf(t, `
systems: {web: {kind: service, machines: 2, cores: 1, service: exponential(100ms), check: {interval: 10s, fall: 1, rise: 5}}}
load: {users: {calls: web, rate: 6/s, deadline: 5s}}
faults: {f: {kill: each(web), mtbf: 60d, repair: 10m}}
measure: {to: 1m}`)
	for seed := range uint64(3) {
		if bad := swept(t, points, year.Options{Seed: seed + 1, Work: year.WorkMin})[0].BadMinutes; bad.Low > 6 || bad.High < 6 {
			t.Errorf("seed %d: %v minutes", seed+1, bad)
		}
	}
}

// A check waits for over a second with the chance 0.65·e⁻⁷, and the machine is then out for five
// checks. That is 0.3% of 1,000 minutes, but four of five faults have no such outage.
func TestWholeFaultsWithoutAnOutageDoNotRuleItOut(t *testing.T) {
	tier.Middle(t)
	const design = `
systems: {web: {kind: service, machines: 2, cores: 1, service: exponential(50ms), check: {interval: 10s, fall: 1, rise: 5}}}
load: {users: {calls: web, rate: 13/s, deadline: 15s}}
faults: {f: {kill: web.1, mtbf: 21.9d, repair: 1h}}
`
	withoutGoal, err := year.New(scenario(t, design+"measure: {to: 1m}"), year.Options{Seed: 1, Work: year.WorkPerSecond})
	if err == nil {
		err = withoutGoal.Refine(year.WorkPerSecond)
	}
	if err != nil {
		t.Fatal(err)
	}
	for name, r := range map[string]*year.Result{
		"with a soak": decided(t, design, 1, 526, year.Yield),
		"without one": withoutGoal.Result(0.95),
	} {
		if bad := r.BadMinutes; bad.Low > 3 || bad.High < 3 {
			t.Errorf("%s: %v minutes", name, bad)
		}
	}
}
