package service_test

import (
	"testing"

	"nines/sim/tier"
)

// The primary vanishes, and the application has no socket time-out (brettwooldridge/HikariCP#514).
const withoutSocketTimeout = `
systems:
  db:  {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}}
  app: {kind: service, threads: 200, pass-deadline: false, pools: {db: {size: 30, wait: 5s}}, calls: {db: {query: 5ms}}}
load: {users: {calls: app, open: 5/s, deadline: 10s, keys: uniform(1000)}}
faults: {death: {crash: db.leader, at: 30s}}
measure: {to: 25m}
`

func TestAPoolWithoutASocketTimeout(t *testing.T) {
	tier.Middle(t)
	const open = "systems.app.pools.db.size=1; "
	const limits = "systems.app.calls.db.tcp={connect-timeout: 2s, user-timeout: 10s, keepalive: 5s}; "
	expectOutcomes(t, withoutSocketTimeout, []outcome{
		{"new connections", "", "downtime(users) > 2m; downtime(users) < 130s"},
		{"an open connection", open, "downtime(users) = 920s ± 5s"},
		{"a partition", open + "systems.db.replicas=3; faults.death={crash: ~, partition: [db.1, db.2+db.3+app]}", "downtime(users) = 920s ± 5s"},
		{"a reboot resets it", open + "faults.death.for=150s", "downtime(users) = 200s ± 5s"},
		{"a kill", "faults.death={crash: ~, kill: db.leader}", "downtime(users) < 20s"},
		{"no pool", "systems.app={pools: ~, threads: 20}", "downtime(users) = 122s ± 8s"},
		{"a driver", "systems.db={kind: postgres, route: ~}", "downtime(users) = 122s ± 8s"},
		{"limits leave the failover", open + limits, "downtime(users) = 65s ± 15s"},
		{"but miss a frozen process", limits + "faults.death={crash: ~, pause: db.leader}", "downtime(users) > 24m"},
		{"no retransmission", "systems.app.calls.db.tcp=false", "downtime(users) > 24m"},
	})
}

// The primary wakes from a pause as a standby. The pool's one connection has waited for it.
const formerPrimary = `
systems:
  db:  {kind: mysql, replicas: 2, route: {kind: dns, ttl: 5s}}
  app: {kind: service, pass-deadline: false, pools: {db: {size: 1, wait: 1s}}, calls: {db: {}}}
load: {users: {calls: app, open: 2/s, keys: uniform(1000)}}
faults: {x: {pause: db.leader, at: 10s, for: 100s}}
measure: {from: 180s, to: 200s}
`

func TestAConnectionStaysWithAFormerPrimary(t *testing.T) {
	const readOnly, healed = "yield(users, writes) = 0%; yield(users, reads) = 100%", "yield(users) = 100%"
	const balanced = "faults.x.for=20s; systems.db={kind: primary, route: {kind: balancer, ttl: ~, interval: 1s}}; "
	expectOutcomes(t, formerPrimary, []outcome{
		{"MySQL keeps it", "", readOnly},
		{"also in a switchover", "faults.x={pause: ~, for: ~, transfer: db.2}", readOnly},
		{"a lifetime", "systems.app.pools.db.max-age=1m", healed},
		{"a read-only error closes it", "systems.app.pools.db.reject-read-only=true", healed},
		{"a time-out closes it", "systems.app.calls.db.timeout=1s", healed},
		{"the caller restarts", "faults.y={kill: app, at: 150s, for: 1s}", healed},
		{"the standby restarts", "faults.y={kill: db.1, at: 150s, for: 1s}", healed},
		{"no pool", "systems.app.pools=~", healed},
		{"it follows", "systems.db.demoted=follow", healed},
		{"PostgreSQL closes it", "systems.db.kind=postgres", healed},
		{"Redis closes it", "systems.db.kind=redis", healed},
		{"MongoDB's driver follows", "systems.db={kind: mongodb, replicas: 3}", healed},
		{"it reopens before the name changes", "systems.db={kind: postgres, route: {by: checks, threshold: 13}}", readOnly},
		{"a plain backup refuses reads", "systems.db.kind=primary", "yield(users) = 0%"},
		{"a balancer follows", balanced, healed},
		{"or keeps it", balanced + "systems.db.demoted=keep", "yield(users) = 0%"},
		{"until an error", balanced + "systems.db.demoted=keep; systems.app.pools.db.reject-read-only=true", healed},
	})
}

func TestAConnectionOutlivesAChangeOfAServicesName(t *testing.T) {
	const regions = `
sites: {east: 1, west: 1}
systems: {api: {kind: service, machines: 2, prefer: east, check: {interval: 1s}, route: {kind: dns, interval: 1s, ttl: 5s}, cross-site: false}}
links: {default: 50ms, local: 1ms}
load: {users: {at: east, calls: api, open: 2/s, arrivals: constant, pool: {size: 1}}}
faults: {x: {kill: api.east1+api.balancer.east, at: 5s, for: 20s}}
measure: {from: 60s, to: 70s}`
	for _, per := range []string{"systems.api.balance-per=connection", "systems.api.balance-per=request"} {
		expectOutcomes(t, regions, []outcome{
			{"it stays away", per, "latency(users, p50) > 100ms"},
			{"a lifetime brings it back", per + "; load.users.pool.max-age=20s", "latency(users, p50) < 10ms"},
		})
	}
}

func TestAChannelToASilentMachine(t *testing.T) {
	const channel = `
systems: {api: {kind: service, machines: 2, balancer: caller, check: {interval: 10s}}}
load: {users: {calls: api, open: 1/s, arrivals: constant, pool: {size: 2, streams: 100}}}
faults: {x: {at: 10s}}
measure: {from: 16m, to: 17m}`
	const soon = "; measure={from: 2m, to: 3m}"
	expectOutcomes(t, channel, []outcome{
		{"crashed", "faults.x.crash=api.1" + soon, "yield(users) = 50%"},
		{"TCP gives up", "faults.x.crash=api.1", "yield(users) = 100%"},
		{"a user time-out", "faults.x.crash=api.1; load.users.tcp.user-timeout=1m" + soon, "yield(users) = 100%"},
		{"frozen", "faults.x.pause=api.1; load.users.tcp.user-timeout=1m", "yield(users) = 50%"},
		{"pings find that", "faults.x.pause=api.1; load.users.pool.max-silence=1m" + soon, "yield(users) = 100%"},
	})
}

func TestAStoreKeepsTheConnectionsOfAVanishedClient(t *testing.T) {
	const full = `
systems:
  db:  {kind: postgres, replicas: 1, settings: {max_connections: 4}}
  app: {kind: service, pools: {db: 1}, calls: {db: {}}}
load: {users: {calls: app, open: 0.1/s, arrivals: constant}}
faults: {x: {crash: app, at: 1m, for: 1s}}
measure: {to: 10000s}`
	expectOutcomes(t, full, []outcome{
		{"as long as Linux", "", "yield(users) = 21.25% ± 0.2%"},
		{"MySQL too", "systems.db={kind: mysql, settings: {max_connections: 1}}", "yield(users) = 21.25% ± 0.2%"},
		{"its own keep-alive", "systems.db.settings={tcp_keepalives_idle: 400, tcp_keepalives_interval: 200, tcp_keepalives_count: 3}", "yield(users) = 90% ± 0.2%"},
		{"none is reserved", "systems.db.settings.superuser_reserved_connections=0", "yield(users) > 99.8%"},
		{"a kill closes them", "faults.x={crash: ~, kill: app}", "yield(users) > 99.8%"},
	})
}
