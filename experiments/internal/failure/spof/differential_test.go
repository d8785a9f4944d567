package spof_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/internal/testsupport/plainrun"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/guard"
	"nines/sim"
)

// architecture is a random chain of systems with side branches. Each request needs an effect at
// the last system of the chain.
type architecture struct {
	random   *rand.Rand
	systems  []string
	last     string
	deferred bool // some work is behind a queue, a log or a saga
	stores   bool // the first system so far leads to one that keeps data
}

func (a *architecture) oneOf(choices ...string) string { return choices[a.random.IntN(len(choices))] }

func (a *architecture) add(keys ...string) (name string) {
	name = "s" + string(rune('a'+len(a.systems)))
	keys = slices.DeleteFunc(keys, func(key string) bool { return key == "" })
	a.systems = append(a.systems, fmt.Sprintf("  %s: {kind: %s}\n", name, strings.Join(keys, ", ")))
	return name
}

func (a *architecture) service(calls string) string {
	const redundant = "machines: 2, balancer: caller, check: 1s"
	return a.add("service, service: exponential(3ms)", a.oneOf("", redundant, redundant, "machines: 3, check: 2s", "machines: 2"), calls)
}

func (a *architecture) store() string {
	return a.add(a.oneOf("primary, replicas: 1", "primary, replicas: 3", "raft, replicas: 3", "raft, replicas: 2", "quorum, replicas: 3", "ledger", "ledger, machines: 3"))
}

// before puts a system in front of another, and perhaps one beside it if there is room.
func (a *architecture) before(next string, room bool) string {
	kind, stores, side := a.oneOf("service", "service", "service", "queue", "log", "saga"), a.stores, ""
	if kind != "service" {
		a.deferred, a.stores = true, true
	}
	branches := room && a.random.IntN(2) == 0
	switch kind {
	case "queue":
		return a.add("queue", a.oneOf("", "machines: 3", "machines: 3"), a.oneOf("", "visibility: 3s", "visibility: 2s, deliveries: 3, count-refusals: true"),
			"calls: {"+next+": {"+a.oneOf("", "timeout: 1s")+"}}")
	case "log":
		return a.add("log, partitions: 2", a.oneOf("brokers: 1", "brokers: 3, min-insync: 2", "brokers: 3, min-insync: 2", "brokers: 3, min-insync: 3"),
			"groups: {g: {"+a.oneOf("consumers: 1", "consumers: 2", "consumers: 2, on-failure: skip")+", calls: {"+next+": {timeout: 1s}}}}")
	case "saga":
		if branches {
			side = a.add("ledger, idempotency: 24h", a.oneOf("", "machines: 3")) + ": {do: reserve, undo: release}, "
		}
		steps := "steps: {" + side + next + ": {" + a.oneOf("", "retry: 2", "persist: true") + "}}"
		if branches && a.random.IntN(2) == 0 {
			steps = "steps: {" + side + "}, publish: {" + next + ": {}}, outbox: " + a.oneOf("true", "false")
		}
		return a.add("saga", a.oneOf("", "machines: 3", "machines: 3"), a.oneOf("", "wait: false"), steps)
	}
	if branches {
		side = a.service("") + ": {" + a.oneOf("", "timeout: 100ms, fallback: true", "timeout: 100ms, optional: true") + "}, "
	}
	ways := []string{"", "timeout: 300ms, retry: 2", "wait: false"}
	if stores { // otherwise the fallback would be as good as the effect
		ways = append(ways, "timeout: 400ms, fallback: true")
	}
	return a.service("calls: {" + side + next + ": {" + a.oneOf(ways...) + "}}")
}

// randomArchitecture returns a scenario of three to six systems.
func randomArchitecture(seed uint64) (a *architecture, text string) {
	a = &architecture{random: rand.New(rand.NewPCG(seed, 44))}
	if a.stores = a.random.IntN(4) > 0; a.stores {
		a.last = a.store()
	} else {
		a.last = a.service("")
	}
	first := a.last
	for size := 3 + a.random.IntN(4); len(a.systems) < size; {
		first = a.before(first, len(a.systems)+2 <= size)
	}
	return a, a.oneOf("", "", "sites: {x: 1, y: 1, z: 1}\n") + "systems:\n" + strings.Join(a.systems, "") +
		"load: {users: {calls: " + first + ", open: 5/s, reads: 0%, keys: uniform(1000), users: 5, deadline: 2s}}\nmeasure: {to: 10m}\n"
}

func readArchitecture(t *testing.T, text string) *experiments.File {
	t.Helper()
	f, err := decode.File("random.yaml", []byte(text), nil, systems.Builtin())
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return f
}

// withCrash returns a plain scenario that measures nothing, and so does not follow its work.
func (a *architecture) withCrash(t *testing.T, text, target string, at time.Duration) *experiments.Scenario {
	s := readArchitecture(t, fmt.Sprintf("%sfaults: {loss: {crash: %s, at: %s}}", text, target, sim.FormatDuration(at))).Variants[0]
	s.Measures, s.Series, s.Traced, s.Recorded = nil, nil, true, []string{a.last}
	return s
}

