package service_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// timed has links that take no time and services that never queue, so each latency is a sum.
const timed = `
links: {default: 0s}
systems:
  x: {kind: service, cores: 1000, service: 10ms}
  y: {like: x, service: 30ms}
  z: {like: x, endpoints: {quick: {service: 2ms}, slow: {service: 50ms}}}
  web: {like: x, service: 1ms, endpoints: {page: {}, other: {service: 7ms, errors: 100%}}}
load: {users: {calls: web, open: 200/s, asks: {page: 75%, other: 25%}}}
measure: {to: 5s}
`

func TestCallsTakeTheTimeOfTheirOrder(t *testing.T) {
	for page, latency := range map[string]string{
		"{}":                         "1ms",
		"{calls: {x: {}, y: {}}}":    "41ms",
		"{calls: {x: {times: 4}}}":   "41ms",
		"{calls: {x: {chance: 0%}}}": "1ms",
		"{calls: {x: {times: 4, parallel: true}, y: {}}}":                  "41ms",
		"{calls: {x: {times: 4}, y: {}}, parallel: true}":                  "31ms",
		"{calls: {x: {times: 4}, y: {with: x}, z: {do: quick}}}":           "43ms",
		"{calls: {y: {wait: false, times: 3}, x: {}}}":                     "11ms",
		"{calls: {z: {do: quick}, again: {to: z, do: slow}}}":              "53ms",
		"{calls: {z: {do: slow, timeout: 5ms, fallback: true, times: 2}}}": "11ms",
	} {
		t.Run(page, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), timed,
				"latency(users, p1, page) = "+latency+"; sojourn(web, p100, page) = "+latency+"; yield(users, page) = 100%; yield(users, other) = 0%",
				"systems.web.endpoints.page="+page)
		})
	}
}

func TestSharesAndChances(t *testing.T) {
	// By Little's law, x holds 200/s × 75 % × 20 % × 10 ms.
	scenariotest.Expect(t, systems.Builtin(), timed, "number(x) = 0.3 ± 0.04; goodput(users, page) = 150 ± 10; number(web, other) = 0.35 ± 0.04",
		"systems.web.endpoints.page.calls={x: {chance: 20%}}", "measure.to=20s")
}

func TestEndpointsShareTheirMachines(t *testing.T) {
	// M/G/1 (Pollaczek and Khinchine): both wait for 200/s × (75 % × 1 + 25 % × 49) ms² / (2 × (1 − 0.5)).
	scenariotest.Expect(t, systems.Builtin(), timed, "wait(web, page) = 2.6ms ± 0.3ms; wait(web, other) = 2.6ms ± 0.3ms", "systems.web.cores=1", "measure.to=60s")
}

func TestWorkThatNobodyWaitsForGoesOn(t *testing.T) {
	const late = `
systems:
  web: {kind: service, cores: 100, service: 20ms, calls: {db: {do: write}}}
  db: {kind: primary, replicas: 1}
load: {users: {calls: web, open: 50/s, deadline: 10ms}}
measure: {to: 2s}
`
	scenariotest.Expect(t, systems.Builtin(), late, "succeeded(web) = 0%")
	scenariotest.Expect(t, systems.Builtin(), late, "succeeded(web) = 100%", "systems.web.pass-deadline=false")
	scenariotest.Expect(t, systems.Builtin(), late, "succeeded(web) = 100%", "systems.web.calls.db.wait=false")
	scenariotest.Expect(t, systems.Builtin(), late, "succeeded(web) = 0%", "systems.web.calls.db.wait=false", "faults={out: {crash: db, at: 0s}}", "clocks.drift=uniform(-100, 100)")
}

const stored = `
systems:
  gate: {kind: service, calls: {web: {}}}
  web: {kind: service, endpoints: {get: {}, put: {do: write}}, calls: {db: {}}}
  db: {kind: primary, replicas: 3}
load: {users: {calls: gate, open: 100/s, keys: uniform(3), asks: {get: 50%, put: 50%}}}
measure: {to: 3s}
`

func TestEndpointsAreJudgedThroughAGateway(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), stored, "linearizable(users); linearizable(db); yield(users, put) = 100%; yield(users, writes) = 100%")
}

func TestEachRepeatedWriteHasAValueOfItsOwn(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), stored, "systems.gate.calls.web={do: put, times: 2}", "systems.web.endpoints.put.calls={db: {times: 3}}", "load.users.asks=~")
	writes, values := o.Asked("db"), make(map[uint64]bool)
	for _, op := range writes {
		values[uint64(op.Arg)] = true
	}
	if want := 6 * len(o.Loads[0].Operations); len(writes) != want || len(values) != want {
		t.Errorf("%d writes with %d values, want %d", len(writes), len(values), want)
	}
}

