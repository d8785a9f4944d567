package year_test

import (
	"math"
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/tier"
)

func TestLastingConnections(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {api: {kind: service, machines: 3, service: 10ms, check: {interval: 2s}}}
load: {users: {calls: api, open: 20/s, pool: {size: 3, streams: 100}}}
faults: {wear: {crash: each(api), life: exponential(90d), repair: exponential(1h)}}
measure: {to: 30s}`
	// A crashed machine keeps a third of the requests for 15 minutes, or until it is repaired.
	exact := 365.25 / 90 * 60 * (1 - math.Exp(-0.25))
	if r := studied(t, scenario(t, text), 1, 2*year.WorkPerSecond).Result(0.99); r.BadMinutes.Low > exact || r.BadMinutes.High < exact || !r.Met {
		t.Errorf("%+v bad minutes, met: %v; want %.1f", r.BadMinutes, r.Met, exact)
	}
	// Two machines bear this load, but after some faults one has all connections.
	busy := []string{"load.users.open=110/s", "load.users.pool.max-silence=5s"}
	if r := studied(t, scenario(t, text, busy...), 1, year.WorkPerSecond).Result(0.95); r.Met || !strings.Contains(r.Advice, "max-age") {
		t.Errorf("met: %v, with the advice %q", r.Met, r.Advice)
	}
}

// What earlier faults or bursts leave behind can cost each of these its goal, and no episode shows that.
func TestWhatConnectionsLeaveBehind(t *testing.T) {
	tier.Middle(t)
	for advice, text := range map[string]string{
		"max-age": `
systems: {api: {kind: service, machines: 4, check: {}, balancer: caller}}
load: {users: {calls: api, open: 2/s, pool: {size: 4, streams: 100, max-silence: 1m}}}
faults: {f: {crash: api.4, life: exponential(1d), repair: 2m}, g: {kill: api.1+api.2+api.3, life: exponential(1h), repair: 5s}}`,
		"idle time": `
systems: {db: {kind: primary, replicas: 1, connections: 10}}
load: {users: {calls: db, open: 1/s, deadline: 5s, pool: {size: 10, idle: 8h}, query: 1s}, apps: {calls: db, open: 1/s}}
faults: {f: {slow: db, factor: 1.1, life: exponential(100d), repair: 1m}}`,
		"Add capacity": `
systems: {api: {kind: service, cores: 4, service: 42ms}}
load: {users: {calls: api, open: 80/s, timeout: 400ms, retry: 2}}
faults: {f: {slow: api, factor: 1.001, life: exponential(100d), repair: 1s}}`,
		"more room": `
systems: {db: {kind: primary, replicas: 1, connections: {max: 3, keepalive: 5m}}, web: {kind: service, calls: {db: {query: 250ms}}}}
load: {users: {calls: web, open: 2/s, arrivals: constant}}
faults: {f: {crash: web, life: exponential(10m), repair: 1ms}}`,
		"keepalive": `
systems: {db: {kind: primary, replicas: 1, connections: {max: 5, keepalive: 5m}}, web: {kind: service, calls: {db: {pool: 1}}}}
load: {users: {calls: web, open: 2/s}}
faults: {f: {crash: web, life: exponential(3m), repair: 1ms}}`,
	} {
		if r := studied(t, scenario(t, text+"\nmeasure: {to: 30s}"), 1, year.WorkPerSecond).Result(0.95); r.Met || r.BadMinutes.High < r.Budget || !r.Missed && !strings.Contains(r.Advice, advice) {
			t.Errorf("%s: %+v, met: %v, with the advice %q", advice, r.BadMinutes, r.Met, r.Advice)
		}
	}
}

// Each of ten failovers a year hangs the pool until TCP gives its connections up.
func TestAYearAwaitsTCP(t *testing.T) {
	tier.Middle(t)
	const text = `
systems:
  db:  {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}}
  app: {kind: service, threads: 200, pass-deadline: false, pools: {db: {size: 1, wait: 1s}}, calls: {db: {}}}
