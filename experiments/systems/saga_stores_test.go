package systems_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

// payingSagaText is a saga whose first step is a service with a store. The second step says no to some orders.
const payingSagaText = `
sites: {A: 3}
systems:
  orders: {kind: saga, steps: {pay: {do: charge, %s}, items: {do: reserve, undo: release}}}
  items: {kind: ledger, idempotency: 24h, declines: %s}
  pay:
    kind: service
    cores: 50
    pass-deadline: false
    endpoints:
      charge: {service: exponential(100ms), do: write, calls: {%s}}
      refund: {service: 1ms, do: write, calls: {%[3]s}}
  db: {kind: %s}
  %s
load: {users: {calls: orders, open: 10/s, keys: uniform(1000), deadline: 10s, to: 6s}}
faults: {%s}
measure: {to: 26s, report: [all-or-nothing(orders)]}`

type payingSaga struct{ step, declines, call, store, more, faults string }

// expect checks the verdict, and a part of its reason.
func (c payingSaga) expect(t *testing.T, want experiments.Verdict, reason string) {
	t.Helper()
	text := fmt.Sprintf(payingSagaText, cmp.Or(c.step, "undo: refund"), cmp.Or(c.declines, "0%"), cmp.Or(c.call, "db: {timeout: 500ms}"), c.store, c.more, c.faults)
	s := scenariotest.Decode(t, systems.Builtin(), text).Variants[0]
	s.Traced = false
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if q := s.Measures[0].Evaluate(o); q.Missing || q.Verdict != want || !strings.Contains(q.Reason, reason) {
		t.Errorf("%+v: verdict %d, want %d: %s", c, q.Verdict, want, q.Reason)
	}
}

const (
	retriedStep = "timeout: 100ms, retry: 3, persist: true"
	wipeOfStore = "f: {amnesia: db, at: 8s, for: 1s}"
)

func TestASagaIsAuditedInEveryStore(t *testing.T) {
	tier.Middle(t)
	for _, store := range []string{"primary", "raft", "etcd", "paxos", "coordinator", "sharded", "quorum", "register", "multi"} {
		payingSaga{store: store, declines: "30%"}.expect(t, experiments.Holds, "")
		payingSaga{store: store, declines: "30%", faults: "f: {crash: db, at: 3s, for: 1s}, g: {crash: db, at: 25s}"}.expect(t, experiments.Holds, "")
		payingSaga{store: store, step: retriedStep}.expect(t, experiments.Holds, "")
		payingSaga{store: store, faults: wipeOfStore}.expect(t, experiments.Violated, `missing at "db"`)
		payingSaga{store: store, step: "retry: 1", declines: "30%"}.expect(t, experiments.Violated, `remains in effect at "db"`)
		payingSaga{store: store, step: "undo: refund, timeout: 100ms"}.expect(t, experiments.Violated, "after the undo")
		payingSaga{store: store, faults: "f: {dead-disk: db, at: 8s}, g: {crash: db, at: 8s}"}.expect(t, experiments.Undecided, "\"db\" may have lost")
	}
}

func TestASagaMustNotAddTwice(t *testing.T) {
	for _, store := range []string{"primary", "raft", "paxos"} {
		c := payingSaga{store: store + ", deduplicate: 0", step: retriedStep, call: "db: {do: append}"}
		c.expect(t, experiments.Violated, `append took effect more than once at "db"`)
		c.store = store + ", deduplicate: 1"
		c.expect(t, experiments.Violated, "more than once")
		c.store = store + ", deduplicate: 1000"
		c.expect(t, experiments.Holds, "")
		c.step, c.declines = retriedStep+", undo: refund", "30%"
		c.expect(t, experiments.Holds, "")
	}
	payingSaga{store: "sharded", step: retriedStep, call: "db: {do: transfer}"}.expect(t, experiments.Violated, "more than once")
	payingSaga{store: "multi, data: g-counter", step: retriedStep, call: "db: {do: increment}"}.expect(t, experiments.Violated, "more than once")
}

func TestASagaIsFollowedToItsStore(t *testing.T) {
	for _, way := range []payingSaga{
		{call: "db: {do: append, times: 2}"},
		{call: "db: {chance: 50%}"},
		{call: "db: {wait: false}"},
		{call: "via: {}", more: "via: {kind: cache, calls: {db: {}}}"},
		{call: "via: {do: publish}", more: "via: {kind: queue, calls: {worker: {}}}\n  worker: {kind: service, calls: {db: {}}}"},
		{call: "via: {do: publish}", more: "via: {kind: log, groups: {g: {calls: {db: {}}}}}"},
		{call: "via: {do: order}", more: "via: {kind: saga, steps: {db: {do: write}}}"},
		{call: "via: {fallback: db, timeout: 500ms}", more: "via: {kind: raft}", faults: "g: {kill: via, at: 2s}, "},
		{call: "db: {do: publish}", store: "queue"},
		{call: "db: {do: publish}", store: "log"},
	} {
		way.store = cmp.Or(way.store, "raft")
		way.expect(t, experiments.Holds, "")
		way.faults += wipeOfStore
		way.expect(t, experiments.Violated, "missing")
	}
	payingSaga{store: "raft", call: "db: {optional: true}", faults: wipeOfStore}.expect(t, experiments.Holds, "")
	payingSaga{store: "raft", call: "db: {do: read}", faults: wipeOfStore}.expect(t, experiments.Holds, "")
	payingSaga{store: "raft", call: "db: {fallback: true, timeout: 500ms}", faults: "f: {kill: db, at: 2s}"}.expect(t, experiments.Violated, "missing")
	payingSaga{store: "primary, ack: none, lag: 2s", faults: "f: {crash: db.leader, at: 3s, for: 3s}"}.expect(t, experiments.Violated, "missing")
	payingSaga{store: "hdfs", faults: wipeOfStore}.expect(t, experiments.Undecided, "does not report")
}
