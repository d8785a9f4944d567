package saga_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/systems/saga"
	"nines/sim"
)

func ExampleKind() {
	fmt.Println(saga.Kind().Kind, saga.Kind().Verbs)
	// Output: saga [order]
}

const (
	viaService = "systems.front={kind: service, machines: 2, endpoints: {pay: {calls: {pay: {do: charge}}}, back: {calls: {pay: {do: refund}}}}}; " +
		"systems.orders.steps.pay={to: front, do: pay, undo: back}; "
	noLedger = "systems.pay={kind: service, disk: ~, idempotency: ~, endpoints: {charge: {do: write}, refund: {do: write}}}; "
	lastNo   = "systems.last={kind: ledger, declines: 100%}; systems.orders.steps.last={}; "
	putDrop  = "systems.db={kind: raft}; systems.front={kind: service, endpoints: {put: {calls: {db: {do: write}}}, drop: {calls: {db: {do: write}}}}}; " +
		"systems.orders.steps.pay={to: front, do: put, undo: drop}; " + lastNo
	broken    = "systems.plain={kind: service, errors: 100%}; "
	twoGroups = broken + "systems.events=~; systems.events={kind: log, groups: {shipping: {calls: {warehouse: {do: book}}}, mail: {calls: {plain: {}}}}}; "
	undoSends = putDrop + "systems.notes={kind: raft}; systems.plain={kind: service, calls: {notes: {do: write}}}; systems.jobs={kind: queue, calls: {plain: {}}}; systems.front.endpoints.drop.calls.jobs={}; "
	counts    = putDrop + "systems.db={kind: multi, data: pn-counter}; systems.front.endpoints={put: {calls: {db: {do: increment}}}, drop: {calls: {db: {do: decrement}}}}; "
	twoKeys   = putDrop + "load.users.script=[{at: 1s, order: 7}]; systems.plain={kind: service, calls: {db: {do: write, key: user}}}; systems.front.endpoints.put.calls.plain={do: write}; "
	payCut    = "faults.cut={partition: pay, at: 1145ms, for: 2s}; "
)

