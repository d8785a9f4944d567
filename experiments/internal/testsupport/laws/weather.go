package laws

import (
	"fmt"
	"slices"
	"strings"
)

// weather changes the plain scenario so that keys get a chance to act.
type weather struct {
	name     string
	settings []string
	faults   []string // those that a scenario refuses are left out
	allVerbs bool
	size     string // of what has megabytes by default; empty: small
}

const second = "load.others={at: A, calls: store, keys: uniform(5), open: "

// outage makes a system fail for hundreds of calls, and then return. It is for policies.
func outage(callee string) weather {
	return weather{
		name:     "outage",
		settings: []string{"measure.to=3s", "load.users={open: 80/s, keys: uniform(5)}", "links.default=lognormal(3ms, 1)"},
		faults:   []string{"{kill: " + callee + ", at: 200ms, for: 1600ms}", "{pause: " + callee + ", at: 2200ms, for: 400ms}"},
	}
}

// failures lets the attempts of a load fail in every way, and each way several times in a row.
var failures = weather{
	name:     "failures",
	settings: []string{"measure.to=4s", "load.users={open: 100/s, timeout: 80ms}", "systems.store={threads: 5, queue: 0, service: exponential(60ms), errors: 60%}"},
	faults:   []string{"{kill: store, at: 2s, every: 50ms, for: 1ms}"},
}

// mesh lets a load choose among machines that often fail, in each way that it can retry.
var mesh = weather{
	name: "mesh",
	settings: []string{
		"measure.to=3s", "load.users.open=100/s", "load.users.timeout=40ms",
		"systems.store={machines: 3, balancer: caller, balance: random, errors: 50%, service: exponential(20ms), threads: 1, queue: 1}",
	},
	faults: []string{"{kill: store, at: 1s, every: 100ms, for: 30ms}"},
}

var weathers = []weather{
	{
		name:     "storm", // short faults of all sorts
		settings: []string{"measure.to=8s", "load.users={at: B, open: 15/s, keys: uniform(5), users: 5}", second + "10/s}", "clocks.offset=normal(0, 30ms)"},
		faults: []string{
			"{partition: A, at: 500ms, for: 2500ms}", "{pause: store.leader, at: 4s, for: 1500ms}", "{crash: store.B, at: 3200ms, for: 500ms}",
			"{kill: store, at: 6500ms, for: 200ms}", "{kill: helper, at: 3s, for: 1s}", "{pause: helper, at: 5s, for: 1200ms}",
		},
	},
	{
		name:     "rush",
		settings: []string{"measure.to=600ms", "load.users={open: 400/s, keys: uniform(5), deadline: 200ms}", "links.default={latency: 'lognormal(4ms, 0.8)', loss: 1%}"},
		faults:   []string{"{slow: store.A, factor: 20, at: 100ms}", "{pause: helper, at: 200ms, for: 100ms}", "{crash: store.C, at: 400ms, for: 50ms}"},
		allVerbs: true,
	},
	{
		name:     "long", // long outages
		settings: []string{"measure.to=90s", "load.users={open: 2/s, keys: uniform(5)}"},
		faults: []string{
			"{pause: store.leader, at: 1s, for: 14s}", "{kill: store.B, at: 17s, for: 35s}", "{kill: store.C, at: 25s, for: 30s}",
			"{crash: store.A, at: 60s, for: 12s}", "{crash: helper, at: 17s, for: 65s}",
		},
		allVerbs: true,
	},
	{
		name: "flapping", // everything fails again and again
		settings: []string{"measure.to=10s", "load.users={open: 20/s, keys: uniform(5)}", second + "10/s, timeout: 30ms, retry: 2}",
			"links.default={latency: 'lognormal(10ms, 1)', loss: 3%}"},
		faults: []string{
			"{kill: each(store), life: exponential(2s), repair: exponential(700ms)}", "{kill: each(helper), life: exponential(1s), repair: exponential(2s)}",
			"{amnesia: store.C, at: 5s, for: 100ms}", "{rot: PART, sectors: 20, at: 2s}",
		},
	},
	{
		name: "ties", // requests at the same instant
		settings: []string{"measure.to=2s", "links.default=1ms", "load.users={at: B, open: 20/s, arrivals: constant, keys: uniform(1)}",
			"load.others={like: users, at: A}", "load.more={like: users, at: C}"},
	},
	{
		name:     "wear", // parts wear out
		settings: []string{"measure.to=5s", "load.users.open=20/s"},
		faults:   []string{"{fail: each(PART), life: exponential(8s), repair: {delivery: 500ms}}"},
	},
	{
		name:     "idle-wear", // the same without a load, which some settings refuse
		settings: []string{"measure.to=20s", "load=~"},
		size:     "1GiB",
		faults:   []string{"{fail: each(PART), life: exponential(8s), repair: {delivery: 500ms}}"},
	},
	{
		name:     "stall", // one long pause, and then time for slow timers
		settings: []string{"measure.to=90s", "load.users={open: 2/s, keys: uniform(5)}"},
		faults:   []string{"{pause: store.leader, at: 1s, for: 14s}"},
		allVerbs: true,
	},
}