load: {users: {calls: app, open: 5/s, deadline: 2s}}
faults: {death: {crash: db.leader, mtbf: 36.5d, repair: 1h}}
measure: {to: 30s}`
	const exact = 10 * 924.6 / 60
	if r := studied(t, scenario(t, text), 1, year.WorkPerSecond).Result(0.99); r.BadMinutes.Low > exact || r.BadMinutes.High < exact || r.BadMinutes.High > 1.1*exact {
		t.Errorf("%+v bad minutes, want %.1f", r.BadMinutes, exact)
	}
}

// After each of ten switchovers a year, all writes fail until the rescue of 30 minutes.
func TestAStalePoolFailsUntilTheRescue(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {db: {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}}}
load: {users: {calls: db, open: 5/s, reads: 0%, pool: 1}}
faults: {upgrade: {transfer: db, every: exponential(36.5d), for: 5s}}
measure: {to: 30s}`
	r := studied(t, scenario(t, text), 1, year.WorkMin).Result(0.95)
	const untilRescue, halfAYear = 10 * 30, 365 * 24 * 30
	if bad := r.BadMinutes; math.Abs(bad.Value-untilRescue) > 0.05*untilRescue || bad.High < halfAYear || r.Caveats.Only(caveat.StalePool) == nil {
		t.Errorf("%+v bad minutes with the caveats %q, want %d and no upper bound", bad, r.Caveats.Strings(), untilRescue)
	}
}

func TestRareWritesDoNotHideAStalePool(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {db: {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}}}
load: {users: {calls: db, open: 5/s, reads: 99.8%, pool: 5}}
faults: {f: {transfer: db, every: 30d, for: 1s}}
measure: {to: 30s}`
	const allWrites = 0.002 * year.Minutes
	for change, stays := range map[string]bool{
		"load.users.pool=1": true, "load.users.pool={size: 5, max-age: 1m}": false, "faults.f={transfer: ~, crash: db.leader, for: 1h}": false,
	} {
		if bad := within(t, scenario(t, text, change), 1, year.WorkMin).BadMinutes; bad.High > allWrites != stays {
			t.Errorf("%s: %+v bad minutes, and all writes are %.0f", change, bad, allWrites)
		}
	}
}

func TestAStalePoolThatOnlyReadsDoesNoHarm(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {db: {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}}}
load: {users: {calls: db, open: 5/s, reads: 100%, pool: 5}}
faults: {f: {transfer: db, every: 30d, for: 1s}}
measure: {to: 30s}`
	if bad := within(t, scenario(t, text), 1, year.WorkMin).BadMinutes; bad.High > 10 {
		t.Errorf("%+v bad minutes, want about none", bad)
	}
}

// Four crashes a year each leave the calls under way hanging: 0.36 on average, or 0.005 of the short ones.
func TestHalfOpenConnectionsAddUpOverAYear(t *testing.T) {
	tier.Middle(t)
	const text = `
systems:
  db: {kind: primary, replicas: 3}
  web: {kind: service, pass-deadline: false, pools: {db: {size: 1, wait: 1s}}, calls: {db: {query: 400ms}}}
load: {users: {calls: web, open: 1/s, deadline: 2s}}
faults: {f: {crash: db.leader, mtbf: 90d, repair: 30m}}
measure: {to: 30s}`
	const day = 24 * 60
	for change, mayRunOut := range map[string]bool{
		"systems.web.pools.db.size=1":                               true,
		"systems.web.pools.db.size=4":                               true,
		"systems.web.calls.db.query=45ms":                           true,
		"systems.web.pools.db.size=40":                              false,
		"systems.web.calls.db.query=5ms":                            false,
		"systems.web.calls.db={query: 45ms, tcp: {keepalive: 15s}}": false,
	} {
		if bad := within(t, scenario(t, text, change), 1, year.WorkMin).BadMinutes; bad.High > day != mayRunOut {
			t.Errorf("%s: %+v bad minutes", change, bad)
		}
	}
}

// After each outage of the east, the connection stays in the west. It then meets at least half of the
// west's twelve outages of four hours.
func TestAPoolMayHaveStayedAtThePassiveSite(t *testing.T) {
	tier.Middle(t)
	const text = `
sites: {east: 1, west: 1}
systems: {web: {kind: service, machines: 2, proxy: nginx, prefer: east, route: {kind: dns, interval: 1s, ttl: 5s}}}
load: {users: {calls: web, pool: 1, open: 2/s}}
faults:
  region: {crash: east, mtbf: 30d, repair: 10m}
  standby: {kill: web.west, mtbf: 30d, repair: 4h}
measure: {to: 30s}`
	const half = 6 * 240
	for change, stays := range map[string]bool{"load.users.pool=1": true, "load.users.pool={size: 1, max-age: 1m}": false} {
		if bad := within(t, scenario(t, text, change), 1, year.WorkMin).BadMinutes; bad.High > half != stays {
			t.Errorf("%s: %+v bad minutes", change, bad)
		}
	}
}