// remaining returns the share of the work that is left in the last two of ten minutes: of the
// answers or of the new effects at the last system, whichever is less.
func (a *architecture) remaining(t *testing.T, s *experiments.Scenario) float64 {
	return plainrun.Run[float64]{Scenario: s, Seed: 1, Evaluate: a.remainingIn, Question: a.last}.Result(t)
}

func (a *architecture) remainingIn(o *experiments.Observation) float64 {
	const from = sim.Time(8 * time.Minute)
	var offered, answered, effects float64
	for _, e := range o.Askings[0].Journal.Since(from) {
		if offered++; e.Succeeded() {
			answered++
		}
	}
	seen := make(map[ask.ID]bool)
	for _, asking := range o.Askings {
		for i := 0; asking.To == a.last && i < len(asking.Journal.Entries); i++ {
			e, id := &asking.Journal.Entries[i], asking.Journal.Records[i].ID.Operation()
			if e.Succeeded() && e.Ended == guard.Succeeded && !seen[id] {
				if seen[id] = true; e.Return >= from {
					effects++
				}
			}
		}
	}
	return min(answered, effects) / offered
}

// outcomes returns what spof says of each machine.
func (a *architecture) outcomes(t *testing.T, text string, r *spof.Result, at time.Duration) map[nodes.ID]spof.Outcome {
	said := make(map[nodes.ID]spof.Outcome)
	for _, l := range r.Losses {
		for _, target := range append([]string{l.Target}, l.Equals...) {
			if l.Sort != spof.Machine {
				break
			}
			w := a.withCrash(t, text, target, at).Build(sim.Options{Seed: 1})
			if err := w.Engine.Run(sim.Time(at + time.Millisecond)); err != nil {
				t.Fatal(err)
			}
			for _, id := range slices.Concat(w.Episodes[0].Targets...) {
				said[w.Cluster.Node(id).Host().ID()] = l.Outcome
			}
			w.Engine.Close()
		}
	}
	return said
}

// compare holds spof against a crash of each machine, and tells whether it has decided them all.
func (a *architecture) compare(t *testing.T, text string) (decided bool, points int64) {
	f := readArchitecture(t, text)
	study, err := spof.New(f, f.Variants[0], spof.Options{Registry: systems.Builtin(), Seed: 1, Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	r, err := study.Run()
	if err != nil {
		t.Fatal(err)
	}
	at := time.Duration(float64(r.At) * 1e9)
	said, w := a.outcomes(t, text, r, at), f.Variants[0].Build(sim.Options{Seed: 1})
	defer w.Engine.Close()
	decided = r.Status != spof.Unknown && r.Singles(spof.Undecided) == nil
	for _, n := range w.Cluster.All() {
		if n.Host() != n || slices.Contains(w.Groups[0].Machines(), n.ID()) {
			continue
		}
		// The limit is a tenth. Of about 600 requests, chance moves that by 0.04 at three sigma.
		target, outcome := w.SelectorOf(n.ID()), said[n.ID()]
		switch left := a.remaining(t, a.withCrash(t, text, target, at)); {
		case left < 0.06 && outcome != spof.Stops, left > 0.14 && outcome == spof.Stops:
			t.Errorf("without %s, %.0f%% of the work is left, and spof says %q (%s)", target, 100*left, outcome, r.Why)
		case outcome == spof.Stops:
			points++
		case outcome == spof.Undecided:
			t.Logf("without %s, %.0f%% of the work is left, and that is undecided", target, 100*left)
		}
	}
	if t.Failed() || !decided {
		t.Logf("%s\n%s", r.Why, text)
	}
	return decided, points
}

// TestAgainstCrashesInLongRuns takes the truth from plain runs, without the package judge.
func TestAgainstCrashesInLongRuns(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("it runs each loss for ten minutes; set NINES_LONG")
	}
	const count = 100
	var tried, deferred, decided, points atomic.Int64
	t.Run("seed", func(t *testing.T) {
		for seed := range count {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				t.Parallel()
				a, text := randomArchitecture(uint64(seed))
				focus.Text(t, text)
				if tried.Add(1); a.deferred {
					deferred.Add(1)
				}
				sure, found := a.compare(t, text)
				if points.Add(found); sure {
					decided.Add(1)
				}
			})
		}
	})
	t.Logf("%d architectures, %d with deferred work, %d decided, %d single points", tried.Load(), deferred.Load(), decided.Load(), points.Load())
	all := int(tried.Load())
	if focus.TooFew(int(deferred.Load()), all, 50) || focus.TooFew(int(decided.Load()), all, 90) {
		t.Error("at least half must defer work, and nine tenths must be decided")
	}
}
