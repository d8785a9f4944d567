package service_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// twoOnAPool has a pod of each service on each node. Those of a silent node are replaced within 30 s.
const twoOnAPool = `
systems:
  pool: {kind: node-pool, machines: 2}
  web: {kind: service, on: pool, machines: 2, deploy: {start: 5s, readiness: 1s, pre-stop: 2s, node-grace: 10s, toleration: 10s}}
  api: {like: web}
load:
  users: {calls: web, open: 4/s, arrivals: constant}
  apps: {calls: api, open: 4/s, arrivals: constant}
measure: {to: 150s}
`

func onPool(t *testing.T, name, expectations string, settings ...string) {
	t.Helper()
	t.Run(name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), twoOnAPool, expectations, settings...) })
}

func TestPodsGatherAndStay(t *testing.T) {
	const (
		first, second = "faults.f={crash: pool.2, at: 5s, for: 50s}", "faults.g={crash: pool.1, at: 120s, for: 7s}"
		allLost       = "yield(users, during g) = 0%; yield(apps, during g) = 0%"
		halfLost      = "yield(users, during g) = 50% ± 4%"
	)
	for _, away := range []string{"crash: pool.2", "pause: pool.2", "kill: pool.2", "partition: [pool.2]", "maintenance: pool.2", "crash: web.2", "maintenance: web.2"} {
		onPool(t, away, allLost, "faults.f={"+away+", at: 5s, for: 50s}", second)
	}
	onPool(t, "the empty node", "yield(users, during g) = 100%", first, second, "faults.g.crash=pool.2")
	onPool(t, "a short absence", halfLost, first, second, "faults.f.for=12s")
	onPool(t, "a rollout spreads its own pods", halfLost+"; yield(apps, during g) = 0%", first, second, "faults.r={release: web, at: 70s}")
	onPool(t, "the control plane does not follow the pods", "yield(users) = 100%", first, "faults.g={partition: [pool.1], at: 70s}", "measure.from=120s")
	const waited = halfLost + "; most-pods(web, pending) = 1; count(unschedulable) = 2"
	onPool(t, "required anti-affinity", waited, first, second, "systems.web.deploy.anti-affinity=node")
	onPool(t, "no room for pods", waited, first, second, "systems.pool.max-pods=2")
	onPool(t, "no cores", waited, first, second, "systems.pool.cores=1", "systems.web.deploy.requests=0.4")
	onPool(t, "the limit is the request", waited, first, second, "systems.pool.cores=4", "systems.web={cores: 2, service: 1ms}")
	onPool(t, "no memory", waited, first, second, "systems.pool.memory=2GB", "systems.web.deploy.requests={memory: 1GB}")
}

func TestPodsInZones(t *testing.T) {
	zones := []string{"sites={a: 0, b: 0}", "systems.pool.machines=4", "systems.web.balancer=caller", "faults.g={crash: a, at: 120s, for: 7s}"}
	const zoneAway, half, none = "faults.f={crash: b, at: 5s, for: 50s}", "yield(users, during g) = 50% ± 4%", "yield(users, during g) = 0%"
	onPool(t, "a pod is replaced in its zone", half, append(zones, "faults.f={crash: web.b1, at: 5s, for: 50s}")...)
	onPool(t, "one per node", none, append(zones, zoneAway, "systems.web.deploy.anti-affinity=node")...)
	onPool(t, "one per node, without skew", half, append(zones, zoneAway, "systems.web.deploy={anti-affinity: node, zone-skew: 1}")...)
	onPool(t, "one per zone", half, append(zones, zoneAway, "systems.web.deploy.anti-affinity=zone")...)
	onPool(t, "the same without a pool", half, append(zones, zoneAway, "systems.web.deploy.anti-affinity=zone", "systems.web.on=~")...)
	onPool(t, "a node selector", none+"; yield(apps) = 100%", append(zones, "systems.web.on=pool.a", "systems.api.on=pool.b")...)
}

func TestAPodLeavesItsNeighboursAlone(t *testing.T) {
	const oneNode, busy = "systems.pool.machines=1", "systems.web={cores: 1, service: 400ms}"
	for _, kind := range []string{"kill", "pause"} {
		onPool(t, kind, "yield(apps) = 100%; fewest-pods(web, ready) = 1", oneNode, "faults.f={"+kind+": web.1, at: 5s, for: 50s}")
	}
	onPool(t, "each has its cores", "yield(users) = 100%; yield(apps) = 100%", oneNode, busy)
	onPool(t, "a slow version", "yield(users) <= 50%; yield(apps) = 100%", oneNode, busy, "faults.f={release: web, slowdown: 10, at: 5s}")
	onPool(t, "but not a slow node", "yield(users) <= 10%; yield(apps) <= 10%", oneNode, busy, "faults.f={slow: pool.1, at: 5s}")
}

