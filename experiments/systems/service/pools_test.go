package service_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// outcome is what must come of a scenario with some settings. Both lists are separated by "; ".
type outcome struct{ name, settings, want string }

func expectOutcomes(t *testing.T, text string, all []outcome) {
	for _, c := range all {
		t.Run(c.name, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), text, c.want, strings.FieldsFunc(strings.ReplaceAll(c.settings, "; ", ";"), func(r rune) bool { return r == ';' })...)
		})
	}
}

// queried asks for 20 queries a second of 120 ms each, so that up to three run at a time.
const queried = `
links: {default: 0s}
systems:
  db: {kind: primary, replicas: 1, disk: 0s, connections: {max: 100}}
  web: {kind: service, calls: {db: {query: {time: 120ms}}}}
load: {users: {calls: web, open: 20/s, arrivals: constant}}
measure: {from: 5s, to: 20s}
`

func TestPoolsAndQueries(t *testing.T) {
	const two = "systems.web.calls=~; systems.web.endpoints={a: {do: read, calls: {db: {query: 120ms}}}, b: {do: write, calls: {db: {query: 120ms}}}}; load.users.asks={a: 50%, b: 50%}; "
	const slow = "systems.web.calls.db={timeout: 100ms, query: {time: 1s}}; "
	const lost = "systems.web.pools.db=3; faults.x={at: 2s, for: 1s}; systems.db.connections={max: 3, keepalive: 8s}; "
	expectOutcomes(t, queried, []outcome{
		{"without a pool", "", "latency(users, p99, reads) = 120ms; connections(db) = 2.4 ± 0.01"},
		{"idle ones count", "systems.web.pools.db=10", "connections(db) = 3; pool-wait(web, db) = 0s; pool-utilisation(web, db) = 24% ± 0.1%"},
		{"slow", "faults.x={slow: db, factor: 3, at: 0s}", "latency(users, p50) = 360ms ± 1ms"},
		{"endpoints share", two + "systems.web.endpoints.a.calls.db.pool={size: 1, wait: 100ms}", "yield(users) = 41.7% ± 1%; connections(db) = 1; pool-wait(web, db, p99) = 100ms"},
		{"each machine has one", "systems.web={machines: 2, pools: {db: {size: 1, wait: 300ms}}}", "yield(users) = 83.3% ± 1%; connections(db) = 2"},
		{"the wait counts", "systems.web.pools.db=2", "yield(users) <= 5%; linearizable(users); linearizable(db)"},
		{"lifo", "systems.web.pools.db={size: 2, order: lifo}", "yield(users) = 83.3% ± 3%"},
		{"streams", "systems.web.pools.db={size: 1, streams: 3}", "yield(users) = 100%; connections(db) = 1"},
		{"handshakes", "systems.web.pools.db={max-idle: 0, connect: 20ms}", "latency(users, p50, reads) = 140ms"},
		{"limit", "systems.db.connections.max=2", "yield(users) = 66.7% ± 0.5%; number(web) = 1.6 ± 0.02"},
		{"cores of the store", "systems.db.connections.active=2; load.users.deadline=20s", "latency(users, p50) = 2.6s ± 0.1s"},
		{"queries outlive callers", slow, "connections(db) = 20 ± 0.1"},
		{"or end with them", slow + "systems.web.calls.db.query.cancel=true", "connections(db) = 2 ± 0.1"},
		{"a refusal fails at once", "systems.web.pools.db=3; faults.x={kill: db, at: 6s, for: 5s}", "number(web, during x) <= 0.01; time-to-yield(users, after x) <= 1s"},
		{"a killed caller frees its places", lost + "faults.x.kill=web", "yield(users) = 100%"},
		{"a crashed one does not", lost + "faults.x.crash=web", "yield(users) = 66.7% ± 0.5%"},
		{"backups run no query", "systems.db.replicas=3; systems.web={machines: 4, pools: {db: 3}}; measure.from=0s", "latency(users, p99.9) <= 130ms"},
		{"a query keeps a client's patience", "systems.db.replicas=3; load.users={reads: 100%, deadline: 9s}; faults.x={crash: db.leader, at: 8s}", "yield(users) = 100%"},
		{"a fallback runs it too", "systems.spare={like: db}; systems.web.calls.db={pool: 3, fallback: spare}; faults.x={kill: db, at: 0s}", "latency(users, p50, reads) = 120ms"},
		{"behind a queue", "systems.jobs={kind: queue, calls: {web: {}}}; load.users.calls=jobs; systems.web.pools.db=2; measure.drain=60s", "fulfilled(users) = 100%"},
	})
}

