package year_test

import (
	"math"
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"

	"gonum.org/v1/gonum/stat/distuv"
)

// In each case most of the downtime comes from a few of many incidents that look alike.
func TestRareIncidentsAmongHarmlessOnes(t *testing.T) {
	tier.Middle(t)
	noMajority := func(replicas, down float64) float64 {
		return distuv.Binomial{N: replicas, P: down}.Survival(replicas / 2)
	}
	const day, load = 1 / 365.25, "load: {users: {calls: db, open: 5/s, users: 5, keys: uniform(5)}}\nmeasure: {to: 1m}\n"
	for name, c := range map[string]struct {
		text string
		down float64 // the share of the time
	}{
		// Each of five machines can take another along, and any of the other three completes the outage.
		"a common cause meets a third crash": {`
systems: {db: {kind: register, replicas: 5}}
faults: {wear: {crash: each(db), life: exponential(1y), repair: 1d, together: 3%}}
`, noMajority(5, day) + 5*0.03*day*3*day},
		"four of seven": {`
systems: {db: {kind: register, replicas: 7}}
faults: {wear: {crash: each(db), life: exponential(10d), repair: exponential(12h)}}
`, noMajority(7, 1.0/21)},
		"two crashes among other faults": {`
systems: {db: {kind: register, replicas: 3}, other: {kind: service, machines: 20}}
faults:
  wear: {crash: each(db), life: exponential(30d), repair: exponential(4h)}
  limp: {slow: each(other), factor: 2, life: exponential(10d), repair: 1d}
`, noMajority(3, 4.0/724)},
		"a common cause beside a likely follower": {`
systems: {db: {kind: register, replicas: 3}, other: {kind: service}}
faults:
  wear: {crash: each(db), life: exponential(1y), repair: 1h, together: 1%}
  reboot: {kill: other, follows: wear, chance: 90%, for: 1m}
`, noMajority(3, day/24) + 3*0.01*day/24},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got, want := swept(t, pointsOf(t, load+c.text), year.Options{Seed: 1, Work: 3 * year.WorkPerSecond})[0].BadMinutes, c.down*year.Minutes
			if t.Logf("%.4g, want %.4g", got, want); got.Low <= 0 || got.Low > want || got.High < want || math.Abs(got.Value/want-1) > 0.15 {
				t.Fail()
			}
		})
	}
}
