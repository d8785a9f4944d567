package cache_test

import (
	"math"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
	"nines/workloads/check"
)

// contended is a cache of one machine under all that must not show: hot keys, late
// messages, and a store whose writes are left half done.
const contended = `
sites: {A: 2, B: 3}
links: {default: {latency: "lognormal(20ms, 1.5)", loss: 2%}}
systems:
  cache: {kind: cache, machines: {B: 1}, calls: {db: {timeout: 400ms}}, ttl: 500ms}
  db: {kind: register, protocol: abd, quorum-timeout: 300ms}
load:
  clients: {calls: cache, open: 300/s, deadline: 1s, reads: 90%, keys: uniform(6)}
faults:
  cut: {partition: [A, B], at: 3s, for: 2s}
  bounce: {crash: "random(2, db)", at: 1s, for: 500ms, every: exponential(2s), until: 5s}
  stall: {pause: "random(1, db)", at: 1500ms, for: 800ms, every: exponential(3s), until: 5s}
  cold: {crash: cache, at: 4s, for: 100ms}
measure: {to: 6s, report: [linearizable(clients)]}
`

// Nobody can tell a cache of one machine from the store behind it. Without leases
// somebody can.
func TestACacheCannotBeToldFromTheStore(t *testing.T) {
	tier.Middle(t)
	const runs = 5
	for _, row := range []struct {
		settings []string
		told     bool // without leases
	}{
		{nil, true},
		{[]string{"systems.cache.write=update"}, true},
		{[]string{"systems.cache.write=update", "systems.cache.single-flight=true"}, true},
		{[]string{"systems.cache.size=2"}, true},
		{[]string{"systems.cache.single-flight=true"}, false},
		{[]string{"systems.cache.ttl=20ms", "systems.cache.jitter=15ms"}, false},
	} {
		f := scenariotest.Decode(t, systems.Builtin(), contended, row.settings...)
		if count, witness := scenariotest.Violations(t, f, runs); count > 0 {
			t.Errorf("%q: %d of %d runs violated:\n%s", row.settings, count, runs, witness)
		}
		if !row.told {
			continue
		}
		f = scenariotest.Decode(t, systems.Builtin(), contended, append(row.settings, "systems.cache.leases=false")...)
		if count, _ := scenariotest.Violations(t, f, runs); count == 0 {
			t.Errorf("%q, without leases: no run of %d is violated", row.settings, runs)
		}
	}
}

// several is a cache of three machines that come and go, and two who ask them.
const several = `
sites: {A: 3}
links: {default: exponential(2ms)}
systems:
  web: {kind: service, machines: 2, calls: {cache: {timeout: 500ms}}}
  cache: {kind: cache, machines: 3, calls: {db: {timeout: 200ms}}, ttl: 1s}
  db: {kind: register}
load: {users: {calls: web, open: 500/s, keys: uniform(30), reads: 90%}}
faults: {bounce: {kill: "random(1, cache)", at: 5s, for: 1s, every: 3s}}
measure: {to: 30s, report: [linearizable(users), hit-rate(cache)]}
`

// Each key has one machine, so that several are as good as one. While one of them is
// down, those who ask may not agree who has its keys: some reads are stale, but none
// for longer than the time to live.
func TestSeveralMachines(t *testing.T) {
	for _, row := range []struct {
		name     string
		settings []string
		stale    bool
	}{
		{"calm", []string{"faults.bounce.at=29.9s"}, false},
		{"bouncing", nil, true},
	} {
		stale, oldest := 0, time.Duration(0)
		for _, read := range check.MeasureStaleness(scenariotest.Observe(t, systems.Builtin(), several, row.settings...).Seen("db")).Reads {
			if read.Versions > 0 {
				stale, oldest = stale+1, max(oldest, read.Age)
			}
		}
		if (stale > 0) != row.stale || oldest > time.Second {
			t.Errorf("%s: %d reads are stale, one by %v", row.name, stale, oldest)
		}
		t.Logf("%s: %d reads are stale, one by %v", row.name, stale, oldest)
	}
}

// che returns the hit rate of a memory of the least recently used keys under Zipf's
// law with exponent 1. A key stays for a characteristic time, counted in reads: as
// long as it takes until so many different ones were read as there is room for (Che,
// Tung and Wang, 2002).
func che(keys int, size float64) (rate float64) {
	sum := func(of func(chance float64) float64) (total float64) {
		harmonic := 0.
		for k := 1; k <= keys; k++ {
			harmonic += 1 / float64(k)
		}
		for k := 1; k <= keys; k++ {
			total += of(1 / (float64(k) * harmonic))
		}
		return total
	}
	shortest, longest := 0., 1e6
	for range 60 {
		stays := (shortest + longest) / 2
		if sum(func(p float64) float64 { return 1 - math.Exp(-p*stays) }) < size {
			shortest = stays
		} else {
			longest = stays
		}
	}
	return sum(func(p float64) float64 { return p * (1 - math.Exp(-p*shortest)) })
}

// The numbers in the table that validate holds simulations against.
func TestCheInTheTable(t *testing.T) {
	raw, _ := systems.Builtin().Open(experiments.References, "cache-hits")
	for _, v := range scenariotest.Decode(t, systems.Builtin(), string(raw)).Variants {
		size, zipf := map[string]float64{"lru-zipf-100": 100, "lru-zipf-10": 10}[v.Name]
		if !zipf {
			continue
		}
		if got, want := v.Closed()[0].Expected, che(1000, size); math.Abs(got-want) > 1e-4 {
			t.Errorf("%s expects %v, not %v", v.Name, got, want)
		}
	}
}