// PostgreSQL takes 100 connections, and pods are added (mdn/mdn-http-observatory#386).
func TestPoolsExceedTheDatabase(t *testing.T) {
	const burst = "load.users.surge={at: 6s, for: 500ms, times: 80}; load.users.deadline=5s; "
	expectOutcomes(t, queried, []outcome{
		{"two of 40", burst + "systems.web={machines: 2, pools: {db: 40}}", "count(too-many-connections) = 0; connections(db, after surge) = 80"},
		{"five of 20", burst + "systems.web={machines: 5, pools: {db: 20}}", "count(too-many-connections) = 0; yield(users) = 100%"},
		{"five of 40", burst + "systems.web={machines: 5, pools: {db: 40}}; load.late={calls: db, open: 5/s, from: 10s}",
			"yield(users) <= 80%; connections(db, after surge) = 100; yield(late) = 0%"},
	})
}

// channels has four machines, of which two come late (elixir-grpc/grpc#355).
const channels = `
systems:
  api: {kind: service, machines: 4, service: 20ms, queue: 20, check: {interval: 1s, probe: connect}}
  gateway: {kind: service, machines: 2, calls: {api: {pool: {size: 4, streams: 100}}}}
load: {users: {calls: gateway, open: 150/s, from: 2s}}
faults: {x: {kill: api.3+api.4, at: 0s, for: 4s}}
measure: {from: 40s, to: 55s}
`

func TestAConnectionIsBalancedWhenItOpens(t *testing.T) {
	tier.Middle(t)
	const dies = "load.users.open=20/s; faults.x={kill: ~, at: 10s, for: 60s}; "
	expectOutcomes(t, channels, []outcome{{"least connections", "faults.x.for=1ms; load.users.open=20/s; systems.api={balance: least-connections, connections: 2}", "count(too-many-connections) = 0"}})
	for _, where := range []string{"each-site", "caller"} {
		expectOutcomes(t, strings.Replace(channels, "queue: 20", "queue: 20, balancer: "+where, 1), []outcome{
			{where + ", new ones stay idle", "", "yield(users) = 67% ± 3%; utilisation(api) = 50% ± 0.1%"},
			{where + ", a maximum age", "systems.gateway.calls.api.pool.max-age=30s", "yield(users) >= 99.5%"},
			{where + ", many callers", "faults=~; load.users.open=70/s; systems.gateway={machines: 20, calls: {api: {pool: {size: 1}}}}", "yield(users) = 100%"},
			{where + ", each request", "systems.api.balance-per=request", "yield(users) = 100%"},
			{where + ", a proxy", "systems.api={proxy: envoy, check: ~}", "yield(users) = 100%"},
			{where + ", killed", dies + "faults.x.kill=api.1", "yield(users) = 100%"},
			{where + ", crashed", dies + "faults.x.crash=api.1", "yield(users) = 75% ± 1%"},
			{where + ", keepalive", dies + "faults.x.crash=api.1; systems.gateway.calls.api.pool.max-silence=20s", "yield(users) = 100%"},
			{where + ", a rollout", dies + "faults.x.release=api; measure.from=2s; systems.api={check: ~, deploy: {start: 1s, pre-stop: 5s, readiness: {period: 1s}}}", "yield(users) = 100%"},
		})
	}
}

const called = `
links: {default: 0s}
systems:
  api: {kind: service}
  web: {kind: service, calls: {api: {timeout: 100ms}}}
load: {users: {calls: web, open: 10/s, arrivals: constant, reads: 0%}}
measure: {from: 2s, to: 10s}
`