// Settings and expectations are separated by semicolons.
var behaviours = []struct{ name, settings, want string }{
	{"calm", "", done + "; compensations(orders) = 0; sojourn(orders) < 141ms; intermediate(orders) < 121ms"},
	{"a no undoes the steps before it", lastNo, undone + "; compensations(orders) = 2; declined(orders) = 100%; yield(users) = 100%"},
	{"a failure is no answer", payCut, undone + "; yield(users) = 0%; declined(orders) = 0%"},
	{"an order can be accepted at once", payCut + "systems.orders.wait=false", undone + "; yield(users) = 100%"},
	{"then it must not be forgotten", "systems.orders={wait: false, durable: false}; faults.f={crash: orders, at: 1015ms, for: 1s}; systems.stock.stock=0", half + "held(stock) = 0"},
	{"a service passes the no back", viaService + "systems.pay.declines=100%", undone + "; declined(orders) = 100%"},
	{"the books are seen behind a service", viaService + lastNo + "systems.orders.steps.pay.undo=~", half + "held(pay) = 1"},
	{"an undo can go through a queue", lastNo + "systems.refunds={kind: queue, calls: {pay: {do: refund}}}; systems.orders.steps.pay.undo={to: refunds, do: publish}", undone},
	{"a step on a store", "systems.db={kind: raft, replicas: 3}; systems.orders.steps.db={do: write, undo: delete}; " + lastNo, undone + "; compensations(orders) = 3"},
	{"a step without a ledger stays done", noLedger + lastNo + "systems.orders.steps.pay.undo=~", half + "held(stock) = 0"},
	{"a step that only reads needs no undo", "systems.check={kind: service}; systems.orders.steps.check={do: read}; " + lastNo, undone},
	{"a message that the queue drops is missed", "systems.events={deliveries: 1, visibility: 1s, dead-letters: false}; systems.warehouse.errors=100%", half + "ends(orders)"},
	{"two-phase commit through a service", twoPhase + "; systems.front={kind: service, calls: {pay: {}}}; systems.orders.steps.pay.to=front", done},
	{"two-phase commit aborts at a no", twoPhase + "; " + lastNo, undone + "; declined(orders) = 100%"},
	{"an undo that always fails never ends", lastNo + "faults.f={kill: pay, at: 1145ms, for: 1ms}; systems.orders.steps.pay.undo={to: broken, do: refund}; systems.broken={kind: ledger, errors: 100%}; measure.to=2m", "not ends(orders); stuck(orders) = 1"},
	{"a fallback charges a second time", "systems.spare={kind: ledger}; systems.front={kind: service, calls: {pay: {timeout: 50ms, fallback: spare}}}; systems.orders.steps.pay.to=front", "not all-or-nothing(orders); held(pay) = 1; held(spare) = 1"},
	{"a fallback stands in", "systems.spare={kind: ledger}; systems.front={kind: service, calls: {pay: {timeout: 50ms, fallback: spare}}}; systems.orders.steps.pay.to=front; faults.f={crash: pay, at: 0s, for: 5s}", sound + "held(spare) = 1"},
	{"a step that a service skips is missed", "systems.front={kind: service, calls: {pay: {timeout: 50ms, fallback: true}}}; systems.orders.steps.pay.to=front; faults.f={crash: pay, at: 0s, for: 5s}", half + "completed(orders) = 100%"},
	{"the books are seen behind another saga", "systems.inner={kind: saga, wait: false, steps: {pay: {}}}; systems.orders.steps.pay={to: inner, do: order, undo: ~}; systems.pay.declines=100%", half + "all-or-nothing(inner)"},
	{"an order fails behind another saga", "systems.plain={kind: service, errors: 100%}; systems.inner={kind: saga, wait: false, steps: {plain: {}}}; systems.orders.steps.pay={to: inner, do: order, undo: ~}", half + "completed(orders) = 100%"},
	{"an undo forgets a store", lastNo + "systems.db={kind: raft}; systems.front={kind: service, endpoints: {put: {calls: {db: {do: write}}}, drop: {}}}; systems.orders.steps.pay={to: front, do: put, undo: drop}", half + "declined(orders) = 100%"},
	{"a write that nobody waits for is refused", "systems.db={kind: raft}; faults.f={kill: db, at: 0s, for: 3s}; systems.front={kind: service, calls: {db: {wait: false, timeout: 100ms}}}; systems.orders.steps.pay={to: front, do: write, undo: ~}", half + "completed(orders) = 100%"},
	{"a read behind failed work does not show it", "systems.db={kind: raft}; systems.plain={kind: service, errors: 100%, calls: {db: {do: read}}}; systems.inner={kind: saga, wait: false, steps: {plain: {}}}; systems.orders.steps.pay={to: inner, do: order, undo: ~}", half + "completed(orders) = 100%"},
	{"an undo fails behind another saga", lastNo + "systems.front={kind: service}; systems.plain={kind: service, errors: 100%}; systems.inner={kind: saga, wait: false, steps: {plain: {}}}; systems.orders.steps.pay={to: front, do: write, undo: {to: inner, do: order}}", half + "declined(orders) = 100%"},
	{"an undo also sends a message", undoSends, undone},
	{"which must not be dropped", undoSends + broken + "systems.jobs={deliveries: 1, visibility: 1s, dead-letters: false}", half + "declined(orders) = 100%"},
	{"two groups handle a message", twoGroups + "systems.plain.errors=0%", done},
	{"a decrement undoes an increment", counts, undone},
	{"an optional write of another key may stay", twoKeys + "systems.front.endpoints.put.calls.plain.optional=true", undone},
	{"a later undo of another key hides nothing", twoKeys + "systems.plain.service=300ms; systems.late={kind: service, service: 600ms, calls: {db: {}}}; " +
		"systems.front.endpoints={put: {calls: {plain: {wait: false}}}, drop: {calls: {db: {key: user}, late: {do: write}}}}", half + "declined(orders) = 100%"},
	{"an optional call can undo", lastNo + "systems.db={kind: raft}; systems.front={kind: service, endpoints: {put: {calls: {db: {do: write}}}, drop: {calls: {db: {do: write, optional: true}}}}}; systems.orders.steps.pay={to: front, do: put, undo: drop}", undone},
	{"a lost read leaves nothing half done", "systems.plain={kind: service, errors: 100%}; systems.front={kind: service, calls: {plain: {do: read, wait: false}}}; systems.orders.steps.pay={to: front, do: write, undo: ~}", sound + "completed(orders) = 100%"},
	{"a no that the orchestrator does not hear", "systems.shop={kind: multi, data: stock, stock: 1}; systems.orders.steps.pay={to: shop, do: buy, undo: ~}; load.users.script=[{at: 1s, order: 0}, {at: 3s, order: 0}]", half + "completed(orders) = 100%"},
	{"a refund for another key undoes nothing", viaService + lastNo + "systems.front.endpoints.pay.calls.pay.key=user; systems.pay.undo=blind; load.users.script=[{at: 1s, order: 7}]", half + "excess-undos(pay) = 1"},
	{"an order that begins anew oversells", "systems.orders.durable=false; systems.stock={stock: 1, undo: matched}; systems.pay.undo=matched; faults={p: {crash: pay, at: 0s, for: 3s}, o: {crash: orders, at: 4500ms, for: 100ms}}; " +
		"load.users={deadline: 9s, retry: {times: 1, backoff: constant, base: 3s}, script: [{at: 1s, order: 0}, {at: 8s, order: 0}]}", "oversold(stock) = 1; not all-or-nothing(orders)"},
	{"a lost preparation is no commit", twoPhase + "; faults.f={amnesia: stock, at: 1100ms, for: 10ms}", half + "completed(orders) = 100%"},
	{"and needs no abort", twoPhase + "; faults.f={amnesia: stock, at: 1100ms, for: 10ms}; systems.pay.declines=100%", sound + "declined(orders) = 100%"},
	{"the outbox feeds a log", "systems.events=~; systems.events={kind: log, brokers: 3, groups: {shipping: {calls: {warehouse: {do: book}}}}}; " + crash, done},
	{"and a replicated queue", "systems.events.machines=3; faults.f={kill: events.leader, at: 1175ms, for: 3s}", done},
	{"two sagas of one request are judged apart", "systems.web={kind: service, calls: {orders: {do: order}, again: {to: orders, do: order}}}; load.users={calls: web, script: [{at: 1s, write: 0}]}", sound + "held(pay) = 2; at-most-once(pay)"},
}

