package trial_test

import (
	"math"
	"slices"
	"testing"

	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/sim/tier"
)

// The pods are a tenth busy and nobody retries, so nothing collapses, and no liveness probe fails by
// chance.
func TestStalledPodsRaiseNoFalseAlarm(t *testing.T) {
	tier.Middle(t)
	for name, deploy := range map[string]string{
		"probes notice the stall, so a slowdown follows":         "{readiness: {period: 1s, failure-threshold: 1}}",
		"the stall fails liveness probes while a pod is pending": "{anti-affinity: node, toleration: 0s, liveness: {period: 1s, failure-threshold: 10}}",
	} {
		stage, spec := staged(`
systems:
  pool: {kind: node-pool, machines: 3}
  web: {kind: service, on: pool, machines: 3, balancer: caller, service: 10ms, deploy: ` + deploy + `}
load: {users: {calls: web, open: 30/s}}
faults: {wear: {crash: web.1, mtbf: 30d, repair: 1h}}`)
		spec.Load, spec.Stress = steady.Thin, &trial.Stress{Provoke: true}
		got := must(stage.Run(spec))
		if p := got.Provocation; p.Outcome != trial.Recovers || got.Erratic || !slices.Equal(p.Stalled, []string{"web"}) {
			t.Errorf("%s: %+v, erratic: %t", name, p, got.Erratic)
		}
	}
}

// One of two pods is left with 1.5 times its capacity for 300 s, and then needs 600 s for its queue, in
// which its half of the requests fails. With 25 s before the crash is noticed, that makes about 625 s.
func TestAShrinkingQueueIsNoLastingHarm(t *testing.T) {
	tier.Middle(t)
	stage, spec := staged(`
systems: {web: {kind: service, machines: 2, cores: 1, service: 200ms, deploy: {start: 1s, readiness: {period: 1s, probe: tcp}}}}
load: {users: {calls: web, open: 7.5/s, arrivals: constant, deadline: 2s}}
faults: {wear: {crash: each(web), mtbf: 30d, repair: 4h}}`)
	spec.Patience = steady.WaitMax
	if got := must(stage.Run(spec)).Yield; math.Abs(got.Seconds-625) > 40 {
		t.Errorf("%+v", got)
	}
}
