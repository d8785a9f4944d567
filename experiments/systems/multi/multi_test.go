package multi_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/multi"
)

func registry() *experiments.Registry { return scenariotest.Registry(multi.Kind()) }

func ExampleKind() {
	fmt.Println(multi.Kind().Verbs)
	// Output: [read write delete get put increment decrement total add remove contains buy]
}

// busy has two primaries that are cut off from each other for a second.
func busy(data, asks string) string {
	return `
sites: {A: 1, B: 1}
links: {default: 20ms}
systems: {s: {kind: multi, data: ` + data + `}}
load: {users: {calls: s, open: 40/s, users: 8, keys: uniform(2), asks: {` + asks + `}, to: 3s}}
faults: {cut: {partition: [A, B], at: 1s, for: 1s}}
measure: {to: 6s}`
}

// scripted has two primaries that are 200 ms apart.
func scripted(data, steps string) string {
	return `
sites: {A: 1, B: 1}
links: {default: 200ms, local: 1ms}
systems: {s: {kind: multi, data: ` + data + `}}
load: {users: {calls: s, script: [` + steps + `]}}
measure: {to: 10s}`
}

const sound = "strong-convergence(s); converges(s, 3s); unrepaired(s) = 0; lost(s) = 0"

// mutation checks the unbroken store, with deltas and with states, and then the broken one.
func mutation(t *testing.T, text, bug, clean, broken string, settings ...string) {
	t.Helper()
	scenariotest.Expect(t, registry(), text, sound+"; "+clean, settings...)
	scenariotest.Expect(t, registry(), text, sound+"; "+clean, append(settings, "systems.s.send=state")...)
	scenariotest.Expect(t, registry(), text, broken, append(settings, "systems.s.defect="+bug)...)
}

func TestMutation9RetriedIncrement(t *testing.T) {
	text, retries := busy("g-counter", "increment: 100%"), []string{"load.users.timeout=100ms", "load.users.retry=3", "faults.nap={pause: s.A1, at: 1s, for: 500ms}"}
	scenariotest.Expect(t, registry(), text, "not exact-counts(s)", retries...)
	scenariotest.Expect(t, registry(), text, "exact-counts(s); "+sound, append(retries, "systems.s.deduplicate=true")...)
}

func TestMutation13Skew(t *testing.T) {
	const steps, skew = "{at: 1s, site: A, write: 0}, {at: 2s, site: B, write: 0}", "faults.skew={clock-jump: s.A1, by: 5s, at: 500ms}"
	scenariotest.Expect(t, registry(), scripted("lww", steps), "discarded(s) = 0")
	scenariotest.Expect(t, registry(), scripted("lww", steps), "discarded(s) = 1; lost(s) = 0", skew)
	scenariotest.Expect(t, registry(), scripted("siblings", strings.ReplaceAll(steps, "write", "put")), "discarded(s) = 0", skew)
}

func TestMutation13Ties(t *testing.T) {
	mutation(t, scripted("lww", "{at: 1s, user: 1, machine: s.A1, write: 0}, {at: 1s, user: 2, machine: s.B1, write: 0}"),
		"ties-by-arrival", "discarded(s) = 1", "not strong-convergence(s); not converges(s, 3s)")
}

func TestMutation13ServerVectorsOverwrite(t *testing.T) {
	mutation(t, scripted("siblings", "{at: 1s, user: 1, machine: s.A1, put: 0}, {at: 2s, user: 2, machine: s.A1, put: 0}"),
		"server-vectors", "exact-siblings(s); siblings(s) = 1.5", "not exact-siblings(s); discarded(s) = 1")
}

func TestMutation13ClientVectorsOverwrite(t *testing.T) {
	mutation(t, scripted("siblings", "{at: 1s, user: 1, machine: s.A1, put: 0}, {at: 1.01s, user: 1, machine: s.B1, get: 0}, {at: 1.02s, user: 1, machine: s.B1, put: 0}"),
		"client-vectors", "exact-siblings(s); discarded(s) = 0", "not exact-siblings(s); discarded(s) >= 1")
}