func split(settings string) []string {
	return slices.DeleteFunc(strings.Split(settings, "; "), func(s string) bool { return s == "" })
}

func TestBehaviours(t *testing.T) {
	for _, c := range behaviours {
		t.Run(c.name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), oneOrder, c.want, split(c.settings)...) })
	}
}

// What nobody can know must not be called right, or wrong.
func TestUndecided(t *testing.T) {
	for settings, want := range map[string]string{
		noLedger + payCut:                      "may have come after the undo",
		"faults.f={crash: orders, at: 1100ms}": "is not finished when the run ends",
		"systems.pay={service: 1m, undo: matched}; systems.orders.steps.pay.undo=~":                                                                                 `may still reach "pay"`,
		"systems.front={kind: service, calls: {pay: {do: charge, wait: false}}}; systems.orders.steps.pay={to: front, do: write, undo: ~}; systems.pay.errors=100%": `has not reached "pay"`,
		"faults.f={crash: warehouse, at: 1s}":                                                        `has not reached "warehouse"`,
		"systems.orders.outbox=false; load.users.deadline=100ms; measure={to: 1055ms, drain: 100ms}": "is being published",

		"systems.plain={kind: service, errors: 100%}; systems.front={kind: service, calls: {plain: {wait: false}}}; systems.orders.steps.pay={to: front, do: write, undo: ~}": `was abandoned at "plain"`,

		"systems.plain={kind: service, errors: 100%}; systems.front={kind: service, calls: {plain: {wait: false}}}; systems.orders.steps.pay={to: front, do: read, undo: write}; " + lastNo: `its undo was abandoned at "plain"`,

		"systems.plain={kind: service}; systems.jobs={kind: queue, calls: {plain: {}}}; systems.orders.steps.pay={to: jobs, do: publish, undo: ~}; faults.f={crash: plain, at: 0s}": `still waits at "jobs"`,

		"systems.db={kind: raft}; systems.notes={kind: raft}; systems.front={kind: service, endpoints: {put: {calls: {db: {do: write}}}, drop: {calls: {notes: {do: write}}}}}; " +
			"systems.orders.steps.pay={to: front, do: put, undo: drop}; " + lastNo: `its undo does not change "db"`,

		putDrop + "systems.plain={kind: service}; systems.orders.steps.pay.undo={to: plain, do: write}":    `its undo does not change "db"`,
		putDrop + "systems.front.endpoints.drop.calls.db.key=user; load.users.script=[{at: 1s, order: 7}]": "give both calls the same key",

		undoSends + "faults.f={crash: plain, at: 0s}": `its undo still waits at "jobs"`,
		twoGroups: `still waits at "events"`,
		twoGroups + "systems.events.groups.mail.on-failure=skip": `was abandoned at "events"`,

		twoGroups + "systems.web={kind: service, calls: {orders: {do: order, optional: true}}}; load.users={calls: web, script: [{at: 1s, write: 0}]}": `still waits at "events"`,

		putDrop + broken + "systems.worker={kind: service, calls: {db: {do: write}, plain: {}}}; systems.jobs={kind: queue, requeue: 1h, calls: {worker: {}}}; " +
			"systems.front.endpoints.put.calls={db: ~, jobs: {}}; systems.last.service=500ms": `its step still waits at "jobs"`,

		counts + "systems.front.endpoints.put.calls.db.times=2":       "different numbers of changes",
		counts + "systems.front.endpoints.drop.calls.db.do=increment": "repeats the increment",

		twoKeys + broken + "systems.last.declines=0%; systems.front.endpoints.put.calls.plain.wait=false": `was abandoned at "plain"`,

		twoKeys + "systems.web={kind: service, calls: {orders: {do: order, optional: true}}}; load.users={calls: web, script: [{at: 1s, write: 7}]}": "give both calls the same key",

		putDrop + "systems.plain={kind: service, errors: 100%, calls: {db: {}}}; systems.spare={kind: raft}; " +
			"systems.front.endpoints.drop.calls={db: ~, plain: {do: write, fallback: spare}}": "because of a fallback its undo never reached",

		undoSends + "faults.f={crash: plain, at: 0s}; systems.front.endpoints.put.calls.plain={do: read, timeout: 50ms}; systems.plain.calls=~": `its undo still waits at "jobs"`,
	} {
		o := scenariotest.Observe(t, systems.Builtin(), oneOrder, append(split(settings), "measure.report=[all-or-nothing(orders)]")...)
		if q := o.Scenario.Asked[0].Evaluate(o); q.Verdict != experiments.Undecided || !strings.Contains(q.Reason, want) {
			t.Errorf("%s: %v, because %q; want undecided, because it %s", settings, q, q.Reason, want)
		}
	}
}

