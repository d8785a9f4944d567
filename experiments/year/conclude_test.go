package year_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

func concluded(t *testing.T, text string, o year.Options) *year.Result {
	t.Helper()
	study, err := year.New(scenario(t, text+"\nmeasure: {to: 1m}"), o)
	if err == nil {
		err = study.Conclude(nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return study.Result(0.95)
}

// In each case a short look at each fault shows no harm.
func TestHiddenDowntimeMissesTheGoal(t *testing.T) {
	tier.Middle(t)
	for name, c := range map[string]struct {
		text          string
		goal, minutes float64
	}{
		// 8,766 pushes, of which one in 100,000 costs ten days.
		"a follower too rare for the first draws": {`
systems: {web: {kind: service}, job: {kind: service}}
load: {users: {calls: web, open: 20/s}}
faults: {push: {kill: job, every: 1h, for: 5s}, bad: {crash: web, follows: push, chance: 0.001%, for: 10d}}`, 0.999, 1262},
		// In plain runs, the last machine tips into a retry storm after about 15 of the 120 minutes.
		"a collapse while degraded, long": {`
systems:
  web: {kind: service, machines: 2, cores: 1, service: exponential(20ms), redispatch: true, check: {interval: 2s, probe: connect}, queue: 200}
load: {users: {calls: web, rate: 30/s, deadline: 2s, timeout: 350ms, retry: {times: 2, backoff: none}}}
faults: {machines: {kill: each(web), mtbf: 90d, repair: 2h}}`, 0.9995, 850},
		// All 200 threads hang after 33 of the 240 minutes.
		"threads that hang, long": {`
systems:
  tax: {kind: service, cores: 100, service: 50ms}
  db: {kind: postgres, replicas: 1}
  web: {kind: service, machines: 2, proxy: haproxy, threads: 100, service: 5ms, pass-deadline: false, calls: {tax: {chance: 0.5%}, db: {timeout: 500ms}}}
load: {users: {calls: web, rate: 20/s, deadline: 2s, keys: uniform(1000)}}
faults: {provider: {pause: tax, mtbf: 30d, repair: 4h}}`, 0.999, 2500},
	} {
		t.Run(name, func(t *testing.T) {
			if strings.HasSuffix(name, "long") {
				long(t)
			}
			if r := concluded(t, c.text, year.Options{Goal: c.goal, Seed: 2}); !r.Missed || r.BadMinutes.Low > c.minutes || r.BadMinutes.High < c.minutes {
				t.Errorf("%+v, missed: %t; want %v", r.BadMinutes, r.Missed, c.minutes)
			}
		})
	}
}

// The threads outlast the usual outage, but not a long one. That costs about 105 minutes.
func TestASlowLeakIsNotExtendedToLongerFaults(t *testing.T) {
	tier.Middle(t)
	r := concluded(t, `
systems: {tax: {kind: service}, web: {kind: service, threads: 400, queue: 5, pass-deadline: false, calls: {tax: {chance: 0.1%}}}}
load: {users: {calls: web, open: 20/s}}
faults: {frozen: {pause: tax, mtbf: 1d, repair: exponential(1h)}}`, year.Options{Goal: 0.9999, Seed: 1, Work: year.WorkPerSecond})
	if r.Met || r.BadMinutes.High < 105 {
		t.Errorf("%+v, met: %t", r.BadMinutes, r.Met)
	}
}

func TestAPlanThatIsAlwaysSkippedCostsNothing(t *testing.T) {
	tier.Middle(t)
	r := concluded(t, `
systems: {web: {kind: service}, job: {kind: service}}
load: {users: {calls: web, open: 20/s}}
faults: {night: {kill: job, at: 1h, every: 1d, for: 2h}, push: {crash: web, at: 2h, every: 7d, repair: exponential(20m), if: calm}}`, year.Options{Goal: 0.9999, Seed: 1, Work: year.WorkMin})
	if _, err := json.Marshal(r); err != nil || !slices.ContainsFunc(r.Risks, func(risk year.Risk) bool { return risk.Cause.Fault != "" && risk.PerYear+risk.BadMinutes.High == 0 }) {
		t.Errorf("%v: %+v", err, r.Risks)
	}
}
