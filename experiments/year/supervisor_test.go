package year_test

import (
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

// An outage lasts until the supervisor's restart, whether the fault is longer or shorter.
func TestSupervisorDecidesTheDowntime(t *testing.T) {
	tier.Middle(t)
	const design = `
systems: {web: {kind: service, supervisor: {delay: 0s, start: 1m, hung-after: 2m}}}
load: {users: {calls: web, rate: 10/s, deadline: 1s}}
`
	for fault, minutesEach := range map[string]float64{"kill: web, repair: 1h": 1, "kill: web, repair: 1s": 1, "pause: web, repair: 1h": 3} {
		want := minutesEach * 365.25 / 30
		r := decided(t, design+"faults: {f: {mtbf: 30d, "+fault+"}}\n", 1, want/2, year.Yield)
		if bad := r.BadMinutes; !r.Missed || bad.High < want || bad.Low > want {
			t.Errorf("%s: %v minutes, want %.1f; missed is %t", fault, bad, want, r.Missed)
		}
	}
}
