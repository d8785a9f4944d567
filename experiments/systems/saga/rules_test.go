package saga_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
)

// One order arrives at 1,010 ms. It reserves at 1,020 and is charged at 1,140. At 1,150 it is
// completed and published, and at 1,170 the warehouse has it.
const oneOrder = `
links: {default: 10ms}
systems:
  orders:
    kind: saga
    disk: 0s
    relay: 0s
    backoff-max: 1s
    steps: {stock: {undo: release, timeout: 1s}, pay: {do: charge, undo: refund, timeout: 1s}}
    publish: {events: {timeout: 1s}}
  stock: {kind: ledger, disk: 0s, idempotency: 24h}
  pay: {kind: ledger, disk: 0s, service: 100ms, idempotency: 24h}
  events: {kind: queue, disk: 0s, calls: {warehouse: {do: book}}}
  warehouse: {kind: ledger, disk: 0s, idempotency: 24h}
load:
  users: {calls: orders, script: [{at: 1s, order: 0}], deadline: 5s}
measure: {to: 20s}
`

const (
	sound      = "all-or-nothing(orders); ends(orders); stuck(orders) = 0; "
	done       = sound + "completed(orders) = 100%; held(stock) = 1; held(pay) = 1; held(warehouse) = 1"
	undone     = sound + "completed(orders) = 0%; held(stock) = 0; held(pay) = 0; held(warehouse) = 0"
	half       = "not all-or-nothing(orders); stuck(orders) = 1; "
	crash      = "faults.crash={crash: orders, at: 1100ms, for: 1s}"
	twoPhase   = "systems.orders={protocol: two-phase, steps: {stock: {undo: ~}, pay: {undo: ~}}}"
	eventsDown = "faults.down={kill: events, at: 1s, for: 3s}"
)

func change(file, old, new string) []mutation.Change {
	return []mutation.Change{{File: file, Old: old, New: new}}
}

var rules = []mutation.Rule{
	{Name: "the orchestrator is durable", Scenario: oneOrder, Settings: []string{crash}, Clean: done, Seen: half + "held(pay) = 1", Broken: []string{"systems.orders.durable=false"}},
	{Name: "the next leader goes on", Scenario: oneOrder, Settings: []string{"systems.orders.machines=3", "faults.crash={crash: orders.leader, at: 1150ms, for: 1s}"}, Clean: done, Seen: "not ends(orders); stuck(orders) = 1",
		Changes: change("orchestrator.go", "			o.advance(s)\n		}\n		o.wakeRelays()", "if !MUTANT {\no.advance(s)\n}\n}\no.wakeRelays()")},
	{Name: "a step of unknown outcome is undone", Scenario: oneOrder, Settings: []string{"faults.cut={partition: pay, at: 1145ms, for: 2s}"}, Clean: undone, Seen: half + "held(pay) = 1",
		Changes: change("state.go", "o.unsure = o.unsure || r == unknown", "o.unsure = o.unsure || r == unknown && !MUTANT")},
	{Name: "a step from before a crash is undone, although its repetition is refused", Scenario: oneOrder, Settings: []string{crash, "faults.down={kill: pay, at: 2s, for: 2s}", "systems.orders.steps.pay.timeout=1005ms"}, Clean: undone, Seen: half + "held(pay) = 1",
		Changes: change("state.go", "if o.unsure = true;", "if o.unsure = !MUTANT;")},
	{Name: "a compensation is repeated", Scenario: oneOrder, Settings: []string{"systems.pay.declines=100%", "faults.down={crash: stock, at: 1100ms, for: 5s}"}, Clean: undone, Seen: half + "held(stock) = 1",
		Broken: []string{"systems.orders.steps.stock.undo={do: release, attempts: 2}"}},
	{Name: "a step that cannot be undone persists", Scenario: oneOrder, Clean: done, Seen: half + "held(pay) = 1",
		Settings: []string{"systems.orders.steps.pay={undo: ~, persist: true}", "faults.cut={partition: pay, at: 1145ms, for: 5s}"}, Broken: []string{"systems.orders.steps.pay.persist=false"}},
	{Name: "the outbox outlasts the queue", Scenario: oneOrder, Settings: []string{eventsDown}, Clean: done, Seen: half + "held(warehouse) = 0", Broken: []string{"systems.orders.outbox=false"}},
	{Name: "a row stays until it is answered", Scenario: oneOrder, Settings: []string{eventsDown, "faults.crash={crash: orders, at: 3s, for: 1s}"}, Clean: done, Seen: "not ends(orders); held(warehouse) = 0",
		Changes: change("outbox.go", "	w := *chain.First()\n", "w := *chain.First()\nif MUTANT {\no.log(0, func() {}, sent, r.place, w.number)\n}\n")},
	// The first order waits for its stock, so it commits after the second.
	{Name: "a row gets its number when it commits", Scenario: oneOrder, Clean: sound + "held(warehouse) = 2", Seen: "not ends(orders); stuck(orders) = 1; held(warehouse) = 1",
		Settings: []string{"load.users.script=[{at: 1s, user: 1, order: 0}, {at: 1300ms, user: 2, order: 1}]", "systems.orders.steps.stock.retry=1", "faults.cut={partition: stock, at: 1s, for: 100ms}"},
		Changes:  change("state.go", "			s.rows++\n", "s.rows++\nif MUTANT {\ns.rows = o.number\n}\n")},
	{Name: "the consumer of an outbox has keys", Scenario: oneOrder, Settings: []string{"faults.crash={crash: orders, at: 1165ms, for: 1s}"}, Clean: done, Seen: "not all-or-nothing(orders); repeated(warehouse) = 1",
		Broken: []string{"systems.warehouse.idempotency=~"}},
	{Name: "a user's retry finds its order", Scenario: oneOrder, Settings: []string{"load.users={timeout: 90ms, retry: 3}", "systems.pay.idempotency=~"}, Clean: done + "; yield(users) = 100%", Seen: "not at-most-once(pay)",
		Changes: change("state.go", "if s.orders[o.id] != nil {", "if s.orders[o.id] != nil && !MUTANT {")},
	{Name: "two-phase commit aborts what has no decision", Scenario: oneOrder, Settings: []string{twoPhase, crash}, Clean: undone, Seen: half + "held(stock) = 1", Broken: []string{"systems.orders.durable=false"}},
	{Name: "two-phase commit locks the item, and a saga does not", Scenario: oneOrder, Clean: sound + "yield(others) = 100%", Seen: "yield(others) = 0%",
		Settings: []string{"systems.second={kind: saga, protocol: two-phase, steps: {stock: {}}}", "load.others={calls: second, script: [{at: 1500ms, order: 0}], deadline: 400ms}", crash},
		Broken:   []string{twoPhase}},
}

func TestRules(t *testing.T) { mutation.Check(t, systems.Builtin(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/transactions/saga", rules) }
