package year_test

import (
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

// One machine in ten carries nearly the whole cost, and the leader of db is another from episode to
// episode. A first estimate has about one episode for each machine.
func TestAFirstEstimateMindsTheOnlyMachineOfASystem(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	s := scenario(t, `
sites: {a: 1, b: 1, c: 1}
systems:
  db: {kind: primary, replicas: 3, heartbeat: 1s}
  pay: {kind: service, machines: 1, cores: 50, service: 10ms}
  web: {kind: service, machines: 6, balancer: caller, check: {interval: 2s}, calls: {pay: {timeout: 1s}, db: {timeout: 1s}}}
load: {users: {calls: web, open: 30/s, deadline: 3s, users: 1}}
faults: {hosts: {crash: each(all), life: exponential(120d), repair: exponential(30m)}}
measure: {to: 10s}`)
	const ofPay = 365.25 / 120 * 30
	for seed := range uint64(20) {
		study, err := year.New(s, year.Options{Seed: seed, Work: year.WorkMin})
		if err == nil {
			err = study.Refine(year.WorkMin)
		}
		if err != nil {
			t.Fatal(err)
		}
		if got := study.Result(0.95).BadMinutes; got.High < ofPay {
			t.Errorf("seed %d: %+v bad minutes, but pay alone is down for %.0f", seed, got, ofPay)
		}
	}
}