// With dots, a key has at most one sibling for each of the 8 users.
func TestMutation13SiblingExplosion(t *testing.T) {
	for _, bug := range []string{"no-dots", "pruned-vectors"} {
		mutation(t, busy("siblings", "put: 100%"), bug, "exact-siblings(s); siblings(s) <= 8",
			"not exact-siblings(s); discarded(s) = 0; siblings(s) >= 12", "load.users.keys=uniform(1)")
	}
}

func TestMutation14MergeBySum(t *testing.T) {
	mutation(t, busy("g-counter", "increment: 100%"), "merge-by-sum", "exact-counts(s)", "not exact-counts(s); not strong-convergence(s)")
}

func TestMutation14OneVector(t *testing.T) {
	mutation(t, busy("pn-counter", "increment: 60%, decrement: 40%"), "one-vector", "exact-counts(s)", "not exact-counts(s)")
}

func TestMutation14RemoveUnseen(t *testing.T) {
	mutation(t, busy("or-set", "add: 50%, remove: 50%"), "remove-unseen", "add-wins(s)", "not add-wins(s)")
}

func TestMutation14TieOfWriteAndDelete(t *testing.T) {
	mutation(t, scripted("lww", "{at: 1s, user: 1, machine: s.A1, write: 0}, {at: 1s, user: 2, machine: s.B1, delete: 0}"),
		"ties-by-arrival", "discarded(s) = 1", "not strong-convergence(s); not converges(s, 3s)")
}

// Bare operations are right as long as each arrives once and in order.
func TestMutation14BareOperations(t *testing.T) {
	counter, set := busy("pn-counter", "increment: 60%, decrement: 40%"), busy("or-set", "add: 50%, remove: 50%")
	for _, c := range []struct{ text, check, harm, broken string }{
		{counter, "exact-counts(s)", "duplicate: 30%", "not exact-counts(s)"},
		{counter, "exact-counts(s)", "loss: 30%", "not converges(s, 2s)"},
		{set, "add-wins(s)", "delay: exponential(200ms)", "not add-wins(s)"},
	} {
		scenariotest.Expect(t, registry(), c.text, sound+"; "+c.check, "faults.cut.for=0s", "systems.s.defect=bare-operations")
		mutation(t, c.text, "bare-operations", c.check, c.broken, "faults.cut.for=0s", "faults.bad={degrade: [A, B], at: 0s, for: 2s, "+c.harm+"}")
	}
}

// A counts again before it has heard from B. The last total shows the loss to a client.
func TestLostDiskSwallowsNoIncrement(t *testing.T) {
	mutation(t, scripted("g-counter", "{at: 1s, site: A, increment: 0}, {at: 4.01s, site: A, increment: 0}, {at: 9s, site: A, total: 0}"),
		"old-identity", "exact-counts(s); linearizable(s)", "not exact-counts(s); not linearizable(s)",
		"faults.wipe={amnesia: s.A1, at: 3s, for: 1s}", "faults.cut={partition: [A, B], at: 3s, for: 2s}")
}

func TestUnsentUpdateIsLostWithItsDisk(t *testing.T) {
	for data, verb := range map[string]string{"lww": "write", "siblings": "put", "g-counter": "increment", "or-set": "add"} {
		text, cut := scripted(data, "{at: 1s, site: A, "+verb+": 0}"), "faults.cut={partition: [A, B], at: 0s, for: 4s}"
		scenariotest.Expect(t, registry(), text, "lost(s) = 1", cut, "faults.f={amnesia: s.A1, at: 2s, for: 1s}")
		scenariotest.Expect(t, registry(), text, sound, cut, "faults.f={crash: s.A1, at: 2s, for: 1s}")
	}
}

func TestDeltasArePassedOn(t *testing.T) {
	scenariotest.Expect(t, registry(), scripted("g-counter", "{at: 5s, site: A, increment: 0}"), "unrepaired(s) = 0", "sites.C=1", "faults.cut={partition: [A, B], at: 4s}")
}

