package spof_test

import (
	"math"
	"testing"

	"nines/experiments/internal/failure/spof"
)

// The staff send a twentieth of the requests. A third of the others fail at any time.
const twoLoads = `
systems:
  db: {kind: primary, replicas: 3, heartbeat: 1s, detector: {timeout: 90s}}
  hints: {kind: service}
  admin: {kind: service, calls: {db: {timeout: 300ms}, hints: {timeout: 100ms, fallback: true}}}
  web: {kind: service, errors: 30%}
load:
  staff: {calls: admin, open: 1/s, users: 2, reads: 100%}
  users: {calls: web, open: 20/s, users: 2}
measure: {to: 10s}`

func TestABusyLoadHidesNothingOfAQuietOne(t *testing.T) {
	_, r := examine(t, spof.Options{}, twoLoads)
	l := loss(t, r, "db.leader")
	if down := l.Outages(); len(down) != 1 || down[0].Load != "staff" || l.Cost().Value != 1 || l.Harm.Value > 0.1 {
		t.Errorf("the staff lose all, which is a small share of all requests: %+v", l.Loads)
	}
	if l.Outcome != spof.Recovers || l.Recovered < 85 {
		t.Errorf("the failover takes 90s: %+v", l.Fate)
	}
	if l := loss(t, r, "hints.1"); l.Degraded != 1 || l.DegradedLoad != "staff" {
		t.Errorf("all work of the staff is degraded: %+v", l.Fate)
	}
	if b := r.Baselines; b[0].Yield != 1 || math.Abs(float64(b[1].Yield)-0.7) > 0.05 {
		t.Errorf("the baseline yields %v; want 100%% and 70%%", b)
	}
}

func TestAnOutageShowsBesideLastingHarmToAnotherLoad(t *testing.T) {
	_, r := examine(t, spof.Options{}, `
sites: {a: 1, b: 1, c: 1}
systems:
  db: {kind: primary, heartbeat: 1s, detector: {timeout: 90s}}
  web: {kind: service, machines: 3, balancer: caller}
load:
  staff: {calls: db, open: 1/s, users: 2}
  users: {calls: web, open: 5/s, users: 2}
measure: {to: 10s}`)
	l := loss(t, r, "a")
	if down := l.Outages(); l.Outcome != spof.Degrades || len(down) != 1 || down[0].Load != "staff" {
		t.Errorf("%+v, %+v", l.Fate, l.Loads)
	}
}
