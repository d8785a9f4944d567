package quorum_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/quorum"
	"nines/experiments/systems/register"
	"nines/experiments/systems/service"
	"nines/sim"
)

func registry() *experiments.Registry {
	return scenariotest.Registry(quorum.Kind(), service.Kind(), register.Kind())
}

func measure(t *testing.T, text, expression string, settings ...string) experiments.Quantity {
	t.Helper()
	o := scenariotest.Observe(t, registry(), text, append(settings, "measure.report=['"+expression+"']")...)
	return o.Scenario.Measures[0].Evaluate(o)
}

func ExampleKind() {
	for _, m := range quorum.Kind().Measures {
		fmt.Println(m.Example)
	}
	// Output:
	// divergent(store, after cut)
	// unrepaired(store)
	// convergence(store, cut)
	// converges(store, 5s)
	// lost(store)
	// discarded(store)
	// zombies(store)
	// invariants(store)
}

// scylladb/scylladb#19813: a machine is back, and reads at level one get old data from it.
// Hints end that within seconds. Without any repair it lasts.
func TestStaleReadsAfterAReturn(t *testing.T) {
	const text = `
sites: {dc: 3}
links: {default: "lognormal(500us, 0.3)"}
systems: {ring: {kind: quorum, read: one, write: one, repair: off}}
load:
  writer: {calls: ring, open: 20/s, reads: 0%, keys: uniform(300), to: 60s}
  first: {calls: ring, open: 200/s, reads: 100%, keys: uniform(300), from: 50s, to: 51s}
  newcomer: {calls: ring, open: 50/s, reads: 100%, keys: uniform(300), from: 55s, to: 65s}
  last: {like: newcomer, from: 110s, to: 120s}
faults: {away: {crash: ring.dc3, at: 20s, for: 30s}}
measure: {to: 120s}`
	scenariotest.Expect(t, registry(), text, "stale(first) >= 1%; stale(newcomer) = 0%; stale(last) = 0%; converges(ring, 3s)")
	scenariotest.Expect(t, registry(), text, "stale(newcomer) >= 5%; stale(last) >= 5%; not converges(ring, 50s)", "systems.ring.hints=off")
	scenariotest.Expect(t, registry(), text, "stale(first+newcomer+last) = 0%", "systems.ring={hints: off, read: 2, write: 2}")
}

const wiped = `
sites: {A: 1, B: 1}
links: {default: 1ms}
systems: {store: {kind: quorum, write: one}}
load: {users: {calls: store, script: [{at: 1s, site: A, write: 0}, {at: 3s, site: A, write: 1}]}}
faults: {wipe: {amnesia: store.A1, at: 4s, for: 1s}}
measure: {to: 10s, drain: 1s}`

// Only anti-entropy refills a disk. Without it, the time to converge is censored.
func TestEmptyDisk(t *testing.T) {
	scenariotest.Expect(t, registry(), wiped, "divergent(store, during wipe) = 2; divergent(store, after wipe) = 2; lost(store) = 0; not converges(store, 2s)")
	if got := measure(t, wiped, "convergence(store, wipe)").Spells; len(got) != 1 || got[0] != (experiments.Spell{Length: 6 * time.Second}) {
		t.Errorf("without anti-entropy: %v", got)
	}
	if got := measure(t, wiped, "convergence(store, wipe)", "systems.store.anti-entropy=1s").Spells[0]; !got.Ended || got.Length == 0 || got.Length > time.Second {
		t.Errorf("with anti-entropy: %v", got)
	}
	if q := measure(t, wiped, "converges(store, 7s)"); q.Defined() {
		t.Errorf("a run that is too short was judged: %+v", q)
	}
}

// The only copy of a write, and its hint, are on a disk that is lost.
func TestLostWrite(t *testing.T) {
	const cut = "faults.cut={partition: [A, B], at: 2s, for: 4s}"
	scenariotest.Expect(t, registry(), wiped, "lost(store) = 1; discarded(store) = 0", cut)
	scenariotest.Expect(t, registry(), wiped, "lost(store) = 0", cut, "systems.store.write=all")
	const down = "faults.down={crash: store.B1, at: 9s}"
	scenariotest.Expect(t, registry(), wiped, "lost(store) = 1", cut, down)
	if q := measure(t, wiped, "lost(store)", cut, "faults.early={crash: store.B1, at: 2s}", "faults.dead={dead-disk: store.B1, at: 2s}"); !q.Unknown {
		t.Errorf("a disk cannot be read, but the number is known: %+v", q)
	}
}

