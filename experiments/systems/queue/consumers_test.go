package queue_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const fourWorkers = `
systems:
  jobs: {kind: rabbitmq, calls: worker}
  worker: {kind: service, machines: 4, threads: 1, service: 100ms}
load: {users: {calls: jobs, open: 4/s, arrivals: constant, fulfil-within: 3s}}
measure: {to: 60s}
`

func TestOneConsumerDoesNotStarveTheOthers(t *testing.T) {
	for _, jobs := range []string{"prefetch: 1", "prefetch: 1, machines: 3", "kind: sqs, prefetch: 1", "kind: queue, prefetch: 4"} {
		for _, worker := range []string{"", "balancer: caller, check: 5s", "deploy: {start: 5s}"} {
			for _, fault := range []string{"crash", "kill", "pause", "partition", "factor: 200, slow"} {
				t.Run(jobs+" "+worker+" "+fault, func(t *testing.T) {
					scenariotest.Expect(t, systems.Builtin(), fourWorkers, "fulfilled(users) >= 95%",
						"systems.jobs={"+jobs+"}", "systems.worker={"+worker+"}", "faults.f={at: 5s, "+fault+": worker.1}")
				})
			}
		}
	}
}

func TestConsumers(t *testing.T) {
	const (
		brisk   = "settings: {heartbeat: 10, prefetch: 3}"
		dropped = "amount(redelivered) = 3; sojourn(jobs, p100) > 19s; sojourn(jobs, p100) < 32s"
		prompt  = "sojourn(jobs, p100) < 1s"
	)
	for _, c := range []struct{ name, jobs, worker, fault, expect string }{
		{"a frozen one is dropped", brisk, "", "pause: worker.1", dropped},
		{"a crashed one is dropped", brisk, "check: 1s", "crash: worker.1", dropped},
		{"one that is cut off is dropped", brisk, "balancer: caller", "partition: worker.1", dropped},
		{"a time-out of jobs does not drop it", brisk + ", calls: {worker: {timeout: 1s}}", "", "pause: worker.1", dropped},
		{"a short pause repeats nothing", brisk, "service: 900ms", "pause: worker.1, for: 18s", "amount(redelivered) = 0; sojourn(jobs, p100) > 18s"},
		{"a short cut only delays", brisk, "service: 1ms", "partition: worker.1, for: 4s", "amount(redelivered) = 0; sojourn(jobs, p100) < 5s"},
		{"a restart returns its messages", brisk, "", "crash: worker.1, for: 4s", "amount(redelivered) = 3; sojourn(jobs, p100) < 6s"},
		{"dropped ones come back", brisk, "", "pause: worker, for: 35s", "drains(jobs); lost(jobs) = 0"},
		{"without heartbeats the consumer time-out ends it", "settings: {heartbeat: 0, prefetch: 3, consumer_timeout: 25s}", "", "pause: worker.1", dropped},
		{"a drop uses up a delivery", brisk + ", deliveries: 1", "", "crash: worker.1", "lost(jobs) = 3"},
		{"a killed one is gone at once", brisk, "", "kill: worker.1", prompt},
		{"nothing is delivered while all are killed", brisk, "", "kill: worker, for: 20s", "amount(redelivered) <= 1"},
		{"an unready one still polls", "kind: sqs, deliveries: 1", "deploy: {readiness: {period: 1s, probe: deep}}", "errors: worker.1", "fulfilled(users) < 80%"},
		{"a dead one does not poll", "kind: sqs", "service: 1ms", "crash: worker.1", prompt},
		{"they need no balancer", brisk, "", "crash: worker.balancer", prompt + "; amount(redelivered) = 0"},
		{"a release loses nothing", brisk, "deploy: {start: 5s, readiness: 1s}", "release: worker", prompt + "; repeated(jobs) = 0"},
		{"a job that came through the balancer is kept as long", "settings: {heartbeat: 10, prefetch: 1}", "service: 900ms", "pause: worker.1", "count(redelivered) = 1; sojourn(jobs, p100) > 19s"},
		{"a balancer shares the prefetch", "prefetch: 1, dispatch: balanced", "", "crash: worker.1", "fulfilled(users) < 25%"},
	} {
		t.Run(c.name, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), fourWorkers, c.expect,
				"systems.jobs={"+c.jobs+"}", "systems.worker={"+c.worker+"}", "faults.f={at: 5050ms, "+c.fault+"}")
		})
	}
}

func TestAPodKeepsALongJob(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), fourWorkers, "deliveries(jobs) = 1; sojourn(jobs, p100) < 201s",
		"systems.worker={service: 200s, deploy: {start: 5s}}", "load.users.to=1s", "measure.to=250s")
}

// While the balancer makes no difference, a run stays as it is.
func TestConsumersChangeNoHealthyRun(t *testing.T) {
	for _, change := range []string{
		"systems.jobs.kind=queue", "systems.jobs.kind=sqs", "systems.jobs.machines=3", "systems.worker.machines=1",
		"systems.worker={balancer: caller, check: 5s}", "systems.worker={deploy: {start: 5s, readiness: 1s}}", "systems.worker={balancer: caller, deploy: {start: 5s}}",
		"systems.worker={proxy: nginx}", "systems.worker={balance: random}", "systems.worker={errors: 10%}", "sites={a: 0, b: 0}",
		"systems.jobs.calls={worker: {timeout: 1s, retry: {times: 2}}}", "faults.f={crash: jobs, at: 5050ms, for: 2s}",
	} {
		usual := scenariotest.Observe(t, registry(), fourWorkers, change)
		if balanced := scenariotest.Observe(t, registry(), fourWorkers, change, "systems.jobs.dispatch=balanced"); usual.Digest != balanced.Digest {
			t.Errorf("%s: the digests differ", change)
		}
	}
}

func TestABypassedBalancerGetsAWarning(t *testing.T) {
	for keys, want := range map[string]int{"check: 1s": 0, "proxy: nginx": 1, "balance: ip-hash": 1} {
		if got := scenariotest.Decode(t, registry(), fourWorkers, "systems.worker={"+keys+"}").Warnings; len(got) != want {
			t.Errorf("%s: the warnings are %q, want %d", keys, got, want)
		}
	}
}

func TestAPoolAsksForAChoiceOfDispatch(t *testing.T) {
	for dispatch, warns := range map[string]bool{"auto": true, "direct": false, "balanced": false} {
		s := scenariotest.Decode(t, systems.Builtin(), fourWorkers, "systems.jobs={calls: {worker: {pool: 2}}, dispatch: "+dispatch+"}").Variants[0]
		advice := s.System("jobs").Options.(interface {
			Advice(*experiments.Scenario) string
		}).Advice(s)
		if strings.Contains(advice, "connection pool pins") != warns {
			t.Errorf("with dispatch: %s, the advice is %q", dispatch, advice)
		}
	}
}