// Of 3 items, A has 2 under escrow.
func TestStock(t *testing.T) {
	text := scripted("stock, stock: 3", "{at: 1s, site: A, buy: 0}, "+strings.Repeat("{at: 4s, site: A, buy: 0}, ", 3)+"{at: 4s, site: B, buy: 0}, {at: 4s, site: B, buy: 0}")
	const escrow = "systems.s.escrow=true"
	scenariotest.Expect(t, registry(), text, "oversold(s) = 2; turned-away(s) = 0; not linearizable(s)")
	scenariotest.Expect(t, registry(), text, "oversold(s) = 0; turned-away(s) = 2", escrow)
	scenariotest.Expect(t, registry(), text, "oversold(s) = 0; turned-away(s) = 2", escrow, "faults.f={crash: s.A1, at: 2s, for: 1s}")
	scenariotest.Expect(t, registry(), text, "oversold(s) = 0; turned-away(s) = 4", escrow, "faults.f={amnesia: s.A1, at: 2s, for: 1s}")
}

func TestOnlyOnePrimaryIsLinearizable(t *testing.T) {
	for data, asks := range map[string]string{
		"lww": "write: 30%, delete: 20%, read: 50%", "stock, stock: 30": "buy: 100%",
		"pn-counter": "increment: 20%, decrement: 30%, total: 50%", "or-set": "add: 20%, remove: 20%, contains: 60%",
	} {
		scenariotest.Expect(t, registry(), busy(data, asks), "not linearizable(s)")
		scenariotest.Expect(t, registry(), busy(data, asks), "linearizable(s)", "systems.s.replicas={A: 1}")
	}
}

// Alone, the total of 1 would look wrong for another reason.
func TestWitnessKeepsTheIncrements(t *testing.T) {
	o := scenariotest.Observe(t, registry(), scripted("g-counter", "{at: 1s, site: A, increment: 0}, {at: 2s, site: A, increment: 0}, {at: 2s, site: B, total: 0}, {at: 3s, site: A, increment: 0}"),
		"measure.report=[linearizable(s)]")
	if w := o.Scenario.Measures[0].Evaluate(o).Witness; len(w) != 3 {
		t.Errorf("want two increments and a total, got %v", w)
	}
}

func TestReadsUseTheStoresOwnVerb(t *testing.T) {
	text := strings.Replace(busy("g-counter", ""), "asks: {}", "reads: 25%", 1)
	if got := fmt.Sprint(scenariotest.Decode(t, registry(), text).Variants[0].Loads[0].Load.Asks); got != "[{total 0.25 <nil>} {increment 0.75 <nil>}]" {
		t.Error(got)
	}
}

func TestWrongScenarios(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.s.data=stock":     "how many items",
		"systems.s.data=or-set":    "increment",
		"systems.s.escrow=true":    "data is stock, not g-counter",
		"systems.s.defect=no-dots": "data is siblings, not g-counter",
		"expect=[add-wins(s)]":     "data is or-set, not g-counter",
	} {
		if _, err := decode.File("wrong", []byte(busy("g-counter", "increment: 100%")), []string{setting}, registry()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

// A hunt takes its rules from the usual measures.
func TestConvergenceIsUsuallyJudged(t *testing.T) {
	all := scenariotest.Decode(t, registry(), busy("lww", "write: 100%")).Variants[0].Measures
	if !slices.ContainsFunc(all, func(e experiments.Expression) bool { return e.Text == "strong-convergence(s)" }) {
		t.Error("strong-convergence(s) is not measured")
	}
}

func TestDiskOfNoTime(t *testing.T) {
	scenariotest.Expect(t, registry(), scripted("lww", "{at: 1s, site: A, write: 0}"), "latency(users) <= 2.01ms", "systems.s.disk=0s")
}

func TestAStockCannotBeRead(t *testing.T) {
	const shop = `
systems: {store: {kind: multi, replicas: 2, data: stock, stock: 10}}
load: {users: {calls: store, open: 1/s}}
measure: {to: 1s}`
	for setting, right := range map[string]bool{"open=2/s": true, "reads=0%": true, "reads=50%": true, "reads=70%": false} {
		kept, err := decode.Tree("kept", scenariotest.Decode(t, registry(), shop, "load.users."+setting).Tree, registry())
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(strings.Join(kept.Remarks, ""), "no read-only operation") == right {
			t.Errorf("%s: %q", setting, kept.Remarks)
		}
	}
}
