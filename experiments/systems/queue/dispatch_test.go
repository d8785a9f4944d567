package queue_test

import (
	"math"
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

// busyWorkers have about one job each at any time, so that every fault meets some under way.
const busyWorkers = `
sites: {a: 0, b: 0}
systems:
  jobs: {kind: rabbitmq, calls: worker, deliveries: 1, replicas: {a: 1}}
  worker: {kind: service, machines: 4, cores: 3, service: 950ms}
load: {users: {calls: jobs, open: 4/s, arrivals: constant, fulfil-within: 3s}}
measure: {to: 60s, drain: 60s, report: [fulfilled(users), lost(jobs), amount(redelivered), repeated(jobs)]}
`

var (
	brokers = []string{
		"settings: {heartbeat: 10}",
		"settings: {heartbeat: 10, prefetch: 2}, deliveries: 5",
		"kind: sqs",
		"kind: queue, prefetch: 12, deliveries: 5",
	}
	plainWorkers = []string{
		"", "check: {interval: 1s, probe: deep}", "balancer: caller, check: 1s", "balance: least-connections", "prefer: a", "cross-site: false",
		"proxy: nginx", "proxy: envoy, eject: {errors: 2}", "forward: {timeout: 2s, retry-on: [error], retry-writes: true}",
	}
	deployedWorkers = []string{
		"deploy: {start: 5s, readiness: {period: 1s, timeout: 5s, probe: deep}}",
		"deploy: {start: 5s, max-surge: 0, sigterm: exit}",
		"autoscale: {max: 8, target: 10%}",
		"autoscale: {min: 2, max: 4, target: 90%, behavior: {scale-down: 0s}}",
	}
	troubles = []string{
		"kill: worker.b1", "kill: worker, for: 20s", "kill: worker.b1, for: 10ms",
		"crash: worker.b1", "crash: worker, for: 20s", "crash: worker.b1, for: 10ms", "crash: b",
		"pause: worker.b1", "pause: worker, for: 15s", "pause: worker, for: 40s",
		"slow: worker.b1, factor: 20", "slow: worker, factor: 2.5",
		"partition: worker.b1", "partition: worker, for: 10s", "partition: b, for: 40s",
		"errors: worker.b1", "errors: worker.b1, fast: true", "errors: worker, for: 20s",
		"crash: jobs, for: 2s",
	}
	releases = []string{
		"release: worker", "release: worker, errors: 100%", "release: worker, slowdown: 10", "release: worker, broken: crashes",
		"maintenance: worker.b1",
	}
	lostBalancers = []string{"kill: worker.balancer", "crash: worker.balancer", "pause: worker.balancer, for: 20s", "partition: worker.balancer"}
)

// Each pair of workers and fault meets one of the brokers, and in a long test all of them.
func TestAutoDispatchAgreesWithDirect(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct{ workers, faults []string }{
		{plainWorkers, troubles}, {deployedWorkers, troubles}, {deployedWorkers, releases}, {[]string{"", "proxy: nginx"}, lostBalancers},
	} {
		for b, jobs := range brokers {
			for w, worker := range c.workers {
				for f, fault := range c.faults {
					if !scenariotest.Long() && (w+f)%len(brokers) != b {
						continue
					}
					compareDispatch(t, "systems.jobs={"+jobs+"}", "systems.worker={"+worker+"}", "faults.f={at: 5100ms, "+fault+"}")
				}
			}
		}
	}
}

func TestAFailingConsumerGetsItsShare(t *testing.T) {
	for _, steering := range []string{
		"systems.jobs.calls={worker: {retry: {times: 2}}}", "systems.jobs.calls={worker: {pool: 8}}",
		"systems.worker.balancers=2", "systems.worker.balance=least-connections",
	} {
		compareDispatch(t, steering, "faults.f={errors: worker.b1, fast: true, at: 5100ms}")
	}
}

func compareDispatch(t *testing.T, settings ...string) {
	// A balancer may begin its round at another machine, so a count can differ by less than one round.
	const round = 4
	variants := scenariotest.Decode(t, systems.Builtin(), busyWorkers+"study: {variants: {auto: {}, direct: {systems.jobs.dispatch: direct}}}", settings...).Variants
	var counts [2][]float64
	for i, s := range variants {
		o, err := s.Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range s.Measures {
			count, _ := m.Evaluate(o).Parts()
			counts[i] = append(counts[i], count)
		}
	}
	for i := range counts[0] {
		if math.Abs(counts[0][i]-counts[1][i]) >= round {
			t.Errorf("%q: fulfilled, lost, redelivered, repeated and accepted are %v with auto, and %v with direct", settings, counts[0], counts[1])
			return
		}
	}
}
