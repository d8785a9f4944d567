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
	"nines/sim"
)

func registry() *experiments.Registry { return scenariotest.Registry(quorum.Kind()) }

func observe(t *testing.T, text string, settings ...string) (*experiments.Scenario, *experiments.Observation) {
	t.Helper()
	s := scenariotest.Decode(t, registry(), text, settings...).Variants[0]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return s, o
}

// expect runs a scenario once. Expectations are separated by semicolons.
func expect(t *testing.T, text, expectations string, settings ...string) {
	t.Helper()
	s, o := observe(t, text+"\nexpect: ['"+strings.ReplaceAll(expectations, "; ", "', '")+"']", settings...)
	for _, x := range s.Expectations {
		q := x.Expression.Evaluate(o)
		met := x.MetBy(q)
		if q.Unit == experiments.Judgement {
			met = q.Verdict != experiments.Undecided && x.Not == (q.Verdict == experiments.Violated)
		}
		if !met || !q.Defined() {
			t.Errorf("%v: want %s, got %+v", settings, x.Text, q)
		}
	}
}

func measure(t *testing.T, text, expression string, settings ...string) experiments.Quantity {
	t.Helper()
	s, o := observe(t, text, append(settings, "measure.report=['"+expression+"']")...)
	return s.Measures[0].Evaluate(o)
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
	expect(t, text, "stale(first) >= 1%; stale(newcomer) = 0%; stale(last) = 0%; converges(ring, 3s)")
	expect(t, text, "stale(newcomer) >= 5%; stale(last) >= 5%; not converges(ring, 50s)", "systems.ring.hints=off")
	expect(t, text, "stale(first+newcomer+last) = 0%", "systems.ring={hints: off, read: 2, write: 2}")
}

// With R + W ≤ N a read misses an acknowledged write, without any fault.
func TestSmallQuorumsReadOldValues(t *testing.T) {
	const text = `
sites: {A: 1, B: 1, C: 1}
links: {default: 1ms, A/C: 100ms}
systems: {store: {kind: quorum, read: 1, write: 2}}
load: {users: {calls: store, script: [{at: 1s, site: A, write: 0}, {at: 1s, site: C, read: 0}]}}
measure: {to: 2s}`
	expect(t, text, "stale(users) = 100%; not linearizable(store)")
	expect(t, text, "stale(users) = 0%; linearizable(store)", "systems.store.read=2")
}

// With R + W > N one read sees an unfinished write and the next does not, unless the first
// waits for its repair.
func TestNewThenOld(t *testing.T) {
	const text = `
sites: {A: 1, B: 1, C: 1, W: 1, X: 1, Y: 1}
links: {default: 300ms, local: 1ms, W/A: 1ms, X/A: 1ms, X/B: 1ms, Y/B: 1ms, Y/C: 1ms}
systems: {store: {kind: quorum, replicas: {A: 1, B: 1, C: 1}, coordinators: {W: 1, X: 1, Y: 1}, replica-timeout: 1s}}
load:
  writer: {calls: store, script: [{at: 1s, site: W, write: 0}]}
  readers: {calls: store, script: [{at: 1.1s, site: X, read: 0}, {at: 1.1s, site: Y, read: 0}]}
measure: {to: 3s}`
	for repair, verdict := range map[string]string{"off": "not ", "async": "not ", "blocking": ""} {
		expect(t, text, verdict+"linearizable(store); stale(readers) = 0%; yield(writer+readers) = 100%", "systems.store.repair="+repair)
	}
}

// A sloppy quorum acknowledges a write on the small side of a cut, and a quorum on the
// other side misses it. A strict one does not acknowledge it.
func TestSloppyQuorumsDoNotOverlap(t *testing.T) {
	const text = `
sites: {A: 2, B: 2}
systems: {store: {kind: quorum, copies-at: {A: 1, B: 2}, repair: blocking}}
load: {users: {calls: store, script: [{at: 2s, site: A, write: 0}, {at: 4s, site: B, read: 0}]}}
faults: {cut: {partition: [A, B], at: 1s, for: 5s}}
measure: {to: 10s}`
	expect(t, text, "yield(users) = 100%; stale(users) = 100%; not linearizable(store); lost(store) = 0; converges(store, 3s)", "systems.store.hints=sloppy")
	expect(t, text, "yield(users, writes) = 0%; linearizable(store)")
}

// A clock that is ahead discards a later write, even at the level all.
func TestWrongClockDiscardsAWrite(t *testing.T) {
	const text = `
sites: {A: 1, B: 1}
systems: {store: {kind: quorum, read: all, write: all}}
load: {users: {calls: store, script: [{at: 1s, site: A, write: 0}, {at: 1.1s, site: B, write: 0}, {at: 2s, site: B, read: 0}]}}
faults: {skew: {clock-jump: A, by: 110ms, at: 0s}}
measure: {to: 3s}`
	expect(t, text, "discarded(store) = 1; lost(store) = 0; not linearizable(store)")
	expect(t, text, "discarded(store) = 0; linearizable(store)", "faults.skew.by=90ms")
}

// Two writes get the same time. If the first to arrive wins, no repair helps.
func TestTies(t *testing.T) {
	const text = `
sites: {A: 1, B: 1}
links: {default: 1ms}
systems: {store: {kind: quorum, anti-entropy: 1s}}
load:
  left: {calls: store, script: [{at: 1s, site: A, write: 0}]}
  right: {calls: store, script: [{at: 1s, site: B, write: 0}]}
measure: {to: 10s}`
	expect(t, text, "converges(store, 10ms); discarded(store) = 0")
	expect(t, text, "not converges(store, 5s); unrepaired(store) = 1", "systems.store.ties=arrival")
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
	expect(t, wiped, "divergent(store, during wipe) = 2; divergent(store, after wipe) = 2; lost(store) = 0; not converges(store, 2s)")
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
	expect(t, wiped, "lost(store) = 1; discarded(store) = 0", cut)
	expect(t, wiped, "lost(store) = 0", cut, "systems.store.write=all")
	if q := measure(t, wiped, "lost(store)", cut, "faults.down={crash: store.B1, at: 9s}"); q.Defined() {
		t.Errorf("a machine is down, but the number is known: %+v", q)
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
		"copies: 3":                             "more copies (3) than replicas (2)",
		"copies-at: {A: 2}":                     "the site A has more copies",
		"copies-at: {A: 0}":                     "at least 1 copy",
		"copies: 1, copies-at: {A: 1}":          "either",
		"copies: 1, read: local-quorum":         "at the site A",
		"copies-at: {A: 1}, read: local-quorum": "at the site B",
	} {
		_, err := decode.File("x", []byte(wiped), []string{"systems.store={" + setting + "}"}, registry())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}
