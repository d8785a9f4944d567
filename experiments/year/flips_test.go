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
		high := study.AssumedFactor()
		if low := high - study.AssumedMargin(); low > want || high < want {
			t.Errorf("seed %d: break-even between %g and %g times the rates, want %g", seed, low, high, want)
		}
		// With "wear" alone, 0.0376x² + 2.03 = 52.6 at x = 36.7. The worst case must warn no later, but not much sooner.
		const wantOfWear = 36.7
		possible := study.PossibleFlips()
		if len(possible) != 1 || possible[0].Fault != "wear" {
			t.Fatalf("seed %d: possible break-even rates %v, want one of wear", seed, possible)
		}
		if x := possible[0].At / possible[0].Now; x > wantOfWear || x < wantOfWear/2 {
			t.Errorf("seed %d: wear may reach the budget at %g times its rate, want just below %g", seed, x, wantOfWear)
		}
	}
}
