package year_test

import (
	"nines/experiments/year"
	"nines/sim/tier"
	"testing"
)

// For 18% of the requests there is one pod, whose 24 crashes a year each cost 5.75 minutes. The other
// requests lose 16 minutes. With two pods all day, it would be 20 minutes in all.
func TestAnAutoscalerLeavesOnePodAtNight(t *testing.T) {
	tier.Middle(t)
	const text = `
systems:
  web:
    kind: service
    machines: 2
    cores: 4
    service: 250ms
    balancer: caller
    deploy: {start: 10s, readiness: 2s, pre-stop: 5s}
    autoscale: {min: 1, max: 2, request: 25%}
load: {users: {calls: web, rate: {peak: 5/s, trough: 2/s}, deadline: 2s}}
faults: {wear: {crash: each(web), mtbf: 15d, mttr: 1h}}
measure: {to: 60s}`
	const byPencil, withTwo = 41, 20
	if bad := within(t, scenario(t, text), 1, 8*year.WorkPerSecond).BadMinutes; bad.Low > byPencil || bad.High < byPencil || bad.Low < withTwo {
		t.Errorf("%+v bad minutes, want about %d", bad, byPencil)
	}
}
