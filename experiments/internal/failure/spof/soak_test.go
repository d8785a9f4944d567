package spof_test

import (
	"math"
	"testing"

	"nines/experiments/internal/failure/spof"
	"nines/sim/tier"
)

// One health check that waits for a second takes a machine out for about 50 s.
const touchyCheck = `
systems: {web: {kind: service, machines: 2, cores: 1, service: exponential(100ms), check: {interval: 10s, fall: 1, rise: 5}}}
load: {users: {calls: web, rate: 6/s, deadline: 5s}}
measure: {to: 60s}`

// In plain runs of some hours, the last machine fails 5% of the requests. The short runs of seed 1
// meet no outage, and one of seed 2 fails 30%.
func TestAFlappingHealthCheckIsLastingHarm(t *testing.T) {
	tier.Middle(t)
	for _, seed := range []uint64{1, 2} {
		_, r := examine(t, spof.Options{Seed: seed, Replications: 6}, touchyCheck)
		if l := loss(t, r, "web.1"); l.Outcome != spof.Degrades || math.Abs(float64(l.Failing)-0.05) > 0.025 {
			t.Errorf("seed %d: %+v", seed, l.Fate)
		}
	}
}

func TestFlappingThatNoRunShowsIsNamed(t *testing.T) {
	tier.Middle(t)
	for service, flaps := range map[string]bool{"exponential(50ms)": true, "exponential(10ms)": false} {
		_, r := examine(t, spof.Options{}, touchyCheck, "load.users.rate=13/s", "systems.web.service="+service)
		if l := loss(t, r, "web.1"); (l.MayFlap || l.Outcome == spof.Degrades) != flaps {
			t.Errorf("%s: %+v", service, l)
		}
	}
}

// Time-outs at the last machine come in runs, and open the breaker for about 7% of the time.
func TestAFlappingBreakerIsLastingHarm(t *testing.T) {
	tier.Middle(t)
	_, r := examine(t, spof.Options{Replications: 6}, `
systems:
  web: {kind: service, machines: 2, balancer: caller, check: {interval: 5s, probe: connect}, cores: 1, service: exponential(100ms)}
  fe: {kind: service, machines: 2, balancer: caller, check: {interval: 5s, probe: connect}, service: 1ms, calls: {web: {timeout: 1200ms, retry: 2, breaker: {preset: gobreaker}}}}
load: {users: {calls: fe, rate: 5.5/s, deadline: 15s}}
measure: {to: 60s}`)
	if l := loss(t, r, "web.1"); l.Outcome != spof.Degrades || math.Abs(float64(l.Failing)-0.07) > 0.035 {
		t.Errorf("%+v", l.Fate)
	}
}
