package service_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// tiers has a service that always fails, a store that is down, and one whose answers lack one of three parts.
const tiers = `
links: {default: 0s}
systems:
  good: {kind: service}
  bad: {kind: service, errors: 100%}
  db: {kind: register, replicas: 1}
  mid: {kind: service, calls: {good: {times: 2}, bad: {fallback: true}}}
  web: {kind: service}
load: {users: {calls: web, open: 50/s}}
faults: {gone: {crash: db, at: 0s}}
measure: {to: 1s}
`

func TestHarvestIsTheMeanOfTheParts(t *testing.T) {
	for calls, harvest := range map[string]string{
		"{}":                  "100%",
		"{mid: {}}":           "66.667%",
		"{mid: {}, good: {}}": "83.333%",
		"{mid: {}, bad: {optional: true, times: 3}}":        "16.667%",
		"{good: {}, bad: {wait: false}, mid: {chance: 0%}}": "100%",
		"{bad: {fallback: mid}}":                            "66.667%",
		"{bad: {fallback: good}}":                           "100%",
		"{good: {}, db: {optional: true, timeout: 1ms}}":    "50%",
		"{mid: {retry: 1, hedge: {after: 0s}}}":             "66.667%",
	} {
		t.Run(calls, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), tiers, "yield(users) = 100%; harvest(users) = "+harvest+" ± 0.001%", "systems.web.calls="+calls)
		})
	}
	scenariotest.Expect(t, systems.Builtin(), tiers, "harvest(users) = 0%", "load.users={calls: bad, fallback: true}")
}

// paced has two loads of one user each, who ask at regular times.
const paced = `
links: {default: 0s}
systems: {web: {kind: service}}
load:
  a: {calls: web, open: 100/s, users: 1, arrivals: constant}
  b: {like: a, open: 8/s}
measure: {from: 2s, to: 7s}
`

func TestWhoSharesARateLimit(t *testing.T) {
	for settings, expected := range map[string]string{
		"{rate-limit: 20/s}":                                                               "goodput(a+b) = 20 ± 0.5; limited(web) = 81.5% ± 1%",
		"{rate-limit: 20/s, machines: 3}":                                                  "goodput(a+b) = 60 ± 1",
		"{rate-limit: {rate: 20/s, shared: true}, machines: 3}":                            "goodput(a+b) = 20 ± 0.5",
		"{rate-limit: {rate: 20/s, per-user: true}}":                                       "goodput(a) = 20 ± 0.5; yield(b) = 100%",
		"{rate-limit: {rate: 1200/min, algorithm: sliding-window, window: 1s}}":            "goodput(a+b) = 20 ± 0.5",
		"{rate-limit: 2/s, machines: 3, eject: {}}":                                        "count(removed) = 0",
		"{rate-limit: {rate: 2/s, status: 503}, machines: 3, eject: {for: 1s}}":            "count(removed) >= 1",
		"{rate-limit: {rate: 2/s, status: 429}, machines: 3, balancer: caller, eject: {}}": "count(removed) = 0",
	} {
		t.Run(settings, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), paced, expected, "systems.web="+settings)
		})
	}
}

func TestPriorityTravelsDownCalls(t *testing.T) {
	const chain = `
systems:
  back: {kind: service, threads: 10, shed-at: {low: 10%, normal: 10%}}
  web: {kind: service, calls: {back: {}}, endpoints: {page: {}, order: {priority: high}}}
load:
  users: {calls: web, open: 50/s, asks: {page: 50%, order: 50%}}
  bots: {like: users, priority: low}
  staff: {like: users, priority: high}
  hog: {calls: back, script: [{at: 0s, read: 0}], slow: 2s, deadline: 3s}
measure: {from: 100ms, to: 1s}
`
	scenariotest.Expect(t, systems.Builtin(), chain, "yield(users, page) = 0%; yield(users, order) = 100%; yield(bots) = 0%; yield(staff) = 100%")
}

