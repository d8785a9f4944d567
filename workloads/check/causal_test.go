package check

import (
	"fmt"
	"math/bits"
	"os"
	"slices"
	"testing"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
	"nines/workloads/history"
)

var long = os.Getenv("NINES_LONG") != ""

// census counts the histories that obey one rule and violate another.
type census map[[2]string]int

// add compares each check with its definition.
func (seen census) add(t *testing.T, h history.History, rules []Rule) {
	c := causesOf(h)
	var obeyed, violated []string
	for _, rule := range rules {
		v := rule.Judge(h, 0)
		if want := c.obeys(rule.Name); v.Status == Undecided || (v.Status == NoViolation) != want {
			t.Fatalf("%v\nbut the definition says obeyed = %v in\n%v", v, want, h)
		}
		if v.Status == NoViolation {
			obeyed = append(obeyed, rule.Name)
			continue
		}
		violated = append(violated, rule.Name)
		if causesOf(v.Witness).obeys(rule.Name) {
			t.Fatalf("%v\nis no violation by itself", v)
		}
	}
	for _, a := range obeyed {
		for _, b := range violated {
			seen[[2]string{a, b}]++
			if a == causal && b != linearizable && b != sequentialRule && c.writesAreOrdered() {
				t.Fatalf("causal, with ordered writes, but not %s:\n%v", b, h)
			}
		}
	}
}

// requireOnly demands that these inclusions hold, and those of linearizability,
// and that every other one has a counterexample. So they are strict.
func (seen census) requireOnly(t *testing.T, implies map[string][]string) {
	for _, a := range Rules() {
		for _, b := range Rules() {
			want := a.Name == b.Name || a.Name == linearizable || slices.Contains(implies[a.Name], b.Name)
			if n := seen[[2]string{a.Name, b.Name}]; (n == 0) != want {
				t.Errorf("%d histories are %s and not %s", n, a.Name, b.Name)
			}
		}
	}
}

// everySession visits all histories of one register and three clients with these
// intervals. Clients are numbered in the order in which they appear. Unknown
// writes and reads of later writes occur only if there is time.
func everySession(times []interval, h history.History, clients uint64, visit func(history.History)) {
	i := len(h)
	if i == len(times) {
		if !someFromNowhere(h) {
			visit(h)
		}
		return
	}
	for client := range min(clients+1, 3) {
		try := func(verb *ask.Verb, arg, result ask.Value, outcome ask.Outcome) {
			everySession(times, append(h, history.Op{
				ID: ask.ID(i), Client: client, Verb: verb, Arg: arg, Result: result, Outcome: outcome,
				Invoke: times[i].from, Return: times[i].to,
			}), max(clients, client+1), visit)
		}
		try(ask.Write, ask.Value(i+1), ask.Nil, ask.OK)
		if long {
			try(ask.Write, ask.Value(i+1), ask.Nil, ask.Unknown)
		}
		try(ask.Read, ask.Nil, ask.Nil, ask.OK)
		for w := range times {
			if w < i && h[w].Verb == ask.Write || w > i && long {
				try(ask.Read, ask.Nil, ask.Value(w+1), ask.OK)
			}
		}
	}
}

// everyOverlap visits intervals for each way in which n operations can precede
// each other. Operations overlap only if there is time.
func everyOverlap(n int, times []interval, visit func([]interval)) {
	i := len(times)
	if i == n {
		visit(times)
		return
	}
	for next := i + 1; next == i+1 || long && next <= n; next++ {
		everyOverlap(n, append(times, interval{sim.Time(2 * i), sim.Time(2*next - 1)}), visit)
	}
}

func TestEverySmallSession(t *testing.T) {
	tier.Middle(t)
	seen, count := census{}, 0
	for n := 1; n <= 5; n++ {
		shapes := map[string]bool{}
		everyOverlap(n, nil, func(times []interval) {
			if shape := shapeOf(times); !shapes[shape] {
				shapes[shape] = true
				everySession(times, make(history.History, 0, n), 0, func(h history.History) {
					seen.add(t, h, Rules())
					count++
				})
			}
		})
		t.Logf("up to %d operations: %d histories, the longest in %d shapes", n, count, len(shapes))
	}
	// With one key, writes can be seen out of order only by reading backwards.
	seen.requireOnly(t, map[string][]string{
		sequentialRule:       append([]string{causal}, textbookSessions...),
		causal:               textbookSessions,
		readYourWrites:       {readYourWritesCausal},
		monotonicReads:       {monotonicWrites, writesFollowReads, monotonicReadsCausal},
		monotonicReadsCausal: {monotonicWrites, writesFollowReads},
	})
}

// shapeOf names an order of intervals up to symmetry: by how many precede and
// follow each.
func shapeOf(times []interval) string {
	degrees := make([]int, len(times))
	for i, a := range times {
		for j, b := range times {
			if a.to < b.from {
				degrees[i]++
				degrees[j] += len(times)
			}
		}
	}
	slices.Sort(degrees)
	return fmt.Sprint(degrees)
}

