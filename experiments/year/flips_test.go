package year_test

import (
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

// Each of 3 machines is down for u = 1/6480 of the time, and two at once take the majority: 3u² of a year, or
// 0.0376 minutes. That needs no trial for a goal that allows 53. But it grows with the square of the rate, so
// that with the outages of "web" the budget is used up where 0.0376x² + 2.03x = 52.6: at x = 19.1, not at 26.
func TestBreakEvenAllowsForOverlapsWithoutATrial(t *testing.T) {
	tier.Middle(t)
	const want = 19.1
	for seed := uint64(1); seed <= 3; seed++ {
		study, err := year.New(scenario(t, `
systems: {web: {kind: service, calls: {db: {}}}, db: {kind: register, replicas: 3}}
load: {users: {calls: web, open: 20/s, keys: uniform(5)}}
faults:
  wear: {crash: each(db), life: exponential(90d), repair: 20m, assumed: true}
  reboot: {crash: web, life: exponential(180d), repair: 1m, assumed: true}
measure: {to: 1m}
`), year.Options{Goal: 0.9999, Seed: seed, Work: year.WorkPerSecond})
		if err == nil {
			err = study.Conclude(func() {})
		}
		if err != nil {
			t.Fatal(err)
		}
		f := study.AssumedFlip()
		t.Log(f, study.Flips())
		if f.At-f.Doubt > want || f.At < want {
			t.Errorf("seed %d: break-even between %g and %g times the rates, want %g", seed, f.At-f.Doubt, f.At, want)
		}
	}
}