// operated are for a kind that can be deployed. Controllers take minutes, so the loads are thin.
var operated = []weather{
	{
		name:     "changes",
		settings: []string{"measure.to=100s", "load.users.open=3/s", "systems.store.service=exponential(100ms)"},
		faults: []string{
			"{release: store, start: 3s, at: 1s}", "{kill: store.C, at: 13s, for: 1s}", "{pause: store.A, at: 15s, for: 20s}", "{maintenance: store, at: 28s, for: 10s}",
			"{release: store, errors: 20%, slowdown: 2, at: 40s}", "{release: store, broken: image, at: 85s}", "{crash: store.B, at: 30s}",
		},
	},
	{
		name:     "tide", // the load comes and goes
		settings: []string{"measure.to=400s", "load.users={open: 0.05/s, surge: {at: 1s, for: 50s, times: 40}}", "systems.store.service=2s"},
	},
	{
		name:     "frozen-start", // a process is paused before it has passed its startup probe
		settings: []string{"measure.to=90s", "load.users.open=2/s"},
		faults:   []string{"{kill: store.A, at: 1s, for: 1s}", "{pause: store.A, at: 3s, for: 31500ms}"},
	},
}

// weathersOfKeys are only for the kinds that have such a key.
var weathersOfKeys = map[string][]weather{
	"deploy":    operated,
	"when-full": {{name: "full", settings: []string{"load.users.open=40/s"}, faults: []string{"{full-disk: store.leader, at: 1s}"}}},
}

// fitting returns the weathers with the faults that the kind can have.
func (s *Suite) fitting() []weather {
	if s.weathers != nil {
		return s.weathers
	}
	if s.kind == nil {
		s.weathers = append(s.weathers, outage(store), failures, mesh)
	}
	part := ""
	if s.kind != nil && s.kind.Component != nil {
		part = s.kind.Component.Name
	}
	for _, w := range weathers {
		var faults []string
		for _, fault := range w.faults {
			if part != "" || !strings.Contains(fault, "PART") {
				faults = append(faults, strings.ReplaceAll(fault, "PART", part))
			}
		}
		if len(faults) > 0 || len(w.faults) == 0 {
			w.faults = faults
			s.weathers = append(s.weathers, w)
		}
	}
	for _, k := range s.keys {
		s.weathers = append(s.weathers, weathersOfKeys[k.path]...)
	}
	if s.full && s.setups[len(s.setups)-1].helper() != "" {
		s.weathers = append(s.weathers, outage(helper))
	}
	return s.weathers
}

// under returns the settings of systems under a weather. A fault is tried with the weather's own
// settings, because the plain scenario is short and refuses a fault that strikes after its end.
func (s *Suite) under(w weather, systems []string) []string {
	settings := slices.Concat(systems, w.settings)
	for i, fault := range w.faults {
		one := fmt.Sprintf("faults.f%d=%s", i, fault)
		if s.shared(slices.Concat(systems, w.settings, []string{one})).err == nil {
			settings = append(settings, one)
		}
	}
	return settings
}
