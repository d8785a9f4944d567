package placement_test

import (
	"fmt"
	"math"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/placement"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

const twoNodes = `
systems:
  pool: {kind: node-pool, machines: 2}
  web: {kind: service, on: pool, machines: 2, balancer: caller, deploy: {}}
load: {users: {calls: web, open: 10/s}}
faults: {nodes: {crash: each(pool), life: exponential(100d), repair: 1h}}
measure: {to: 10s}`

func Example() {
	file, _ := decode.File("pool", []byte(twoNodes), nil, systems.Builtin())
	world := file.Variants[0].Build(sim.Options{})
	defer world.Engine.Close()
	for _, g := range placement.Survey(world, nil).Gatherings(world.Scenario.Knows) {
		fmt.Println(g.Deployments, "on", g.On, "after", g.After)
	}
	// Output: [web] on pool.2 after [pool.1]
}

// Pods gather at a rate g and are spread at a rate s, so they are together for g/(g+s) of the time.
// Half of the crashes in that time take both.
func TestShareOfCrashesThatTakeAllPods(t *testing.T) {
	tier.Middle(t)
	const releases = "faults.r={release: web, every: exponential(10d), for: 1m}"
	for name, c := range map[string]struct {
		want     float64
		settings []string
	}{
		"nothing spreads them": {0.5, nil},
		"releases":             {0.5 * 2 / 12, []string{releases}},
		"daily releases":       {0.5 * 0.01, []string{releases, "faults.r.every=1d"}},
		"broken releases":      {0.5, []string{releases, "faults.r.broken=image"}},
		"short repairs":        {0, []string{"faults.nodes.repair=5m"}},
		"drains":               {0.25, []string{releases, "faults.nodes.repair=5m", "faults.m={maintenance: rolling(pool), every: exponential(10d), stagger: 10m, for: 5m}"}},
		"anti-affinity":        {0, []string{"systems.web.deploy.anti-affinity=node"}},
		"its own machines":     {0.5, []string{"systems.web={on: ~, deploy: {spares: 0, pods-per-machine: 2}}", "faults.nodes.crash=each(web)"}},
	} {
		t.Run(name, func(t *testing.T) { expectShare(t, modes.GatheredPods, c.want, c.settings...) })
	}
}

// Releases take a pod to each of some equal nodes alike, wherever these stand in the list.
func TestALonePodVisitsAllNodes(t *testing.T) {
	tier.Middle(t)
	for nodes := 2; nodes <= 4; nodes++ {
		expectShare(t, modes.OnlyPod, 1/float64(nodes), "systems.web.machines=1", "faults.r={release: web, every: 1d, for: 1m}",
			fmt.Sprint("systems.pool.machines=", nodes), fmt.Sprint("faults.nodes.crash=pool.", nodes))
	}
}

// expectShare checks the share of the crashes in twoNodes that have an extent.
func expectShare(t *testing.T, extent modes.Extent, want float64, settings ...string) {
	t.Helper()
	s := scenariotest.Decode(t, systems.Builtin(), twoNodes, settings...).Variants[0]
	stage, err := trial.NewStage(s, trial.Options{Seed: 1, Workers: 1, Did: func(int64) {}})
	if err != nil {
		t.Fatal(err)
	}
	if err := stage.Survey(); err != nil {
		t.Fatal(err)
	}
	var got, all float64
	for _, class := range stage.Risks[0].Divided {
		if all += class.Share(); class.Pods.Extent == extent {
			got += class.Share()
		}
	}
	if math.Abs(got-want) > 0.07*want || math.Abs(all-1) > 1e-9 { // three standard errors
		t.Errorf("%.4f of %.4f, want %.4f of 1", got, all, want)
	}
}

func TestAssumedRatesCountEachNodeOnce(t *testing.T) {
	file := scenariotest.Decode(t, systems.Builtin(), twoNodes, "faults=~", "systems.pool.machines=3", "systems.api={like: web}")
	file, err := rates.Assume(file, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	s := file.Variants[0]
	w := s.Build(sim.Options{})
	defer w.Engine.Close()
	if len(s.Faults) != 1 || w.Turns(&s.Faults[0]) != 3 {
		t.Errorf("%v do not hit 3 nodes once each", s.Faults)
	}
}
