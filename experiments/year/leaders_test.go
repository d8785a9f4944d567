package year_test

import (
	"math"
	"testing"

	"nines/sim/tier"
)

// A trial simulates only a few of the writes that a standby misses, and must still know whether it is promoted.
func TestLagAndFailbackCountAtTheRealLoad(t *testing.T) {
	tier.Middle(t)
	const (
		absence = "away: {kill: db.2, every: 30d, for: 1h}, death: {crash: db.1, follows: away, wait: 59m, for: 2h}"
		death   = "death: {kill: db.leader, every: 30d, for: 1h}"
		mongodb = "mongodb, replicas: 3, prefer: db.2, takeover: {takes: 20s}"
	)
	for _, c := range []struct {
		db, faults      string
		seconds, within float64 // of downtime in each incident
	}{
		{"postgres, replicas: 2", absence, 7200, 60},
		{"postgres, replicas: 2, settings: {maximum_lag_on_failover: 20000000}", absence, 80, 25}, // it misses 11 MB
		{"postgres, replicas: 2, lag: 1m, write-size: 4KiB", death, 3600, 60},
		{"postgres, replicas: 2, lag: 1m, write-size: 1KiB", death, 26, 5},
		{mongodb + ", failback: off", death, 30, 5},
		{mongodb, death, 50, 5},
		{mongodb + ", failback: 10m", death, 50, 5},
	} {
		text := "systems: {db: {kind: " + c.db + "}}\nload: {u: {calls: db, open: 20/s, reads: 50%}}\nfaults: {" + c.faults + "}\nmeasure: {to: 1m}"
		r := studied(t, scenario(t, text), 1, 300_000).Result(0.95)
		const incidents = 365.25 / 30
		if got := r.BadMinutes.Value * 60 / incidents; math.Abs(got-c.seconds) > c.within {
			t.Errorf("%s: %.0f s of downtime each time, want %.0f", c.db, got, c.seconds)
		}
	}
}
