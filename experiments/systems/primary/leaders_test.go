package primary_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const (
	keeps         = "lost(db) = 0; count(split-brain, db) = 0; "
	withZooKeeper = ", elect: zk}, zk: {kind: zookeeper, replicas: 3"

	// In a story, the standby misses 175 writes, and may miss 64.
	largeWrites = "postgres, replicas: 2, write-size: 16KiB"
	standbyAway = "away: {kill: db.2, at: 5s, for: 36s}, "
	death       = "death: {crash: db.1, at: 40s}"

	switchover = "move: {transfer: db.2, at: 20s, for: 1s}"
)

func TestAStandbyFarBehind(t *testing.T) {
	const refused, loses = stays + "count(too-far-behind) = 1; ", moves + "lost(db) >= 170; " + serves
	tell(t, []story{
		{largeWrites, standbyAway + death, refused + stands},
		{largeWrites, "away: {partition: [db.2], at: 5s, for: 36s}, death: {pause: db.1, at: 40s}", refused + stands},
		{largeWrites + ", lag: 30s", death, refused + stands},
		{largeWrites + withZooKeeper, standbyAway + death, stays + stands},
		{"primary, replicas: 3, ack: none, failover-lag: 10KiB", "away: {kill: db.2+db.3, at: 5s, for: 36s}, " + death, stays + stands},
		{"primary, replicas: 2, ack: none, hear: none, failover-lag: 0B", standbyAway + death, refused + stands},

		// The old primary returns, with or without its data.
		{largeWrites, standbyAway + "death: {crash: db.1, at: 40s, for: 1m}", refused + keeps + serves},
		{largeWrites, standbyAway + "death: {amnesia: db.1, at: 40s, for: 50s}", loses},

		{"postgres, replicas: 2", standbyAway + death, loses},
		{"postgres, replicas: 2, settings: {maximum_lag_on_failover: 10000}", standbyAway + death, refused + stands},
		{"postgres, replicas: 2, lag: 1m", death, loses},
		{largeWrites + ", failover-lag: off", standbyAway + death, loses},
		{largeWrites, "away: {kill: db.2, at: 5s, for: 30s}, " + death, moves + keeps + serves},
		{"postgres, replicas: 3, write-size: 16KiB", standbyAway + death, moves + keeps + serves},

		// The manager never hears of the writes of a primary that is cut off.
		{"postgres, replicas: 2, write-size: 200KiB", "cut: {partition: [db.1], at: 40s}", moves + "count(too-far-behind) = 0"},
	})
}

func TestAPreferredMemberReturns(t *testing.T) {
	const restart, twice = "f: {kill: db.1, at: 10s, for: 40s}", "count(takeover, db) = 2; count(switchover) = 1; "
	tell(t, []story{
		{"mongodb, replicas: 3, prefer: db.1", restart, twice + keeps + serves},
		{"mongodb, replicas: 3, prefer: db.1", "f: {partition: [db.1], at: 10s, for: 40s}", twice + serves},
		{"mongodb, replicas: 3, prefer: db.1", "f: {amnesia: db.1, at: 10s, for: 40s}", twice + keeps + serves},
		{"mongodb, replicas: 2, arbiters: 1, prefer: db.1", "f: {pause: db.1, at: 10s, for: 40s}", twice + serves},
		{"mongodb, replicas: 3, prefer: db.1", restart + ", again: {kill: db.1, at: 55s}", moves + serves},
		{"mongodb, replicas: 3, prefer: db.1+db.2", restart, moves + serves},
		{"mongodb, replicas: 3, prefer: db.1, failback: off", restart, moves + serves},
		{"mongodb, replicas: 3, prefer: db.3, route: balancer", "", stays + "yield(u) = 100%"},
		{"primary, replicas: 3, prefer: db.1, failback: 5s, lease: 1s", restart, twice + keeps + serves},
		{"postgres, replicas: 3, prefer: db.1", restart, moves + serves},
		{"redis, replicas: 3, prefer: db.1", restart, moves + serves},
	})
}

