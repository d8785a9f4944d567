package year_test

import (
	"strings"
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

// A full disk stops PostgreSQL at once, and Redis at its next snapshot, 150 s later on average.
// Neither fails over.
func TestAFullDiskOfAProduct(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {db: {kind: redis, replicas: 3}}
load: {users: {calls: db, open: 20/s}}
faults: {full: {full-disk: db.leader, every: exponential(90d), for: 1h}}
measure: {to: 1m}`
	for kind, minutes := range map[string]float64{"postgres": 60, "redis": 57.5} {
		want := minutes * 365.25 / 90
		r := judged(t, year.Options{Goal: 0.9999}, text, "systems.db.kind="+kind)
		if bad := r.BadMinutes; bad.Low > 1.02*want || bad.High < 0.98*want || !r.Missed {
			t.Errorf("%s: %+v bad minutes, want %.0f; missed %t", kind, bad, want, r.Missed)
		}
	}
}

func TestDifferencesSeeTheWholeLengthOfAFault(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {db: {kind: postgres}}
load: {users: {calls: db, open: 5/s}}
faults: {out: {crash: db, every: exponential(30d), for: 4h}}
measure: {to: 1m}`
	for length, want := range map[string]bool{"4h": false, "10s": true} {
		r := judged(t, year.Options{}, text, "faults.out.for="+length)
		if told := strings.Contains(strings.Join(r.Differences, " "), "replays its WAL"); told != want {
			t.Errorf("a crash of %s: %q", length, r.Differences)
		}
	}
}
