package experiments_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

const threeServers = `
systems: {web: {kind: service, machines: 3}}
load: {users: {calls: web, open: 5/s}}
measure: {to: 100s}
faults: `

func struckBy(t *testing.T, faults string) *experiments.Observation {
	t.Helper()
	s := scenariotest.Decode(t, systems.Builtin(), threeServers+faults).Variants[0]
	var printed []string // each fault must read back as itself
	for _, f := range s.Faults {
		printed = append(printed, f.Name+": "+f.String())
	}
	o, err := scenariotest.Decode(t, systems.Builtin(), threeServers+"{"+strings.Join(printed, ", ")+"}").Variants[0].Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func TestFaultsBringOthersAlong(t *testing.T) {
	const rescue = ", b: {kill: web.1, follows: a, wait: 30s, for: 1s, if: failing}}"
	for faults, want := range map[string]string{
		"{a: {kill: rolling(web), at: 1s, every: 90s, stagger: 7s, for: 2s}}":                           "a 1 1-3, a 2 8-10, a 3 15-17, a 1 91-93, a 2 98-100",
		"{a: {crash: web, at: 1s, for: 50s}" + rescue:                                                   "a 1 1-51, b 1 31-32",
		"{a: {crash: web, at: 1s, for: 1s}" + rescue:                                                    "a 1 1-2",
		"{a: {crash: web.2, at: 1s, for: 50s}, b: {kill: web.1, at: 9s, every: 1m, for: 1s, if: calm}}": "a 2 1-51, b 1 69-70",
	} {
		o := struckBy(t, faults)
		var got []string
		for _, p := range o.Episodes {
			got = append(got, fmt.Sprintf("%s %s %d-%d", p.Fault, strings.TrimPrefix(o.Machines[p.Targets[0][0]], "web."), p.From/1e9, p.To/1e9))
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%s: %q, want %s", faults, got, want)
		}
	}
}

func TestChancesOfFaults(t *testing.T) {
	for faults, want := range map[string]float64{
		"{a: {pause: each(web), every: 100ms, for: 1ms, until: 100s, together: 25%}}":                               3750,
		"{a: {pause: web, every: 20ms, for: 1ms, until: 100s}, b: {pause: web, follows: a, chance: 10%, for: 1ms}}": 5500,
	} {
		if got := float64(len(struckBy(t, faults).Episodes)); math.Abs(got-want) > 80 {
			t.Errorf("%s: %v episodes, want %v", faults, got, want)
		}
	}
}

func TestWrongTiesBetweenFaults(t *testing.T) {
	for fault, want := range map[string]string{
		"at: 1s, together: 2%": "each(db)", "at: 1s, stagger: 1s": "rolling(web)", "at: 1s, if: failing": `needs "follows"`,
		"follows: nobody": "nobody", "follows: a": "cannot name", "follows: a, at: 1s": `"wait"`,
	} {
		_, err := decode.File("wrong.yaml", []byte(threeServers+"{a: {crash: web, "+fault+"}}"), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", fault, err)
		}
	}
}