// twoKeys is a history of three clients with all outcomes, whose reads are mostly
// fresh. Operations begin a gap apart; with a gap of 1 many touch.
func twoKeys(seed uint64, n int, gap sim.Time) history.History {
	random := sim.NewKey(seed, 0, "sessions", 0).At(0, 0)
	h := make(history.History, n)
	written := [2][]ask.Value{{ask.Nil}, {ask.Nil}}
	for i := range h {
		op := &h[i]
		*op = history.Op{ID: ask.ID(i), Client: random.Below(3), Key: random.Below(2), Verb: ask.Read, Outcome: ask.OK, Invoke: gap * sim.Time(i)}
		op.Return = op.Invoke + gap - 1
		if random.Below(4) == 0 {
			op.Return += gap * sim.Time(random.Below(4))
			op.Outcome = outcomes[random.Below(uint64(len(outcomes)))]
		}
		switch values := written[op.Key]; {
		case random.Below(5) < 2:
			op.Verb, op.Arg = ask.Write, ask.Value(i+1)
			written[op.Key] = append(values, op.Arg)
		case i >= n-2:
			op.Result = values[random.Below(uint64(len(values)))]
		default:
			op.Result = values[len(values)-1]
		}
	}
	return h
}

var chainRules = []Rule{
	{causal, "", Causal}, {monotonicWrites, "", MonotonicWrites}, {writesFollowReads, "", WritesFollowReads},
	{readYourWritesCausal, "", readYourWritesCausally}, {monotonicReadsCausal, "", monotonicReadsCausally},
}

// textbookSessions are the four session guarantees in the causal order of writes.
var textbookSessions = []string{readYourWritesCausal, monotonicReadsCausal, monotonicWrites, writesFollowReads}

func TestSessionsOnTwoKeys(t *testing.T) {
	seen, histories := census{}, uint64(2000)
	if long {
		histories = 100_000
	}
	for seed := range histories {
		seen.add(t, twoKeys(seed, 12, 2), Rules())
		census{}.add(t, twoKeys(seed, 12, 1), chainRules)
	}
	seen.requireOnly(t, map[string][]string{
		sequentialRule: append([]string{causal}, textbookSessions...),
		causal:         textbookSessions,
		readYourWrites: {readYourWritesCausal},
		monotonicReads: {monotonicReadsCausal},
	})
}

func TestChainsAreShortest(t *testing.T) {
	for seed := range uint64(300) {
		h := twoKeys(seed, 9, 2)
		for _, rule := range chainRules {
			v := rule.Judge(h, 0)
			for set := range uint(1) << len(h) {
				if bits.OnesCount(set) >= len(v.Witness) {
					continue
				}
				part := slices.DeleteFunc(slices.Clone(h), func(op history.Op) bool { return set>>op.ID&1 == 0 })
				if c := causesOf(part); !c.uncaused && !c.obeys(rule.Name) {
					t.Fatalf("%v\nis longer than\n%v", v, part)
				}
			}
		}
	}
}

// twoHalves is a causal store whose 100 clients are cut in two halves from one
// operation on. After that many reads are stale, and need a search.
func twoHalves(n, cut int, keys uint64) history.History {
	random := sim.NewKey(1, 0, "halves", 0).At(0, 0)
	h, held := make(history.History, n), make([][2]ask.Value, keys)
	for i := range h {
		op := &h[i]
		*op = history.Op{ID: ask.ID(i), Client: random.Below(100), Key: random.Below(keys), Outcome: ask.OK, Invoke: sim.Time(i), Return: sim.Time(i + 5)}
		if random.Below(2) == 0 {
			op.Verb, op.Result = ask.Read, held[op.Key][op.Client%2]
			continue
		}
		op.Verb, op.Arg = ask.Write, ask.Value(i+1)
		held[op.Key][op.Client%2] = op.Arg
		if i < cut {
			held[op.Key][1-op.Client%2] = op.Arg
		}
	}
	return h
}

func TestChainsKeepToTheirBudget(t *testing.T) {
	const n, keys = 5000, 10
	for _, rule := range chainRules {
		h := twoHalves(n, n/2, keys)
		if v := rule.Judge(h, 0); v.Status != NoViolation || v.Steps > 2*n {
			t.Errorf("after %d steps: %v", v.Steps, v)
		}
		if v := rule.Judge(h, 2); v.Status != Undecided || v.Steps > n+3*keys {
			t.Errorf("with a budget of 2, after %d steps: %v", v.Steps, v)
		}
		if v := rule.Judge(twoHalves(n, n/2, 500), 100); v.Status != Undecided || v.Steps > n+(budgetsMax+1)*100 {
			t.Errorf("with many keys, after %d steps: %v", v.Steps, v)
		}
	}
}

func BenchmarkCausal(b *testing.B) {
	const n = 100_000
	for _, keys := range []uint64{1, 100, 1000, 10_000} {
		for _, cut := range []int{n, n / 2} {
			h := twoHalves(n, cut, keys)
			b.Run(fmt.Sprintf("keys=%d/cut=%d", keys, cut), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					v := Causal(h, 0)
					if v.Status == Violated {
						b.Fatal(v)
					}
					b.ReportMetric(float64(v.Steps), "steps")
				}
			})
		}
	}
}
