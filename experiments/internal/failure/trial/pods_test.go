package trial_test

import (
	"slices"
	"testing"

	"nines/experiments/internal/failure/trial"
	"nines/sim/tier"
)

// The pods are a tenth busy and nobody retries, so nothing collapses, and no liveness probe fails by
// chance. The probes do notice a stall, so the pods are also slowed down.
func TestStalledPodsRaiseNoFalseAlarm(t *testing.T) {
	tier.Middle(t)
	stage, spec := staged(`
systems:
  pool: {kind: node-pool, machines: 3}
  api:
    {kind: service, on: pool, machines: 3, balancer: caller, service: 10ms,
     deploy: {start: 5s, pre-stop: 5s, readiness: {period: 1s, failures: 1}, liveness: {period: 1s, failures: 10}}}
  web: {like: api, calls: [api]}
load: {users: {calls: web, open: 30/s}}
faults: {patch: {maintenance: pool.1, every: 1d, for: 1h}}`)
	spec.Load, spec.Stress = trial.Thin, &trial.Stress{Provoke: true}
	got := must(stage.Run(spec))
	if p := got.Provocation; p.Outcome != trial.Recovers || got.Erratic || !slices.Equal(p.Stalled, []string{"api", "web"}) {
		t.Errorf("%+v, erratic: %t", p, got.Erratic)
	}
}
