package systems_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// In forwarding, api has no store of its own, because it calls db twice. So it gets the operations
// of other, which are those of web. The readers would see a value that no known write has written.
const forwarding = `
sites: {A: 3}
systems:
  db: {kind: raft}
  other: {kind: queue}
  api: {kind: service, calls: {db: {times: 2}}}
  web: {kind: service, calls: [api, other]}
load:
  users: {calls: web, open: 10/s}
  readers: {calls: api, open: 10/s, reads: 100%}
measure: {to: 2s}
`

// afterElections are settings of forwarding under which every store is ready for the first request.
var afterElections = []string{"load.users.from=4s", "load.readers.from=4s", "measure.to=6s"}

// askedOfDB returns the verbs in the history of db, in alphabetical order.
func askedOfDB(t *testing.T, settings ...string) string {
	t.Helper()
	verbs := make(map[string]bool)
	for _, op := range scenariotest.Observe(t, systems.Builtin(), forwarding, settings...).Asked("db") {
		verbs[op.Verb.Name] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(verbs)), " ")
}

func TestAForwardedMessageIsAWrite(t *testing.T) {
	for _, kind := range []string{"register", "primary", "quorum", "raft", "etcd", "paxos", "coordinator", "sharded", "multi"} {
		settings := append(slices.Clip(afterElections), "systems.db.kind="+kind)
		if got := askedOfDB(t, settings...); got != "read write" {
			t.Errorf("%s was asked for %s, want read write", kind, got)
		}
		scenariotest.Expect(t, systems.Builtin(), forwarding, "yield(users) = 100%; fulfilled(users) = 100%", settings...)
	}
	for _, kind := range []string{"primary", "raft", "sharded"} {
		scenariotest.Expect(t, systems.Builtin(), forwarding, "linearizable(db)", "systems.db.kind="+kind)
	}
}

func TestForwardedOperationsKeepTheirMeaning(t *testing.T) {
	for _, c := range []struct {
		name, want string
		settings   []string
	}{
		{"a read of another sort", "read", []string{"systems.other={kind: multi, data: g-counter}", "load.users.asks={total: 100%}"}},
		{"a change without a value", "write", []string{"systems.other={kind: tickets}"}},
		{"a transaction", "write", []string{"systems.other={kind: sharded}", "load.users.asks={transfer: 100%}", "load.users.keys=uniform(9)"}},
		{"an operation that the store has", "delete", []string{"systems.other={kind: raft}", "load.users.asks={delete: 100%}"}},
		{"through a cache and a service", "write", []string{
			"systems.edge={kind: cache, calls: inner}", "systems.inner={kind: service, calls: {db: {chance: 50%}}}", "systems.api.calls={db: ~, edge: {}}",
		}},
		{"several keys through a cache", "read", []string{
			"systems.other={kind: raft}", "load.users.asks={read-many: 100%}", "load.users.keys=uniform(9)",
			"systems.edge={kind: cache, calls: api}", "systems.web.calls=[edge, other]",
		}},
		{"the read of an endpoint, to a queue", "publish", []string{
			"systems.db.kind=queue", "systems.api={calls: ~, endpoints: {page: {}}}", "systems.web.calls=[api, db]",
		}},
		{"from a cache whose fallback has the operation", "write", []string{
			"systems.other={kind: raft}", "systems.edge={kind: cache, calls: {db: {fallback: other}}}", "load.users={calls: edge, asks: {append: 100%}}",
		}},
		{"from a consumer", "write", []string{"systems.jobs={kind: queue, calls: web}", "load.users.calls=jobs"}},
		{"from a saga", "write", []string{"systems.orders={kind: saga, steps: [web]}", "load.users.calls=orders"}},
		{"as a fallback", "write", []string{"systems.web.calls={other: {fallback: api, timeout: 100ms}}", "faults.down={kill: other, at: 0s}"}},
		{"to a fallback", "write", []string{
			"systems.main={kind: primary}", "systems.api.calls={db: ~, main: {times: 2, fallback: db, timeout: 100ms}}", "faults.down={kill: main, at: 0s}",
		}},
	} {
		settings := append([]string{"load.readers=~", "systems.db.kind=quorum"}, c.settings...)
		if got := askedOfDB(t, settings...); got != c.want {
			t.Errorf("%s: the store was asked for %q, want %q", c.name, got, c.want)
		}
	}
}

// These stores did a forwarded message as a write in release 1.1.0, so such runs keep their digests.
func TestLenientStoresKeepTheirDigests(t *testing.T) {
	for kind, want := range map[string]string{"primary": "b1572c2bb596c129", "sharded": "6cc62d9c926bebaa"} {
		o := scenariotest.Observe(t, systems.Builtin(), forwarding, "systems.db.kind="+kind)
		if got := fmt.Sprintf("%016x", o.Digest); got != want {
			t.Errorf("%s: digest %s, want %s", kind, got, want)
		}
	}
}

// The transactions are meant for other, and db gets them too. A checker of single operations would take
// each for a write of its first key, and accuse db of the values that it leaves in the others.
func TestForwardedTransactionsAreNotJudgedAsSingleOperations(t *testing.T) {
	settings := []string{
		"systems.db.kind=sharded", "systems.other={kind: sharded}", "load.users.asks={transfer: 100%}",
		"load.users.keys=uniform(9)", "load.readers.keys=uniform(9)", "measure.report=[linearizable(db), causal(db)]",
	}
	o := scenariotest.Observe(t, systems.Builtin(), forwarding, settings...)
	for _, e := range o.Scenario.Measures {
		q := e.Evaluate(o)
		if q.Verdict != experiments.Undecided || !strings.Contains(q.Reason, "use strict-serializable(db)") {
			t.Errorf("%s is %v: %s", e.Text, q.Verdict, q.Reason)
		}
	}
	scenariotest.Expect(t, systems.Builtin(), forwarding, "strict-serializable(db)", settings...)
}

// The forwarded transaction sets an account of db, so the audits rightly find another total.
func TestForwardedTransactionsLeaveTheBankUndecided(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), forwarding,
		"systems.db.kind=sharded", "systems.other={kind: sharded}", "measure.report=[bank(db)]",
		"load.users.keys=uniform(9)", "load.users.asks={audit: 100%}", "load.readers.keys=uniform(9)",
		"load.admin={calls: web, script: [{at: 1s, transaction: w(0=5000)}]}",
		"load.bankers={calls: db, open: 20/s, keys: uniform(9), asks: {transfer: 50%, audit: 50%}}")
	q := o.Scenario.Measures[0].Evaluate(o)
	if q.Verdict != experiments.Undecided || !strings.Contains(q.Reason, "also receives other transactions") {
		t.Errorf("bank(db) is %v: %s", q.Verdict, q.Reason)
	}
}
