package primary_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"

	"pgregory.net/rapid"
)

// retried is a store whose clients ask again when an answer does not come, over links
// that lose, double and delay.
const retried = `
sites: {A: 1, B: 2}
links: {default: {latency: "lognormal(%dms, 0.7)", loss: 3%%, duplicate: 2%%, reorder: 5%%, reorder-delay: exponential(300ms)}}
systems:
  db: {kind: primary, lease: 200ms, heartbeat: 50ms, patience: 50ms, deduplicate: 10000}
  web: {kind: service, machines: 2, calls: {db: {timeout: 100ms, retry: 2}}}
load: {users: {calls: %s, open: 40/s, users: 4, timeout: 150ms, retry: 3, deadline: 1s, keys: uniform(%d), asks: {%s}}}
faults: {%s}
measure: {to: 4s, drain: 2s, budget: 20000, report: [linearizable(db), linearizable(users), lost(db)]}
`

// mixes are what clients ask for.
var mixes = []string{
	"read: 50%, write: 50%", "read: 50%, append: 50%", "read: 50%, compare-and-set: 50%",
	"read: 40%, write: 20%, append: 20%, compare-and-set: 20%",
}

// drawFaults draws a few faults, one after another or at one time.
func drawFaults(t *rapid.T) string {
	kinds := []string{
		"crash: db.leader", "crash: db", "pause: db.leader",
		"partition: [A, B]", "partition: [A, B], hold: true", "partition: [db.leader]", "partition: [db.leader], hold: true",
	}
	var faults []string
	for i := range rapid.IntRange(0, 4).Draw(t, "faults") {
		faults = append(faults, fmt.Sprintf("f%d: {%s, at: %dms, for: %dms}", i, rapid.SampledFrom(kinds).Draw(t, "fault"),
			rapid.IntRange(0, 3000).Draw(t, "at"), rapid.IntRange(1, 1000).Draw(t, "for")))
	}
	return strings.Join(faults, ", ")
}

// drawRetried draws a world of clients that retry.
func drawRetried(t *rapid.T) string {
	return fmt.Sprintf(retried, rapid.IntRange(1, 60).Draw(t, "latency"), rapid.SampledFrom([]string{"db", "web"}).Draw(t, "called"),
		rapid.IntRange(2, 6).Draw(t, "keys"), rapid.SampledFrom(mixes).Draw(t, "asks"), drawFaults(t))
}

// judged runs a world and returns what it violates. decided is false if a search has
// ended before it found anything.
func judged(t testing.TB, text string, seed uint64, settings ...string) (violations []string, decided bool) {
	s := scenariotest.Decode(t, systems.Builtin(), text, settings...).Variants[0]
	o, err := s.Run(sim.Options{Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	decided = true
	for _, m := range s.Measures {
		q := m.Evaluate(o)
		switch {
		case q.Unit != experiments.Judgement && q.Num > 0:
			violations = append(violations, fmt.Sprintf("%s = %d", m.Text, q.Num))
		case q.Unit == experiments.Judgement && q.Verdict == experiments.Violated:
			violations = append(violations, fmt.Sprintf("%s: %s\n%s", m.Text, q.Reason, q.Witness))
		}
		decided = decided && (q.Unit != experiments.Judgement || q.Verdict != experiments.Undecided)
	}
	return violations, decided
}

// A store that remembers operations is linearizable to those who ask it, and to people
// who retry through whatever stands in front of it.
func TestRetriesAreDoneOnce(t *testing.T) {
	tier.Middle(t)
	worlds, undecided := 0, 0
	rapid.Check(t, func(r *rapid.T) {
		text, seed := drawRetried(r), rapid.Uint64Range(1, 1000).Draw(r, "seed")
		violations, decided := judged(t, text, seed)
		if violations != nil {
			r.Fatalf("%s\n%s", text, strings.Join(violations, "\n"))
		}
		worlds++
		if !decided {
			undecided++
		}
	})
	if undecided*5 > worlds {
		t.Errorf("%d of %d worlds are undecided", undecided, worlds)
	}
	t.Logf("%d worlds, %d undecided", worlds, undecided)
}

const crossed = `
sites: {A: 3}
links: {default: {latency: "lognormal(10ms, 0.7)", loss: 5%%, reorder: 5%%, reorder-delay: exponential(300ms)}}
systems: {db: {kind: primary, lease: 200ms, heartbeat: 50ms, patience: 50ms, deduplicate: 10000}}
load: {users: {calls: db, open: 60/s, users: 4, timeout: 150ms, retry: 5, deadline: 2s, keys: uniform(4), asks: {%s}}}
faults: {crash: {crash: db.leader, at: 1s, every: 1s, for: 500ms}}
measure: {to: 4s, drain: 2s, budget: 20000, report: [linearizable(db), linearizable(users)]}
`

// What makes a retry harmless is there for a reason: without it the same worlds show
// people what cannot be. A store that promises no memory has done nothing wrong: it did
// what it was asked for, twice.
func TestBrokenRetriesAreFound(t *testing.T) {
	for _, row := range []struct{ name, asks, setting, judged string }{
		{"no memory, writes", mixes[0], "systems.db.deduplicate=0", "linearizable(users)"},
		{"no memory, lists", mixes[1], "systems.db.deduplicate=0", "linearizable(users)"},
		{"no memory, comparisons", mixes[2], "systems.db.deduplicate=0", "linearizable(users)"},
		{"a memory of one operation", mixes[1], "systems.db.deduplicate=1", "linearizable(db)"},
		{"a memory that a failover loses", mixes[1], "systems.db.defect=volatile-identities", "linearizable(db)"},
		{"a comparison before earlier writes are done", mixes[2], "systems.db.defect=early-comparison", "linearizable(db)"},
	} {
		t.Run(row.name, func(t *testing.T) {
			text, found := fmt.Sprintf(crossed, row.asks), uint64(0)
			for seed := uint64(1); seed <= 40 && found < 2; seed++ {
				if violations, _ := judged(t, text, seed); violations != nil {
					t.Fatalf("seed %d, and nothing is broken: %s", seed, violations[0])
				}
				violations, _ := judged(t, text, seed, row.setting)
				if violations == nil {
					continue
				}
				if !strings.HasPrefix(violations[0], row.judged) {
					t.Errorf("seed %d: %s is not violated first, but %s", seed, row.judged, violations[0])
				}
				if found == 0 {
					t.Logf("seed %d: %s", seed, violations[0])
				}
				found++
			}
			if found == 0 {
				t.Error("no world shows it")
			}
		})
	}
}