// One repair in 300 ends before the name has changed.
func TestAQuickRebootMayLeaveAPoolStale(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {db: {kind: postgres, replicas: 2, route: {kind: dns, ttl: 60s}}}
load: {users: {calls: db, open: 3/s, reads: 0%, pool: 2}}
faults: {f: {crash: db.leader, mtbf: 90d, repair: exponential(8h)}}
measure: {to: 30s}`
	const day = 24 * 60
	for change, mayStay := range map[string]bool{
		"load.users.pool=2": true, "load.users.pool={size: 2, reject-read-only: true}": false, "faults.f.repair=uniform(1h, 2h)": false,
	} {
		if bad := within(t, scenario(t, text, change), 1, year.WorkMin).BadMinutes; bad.High > day != mayStay {
			t.Errorf("%s: %+v bad minutes", change, bad)
		}
	}
}

// The connection opens at the failover, 1.1 minutes after the crash, and is renewed every 10 minutes. The
// failback comes 67 minutes after the crash, so writes fail for the failover and 4.1 minutes more.
func TestAFailbackMeetsAConnectionOfItsTrueAge(t *testing.T) {
	tier.Middle(t)
	const text = `
systems:
  db: {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}, prefer: db.1, failback: 2m}
  web: {kind: service, pools: {db: {size: 1, max-age: 10m}}, calls: [db]}
load: {users: {calls: web, open: 2/s, reads: 0%}}
faults: {f: {crash: db.1, mtbf: 36.5d, repair: 65m}}
measure: {to: 30s}`
	const least, most = 45, 60
	for _, change := range []string{"systems.web.machines=1", "systems.web={service: 1ms, autoscale: {max: 1}}"} {
		if bad := within(t, scenario(t, text, change), 1, year.WorkPerSecond).BadMinutes; bad.Value < least || bad.Value > most {
			t.Errorf("%s: %+v bad minutes, want %d to %d", change, bad, least, most)
		}
	}
	const untilRescue = 10 * 30
	bad := within(t, scenario(t, text, "systems.web.pools.db.max-age=~", "systems.db.failback=1h"), 1, year.WorkPerSecond).BadMinutes
	if math.Abs(bad.Value-untilRescue) > 0.05*untilRescue {
		t.Errorf("without a lifetime: %+v bad minutes, want %d", bad, untilRescue)
	}
	bad = within(t, scenario(t, text, "systems.web.pools.db.max-age=~", "systems.db.failback=12h"), 1, year.WorkMin).BadMinutes
	if bad.High < year.Minutes/2 {
		t.Errorf("with a failback that no trial awaits: %+v bad minutes, want no upper bound", bad)
	}
}

// A new connection gives up after 127 s, and an open one after 924.6 s.
func TestAFullPoolHangsLonger(t *testing.T) {
	tier.Middle(t)
	const text = `
systems:
  db:  {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}}
  app: {kind: service, pass-deadline: false, pools: {db: {size: 5, wait: 1s}}, calls: [db]}
load: {users: {calls: app, open: 3/s, deadline: 2s}}
faults: {death: {crash: db.leader, mtbf: 36.5d, repair: 1h}}
measure: {to: 30s}`
	for eager, want := range map[string]float64{"false": 10 * 127.0 / 60, "true": 10 * 924.6 / 60} {
		if bad := within(t, scenario(t, text, "systems.app.pools.db.eager="+eager), 1, year.WorkPerSecond).BadMinutes; bad.Low > want || bad.High < want || bad.High > 1.1*want {
			t.Errorf("with eager: %s, %+v bad minutes, want %.1f", eager, bad, want)
		}
	}
}

// Ten outages of two hours each cost all of that, or half a lifetime.
func TestAPoolAtTheActiveSiteCostsWhatAPencilSays(t *testing.T) {
	tier.Middle(t)
	const text = `
sites: {east: 1, west: 1}
systems: {web: {kind: service, machines: 2, proxy: nginx, prefer: east, route: {kind: dns, interval: 1s, ttl: 5s}}}
load: {users: {calls: web, open: 1/s}}
faults: {f: {kill: web.east, mtbf: 36.5d, repair: 2h}}
measure: {to: 30s}`
	for pool, want := range map[string]float64{"1": 1200, "{size: 1, max-age: 40m}": 200} {
		bad := within(t, scenario(t, text, "load.users.pool="+pool), 1, 2*year.WorkPerSecond).BadMinutes
		if bad.Low > 1.01*want || bad.High < 0.99*want || bad.Low < want/2 {
			t.Errorf("with the pool %s: %+v bad minutes, want %.0f", pool, bad, want)
		}
	}
}
