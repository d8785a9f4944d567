package spof_test

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments/document"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// Without tax, a thread hangs every 10 s, so all are gone after 10 minutes.
func TestALeakIsFollowedToItsLimit(t *testing.T) {
	tier.Middle(t)
	for call, want := range map[string]spof.Outcome{
		"":                         spof.Degrades, // TCP gives up after 127 s, when 13 hang
		"tcp: false":               spof.Stops,
		"tcp: false, timeout: 30m": spof.Stops,
		"timeout: 20s":             spof.Degrades,
		"bulkhead: {permits: 5}":   spof.Degrades,
	} {
		text := "tax: {kind: service}, s: {kind: service, threads: 60, pass-deadline: false, calls: {tax: {chance: 1%, " + call + "}}}"
		_, r := examine(t, spof.Options{}, alone(text, "open: 10/s"))
		if l := loss(t, r, "tax.1"); l.Outcome != want {
			t.Errorf("with %q: %+v, want %s", call, l.Fate, want)
		}
	}
}

// One machine bears the load, but not three tries of each request. Two bear these, too.
const retrying = `
systems:
  web: {kind: service, machines: 2, balancer: caller, cores: 1, service: 20ms, check: {interval: 5s, probe: connect}, queue: 200}
load: {users: {calls: web, open: 20/s, users: 1, deadline: 3s, timeout: 700ms, retry: {times: 2, backoff: none}}}
measure: {to: 60s}`

func TestAProvokedCollapseIsNamedButNoSinglePoint(t *testing.T) {
	tier.Middle(t)
	_, r := examine(t, spof.Options{}, retrying)
	if c := loss(t, r, "web.1").Collapse; c == nil || c.Stalled != "web" || r.Status != spof.None || r.Collapse != nil || !slices.Equal(r.CanCollapse, []string{"web.1"}) {
		t.Errorf("%+v, %+v", c, r)
	}
	_, r = examine(t, spof.Options{}, retrying, "systems.web.queue=10")
	if l := loss(t, r, "web.1"); l.Collapse != nil || l.Unprovoked {
		t.Errorf("with a queue that is shorter than the time-out: %+v", l)
	}
	_, r = examine(t, spof.Options{Watch: time.Minute}, retrying, "load.users.retry.times=8", "load.users.deadline=7s")
	if r.Collapse == nil {
		t.Errorf("two machines do not bear nine tries: %+v", r)
	}
}

func TestOnlyWhatALossMakesBusierIsStalled(t *testing.T) {
	tier.Middle(t)
	pods := []string{"systems.web.deploy={start: 20s}", "systems.db={kind: primary, replicas: 3}", "systems.web.calls={db: {timeout: 500ms}}"}
	_, r := examine(t, spof.Options{}, retrying, pods...)
	if c := loss(t, r, "web.1").Collapse; c == nil || !c.UntilReplaced || r.Collapse != nil {
		t.Errorf("only a single pod can collapse: %+v, %+v", c, r)
	}
	_, r = examine(t, spof.Options{Watch: 100 * time.Second}, retrying, append(pods, "load.users.retry.times=8", "load.users.deadline=7s")...)
	if l := loss(t, r, "db.2"); r.Collapse == nil || l.Collapse == nil || l.Collapse.Stalled != "db" {
		t.Errorf("any stall makes web collapse, but the loss of a backup concerns only db: %+v, %+v", r.Collapse, l.Collapse)
	}
}

// Each failover loses the writes of about a second, and a long stall would cause one.
func TestAProvocationAddsNoLostWrites(t *testing.T) {
	text := alone("s: {kind: primary, replicas: 3, ack: none, lag: 1s}", "open: 20/s, reads: 0%, keys: uniform(100000), deadline: 10s")
	_, r := examine(t, spof.Options{}, text)
	if l := loss(t, r, "s.leader"); l.LostWrites < 5 || l.LostWrites > 35 || l.Unprovoked {
		t.Errorf("%+v; want about 20 lost writes", l)
	}
	if l := loss(t, r, "s.2"); l.LostWrites != 0 || l.Unprovoked {
		t.Errorf("%+v", l)
	}
}

