package service_test

import (
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

// fleet is four machines that can serve 400 requests a second together.
const fleet = `
sites: {lb: 0, dc: 4}
systems: {web: {kind: service, machines: {dc: 4}, threads: 10, service: 100ms, check: {interval: 1s}}}
load: {users: {calls: web, open: 300/s, deadline: 2s}}
measure: {to: 80s}
`

// first runs a scenario once and returns what happened of some kind.
func first(t *testing.T, text, event string, settings ...string) (o *experiments.Observation, found []experiments.Occurrence) {
	t.Helper()
	f := scenariotest.Decode(t, systems.Builtin(), text, settings...)
	o, err := f.Variants[0].Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range o.Occurrences {
		if c.Event == event {
			found = append(found, c)
		}
	}
	return o, found
}

// A probe that waits with the requests fails when these are too many, as readiness
// probes of Kubernetes do: the machine is removed, and the others have its share. A
// look at the port sees nothing of this.
func TestOverloadRemovesMachines(t *testing.T) {
	tier.Middle(t)
	const surge = "load.users.surge={at: 20s, for: 10s, times: 2}"
	if _, removed := first(t, fleet, "removed", surge); len(removed) == 0 {
		t.Error("nobody is removed at 150 % of load")
	}
	for _, settings := range [][]string{{surge, "systems.web.check.probe=connect"}, {}} {
		if _, removed := first(t, fleet, "removed", settings...); len(removed) > 0 {
			t.Errorf("%v: %d are removed", settings, len(removed))
		}
	}
}

// All machines stand still from 20 s to 32 s, and fail their checks. With a panic
// threshold users are served as soon as that is over. Without one, two checks must
// pass first. The earliest that can was sent a second before, its time-out, so that the
// second one comes 4 to 9 s after the pause.
func TestPanicThreshold(t *testing.T) {
	const pause, check = "faults={gc: {pause: web, at: 20s, for: 12s}}", "systems.web.check={interval: 5s, fall: 2, rise: 2, panic: "
	for threshold, want := range map[string][2]time.Duration{"50%": {32 * time.Second, 32100 * time.Millisecond}, "0%": {36 * time.Second, 41 * time.Second}} {
		o, panics := first(t, fleet, "panic", pause, check+threshold+"}", "load.users.open=50/s", "systems.web.service=1ms")
		back := sim.Never
		for _, op := range o.Loads[0].Ops {
			if op.Invoke >= sim.Time(32*time.Second) && op.Outcome == ask.OK {
				back = min(back, op.Return)
			}
		}
		if back < sim.Time(want[0]) || back > sim.Time(want[1]+200*time.Millisecond) || (len(panics) > 0) != (threshold == "50%") {
			t.Errorf("threshold %s: users are served from %v on, want %v; %d panics", threshold, back, want, len(panics))
		}
	}
}

// A machine whose process is dead costs no request: whoever is refused is served by
// another one.
func TestDeadProcessesCostNothing(t *testing.T) {
	o, _ := first(t, fleet, "removed", "faults={dead: {kill: web.dc1, at: 20s}}", "load.users.open=100/s", "systems.web.service=1ms")
	lost := 0
	for _, op := range o.Loads[0].Ops {
		if op.Outcome != ask.OK {
			lost++
		}
	}
	if lost > 1 {
		t.Errorf("%d requests are lost, besides the one that was under way", lost)
	}
}

// A machine that is off costs one request in four, until it is ejected: five errors
// in a row are enough, and half of the machines may be out.
func TestErrorsEjectMachines(t *testing.T) {
	lost := make(map[string]int)
	for _, eject := range []string{"", ", eject: {most: 50%}"} {
		o, removed := first(t, fleet, "removed", "faults={off: {crash: web.dc1, at: 20s}}", "load.users.open=100/s", "systems.web={check: null"+eject+"}")
		for _, op := range o.Loads[0].Ops {
			if op.Outcome != ask.OK {
				lost[eject]++
			}
		}
		if (len(removed) > 0) != (eject != "") {
			t.Errorf("with %q %d are removed", eject, len(removed))
		}
	}
	if lost[""] < 1400 || lost[""] > 1600 || lost[", eject: {most: 50%}"] > 200 {
		t.Errorf("lost requests: %v", lost)
	}
}