// Two threads and two places in the queue, and low priority only while fewer than two requests are
// there. With 1 erlang of each priority the states 0 to 4 weigh 1, 2, 2, 1 and 1/2.
func TestSheddingFollowsItsChain(t *testing.T) {
	const trunk = `
links: {default: 0s}
systems: {web: {kind: service, threads: 2, queue: 2, service: exponential(10ms), shed-at: 50%}}
load: {users: {calls: web, open: 100/s}, bots: {like: users, priority: low}}
measure: {to: 100s}
`
	scenariotest.Expect(t, systems.Builtin(), trunk, "yield(users) = 92.3% ± 1.5%; yield(bots) = 46.2% ± 2%")
}

func TestSlowClients(t *testing.T) {
	const slow = `
links: {default: 0s}
systems:
  back: {kind: service, threads: 100}
  web: {kind: service, threads: 100, service: 1s, calls: {back: {}}}
load: {users: {calls: web, open: 0.1/s, arrivals: constant, slow: 90s, deadline: 200s}}
measure: {from: 200s, to: 300s}
`
	for settings, expected := range map[string]string{
		"{}":                                  "latency(users) = 91s; number(web) = 9.1; number(back) = 0",
		"{machines: 2}":                       "latency(users) = 91s; number(web) = 9.1",
		"{buffer: true}":                      "latency(users) = 91s; number(web) = 0.1",
		"{header-timeout: 5s}":                "yield(users) = 0%; number(web) = 0.5",
		"{header-timeout: 5s, buffer: true}":  "yield(users) = 0%; number(web) = 0",
		"{rate-limit: {rate: 1/d, burst: 1}}": "yield(users) = 0%; number(web) = 9",
	} {
		t.Run(settings, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), slow, expected, "systems.web="+settings) })
	}
}

func TestDegradationEndsWithTheOverload(t *testing.T) {
	const limping = `
links: {default: 0s}
systems:
  extra: {kind: service, cores: 100, service: 10ms}
  web: {kind: service, calls: {extra: {optional: true}}, degrade: {requests: 5, for: 4s}}
load: {users: {calls: web, open: 50/s, arrivals: constant}}
faults: {limp: {slow: extra, factor: 50, at: 2s, for: 3s}}
measure: {to: 15s}
`
	// The sign is there from the sixth slow request until the first ones have left, 0.4 s later.
	scenariotest.Expect(t, systems.Builtin(), limping, "yield(users) = 100%; harvest(users, before limp) = 100%; amount(left-out) = 220 ± 5")
}

func TestContradictionsOfOverloadHaveAPosition(t *testing.T) {
	for _, c := range []struct{ web, load, says string }{
		{"rate-limit: 0/s", "", "the rate must be"},
		{"rate-limit: {burst: 3}", "", "rate"},
		{"rate-limit: {rate: 5/s, algorithm: fixed-window}", "", "needs a window"},
		{"rate-limit: {rate: 100/min, algorithm: sliding-window, window: 1s}", "", "1.667 requests"},
		{"adaptive-limit: {least: 30, most: 20}", "", "at least 30 and at most 20"},
		{"adaptive-limit: {initial: 30, most: 20}", "", "begins at 30"},
		{"shed-at: {low: 80%, normal: 60%}", "", "before low-priority requests"},
		{"", "calls: web, slow: 30s", "time out after 1s"},
		{"", "calls: db, slow: 1ms", "only a service waits"},
	} {
		line := "wrong:2:"
		if c.load != "" {
			line = "wrong:4:"
		} else {
			c.load = "calls: web"
		}
		text := "systems:\n  web: {kind: service, service: 1ms, " + c.web + "}\n  db: {kind: register}\nload: {users: {open: 1/s, " + c.load + "}}\nmeasure: {to: 1s}\n"
		if _, err := decode.File("wrong", []byte(text), nil, systems.Builtin()); err == nil || !strings.Contains(err.Error(), c.says) || !strings.Contains(err.Error(), line) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestRequestsThatWaitForCallsFillNoCores(t *testing.T) {
	const idle = `
systems:
  back: {kind: service, cores: 100, service: 200ms}
  web: {kind: service, cores: 4, queue: 4, service: 1ms, shed-at: 50%, calls: {back: {}}}
load: {users: {calls: web, open: 100/s, priority: low}}
measure: {to: 2s}`
	scenariotest.Expect(t, systems.Builtin(), idle, "yield(users) = 100%")
	scenariotest.Expect(t, systems.Builtin(), idle, "yield(users) <= 30%", "systems.web.threads=4")
}
