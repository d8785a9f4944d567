package trial_test

import (
	"slices"
	"testing"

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
		spec.Load, spec.Stress = trial.Thin, &trial.Stress{Provoke: true}
		got := must(stage.Run(spec))
		if p := got.Provocation; p.Outcome != trial.Recovers || got.Erratic || !slices.Equal(p.Stalled, []string{"web"}) {
			t.Errorf("%s: %+v, erratic: %t", name, p, got.Erratic)
		}
	}
}
