package ledger_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// One payment arrives at 1,010 ms, and takes effect at 1,030. Its retry leaves 2 s later.
const onePayment = `
links: {default: 10ms}
systems:
  pay: {kind: ledger, service: 20ms, disk: 0s, idempotency: 24h}
load:
  users: {calls: pay, script: [{at: 1s, charge: 0}], deadline: 10s, timeout: 1s, retry: {times: 2, backoff: constant, base: 1s}}
measure: {to: 10s}
`

// One order reserves at 1,020 ms. Its payment is declined at 1,040, and the release arrives at 1,060.
const oneOrder = `
links: {default: 10ms}
systems:
  orders: {kind: saga, disk: 0s, steps: {stock: {undo: release, timeout: 1s}, pay: {do: charge, undo: refund, timeout: 1s}}}
  stock: {kind: ledger, stock: 1, disk: 0s, idempotency: 24h}
  pay: {kind: ledger, disk: 0s, declines: 100%, idempotency: 24h}
load:
  users: {calls: orders, script: [{at: 1s, order: 0}], deadline: 5s}
measure: {to: 20s}
`

const (
	answerLost = "faults.cut={partition: [pay, users], at: 1035ms, for: 500ms}"
	once       = "at-most-once(pay); held(pay) = 1; yield(users) = 100%"
	twice      = "not at-most-once(pay); repeated(pay) = 1; held(pay) = 2"
	threeUsers = "load.users.script=[{at: 1s, user: 1, order: 0}, {at: 10s, user: 2, order: 0}, {at: 11s, user: 3, order: 0}]"
)

// keyAfterEffect stores the key in a write of its own, 100 ms after the effect.
const keyAfterEffect = `if MUTANT && !replayed {
	key := s.keys.PopLast()
	first := s.answers[key]
	delete(s.answers, key)
	if s.serving {
		s.env.After(1e8, func() { s.answers[key] = first })
	}
}
`

func change(file, old, new string) []mutation.Change {
	return []mutation.Change{{File: file, Old: old, New: new}}
}

var rules = []mutation.Rule{
	{Name: "a slow payment is retried with its key", Scenario: onePayment, Settings: []string{"systems.pay.service=2500ms"}, Clean: once, Seen: "not at-most-once(pay)",
		Broken: []string{"systems.pay.idempotency=~"}},
	{Name: "a retry keeps its key", Scenario: onePayment, Settings: []string{answerLost}, Clean: once, Seen: twice, Broken: []string{"systems.pay.idempotency={per: attempt}"}},
	{Name: "a key outlasts the last retry", Scenario: onePayment, Settings: []string{answerLost, "systems.pay.idempotency=1990ms"}, Clean: once, Seen: twice,
		Broken: []string{"systems.pay.idempotency=1970ms"}},
	{Name: "key and effect survive a crash together", Scenario: onePayment, Settings: []string{"faults.crash={crash: pay, at: 1035ms, for: 1s}", answerLost}, Clean: once, Seen: twice,
		Changes: change("server.go", "	result, replayed := s.execute(&c)\n", "result, replayed := s.execute(&c)\n"+keyAfterEffect)},
	{Name: "two attempts at once meet at the key", Scenario: onePayment, Settings: []string{"load.users.retry=~", "load.users.hedge={after: 5ms, writes: true}"}, Clean: once, Seen: twice,
		Changes: change("server.go", "	if s.Books.note(", keyAfterEffect+"if s.Books.note(")},
	{Name: "the next leader has the keys", Scenario: onePayment, Clean: once, Seen: twice,
		Settings: []string{"systems.pay.machines=3", "faults.crash={crash: pay.leader, at: 1055ms}", answerLost},
		Changes:  change("server.go", "	s.serving = leads\n", "s.serving = leads\nif MUTANT {\nclear(s.answers)\n}\n")},
	{Name: "a key is compared with its request", Scenario: oneOrder, Clean: "all-or-nothing(orders); completed(orders) = 50%; held(stock) = 1", Seen: "not all-or-nothing(orders); completed(orders) = 100%; held(pay) = 1",
		Settings: []string{"systems.stock.stock=2", "systems.pay={declines: 0%, idempotency: {per: user}}", "load.users.script=[{at: 1s, user: 1, order: 0}, {at: 2s, user: 1, order: 0}]"},
		Broken:   []string{"systems.pay.idempotency.compare=false"}},
	{Name: "a compensation is idempotent", Scenario: oneOrder, Clean: "all-or-nothing(orders); excess-undos(stock) = 0", Seen: "not all-or-nothing(orders); excess-undos(stock) = 1",
		Settings: []string{"systems.stock.undo=blind", "faults.cut={partition: stock, at: 1065ms, for: 500ms}"}, Broken: []string{"systems.stock.idempotency=~"}},
	{Name: "a compensation undoes only what was done", Scenario: oneOrder, Clean: "all-or-nothing(orders); oversold(stock) = 0; held(pay) = 1", Seen: "not all-or-nothing(orders); oversold(stock) = 1; held(pay) = 2",
		Settings: []string{threeUsers, "systems.pay.declines=0%", "faults.cut={partition: stock, at: 1s, for: 500ms}"}, Broken: []string{"systems.stock.undo=blind"}},
	{Name: "a compensation that overtakes its step leaves a mark", Scenario: oneOrder, Clean: "all-or-nothing(orders); held(pay) = 0", Seen: "not all-or-nothing(orders); held(pay) = 1; stuck(orders) = 1",
		Settings: []string{"systems.pay.declines=0%", "faults.late={degrade: [orders, pay], delay: 3s, at: 1025ms, for: 10ms}"}, Broken: []string{"systems.pay.undo=matched"}},
}

func TestRules(t *testing.T) { mutation.Check(t, systems.Builtin(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/transactions/ledger", rules) }

func TestServiceStopsAtNo(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), `
systems:
  web: {kind: service, calls: {front: {do: take}, pay: {do: charge}}}
  front: {kind: service, machines: 2, endpoints: {take: {calls: {stock: {do: reserve}}}}}
  stock: {kind: ledger, stock: 7}
  pay: {kind: ledger}
load: {users: {calls: web, open: 20/s}}
measure: {to: 2s}
`, "held(stock) = 7; held(pay) = 7; oversold(stock) = 0; yield(users) = 100%")
}

// A request that ends at a no has not reached the store, and says nothing of it.
func TestNoIsNoWrite(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), `
systems:
  web: {kind: service, calls: {pay: {do: charge}, db: {}}}
  pay: {kind: ledger, declines: 30%}
  db: {kind: register}
load: {users: {calls: web, open: 50/s, keys: uniform(2)}}
measure: {to: 2s}
`, "linearizable(users); stale(users) = 0%; yield(users) = 100%")
}

func TestLostDiskOversells(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), `
systems: {stock: {kind: ledger, stock: 5}}
load: {users: {calls: stock, open: 20/s}}
faults: {wipe: {amnesia: stock, at: 2s, for: 100ms}}
measure: {to: 4s}
`, "oversold(stock) = 5; held(stock) = 10")
}