// With right clocks, strict quorums and blocking repair, no read returns an old value or a
// refused one.
func TestStrictQuorumsUnderFaults(t *testing.T) {
	scenariotest.Hunt(t, registry(), `
systems: {store: {kind: quorum, replicas: 4, repair: blocking}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
faults: {trouble: {monkey: all, kinds: [crash, kill, pause, partition, one-way, degrade, stuck-disk]}}
measure: {to: 10s}
expect: [linearizable(store), lost(store) = 0, discarded(store) = 0]`, 20)
}

func TestImpossibleSettings(t *testing.T) {
	for setting, want := range map[string]string{
		"read: any":                             "only for writes",
		"write: 3":                              "a number from 1 to 2",
		"read: most":                            "expected one, quorum",
		"copies: 3":                             "more copies of each key (3) than machines to hold them (2)",
		"copies-at: {A: 2}":                     `site "A" has more copies`,
		"copies-at: {A: 0}":                     "at least 1 copy",
		"copies: 1, copies-at: {A: 1}":          "either",
		"copies: 1, read: local-quorum":         `at site "A"`,
		"copies-at: {A: 1}, read: local-quorum": `at site "B"`,
	} {
		_, err := decode.File("x", []byte(wiped), []string{"systems.store={" + setting + "}"}, registry())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

// A coordinator whose clock is set back keeps the order of its own writes.
func TestClockSetBack(t *testing.T) {
	scenariotest.Expect(t, registry(), `
systems: {store: {kind: quorum, replicas: 1}}
load: {users: {calls: store, script: [{at: 1s, write: 0}, {at: 3s, write: 0}, {at: 4s, read: 0}]}}
faults: {back: {clock-jump: store, by: -5s, at: 2s}}
measure: {to: 5s}`, "discarded(store) = 0; linearizable(store)")
}

// Hints from within the window are delivered. After it, even the level any is refused.
func TestHintWindow(t *testing.T) {
	const text = `
sites: {A: 1, B: 1}
systems: {store: {kind: quorum, write: any, probe: 1m}}
load: {users: {calls: store, script: [{at: 1m, site: A, write: 0}, {at: 180m, site: A, write: 1}, {at: 182m, site: A, write: 2}]}}
faults: {away: {crash: store.B1, at: 1s, for: 4h}}
measure: {to: 5h}`
	scenariotest.Expect(t, registry(), text, "unrepaired(store) = 1; yield(users) = 100%")
	scenariotest.Expect(t, registry(), text, "unrepaired(store) = 0", "systems.store.hint-window=4h")
	scenariotest.Expect(t, registry(), text, "unrepaired(store) = 0", "systems.store.anti-entropy=10m")
	scenariotest.Expect(t, registry(), text, "yield(users) >= 66%; yield(users) <= 67%; lost(store) = 0", "systems.store.copies-at={B: 1}")
}

// A keeps a hint of a value that B deletes. It must not deliver it when the tombstone is gone.
func TestOldHintsExpire(t *testing.T) {
	scenariotest.Expect(t, registry(), `
sites: {A: 1, B: 1}
systems: {store: {kind: quorum, copies-at: {B: 1}, write: any, tombstone-grace: 3s}}
load: {users: {calls: store, script: [{at: 2s, site: A, write: 0}, {at: 3s, site: B, delete: 0}, {at: 14s, site: B, read: 0}]}}
faults: {cut: {partition: [A, B], at: 1s, for: 9s}}
measure: {to: 15s}`, "yield(users) = 100%; zombies(store) = 0; linearizable(store); lost(store) = 0")
}

// One of two replicas is down, so only the level one succeeds.
const tiers = `
sites: {A: 2}
systems:
  store: {kind: quorum}
  web: {kind: service, calls: {store: {}}}
load: {users: {calls: web, deadline: 5s, script: [{at: 1s, write: 0}, {at: 1s, delete: 0}, {at: 1s, read: 0}]}}
faults: {down: {kill: store.A2, at: 0.5s}}
measure: {to: 20s}`

func TestTheFirstLevelOnTheWayCounts(t *testing.T) {
	const load, call = "load.users.", "systems.web.calls.store."
	for _, c := range []struct {
		reads, writes int
		settings      []string
	}{
		{0, 0, nil},
		{100, 0, []string{load + "read-level=one"}},
		{0, 100, []string{load + "write-level=any"}},
		{0, 100, []string{call + "write-level=1"}},
		{100, 0, []string{call + "write-level=all", "systems.store={read: one, write: one}"}},
		{100, 0, []string{call + "read-level=all", load + "read-level=one"}},
		{100, 0, []string{load + "read-level=all", load + "script=[{at: 1s, write: 0}, {at: 1s, read: 0, level: one}]"}},
	} {
		scenariotest.Expect(t, registry(), tiers, fmt.Sprintf("yield(users, reads) = %d%%; yield(users, writes) = %d%%", c.reads, c.writes), c.settings...)
	}
	// An operation of the service's own does not take the level of the user's.
	own := []string{"load.users={read-level: one, write-level: one}", "systems.log={kind: quorum}", "systems.web.calls.log={do: write}", "faults.too={kill: log.A2, at: 0.5s}"}
	scenariotest.Expect(t, registry(), tiers, "yield(users) = 0%", own...)
	scenariotest.Expect(t, registry(), tiers, "yield(users) = 100%", append(own, "systems.web.calls.log.write-level=one")...)
}

func TestWrongLevels(t *testing.T) {
	for _, c := range [][]string{ // the error, and replacements
		{"x:6:40: the consistency level \"any\" is only for writes", "deadline: 5s", "read-level: any"},
		{"x:5:53: expected any, one, quorum", "store: {}", "store: {write-level: most}"},
		{"x:6:77: expected any, one", "write: 0", "write: 0, level: 3"},
		{"x:6:40: system \"store\" is of kind register", "deadline: 5s", "read-level: one", "quorum", "register"},
		{"x:6:40: system \"web\" forwards operations to no store", "deadline: 5s", "read-level: one", "store: {}", ""},
	} {
		text := strings.NewReplacer(append(c[1:], "delete", "read")...).Replace(tiers)
		if _, err := decode.File("x", []byte(text), nil, registry()); err == nil || !strings.Contains(err.Error(), c[0]) {
			t.Errorf("got %v, want %q", err, c[0])
		}
	}
}

func TestCausalIsRefusedWithDeletes(t *testing.T) {
	if _, err := decode.File("x", []byte(tiers), []string{"expect=[causal(store)]"}, registry()); err == nil || !strings.Contains(err.Error(), `"users" deletes keys`) {
		t.Error(err)
	}
}

// A is killed while it syncs the second write. In some runs it finds that write at its restart.
func TestWriteFoundAtRecovery(t *testing.T) {
	const text = `
sites: {A: 1, B: 1}
links: {default: 20ms, local: 1ms}
systems: {store: {kind: quorum, write: one, hints: off}}
load: {users: {calls: store, script: [{at: 1s, site: A, write: 0}, {at: 2s, site: A, write: 0}, {at: 6s, site: A, write: 0}]}}
faults:
  cut: {partition: [A, B], at: 1.5s, for: 2s}
  kill: {kill: store.A1, at: 2.00105s, for: 1s}
measure: {to: 8s}
expect: [discarded(store) = 0, unrepaired(store) = 0]`
	holds := func(seed uint64, settings ...string) (noneDiscarded, copiesAgree bool) {
		o, err := scenariotest.Decode(t, registry(), text, settings...).Variants[0].Run(sim.Options{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		x := o.Scenario.Expectations
		return x[0].MetBy(x[0].Expression.Evaluate(o)), x[1].MetBy(x[1].Expression.Evaluate(o))
	}
	var found bool
	for seed := range uint64(20) {
		if none, _ := holds(seed); !none {
			t.Errorf("seed %d: a write that A had replaced counts as discarded", seed)
		}
		// With a time far ahead, a write that was found beats the third at A, so that the copies differ.
		none, agree := holds(seed, "faults.skew={clock-jump: A, by: 1m, at: 1.5s, for: 1s}")
		if found = found || !agree; none != agree {
			t.Errorf("seed %d: none discarded: %v, copies agree: %v", seed, none, agree)
		}
	}
	if !found {
		t.Error("the write never survived")
	}
}

func TestASloppyQuorumNeedsSubstitutes(t *testing.T) {
	const text = `
systems: {store: {kind: quorum, replicas: 3, hints: sloppy}}
load: {users: {calls: store, open: 1/s}}
measure: {to: 1s}`
	for setting, want := range map[string]bool{"replicas=3": true, "replicas=4": false, "copies=2": false, "hints=coordinator": false} {
		f := scenariotest.Decode(t, registry(), text, "systems.store."+setting)
		if got := strings.Contains(fmt.Sprint(f.Warnings), "no substitute"); got != want {
			t.Errorf("with %s, the warnings are %q", setting, f.Warnings)
		}
	}
}
