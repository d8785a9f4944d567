package service_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// retrying makes one call that always fails, and two that succeed.
const retrying = `
links: {default: 0s}
systems:
  api: {kind: service, endpoints: {good: {}, bad: {errors: 100%}}}
  full: {kind: service, rate-limit: 1/s, endpoints: {only: {}}}
  web: {kind: service, calls: {api: {do: good}, more: {to: api, do: bad, optional: true, retry: {times: 2, backoff: none}}, full: {optional: true}}}
load: {users: {calls: web, open: 10/s, arrivals: constant, deadline: 50ms}}
faults: {hit: {kill: web, at: 2s, for: 2s}}
measure: {to: 20s}
`

// judged demands a status of an expectation, of runs that keep their operations and of runs that gather them.
func judged(t *testing.T, want run.Status, expectation string, settings ...string) {
	t.Helper()
	for limit := range int64(2) {
		f := scenariotest.Decode(t, systems.Builtin(), retrying+"expect: ['"+expectation+"']", settings...)
		f.Variants[0].Cap = limit
		r, err := run.Execute(f, run.Options{Seed: 1, Replications: 8})
		if err != nil {
			t.Fatal(err)
		}
		if x := r.Variants[0].Expectations[0]; x.Status != want {
			t.Errorf("%s with %v and cap %d is %v, want %v: %+v", x.Text, settings, limit, x.Status, want, r.Variants[0].Metrics[x.Metric].Interval)
		}
	}
}

func TestArrivalsAndSingleCalls(t *testing.T) {
	tier.Middle(t)
	for _, x := range []string{
		"arrivals(api, after hit) = 40 ± 0.3", "arrivals(api, bad, after hit) = 30 ± 0.3", "arrivals(full, after hit) = 10 ± 0.1", "arrivals(web, during hit) = 0",
		"amplification(web, api) = 2", "amplification(web, api, bad, after hit) = 3", "amplification(web, full, only) = 1",
		"succeeded(web, api) = 50%", "calls(web, failed, api, good) = 0",
	} {
		judged(t, run.Met, x)
	}
}

func TestTimeToYield(t *testing.T) {
	tier.Middle(t)
	const longer, lasting = "faults.more={kill: web, at: 3s, for: 3500ms}", "faults.more={kill: web, at: 3s}"
	judged(t, run.Met, "time-to-yield(users, after hit) = 0s")
	judged(t, run.Met, "time-to-yield(users, after hit) = 3s", longer)
	judged(t, run.Met, "time-to-yield(users, 30%, after hit) = 2s", longer)
	judged(t, run.Met, "time-to-yield(users, 2s, after hit) = 4s", longer)
	judged(t, run.Met, "time-to-yield(users, after hit) = 0s", "faults.more={kill: web, at: 12s}")
	judged(t, run.Failed, "time-to-yield(users, after hit) < 10s", lasting)
	judged(t, run.Failed, "time-to-yield(users, p50, after hit) < 10s", lasting)
	judged(t, run.Undecided, "time-to-yield(users, after hit) < 1h", lasting)
	judged(t, run.Undecided, "time-to-yield(users, after more) < 1h", lasting)
	judged(t, run.Undecided, "time-to-yield(users, after hit) < 1h", "faults.more={kill: web, follows: hit, for: 1h, chance: 50%}")
	judged(t, run.Undecided, "time-to-yield(users, after hit) < 5s", "load.users.to=4s")
	// The queue reaches the deadline only after several good seconds.
	judged(t, run.Failed, "time-to-yield(users, after hit) < 5s", "systems.web.service=110ms", "load.users.deadline=1s")
}

func TestWrongArgumentsOfCallsAndYields(t *testing.T) {
	for text, want := range map[string]string{
		"amplification(users, api)":             `"users" does not call "api"`,
		"amplification(web, bad)":               "write api or full before it",
		"amplification(web, full, bad)":         `"full" has no endpoint "bad"`,
		"amplification(web, during hat)":        `"hit"`,
		"time-to-yield(users, during hit)":      "write after hit",
		"time-to-yield(users, 101%, after hit)": "to 100%",
	} {
		_, err := decode.File("test.yaml", []byte(retrying), []string{"measure.report=['" + text + "']"}, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

func TestAProgramKeepsItsOwnArrivals(t *testing.T) {
	registry, own := systems.Builtin(), &experiments.Measure{Name: "arrivals"}
	registry.Measures = append(registry.Measures, own)
	if registry.Measure("arrivals", registry.System("service")) != own {
		t.Error("the measure of the kind hides that of the program")
	}
}