func TestSwitchovers(t *testing.T) {
	const clean, undisturbed = moves + keeps + "count(suspicion) = 0; " + serves + "; downtime(u) < ", stays + "yield(u) = 100%"
	tell(t, []story{
		{"primary, replicas: 3, lease: 10s", switchover, clean + "1s"},
		{"primary, replicas: 2, failover: false", switchover, clean + "1s"},
		{"primary, replicas: 3, route: {kind: dns, ttl: 5s}", switchover, clean + "6s"},
		{"primary, replicas: 3, route: {kind: dns, by: checks, interval: 1s, ttl: 5s}", switchover, clean + "9s"},
		{"primary, replicas: 3, route: {kind: balancer, interval: 1s}", switchover, clean + "4s"},
		{"postgres, replicas: 3", switchover, clean + "2.5s"},
		{"postgres, replicas: 4" + withZooKeeper, "move: {transfer: db.leader, at: 20s}", moves + keeps + "downtime(u) < 2.5s"},
		{named + "}", switchover, clean + "2.5s"},
		{"redis, replicas: 3", switchover, clean + "2s"},
		{"mongodb, replicas: 3", switchover, clean + "1s"},
		{"mysql, replicas: 2, lag: 5s", switchover, clean + "13s"},
		{"postgres, replicas: 3", switchover + ", f: {crash: db.3, at: 19s}", clean + "2.5s"},
		{"postgres, replicas: 3", "move: {transfer: db, at: 10s, every: 10s, for: 1ms, until: 55s}", keeps + "count(takeover, db) = 5"},

		// The target is cut off while the old primary shuts down.
		{"primary, replicas: 2, failover: false, switchover-takes: 2s", switchover + ", f: {partition: [db.2], at: 21s, for: 5s}", moves + keeps + serves},
		{"postgres, replicas: 2", switchover + ", f: {partition: [db.2], at: 20.5s}", stays + keeps + "downtime(u) < 3s"},

		// The target cannot take over, or only later.
		{"postgres, replicas: 3", switchover + ", f: {crash: db.2, at: 19s, for: 10s}", undisturbed},
		{"postgres, replicas: 3", "move: {transfer: db.2, at: 20s}, f: {crash: db.2, at: 19s, for: 10s}", clean + "2.5s"},
		{"mysql, replicas: 2, lag: 30s", "move: {transfer: db.2, at: 20s}", undisturbed},
		{"postgres, replicas: 3, promote: db.1+db.3", switchover, undisturbed},
		{named + "}", "move: {transfer: db.3, at: 20s}", undisturbed},
		{"mysql, replicas: 2, lag: 5s", switchover + ", f: {crash: db.2, at: 27s}", stays + keeps + "downtime(u) > 18s; downtime(u) < 22s"},
	})
}

func TestASiteOfAConsensusGroupMovesNoPrimary(t *testing.T) {
	const both = "sites: {A: 2, B: 1}\nsystems: {db: {kind: primary}, log: {kind: raft}}\nload: {u: {calls: db, open: 1/s}}\nmeasure: {to: 3s}\n"
	holds(t, both+"faults: {move: {transfer: B, at: 1s}}", "count(switchover) = 0")
	holds(t, both+"faults: {move: {transfer: db.B1, at: 1s}}", "count(switchover) = 1")
}

func storeUnder(db, faults string) string {
	return "systems: {db: {kind: " + db + "}}\nload: {u: {calls: db, open: 5/s, reads: 0%}}\nfaults: {" + faults + "}\nmeasure: {to: 80s}"
}

func TestARunSaysWhyTheLeadDidNotMove(t *testing.T) {
	for faults, want := range map[string][]caveat.Code{
		standbyAway + death:      {caveat.NotPromoted},
		standbyAway + switchover: {caveat.NoSwitchover},
		switchover:               nil,
		death:                    nil,
	} {
		var got []caveat.Code
		for _, c := range product.Met(scenariotest.Observe(t, systems.Builtin(), storeUnder(largeWrites, faults))) {
			got = append(got, c.Code)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", faults, got, want)
		}
	}
}

func TestImpossibleSwitchoversAndSizes(t *testing.T) {
	for text, want := range map[string]string{
		storeUnder("postgres, replicas: 1", "move: {transfer: db, at: 1s}"): "needs a standby",
		storeUnder("postgres, replicas: 2, write-size: 0B", death):          "at least 1B",
	} {
		if _, err := decode.File("s.yaml", []byte(text), nil, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestARunNamesAPoolThatStaysWithTheFormerPrimary(t *testing.T) {
	text := storeUnder("mysql, replicas: 2, route: {kind: dns, ttl: 5s}", "f: {transfer: db, at: 10s, for: 1s}")
	for load, stays := range map[string]bool{"{pool: 1}": true, "{pool: {size: 1, max-age: 20s}}": false, "{pool: 1, reads: 100%}": false} {
		met := product.Met(scenariotest.Observe(t, systems.Builtin(), text, "load.u="+load))
		if met.Only(caveat.StalePool) != nil != stays {
			t.Errorf("with %s: %q", load, met.Strings())
		}
	}
}

func TestAFormerPrimaryBehindABalancerServesReads(t *testing.T) {
	for _, kind := range []string{"mysql", "postgres", "redis"} {
		text := storeUnder(kind+", replicas: 2, route: balancer, demoted: keep", "f: {transfer: db, at: 10s, for: 1s}")
		scenariotest.Expect(t, systems.Builtin(), text, "yield(u) = 100%", "load.u={pool: 1, reads: 100%}", "measure.from=30s")
	}
}

func TestReadsAfterADemotionThatNeverComesGetAWarning(t *testing.T) {
	const written = "primary, replicas: 2, route: dns, demoted: {connections: keep, reads: true}"
	for name, c := range map[string]struct {
		db, faults string
		warns      bool
	}{
		"no promotion":        {written + ", failover: false", "", true},
		"failover":            {written + ", failover: true", "", false},
		"switchover":          {written + ", failover: false", "f: {transfer: db, at: 10s, for: 1s}", false},
		"a product's default": {"postgres, replicas: 2, route: dns, failover: false", "", false},
	} {
		warnings := scenariotest.Decode(t, systems.Builtin(), storeUnder(c.db, c.faults), "load.u.pool=1").Warnings
		if strings.Contains(strings.Join(warnings, " "), "no standby is promoted") != c.warns {
			t.Errorf("%s: the warnings are %q", name, warnings)
		}
	}
}
