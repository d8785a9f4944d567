package year_test

import (
	"math"
	"slices"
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
		"a small store among the targets of one risk": {`
systems: {db: {kind: register, replicas: 3}, other: {kind: service, machines: 41}}
faults: {wear: {crash: each(all), life: exponential(60d), repair: 12h}}
`, noMajority(3, 1.0/121)},
		// Any of the 44 machines can be the second one, and 6 of the ordered pairs are both in db.
		"a common cause within a small store": {`
systems: {db: {kind: register, replicas: 3}, other: {kind: service, machines: 41}}
faults: {wear: {crash: each(all), life: exponential(10y), repair: 1h, together: 20%}}
`, 0.2 * 6 / 43 * day / 240},
		// The follower hits one of the other three in 3 of 5 cases.
		"a common cause, an unlikely follower and a likely one": {`
systems: {db: {kind: register, replicas: 5}, other: {kind: service}}
faults:
  wear: {crash: each(db), life: exponential(10y), repair: 4h, together: 2%}
  slip: {crash: "random(1, db)", follows: wear, wait: 10m, chance: 3%, for: 3h}
  reboot: {kill: other, follows: wear, chance: 50%, for: 1m}
`, 5 * 0.02 * 0.03 * 0.6 * day / 80},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got, want := swept(t, pointsOf(t, load+c.text), year.Options{Goal: 1 - c.down/2, Seed: 1, Work: 3 * year.WorkPerSecond})[0].BadMinutes, c.down*year.Minutes
			if t.Logf("%.4g, want %.4g", got, want); got.Low < want/5 || got.Low > want || got.High < want {
				t.Fail()
			}
		})
	}
}

// Each percent of common causes costs 21.9 minutes, and chance meetings cost 3.1.
func TestAFollowerDoesNotMoveTheFlipOfCommonCauses(t *testing.T) {
	tier.Middle(t)
	study, err := year.New(scenario(t, `
systems: {db: {kind: register, replicas: 3}, other: {kind: service}}
load: {users: {calls: db, open: 5/s, users: 5, keys: uniform(5)}}
faults:
  wear: {crash: each(db), life: exponential(30d), repair: 1h, together: 5%}
  reboot: {kill: other, follows: wear, chance: 90%, for: 1m}
measure: {to: 1m}
`), year.Options{Goal: 0.9999, Seed: 1, Work: year.WorkPerSecond})
	if err == nil {
		err = study.Refine(year.WorkPerSecond)
	}
	if err != nil {
		t.Fatal(err)
	}
	flips := study.Flips()
	if !slices.ContainsFunc(flips, func(f year.Flip) bool { return f.Input == "together" && math.Abs(f.At-0.0226) < 0.002 }) {
		t.Errorf("%v, want a flip at 2.26%%", flips)
	}
}
