package spof_test

import (
	"testing"

	"nines/experiments/internal/failure/spof"
	"nines/sim/tier"
)

// One crash in six meets the only connection in a query, and leaves it hanging for ever.
func TestNoLossSurvivesHalfOpenConnectionsByLuck(t *testing.T) {
	tier.Middle(t)
	const text = `
systems:
  db: {kind: primary, replicas: 3}
  web: {kind: service, pass-deadline: false, pools: {db: {size: 1, wait: 1s}}, calls: {db: {query: 200ms}}}
load: {users: {calls: web, open: 1/s, deadline: 2s}}
measure: {to: 5s}`
	for seed := range uint64(3) {
		if _, r := examine(t, spof.Options{Seed: seed + 1}, text); loss(t, r, "db.leader").Outcome != spof.Stops {
			t.Errorf("with seed %d: %+v", seed+1, loss(t, r, "db.leader").Fate)
		}
	}
	if _, r := examine(t, spof.Options{}, text, "systems.web.calls.db.tcp.keepalive=15s"); loss(t, r, "db.leader").Outcome != spof.Recovers {
		t.Errorf("with keep-alive: %+v", loss(t, r, "db.leader").Fate)
	}
}
