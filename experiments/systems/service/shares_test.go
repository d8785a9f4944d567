package service_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
)

const routed = `
systems:
  gateway: {kind: service, calls: {x: {share: 70%}, auth: {}, y: {share: 20%}, z: {share: 10%}}}
  auth: {kind: service}
  x: {kind: primary, replicas: 1}
  y: {like: x}
  z: {like: x}
load: {users: {calls: gateway, open: 200/s, reads: 80%, keys: uniform(1000)}}
measure: {to: 10s, drain: 1s}
`

// countCalls returns how many operations each system of routed gets, and how many of them are reads.
func countCalls(t *testing.T, settings ...string) (all, reads map[string]float64) {
	file, err := decode.File("routed", []byte(routed), settings, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	seen, err := file.Variants[0].Run(sim.Options{Seed: 1})
	if err != nil || file.Warnings != nil {
		t.Fatal(err, file.Warnings)
	}
	all, reads = map[string]float64{}, map[string]float64{}
	for _, a := range seen.Askings {
		for _, e := range a.Journal.Entries {
			if all[a.To]++; e.Verb == ask.Read {
				reads[a.To]++
			}
		}
	}
	return all, reads
}

func TestEachRequestTakesOneRoute(t *testing.T) {
	for _, parallel := range []string{"false", "true"} {
		all, reads := countCalls(t, "systems.gateway.parallel="+parallel)
		n := all["gateway"]
		if all["x"]+all["y"]+all["z"] != n || all["auth"] != n || reads["x"]+reads["y"]+reads["z"] != reads["gateway"] {
			t.Errorf("the calls are %v, and the reads %v", all, reads)
		}
		for system, p := range map[string]float64{"x": 0.7, "y": 0.2, "z": 0.1} {
			if off, variance := all[system]-n*p, n*p*(1-p); off*off > 16*variance {
				t.Errorf("%s gets %v of %v requests", system, all[system], n)
			}
		}
	}
}

func TestASecondStoreGetsTheSameOperations(t *testing.T) {
	all, reads := countCalls(t, "systems.gateway.calls={x: {share: ~}, y: {share: ~, pass-answer: false}}")
	if all["y"] != all["gateway"] || reads["y"] != reads["gateway"] {
		t.Errorf("the calls are %v, and the reads %v", all, reads)
	}
}

func TestSharesThatDoNotAddUp(t *testing.T) {
	for setting, want := range map[string]string{"share=80%": "add up to 110%", "share=7%": "add up to 37%", "chance=1%": "cannot have both"} {
		file, err := decode.File("routed", []byte(routed), []string{"systems.gateway.calls.x." + setting}, systems.Builtin())
		said := fmt.Sprint(err)
		if err == nil {
			said = fmt.Sprint(file.Warnings)
		}
		if !strings.Contains(said, want) {
			t.Errorf("%s: got %s, want %q", setting, said, want)
		}
	}
}
