package year_test

import (
	"fmt"
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

const activePassive = `
sites: {east: 0, west: 0}
systems:
  web: {kind: service, machines: {east: 3, west: 1}, service: %s, prefer: east, route: {kind: dns, interval: 30s, ttl: %s}}
load: {users: {calls: web, open: 12/s, deadline: 3s}}
faults: {outage: {crash: east, every: exponential(30d), for: 2h}}
measure: {to: 1m}`

const outagesPerYear = 365.25 / 30

// The third check has timed out after 76 s on average, and caches are half a TTL old.
func TestDNSFailoverCostsTheChecksAndHalfATTL(t *testing.T) {
	tier.Middle(t)
	for ttl, seconds := range map[string]float64{"0s": 76, "60s": 106, "1h": 1876} {
		want := outagesPerYear * seconds / 60
		bad := within(t, scenario(t, fmt.Sprintf(activePassive, "10ms", ttl)), 1, year.WorkMin).BadMinutes
		if bad.Low > want || bad.High < want || bad.Value < 0.8*want || bad.Value > 1.2*want {
			t.Errorf("ttl %s: %+v bad minutes, want %.1f", ttl, bad, want)
		}
	}
}

// The standby serves at most 5 of 12 requests a second, and the name flaps.
func TestASmallStandbyFailsForTheWholeOutage(t *testing.T) {
	tier.Middle(t)
	const whole = outagesPerYear * 120
	bad := within(t, scenario(t, fmt.Sprintf(activePassive, "200ms", "60s")), 1, year.WorkMin).BadMinutes
	if bad.Low < whole*7/12 || bad.Low > whole {
		t.Errorf("%+v bad minutes, want 7/12 to all of %.0f", bad, whole)
	}
}