func TestWhichFailuresAreRetried(t *testing.T) {
	failures := map[string]string{
		"connect":  "faults.x={kill: api, at: 0s}",
		"rejected": "systems.api={service: 1h, queue: 0}",
		"reset":    "systems.api={service: 90ms, threads: 100}; faults.x={kill: api, at: 10ms, for: 1us, every: 21ms}",
		"timeout":  "faults.x={pause: api, at: 1s}",
		"error":    "faults.x={errors: api, at: 0s}",
	}
	for failure, setting := range failures {
		for on := range failures {
			want := map[bool]string{true: "amplification(web) = 3", false: "amplification(web) = 1"}[on == failure]
			for _, front := range []string{"machines: 1", "machines: 2", "machines: 2, redispatch: false", "machines: 2, balancer: caller, proxy: envoy"} {
				expectOutcomes(t, called, []outcome{{failure + " on " + on + ", " + front,
					fmt.Sprintf("%s; links.default=10us; systems.api={%s}; systems.web.calls.api.retry={on: %s, backoff: constant, base: 1ms}", setting, front, on), want}})
			}
		}
	}
	const careful = "; systems.web.calls.api.retry.writes=false"
	expectOutcomes(t, called, []outcome{
		{"a write that may have happened", failures["timeout"] + careful, "amplification(web) = 1"},
		{"one that has not", failures["connect"] + careful, "amplification(web) = 3"},
		{"a deadline", failures["timeout"] + "; systems.web.calls.api={deadline: 250ms, retry: {times: 9, backoff: none}, fallback: true}", "amplification(web) = 3; latency(users, p99) = 250ms"},
	})
}

func TestWorkOfAService(t *testing.T) {
	const saturated = "load.users={calls: api, open: 400/s}; systems.api={service: 10ms, queue: 30}; "
	expectOutcomes(t, called, []outcome{
		{"after the calls", "systems.web={service: 10ms, service-after: 30ms}", "latency(users, p50) = 40ms; utilisation(web) = 40% ± 0.5%"},
		{"not after failed ones", "systems.web={threads: 1, service: 10ms, service-after: 30ms}; systems.api.errors=100%", "utilisation(web) = 10% ± 0.5%"},
		{"half a core", saturated + "systems.api.cores=0.5", "yield(users) = 12.5% ± 0.2%"},
		{"two and a half", saturated + "systems.api.cores=2.5", "yield(users) = 62.5% ± 0.2%"},
		{"a quota is no slow core", "systems.api={service: 10ms, cores: 0.2}", "latency(users, p99) = 10ms; utilisation(api) = 50% ± 0.5%"},
		{"all cores share it", "load.users={calls: api, open: 6/s, arrivals: poisson}; systems.api={service: 50ms, cores: 1.1}", "latency(users, p100) <= 200ms"},
		{"but throttles", "load.users={calls: api, open: 1/s}; systems.api={service: 90ms, cores: 0.2}", "latency(users, p50) = 370ms ± 41ms"},
		{"one answers with errors", "systems.api.machines=4; faults.x={errors: api.1, at: 0s}", "yield(users) = 75%"},
		{"a deep probe sees that", "systems.api={machines: 4, check: {interval: 500ms, probe: deep}}; faults.x={errors: api.1, at: 0s}", "yield(users) = 100%"},
		{"leaving the queue", "systems.api={service: 1s, hang-up: leave}", "queue(api) <= 1; utilisation(api) >= 90%"},
		{"ending the work", "systems.api={machines: 2, threads: 10, service: 1s, hang-up: abort}", "number(api) = 1 ± 0.01"},
		{"behind a sidecar", "systems.api={machines: 2, threads: 10, service: 1s, hang-up: abort, balancer: caller, proxy: envoy}", "number(api) = 1 ± 0.01"},
	})
}

func TestWrongConnections(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.web.pools.bd=3":                               "does not call \"bd\"",
		"systems.web={pools: {db: 3}, calls: {db: {pool: 4}}}": "share one pool",
		"load.users.query=1ms":                                 "not a store",
		"systems.web.connections.active=2":                     "runs no queries",
		"systems.web.calls.db.retry.on=[]":                     "empty",
		"faults.x={errors: db, at: 1s}":                        "only services",
	} {
		if _, err := decode.File("queried.yaml", []byte(queried), []string{setting}, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}