func TestTheLoadBeginsInTimeToFillABreaker(t *testing.T) {
	for call, delayed := range map[string]bool{"": true, "breaker: {window: 100}": false} {
		text := "a: {kind: service}, s: {kind: service, calls: {a: {timeout: 100ms, " + call + "}}}"
		study, _ := examine(t, spof.Options{}, alone(text, "open: 1000/s"))
		if from := study.Scenario("").Get("load").Get("users").Get("from"); (from != nil) != delayed {
			t.Errorf("with %q, the load begins at %v", call, from)
		}
	}
}

func TestACollapseByChanceIsASinglePoint(t *testing.T) {
	tier.Middle(t)
	_, r := examine(t, spof.Options{}, retrying, "systems.web.service=exponential(20ms)", "load.users.open=30/s", "load.users.timeout=350ms")
	if l := loss(t, r, "web.1"); l.Outcome != spof.Stops || l.Collapse == nil || r.Status != spof.Found {
		t.Errorf("%+v", l)
	}
}

// With Watch, the load is the real one throughout.
func TestThinWaitsChangeNoOutcome(t *testing.T) {
	tier.Middle(t)
	for name, text := range map[string]string{
		"the only pod comes back": "s: {kind: service, service: 5ms, deploy: {start: 20s}}",
		"an autoscaler":           "s: {kind: service, machines: 4, service: 15ms, queue: 20, deploy: {start: 20s}, autoscale: {min: 1, max: 4, target: 60%}}",
		"a cache runs out":        "s: {kind: cache, ttl: 100s, calls: {db: {}}}, db: {kind: service, deploy: {start: 20s}}",
	} {
		text = alone(text, "open: 50/s, reads: 100%")
		_, thin := examine(t, spof.Options{Workers: 1}, text)
		if _, again := examine(t, spof.Options{Workers: 3}, text); !reflect.DeepEqual(thin, again) {
			t.Errorf("%s: the number of workers changes the result", name)
		}
		_, full := examine(t, spof.Options{Watch: 10 * time.Minute}, text)
		for _, want := range full.Losses {
			const heartbeat = 10 // seconds, by which the instant of the loss moves its detection
			got := loss(t, thin, want.Target)
			if got.Outcome != want.Outcome || math.Abs(float64(got.Recovered-want.Recovered)) > heartbeat || math.Abs(float64(got.Harm.Value-want.Harm.Value)) > 0.05 {
				t.Errorf("%s: %+v, want %+v", name, got, want)
			}
		}
	}
}

func TestRunRepeatsALossOfManyIdleServices(t *testing.T) {
	tier.Middle(t)
	var others, calls []string
	for _, name := range "abcdefghi" {
		others, calls = append(others, fmt.Sprintf("%c: {kind: service}", name)), append(calls, fmt.Sprintf("%c: {}", name))
	}
	text := "s: {kind: service, machines: 2, check: 1s, calls: {" + strings.Join(calls, ", ") + "}}, " + strings.Join(others, ", ")
	study, r := examine(t, spof.Options{}, alone(text, "open: 250/s"))
	file := scenariotest.Decode(t, systems.Builtin(), string(document.Print(study.Scenario("s.1"))))
	runs, err := run.Execute(file, run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	m, _ := runs.Variants[0].Metric("yield(users, during loss)")
	harm, from := float64(loss(t, r, "s.1").Harm.Value), file.Variants[0].Loads[0].From
	if from == 0 || harm == 0 || math.Abs(1-harm-m.Interval.Value) > 1e-6 {
		t.Errorf("the load begins at %v, the harm is %v, and the yield of run %v", from, harm, m.Interval.Value)
	}
}

// Exports of 5 minutes hold 15 of 25 cores on each machine. The last one turns a quarter of the requests away.
func TestLongJobsAreFollowedUntilTheyHaveAllCores(t *testing.T) {
	tier.Middle(t)
	_, r := examine(t, spof.Options{}, `
systems:
  be: {kind: service, machines: 2, balancer: caller, check: {interval: 2s, probe: connect}, cores: 25, queue: 0, endpoints: {get: {service: 1ms}, export: {service: 5m}}}
  web: {kind: service, calls: {be: {do: get, timeout: 1s}, ex: {to: be, do: export, chance: 2%, optional: true, wait: false}}}
load: {users: {calls: web, rate: 5/s, deadline: 2s}}
measure: {to: 60s}`)
	if l := loss(t, r, "be.1"); l.Outcome != spof.Degrades || math.Abs(float64(l.Failing)-0.25) > 0.1 {
		t.Errorf("%+v", l.Fate)
	}
}