func TestWrongEndpointsAreRefused(t *testing.T) {
	for _, c := range []struct{ old, wrong, want string }{
		{"asks: {page:", "asks: {pag:", `did you mean "page"?`},
		{"page: {}", "page: {calls: {z: {}}}", "\"z\" has several endpoints: choose \"quick\" or \"slow\""},
		{"page: {}", "page: {calls: {z: {do: read}}}", "\"z\" has no endpoint \"read\""},
		{"page: {}", "page: {calls: {x: {with: y}, y: {}}}", "\"y\" is not the call above \"x\""},
		{"page: {}", "page: {calls: {web: {do: page}}}", `"web" calls itself`},
		{"page: {}", "page: {calls: {n: {to: nobody}}}", "nobody"},
		{"  x: {kind: service,", "  db: {kind: primary}\n  u: {kind: service, calls: {db: {times: 99}}}\n  x: {kind: service, calls: {u: {times: 99}},", "too many call paths"},
		{"page: {}", "page: {do: publish}", "does not support the operation publish"},
		{"page: {}", "page: {}, p99: {}", "another meaning"},
		{"{to: 5s}", `{to: 5s, report: ["yield(users, slow)"]}`, `has no endpoint "slow"`},
		{"{to: 5s}", `{to: 5s, report: ["wait(x, page)"]}`, `"x" has no endpoint "page"`},
	} {
		_, err := decode.File("wrong.yaml", []byte(strings.Replace(timed, c.old, c.wrong, 1)), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", c.wrong, err, c.want)
		}
	}
}

func TestTheBoutiqueFitsOnAPage(t *testing.T) {
	raw, _ := systems.Builtin().Open(experiments.Lessons, "boutique")
	model, _, _ := strings.Cut(string(raw), "\nlabels:") // only the lab needs these
	lines := strings.Split(strings.TrimSpace(model), "\n")
	for _, line := range lines {
		if len(line) > 100 {
			t.Errorf("%d characters: %s", len(line), line)
		}
	}
	s := scenariotest.Decode(t, systems.Builtin(), string(raw)).Variants[0]
	if len(lines) > 60 || len(s.Systems) != 12 || len(s.Endpoints("frontend")) != 3 {
		t.Errorf("%d lines, %d systems, %d endpoints", len(lines), len(s.Systems), len(s.Endpoints("frontend")))
	}
}

// The sum over all endpoints would be 200 × 200 ways.
func TestWaysAreCountedByEndpointWhereTheirSumIsTooMany(t *testing.T) {
	const scenario = `
systems:
  db: {kind: primary, replicas: 1}
  api: {kind: service, endpoints: {many: {calls: {db: {do: write, times: 198}}}, few: {calls: {db: {do: write, times: 2}}}}}
  web: {kind: service, endpoints: {deep: {calls: {api: {do: many}}}, wide: {calls: {api: {do: few, times: 199}}}}}
  jobs: {kind: queue, calls: {web: {do: wide}}}
load:
  users: {calls: web, open: 3/s, deadline: 5s, asks: {deep: 50%, wide: 50%}, keys: uniform(100)}
  later: {calls: jobs, open: 1/s}
measure: {to: 3s}`
	writes, values := scenariotest.Observe(t, systems.Builtin(), scenario).Asked("db"), make(map[uint64]bool)
	for _, op := range writes {
		values[uint64(op.Arg)] = true
	}
	if len(writes) < 1000 || len(values) != len(writes) {
		t.Errorf("%d writes with %d values", len(writes), len(values))
	}
	scenariotest.Expect(t, systems.Builtin(), scenario, "linearizable(db); fulfilled(users) = 100%; fulfilled(later) = 100%")
}

// No request makes a call that all endpoints replace, so a mistake in its policies does no harm.
func TestReplacedCallsMayHaveAnyPolicies(t *testing.T) {
	const replaced = "systems.web.endpoints={page: {calls: {}}, other: {calls: {y: {}}}}"
	for _, policies := range []string{"breaker: {}", "breaker: {wait-max: 3s}", "retry: {times: 1, base: 2s, max: 1s}", "budget: {}", "retry-refused: true"} {
		scenariotest.Expect(t, systems.Builtin(), timed, "yield(users, page) = 100%", replaced, "systems.web.calls={z: {"+policies+"}}", "measure.to=1s")
	}
}
