package placement_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/placement"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/operations/scheduler"
	"nines/sim"
	"nines/sim/tier"
)

const threeNodes = `
systems:
  pool: {kind: node-pool, machines: 3}
  web: {kind: service, on: pool, machines: 3, deploy: {start: 5s, readiness: 5s, pre-stop: 2s, toleration: 10s}}
measure: {to: 7m, report: []}`

// A replay does at once what the controllers do by messages and timers. Both draw among equal nodes,
// so each layout that the controllers leave must be one that some replay leaves.
func TestReplayAgreesWithControllers(t *testing.T) {
	tier.Middle(t)
	const (
		crash   = "faults.f={crash: pool.1, at: 10s, for: 2m}"
		drain   = "faults.f={maintenance: pool.1, takes: 30s, at: 10s, for: 2m}"
		release = "faults.g={release: web, at: 3m, for: 3m}"
	)
	histories := map[string][]string{
		"crash":             {crash},
		"short crash":       {crash, "faults.f.for=30s"},
		"two crashes":       {crash, "faults.g={crash: pool.2, at: 3m, for: 2m}"},
		"drain":             {drain},
		"two drains":        {drain, "faults.g={maintenance: pool.2, takes: 30s, at: 3m, for: 2m}"},
		"drain of two":      {drain, "faults.f.maintenance=pool.1+pool.2"},
		"release":           {release},
		"release afterward": {crash, release},
		"release meanwhile": {crash, release, "faults.f.for=5m"},
	}
	designs := map[string]string{
		"plain":          "web.machines=3",
		"one pod":        "web.machines=1",
		"five pods":      "web.machines=5",
		"neighbour":      "api={like: web, machines: 2}",
		"full nodes":     "pool.pods-per-machine=1",
		"small nodes":    "pool.pods-per-machine=2",
		"anti-affinity":  "web={machines: 2, deploy: {anti-affinity: node}}",
		"no surge":       "web.deploy={max-surge: 0, max-unavailable: 1}",
		"full surge":     "web.deploy.max-surge=100%",
		"budget":         "web.deploy.budget=1",
		"blocked drains": "web.deploy.budget=0",
	}
	for history, faults := range histories {
		for design, setting := range designs {
			t.Run(history+"/"+design, func(t *testing.T) {
				file := scenariotest.Decode(t, systems.Builtin(), threeNodes, append(faults, "systems."+setting)...)
				compareLayouts(t, file.Variants[0])
			})
		}
	}
}

func compareLayouts(t *testing.T, s *experiments.Scenario) {
	const runs, replays = 4, 200
	cluster, possible := surveyAt(t, s, 0, 0), make(map[string]bool)
	for seed := range uint64(replays) {
		possible[sorted(cluster.After(s.Faults, seed))] = true
	}
	for seed := range uint64(runs) {
		if got := sorted(surveyAt(t, s, seed, s.Window.To).Layout()); !possible[got] {
			t.Errorf("seed %d: the controllers leave %s, and replays %s", seed, got, slices.Sorted(maps.Keys(possible)))
		}
	}
}

func surveyAt(t *testing.T, s *experiments.Scenario, seed uint64, at sim.Time) *placement.Cluster {
	w := s.Build(sim.Options{Seed: seed})
	defer w.Engine.Close()
	if err := w.Engine.Run(at); err != nil {
		t.Fatal(err)
	}
	return placement.Survey(w, s.Faults)
}

// sorted prints a layout without the order of its pods, and without the pending surge of a stalled rollout.
func sorted(l modes.Layout) (text string) {
	for _, pods := range l {
		pods = slices.DeleteFunc(slices.Clone(pods), func(node int) bool { return node == scheduler.Pending })
		text += fmt.Sprint(slices.Sorted(slices.Values(pods)))
	}
	return text
}