func TestADrainRespectsEachBudget(t *testing.T) {
	const drain = "faults.f={maintenance: pool, takes: 20s, at: 5s}"
	onPool(t, "one has none", "yield(users) = 100%; fewest-pods(api, ready) = 0; count(drained) = 4", drain, "systems.web.deploy.budget=1", "systems.api.deploy.budget=2")
	onPool(t, "one keeps the nodes from emptying", "fewest-pods(web, ready) = 2; yield(apps) <= 10%", drain, "systems.web.deploy.budget=0", "systems.api.deploy.budget=2")
}

func TestADrainStopsGuestsWithoutDeploy(t *testing.T) {
	guest := []string{"systems.db={kind: service, on: pool}", "load.apps.calls=db", "faults.f={maintenance: pool.1, takes: 30s, at: 5s, for: 1m}"}
	onPool(t, "until the node is back", "yield(apps) = 80% ± 1%", guest...)
	onPool(t, "or the fault ends", "yield(apps) = 90% ± 1%", append(guest, "faults.f.for=15s")...)
	onPool(t, "a crash outlasts it", "yield(apps) = 50% ± 1%", append(guest, "faults.g={crash: pool.1, at: 20s, for: 1m}")...)
	onPool(t, "another node", "yield(apps) = 100%", append(guest, "faults.f.maintenance=pool.2")...)
}

func TestRolloutsAndAutoscalingOnAPool(t *testing.T) {
	const release, required = "faults.f={release: web, at: 5s}", "systems.web.deploy.anti-affinity=node"
	onPool(t, "a rollout", "yield(users) = 100%; most-pods(web, new) = 2", release)
	onPool(t, "anti-affinity blocks the surge", "fewest-pods(web, old) = 2", release, required)
	onPool(t, "unless a pod may be missing", "fewest-pods(web, old) = 0; yield(users) = 100%", release, required, "systems.web.deploy.max-unavailable=1")
	scaled := []string{"systems.web={service: 400ms, autoscale: {min: 2, max: 6, target: 20%}}", "systems.api.autoscale.max=2"}
	onPool(t, "more pods than nodes", "most-pods(web, ready) = 6", scaled...)
	onPool(t, "up to the capacity", "most-pods(web, ready) = 4; most-pods(web, pending) = 2", append(scaled, "systems.pool.max-pods=3")...)
}

func TestPodsHealAfterLostMessages(t *testing.T) {
	onPool(t, "a rollout", "pods(web, ready) = 2; pods(web, new) = 2; most-pods(web, terminating) = 0; yield(users) = 100%",
		"faults.f={partition: [pool.2], at: 4s, for: 4s, every: 6s, until: 60s}", "faults.g={release: web, at: 5s}", "measure.from=120s")
}

func TestEachNodeFailsOnce(t *testing.T) {
	for _, target := range []string{"pool", "web", "web+api", "pool+api"} {
		o := scenariotest.Observe(t, systems.Builtin(), twoOnAPool, "systems.pool.machines=5", "faults.f={crash: each("+target+"), at: 1s}", "measure.to=2s")
		if len(o.Episodes) != 5 {
			t.Errorf("each(%s) has struck %d times on 5 nodes", target, len(o.Episodes))
		}
	}
}

func TestAFrozenPodPassesTCPProbes(t *testing.T) {
	const frozen, late = "faults.f={pause: web.1, at: 5s}", "measure.from=60s"
	onPool(t, "tcp", "yield(users) = 50% ± 1%", frozen, late, "systems.web.deploy={readiness: {probe: tcp}, liveness: {probe: tcp}}")
	onPool(t, "connect", "yield(users) = 100%", frozen, late, "systems.web.deploy.readiness={probe: connect}")
	onPool(t, "a starting one does not", "yield(users) = 100%", "faults.f={release: web, at: 5s}", "systems.web.deploy.readiness={probe: tcp}")
}

