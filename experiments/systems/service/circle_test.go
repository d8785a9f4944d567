package service_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

const circle = `
links: {default: 0s}
systems:
  a: {kind: service, cores: 4, service: 1ms, endpoints: {inner: {}, outer: {calls: {b: {}}}}}
  b: {kind: service, cores: 100, service: 10ms, calls: {a: {do: inner}}}
load: {users: {calls: a, open: 20/s, arrivals: constant, asks: {outer: 100%}}}
measure: {to: 4s}
`

func TestCallsComeBackToAnotherEndpoint(t *testing.T) {
	expect := func(want string, settings ...string) {
		t.Helper()
		scenariotest.Expect(t, systems.Builtin(), circle, want, settings...)
	}
	const (
		self = "systems.a.endpoints.outer.calls={a: {do: inner}, b: ~}"
		db   = "systems.db={kind: primary, replicas: 1}"
	)
	expect("latency(users, p100) = 12ms; yield(users) = 100%")
	expect("latency(users, p100) = 2ms; yield(users) = 100%", self)
	expect("latency(users, p100) = 2ms; yield(users) = 100%", self, "systems.a.machines=2", "systems.a.balancer=caller")
	// The verb of the inner endpoint reaches the outer one.
	expect("yield(users, writes) = 100%; linearizable(db)", db, "systems.a.endpoints.inner.calls={db: {do: write}}", "systems.b.endpoints={outer: {}}")
	for _, broker := range []string{"{kind: queue, calls: {a: {}}}", "{kind: log, groups: {jobs: {calls: {a: {}}}}}"} {
		settings := []string{"systems.q=" + broker, "systems.b.calls={q: {do: publish}, a: ~}", "load.users.from=10s", "load.users.fulfil-within=1s", "measure={to: 12s, drain: 3s}"}
		expect("fulfilled(users) = 100%", settings...)
		expect("yield(users) = 100%; fulfilled(users) = 0%", append(settings, "systems.a.endpoints.inner.errors=100%")...)
	}
}

// Each outer request holds a thread, and needs a second one.
func TestThreadsDeadlockOnACircle(t *testing.T) {
	for clients, yield := range map[string]string{"3": "100%", "4": "0%"} {
		text := strings.Replace(circle, "open: 20/s, arrivals: constant", "closed: {clients: "+clients+", think: 1ms}", 1)
		scenariotest.Expect(t, systems.Builtin(), text, "yield(users) = "+yield, "systems.a.threads=4", "systems.a.pass-deadline=false", "measure.from=1s")
	}
}

