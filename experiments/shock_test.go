package experiments_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// struckAt returns the machines that each occurrence of a fault has hit, by its time.
func struckAt(o *experiments.Observation, fault string) map[sim.Time][]string {
	all := make(map[sim.Time][]string)
	for _, p := range o.Episodes {
		if p.Fault != fault {
			continue
		}
		names := all[p.From]
		for _, id := range p.Targets[0] {
			names = append(names, o.Machines[id])
		}
		all[p.From] = names
	}
	return all
}

func TestAShockStrikesABinomialNumber(t *testing.T) {
	const occurrences = 2000
	for _, kind := range []string{"crash", "pause", "partition", "slow-disk"} {
		o := struckBy(t, "{a: {"+kind+": web, hits: 30%, at: 0s, every: 50ms, for: 1ms, until: 100s}}")
		var bySize [4]float64
		for _, names := range struckAt(o, "a") {
			bySize[len(names)]++
		}
		for size, chance := range []float64{0.343, 0.441, 0.189, 0.027} {
			if want := occurrences * chance; math.Abs(bySize[size]-want) > 4*math.Sqrt(want*(1-chance)) {
				t.Errorf("%s: %v occurrences struck %d machines, want %v", kind, bySize[size], size, want)
			}
		}
	}
}

func TestAHigherProbabilityOnlyAddsTargets(t *testing.T) {
	struck := func(hits string) map[sim.Time][]string {
		return struckAt(struckBy(t, "{a: {crash: web, every: exponential(1s), for: 1ms, hits: "+hits+"}}"), "a")
	}
	few, many := struck("20%"), struck("60%")
	if len(few) < 50 || len(few) != len(many) {
		t.Fatalf("%d and %d occurrences", len(few), len(many))
	}
	for at, names := range few {
		if slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(many[at], name) }) {
			t.Errorf("at %v: %v are struck at 20%%, but only %v at 60%%", at, names, many[at])
		}
	}
}

func TestOnlyAShockThatStrikesIsFollowed(t *testing.T) {
	o := struckBy(t, "{a: {pause: web, hits: 30%, every: 1s, for: 1ms, until: 100s}, b: {pause: web.1, follows: a, for: 1ms}}")
	followers := struckAt(o, "b")
	for at, names := range struckAt(o, "a") {
		if _, followed := followers[at]; followed != (names != nil) {
			t.Errorf("at %v: it struck %v, and is followed: %v", at, names, followed)
		}
	}
}

func TestAShockOnSitesStrikesThemWhole(t *testing.T) {
	o, err := scenariotest.Decode(t, systems.Builtin(), `
sites: {a: 2, b: 2, c: 2}
systems: {web: {kind: service, machines: 6, balancer: caller}}
faults: {grid: {crash: each-site(), hits: 50%, at: 0s, every: 1s, for: 1ms, until: 100s}}
load: {users: {calls: web, open: 1/s}}
measure: {to: 100s}`).Variants[0].Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	struck, sizes := struckAt(o, "grid"), make(map[int]bool)
	for _, names := range struck {
		sizes[len(names)] = true
	}
	if len(struck) != 100 || len(sizes) != 4 || !sizes[0] || !sizes[2] || !sizes[4] || !sizes[6] {
		t.Errorf("%d occurrences struck %v machines, want 100 with 0, 2, 4 and 6", len(struck), sizes)
	}
}

// All three machines fail at 10s, and each repair takes 20s.
func TestRepairsWaitForARepairer(t *testing.T) {
	for repair, want := range map[string][]sim.Time{
		"20s":                             {30, 30, 30},
		"{time: 20s}":                     {30, 30, 30},
		"{time: 20s, repairers: 2}":       {30, 30, 50},
		"{time: 20s, discipline: serial}": {30, 50, 70}, // the first fails again at 40s, and queues behind the third
	} {
		var ends []sim.Time
		for _, p := range struckBy(t, "{a: {crash: each(web), life: 10s, repair: "+repair+"}}").Episodes[:3] {
			ends = append(ends, p.To/1e9)
		}
		if !slices.Equal(ends, want) {
			t.Errorf("repair: %s: the machines are back at %d s, want %d", repair, ends, want)
		}
	}
}

// Two machines work for 10 hours, and a repair takes 8. With r = 0.8, none works with the probability
// 2r²/(1+2r+2r²) if they share a repairer, and r²/(1+r)² otherwise.
func TestTheMachineRepairExercise(t *testing.T) {
	for discipline, want := range map[string]float64{"serial": 1.28 / 3.88, "parallel": 0.64 / 3.24} {
		o, err := scenariotest.Decode(t, systems.Builtin(), `
systems: {shop: {kind: service, machines: 2, balancer: caller}}
load: {probe: {calls: shop, open: 1/h, users: 1, retry: 1, timeout: 200ms}}
faults: {wear: {crash: each(shop), life: exponential(10h), repair: {time: exponential(8h), discipline: `+discipline+`}}}
measure: {to: 10y}`).Variants[0].Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		var failed float64
		for _, op := range o.Loads[0].Operations {
			if !op.Succeeded() {
				failed++
			}
		}
		if got := failed / float64(len(o.Loads[0].Operations)); math.Abs(got-want) > 0.02 {
			t.Errorf("%s: %.3f of the requests failed, want %.3f", discipline, got, want)
		}
	}
}

func TestWrongShocksAndRepairers(t *testing.T) {
	for fault, want := range map[string]string{
		"crash: each(web), hits: 5%, at: 1s":                                               "name them directly: crash: web",
		"crash: rolling(web), hits: 5%, every: 1s, for: 1ms":                               "name them directly",
		`crash: "random(2, web)", hits: 5%, at: 1s`:                                        "must stay the same",
		"crash: web, hits: 120%, at: 1s":                                                   "120%",
		"crash: web, hits: 5%, availability: 99%, repair: 1s":                              "exclude each other",
		"monkey: web, hits: 5%":                                                            "does not apply to monkey",
		"crash: web, life: 1s, repair: {time: 1s, repairers: 1}":                           "each target fails by itself",
		"crash: each(web), every: 1s, repair: {time: 1s, repairers: 1}":                    "excludes `every`",
		"crash: each(web), life: 1s, repair: {repairers: 1}":                               `"time"`,
		"crash: each(web), life: 1s, repair: {time: 1s, discipline: serial, repairers: 2}": "only one repairer",
	} {
		_, err := decode.File("wrong.yaml", []byte(threeServers+"{a: {"+fault+"}}"), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", fault, err, want)
		}
	}
}