func TestMistakesWithPools(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.pool.memory=0B":                                "needs some memory",
		"systems.api.on=web":                                    "only on a system of kind node-pool",
		"systems.web.deploy.spares=1":                           "add machines to the pool instead",
		"systems.web.deploy.pods-per-machine=3":                 "set pods-per-machine there",
		"systems.inner={kind: node-pool, machines: 1, on: web}": "machines of its own",
		"systems={pool: {machines: 500}, web: {machines: 100}}": "are too many",
		"systems.web={on: ~, deploy: {anti-affinity: zone}}":    "only one pod",
	} {
		if _, err := decode.File("pool", []byte(twoOnAPool), []string{setting}, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

func TestASkewThatAntiAffinityRulesOutGetsAWarning(t *testing.T) {
	for deploy, want := range map[string]bool{
		"{zone-skew: 1, node-skew: 1}":        false,
		"{zone-skew: 1, anti-affinity: node}": false,
		"{zone-skew: 1, anti-affinity: zone}": true,
		"{node-skew: 1, anti-affinity: node}": true,
		"{node-skew: 1, anti-affinity: zone}": true,
	} {
		file := scenariotest.Decode(t, systems.Builtin(), twoOnAPool, "sites={a: 0, b: 0}", "systems.web.deploy="+deploy)
		if strings.Contains(strings.Join(file.Warnings, "\n"), "anti-affinity already allows") != want {
			t.Errorf("with %s the warnings are %q", deploy, file.Warnings)
		}
	}
}

func TestWarningsAboutPools(t *testing.T) {
	for setting, want := range map[string]string{
		"pool: {max-pods: 1}":                            "2 pending pods, because no node has room",
		"pool: {max-pods: 2}":                            "no release can replace a pod",
		"pool: {cores: 1}, web: {deploy: {requests: 2}}": "more than a whole node",
		"web: {deploy: {anti-affinity: zone}}":           "add zones",
		"web: {deploy: {anti-affinity: node}}":           "one pod on each node",
		"pool: {cores: 1}":                               "no pod on the pool requests cpu",
		"pool: {memory: 1GB}":                            "no pod on the pool requests memory",
		"pool: {max-pods: 5}, web: {on: ~}":              "no deployed service runs on the pool",
		"web: {deploy: {requests: {cpu: 1}}}":            "sets no cores",
		"web: {deploy: {requests: {memory: 1GB}}}":       "sets no memory",
	} {
		file := scenariotest.Decode(t, systems.Builtin(), twoOnAPool, "systems={"+setting+"}")
		if got := strings.Join(file.Warnings, "\n"); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", setting, got, want)
		}
	}
}

func TestMaintenanceThatEndsEarly(t *testing.T) {
	for length, warns := range map[string]bool{"10m": true, "6h": false} {
		file := scenariotest.Decode(t, systems.Builtin(), twoOnAPool, "faults.f={maintenance: pool.1, takes: 6h, at: 5s, for: "+length+"}")
		if got := strings.Join(file.Warnings, "\n"); strings.Contains(got, "raise `for`") != warns {
			t.Errorf("for %s: got %q", length, got)
		}
	}
}

// Each deployment asks for the outlooks of all below it. Without a cache, this test would never end.
func TestOutlooksOfALongChain(t *testing.T) {
	const length = 40
	chain := []string{"systems.s0={like: web}"}
	for i := 1; i < length; i++ {
		chain = append(chain, fmt.Sprintf("systems.s%d={like: web, calls: [s%d]}", i, i-1))
	}
	w := scenariotest.Decode(t, systems.Builtin(), twoOnAPool, chain...).Variants[0].Build(sim.Options{})
	defer w.Engine.Close()
	if err := w.Engine.Run(sim.Time(time.Second)); err != nil {
		t.Fatal(err)
	}
	if first, last := w.Settled(0, "s0"), w.Settled(0, fmt.Sprint("s", length-1)); last <= first {
		t.Errorf("the top of the chain settles at %v, and its bottom at %v", last, first)
	}
}

func TestUsersCannotReachAnIsolatedNode(t *testing.T) {
	const text = `
systems:
  pool: {kind: node-pool, machines: 3}
  web: {kind: service, on: pool, machines: 3, deploy: {}, balancer: caller}
load: {users: {calls: web, open: 20/s, reads: 0%}}
faults: {f: {partition: [pool.3], at: 5s, for: 30s}}
measure: {to: 40s}`
	scenariotest.Expect(t, systems.Builtin(), text, "yield(users, during f) = 66.7% ± 2%")
}

func TestReplicasShareTooFewNodes(t *testing.T) {
	store := []string{"systems.db={kind: etcd, on: pool, replicas: 3}", "load.apps.calls=db", "measure={from: 20s, to: 30s}"}
	onPool(t, "the node with two of three", "yield(apps) = 0%", append(store, "faults.f={crash: pool.1, at: 5s}")...)
	onPool(t, "the node with one", "yield(apps) > 50%", append(store, "faults.f={crash: pool.2, at: 5s}")...)
	onPool(t, "a controller is on the only node", "yield(users) = 0%", "systems.pool.machines=1",
		"systems.events={kind: kafka, on: pool, brokers: 3}", "faults.f={crash: events.controller2, at: 5s}", "measure={from: 6s, to: 9s}")
}