func TestEndlessCallsShowTheirCircle(t *testing.T) {
	for _, c := range []struct{ old, wrong, want string }{
		{"do: inner", "do: outer", ":5:60: system \"b\" calls itself (b → a.outer → b): these calls would never end"},
		{"do: inner", "", "b → a.outer → b"},
		{"do: inner", "do: outer, chance: 1%, wait: false", "b → a.outer → b"},
		{"do: inner", "do: iner", "\"a\" has no endpoint \"iner\""},
		{"{a: {do: inner}}}", "{q: {do: publish}}}\n  q: {kind: queue, calls: {c: {}}}\n  c: {kind: service, endpoints: {outer: {calls: {a: {}}}}}", "c.outer → a.outer → b → q → c.outer): a call must not lead back"},
		{"{do: inner}", "{do: inner}, nobody: {}", "nobody"},
		{"cores: 4", "calls: {b: {}}", "b → a.inner → b"},
		{"{b: {}}", "{b: {fallback: a}}", ":4:99: system \"a\" calls itself (a.outer → a.outer)"},
		{"  a: {", "  q: {kind: queue, calls: {a: {}}}\n  a: {calls: {q: {}}, ", "(a.inner → q → a.inner): these calls would never end; a request that names no endpoint of \"a\" goes to its first endpoint"},
		{"{b: {}}}}}", "{s: {}}}}}\n  s: {kind: saga, steps: {b: {}}}", "s → b → a → s): a system of kind saga cannot be part of a call cycle"},
	} {
		_, err := decode.File("wrong.yaml", []byte(strings.Replace(circle, c.old, c.wrong, 1)), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Count(err.Error(), "calls itself") > 1 {
			t.Errorf("%s: %v, want %q", c.wrong, err, c.want)
		}
	}
}

// tangle returns services whose endpoints call lower ones at random, directly or through a gateway
// that writes too. It also returns to how many writes a request leads.
func tangle(draws *rand.Rand) (text string, writes int) {
	const services, endpoints = 3, 6
	var lists [services]string
	var behind [endpoints]int
	for e := range endpoints {
		calls := []string{"db: {do: write}"}
		behind[e] = 1
		for n := range min(e, 2) {
			to, times, gateway := draws.IntN(e), 1+draws.IntN(2), draws.IntN(2)
			calls = append(calls, fmt.Sprintf("c%d: {to: %c%d, do: e%d, times: %d}", n, "sg"[gateway], to%services, to, times))
			behind[e] += times * (behind[to] + gateway)
		}
		draws.Shuffle(len(calls), func(i, j int) { calls[i], calls[j] = calls[j], calls[i] })
		lists[e%services] += fmt.Sprintf("e%d: {calls: {%s}}, ", e, strings.Join(calls, ", "))
	}
	text = "links: {default: 10us}\nsystems:\n  db: {kind: register, replicas: 1}\n"
	for i, list := range lists {
		text += fmt.Sprintf("  s%d: {kind: service, endpoints: {%s}}\n  g%[1]d: {kind: service, calls: {s%[1]d: {}, db: {do: write}}}\n", i, list)
	}
	return text + "load: {users: {calls: g2, open: 5/s, arrivals: constant, deadline: 10s, asks: {e5: 100%}}}\nmeasure: {to: 1s, report: [linearizable(db)]}", behind[endpoints-1] + 1
}

func TestEachWriteOnACircleHasAValueOfItsOwn(t *testing.T) {
	for seed := range tier.Size[uint64](t, 20, 100) {
		text, each := tangle(rand.New(rand.NewPCG(seed, 0)))
		o := scenariotest.Observe(t, systems.Builtin(), text)
		writes, values := o.Asked("db"), make(map[uint64]bool)
		for _, op := range writes {
			values[uint64(op.Arg)] = true
		}
		if want := each * len(o.Loads[0].Operations); want == 0 || len(writes) != want || len(values) != want {
			t.Fatalf("%d writes with %d values, want %d, in\n%s", len(writes), len(values), want, text)
		}
	}
}

func TestAGatewayOnACircleHasOneBreakerAndBulkhead(t *testing.T) {
	settings := []string{"systems.g={kind: service, calls: {a: {bulkhead: 2}}}", "systems.b.calls={g: {do: inner}, a: ~}", "load.users.calls=g"}
	scenariotest.Expect(t, systems.Builtin(), circle, "yield(users) = 100%", settings...)
	scenariotest.Expect(t, systems.Builtin(), circle, "yield(users) = 0%", append(settings, "systems.g.calls.a.bulkhead=1")...)
	scenariotest.Expect(t, systems.Builtin(), circle, "count(open, g) = 2", append(settings, "systems.g.calls.a.breaker={}", "systems.a.errors=100%",
		"faults={out: {kill: g, at: 10s, for: 1s}}", "measure.to=20s")...)
}

func TestTheOutlookOfACircleAwaitsEachProbe(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), circle, "systems.a.machines=2", "systems.b.machines=2", "systems.a.check={probe: deep}", "systems.b.check={probe: deep}").Variants[0]
	w := s.Build(sim.Options{})
	defer w.Engine.Close()
	const checks = 31e9 // three probes and a time-out
	if until := w.Settled(0, "a"); until < 2*checks || until > 3*checks {
		t.Errorf("settled at %v", until)
	}
}

// The identities of an optional call back must not cover the needed write after it.
func TestALostWriteBesideAnOptionalCallBackCounts(t *testing.T) {
	for optional, fulfilled := range map[string]string{"false": "0%", "true": "100%"} {
		scenariotest.Expect(t, systems.Builtin(), circle, "yield(users) = 100%; fulfilled(users) = "+fulfilled,
			"systems.db={kind: primary, replicas: 1}", "systems.a.endpoints.inner.calls={db: {do: write, key: user}}", "load.users.keys=uniform(1000000)",
			"systems.a.endpoints.outer.calls={b: ~, a: {do: inner, optional: true}, db: {do: write, optional: "+optional+"}}",
			"faults={gone: {amnesia: db, at: 5s, for: 1s}}", "load.users.to=4s", "measure.to=15s")
	}
}