func TestSlowOutboxIsNotStalled(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), oneOrder, "systems.events.disk=400ms", "load.users={script: ~, open: 100/s, to: 2s}", "measure={to: 1m, report: [ends(orders)]}")
	if q := o.Scenario.Asked[0].Evaluate(o); q.Verdict != experiments.Undecided {
		t.Errorf("ends is %v: %s", q, q.Reason)
	}
}

func TestStory(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), oneOrder, crash, "systems.pay.idempotency=~", "measure.report=[all-or-nothing(orders)]")
	var got []string
	for _, m := range o.Scenario.Asked[0].Evaluate(o).Story {
		got = append(got, strings.TrimPrefix(m.Text, "order 1: "))
	}
	const want = "orders asks pay to charge; the charge takes effect at pay; orders finds it unfinished in its log; orders asks pay to charge; the charge takes effect at pay once more"
	if text := strings.Join(got, "; "); !strings.Contains(text, want) {
		t.Errorf("got %s\nwant within it: %s", text, want)
	}
}

func TestWrongScenarios(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"steps: {stock:", "steps: {stok:", `test.yaml:9:13: there is no system "stok"`},
		{"do: charge", "do: pay", "test.yaml:9:60: system \"pay\" does not support the operation pay, only reserve, release"},
		{"undo: refund", "undo: repay", "test.yaml:9:74: system \"pay\" does not support the operation repay"},
		{"undo: refund", "undo: {to: bank, do: refund}", `test.yaml:9:79: there is no system "bank"`},
		{"undo: refund", "undo: charge", "charge would take another unit"},
		{"do: charge", "do: refund", "it belongs in `undo`"},
		{"events: {timeout: 1s}", "events: {do: send}", "test.yaml:10:28: system \"events\" does not support the operation send"},
		{"steps: {stock:", "steps: {orders: {}, stock:", `"orders" calls itself`},
		{"relay: 0s", "protocol: two-phase", "needs no compensation"},
		{"relay: 0s", "machines: 65", "at most 64"},
		{"relay: 0s", "backoff: 2s", "longer than backoff-max"},
		{"do: charge,", "do: charge, fallback: true,", `unknown key "fallback"`},
	} {
		_, err := decode.File("test.yaml", []byte(strings.Replace(oneOrder, c.old, c.new, 1)), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.new, err, c.want)
		}
	}
}

// BenchmarkOutbox runs an outage of the queue, in which so many orders pile up in the outbox.
func BenchmarkOutbox(b *testing.B) {
	for _, orders := range []int{3_000, 30_000} {
		b.Run(fmt.Sprint(orders), func(b *testing.B) {
			seconds := orders / 300
			s := scenariotest.Decode(b, systems.Builtin(), oneOrder, "load.users={script: ~, open: 300/s, keys: uniform(1000)}", "measure.report=[stuck(orders)]",
				fmt.Sprintf("faults.f={crash: events, at: 0s, for: %ds}", seconds), fmt.Sprintf("measure={to: %ds, drain: %[1]ds}", seconds), "systems.events.prefetch=100").Variants[0]
			s.Traced = false
			for b.Loop() {
				o, err := s.Run(sim.Options{Seed: 1})
				if err != nil || s.Asked[0].Evaluate(o).Num != 0 {
					b.Fatal("not all orders have ended: ", err)
				}
			}
		})
	}
}
