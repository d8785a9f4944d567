package service_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
)

// branching turns the shares of routed into choices.
var branching = []string{
	"systems.gateway.branches={user: {member: 33.3%, guest: 33.3%, robot: 33.3%}, cache: {hit: 80%, miss: 20%}}",
	"systems.gateway.calls={x: {share: ~, when: [member, robot]}, auth: {when: guest}, y: {share: ~, when: guest}, z: {share: ~, when: [member, miss], chance: 50%}}",
}

func TestEachRequestTakesOneBranchOfEachChoice(t *testing.T) {
	all, _ := countCalls(t, branching...)
	n := all["gateway"]
	if all["x"]+all["y"] != n || all["auth"] != all["y"] {
		t.Errorf("the calls are %v", all)
	}
	for system, p := range map[string]float64{"y": 1.0 / 3, "z": (1 - 0.8*2/3) / 2} {
		if off, variance := all[system]-n*p, n*p*(1-p); off*off > 16*variance {
			t.Errorf("%s gets %v of %v requests", system, all[system], n)
		}
	}
}

func TestWrongChoices(t *testing.T) {
	for setting, want := range map[string]string{
		"branches.cache.hit=8%":                   "add up to 28%",
		"branches.more={hit: 100%}":               "also has a branch \"hit\"",
		"calls.x.when=membr":                      "no branch \"membr\"",
		"calls.x.share=10%":                       "cannot have both",
		"endpoints.home.calls.x={when: [nobody]}": "no branch \"nobody\"",
	} {
		_, err := decode.File("routed", []byte(routed), append(branching, "systems.gateway."+setting), systems.Builtin())
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

func TestBranchesThatNoCallNames(t *testing.T) {
	file, err := decode.File("routed", []byte(routed), branching[:1], systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(fmt.Sprint(file.Warnings), "no call sets `when`") {
		t.Errorf("the warnings are %q", file.Warnings)
	}
}
