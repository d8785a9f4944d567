package check

import (
	"cmp"
	"slices"
	"testing"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
	"nines/workloads/history"

	"pgregory.net/rapid"
)

// drawMany draws a history of three keys, with operations on several of them. Some take
// effect on each key at another instant, which may show or not. Then it changes a few
// places.
func drawMany(t *rapid.T, most int, kinds ...*ask.Verb) history.History {
	h := make(history.History, 1+upTo(t, most-1, "operations"))
	drawTimes(t, h)
	values := len(h)
	if upTo(t, 3, "repeated") == 0 {
		values = 3
	}
	for i := range h {
		op := &h[i]
		op.Verb, op.Key = kinds[upTo(t, len(kinds)-1, "kind")], uint64(upTo(t, 2, "key"))
		op.Outcome = outcomes[upTo(t, len(outcomes)-1, "outcome")]
		if op.Verb.Each != nil {
			op.More = []uint64{(op.Key + 1) % 3, (op.Key + 2) % 3}[:upTo(t, 2, "more")]
		}
		if op.Verb == ask.CompareAndSet {
			op.Old = ask.Value(upTo(t, values, "old"))
		}
		if op.Verb.Takes("NEW") {
			op.Arg = ask.Value(1 + i%values)
		}
	}
	if rapid.Bool().Draw(t, "torn") {
		runTorn(t, h)
		return h
	}
	runAtomically(t, h)
	for range upTo(t, 4, "mutations") {
		op, other := &h[upTo(t, len(h)-1, "op")], &h[upTo(t, len(h)-1, "other")]
		switch at := upTo(t, 2, "mutation"); {
		case at < len(op.List): // of several keys, one has another value
			op.List[at] = other.Arg
		case op.Verb == ask.Read:
			op.Result = other.Arg
		case op.Invoke <= other.Invoke: // an operation ends just as another begins
			op.Return = other.Invoke
		}
	}
	return h
}

// runTorn lets each part of an operation take effect at an instant of its own.
func runTorn(t *rapid.T, h history.History) {
	var parts history.History
	for i := range h {
		for part := range h[i].Parts() {
			parts = append(parts, *part)
		}
	}
	runAtomically(t, parts)
	for i := range h {
		op := &h[i]
		if op.Verb.Each == nil {
			*op, parts = parts[0], parts[1:]
			continue
		}
		for range 1 + len(op.More) {
			if op.Verb == ask.ReadMany {
				op.List = append(op.List, parts[0].Result)
			}
			parts = parts[1:]
		}
	}
}

// Operations on several keys are judged as the definition says, and a witness convicts
// by itself.
func TestSeveralKeysAgreeWithBruteForce(t *testing.T) {
	tier.Middle(t)
	for name, kinds := range map[string][]*ask.Verb{
		"registers": {ask.Read, ask.Write, ask.ReadMany, ask.ReadMany, ask.WriteMany},
		"compared":  {ask.Read, ask.Write, ask.ReadMany, ask.ReadMany, ask.WriteMany, ask.CompareAndSet},
		"lists":     {ask.Read, ask.Read, ask.Write, ask.WriteMany, ask.Append},
	} {
		t.Run(name, func(t *testing.T) {
			seen, apart := balance{}, 0
			rapid.Check(t, func(t *rapid.T) {
				h := drawMany(t, 9, kinds...)
				got, want := Linearizable(h, 0), bruteForce(h)
				if got.Status != want {
					t.Fatalf("got %v\nwant %v for\n%v", got, want, h)
				}
				if want == Violated && (bruteForce(got.Witness) != Violated || got.Reason.String() == "") {
					t.Fatalf("%v\nis no violation by itself, of\n%v", got, h)
				}
				if slices.ContainsFunc(got.Witness, func(op history.Op) bool { return op.More != nil }) {
					apart++
				}
				seen[want]++
			})
			seen.require(t)
			if t.Logf("in %d each key is right by itself", apart); apart < 10 && slices.Contains(kinds, ask.ReadMany) {
				t.Errorf("too few violations concern several keys")
			}
		})
	}
}

// Whatever Shrink leaves out, it never makes a good history of several keys look bad.
func TestLeavingOutOfSeveralKeysIsSound(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h := drawMany(t, 7, ask.Read, ask.Write, ask.ReadMany, ask.WriteMany, ask.CompareAndSet)
		at := rapid.IntRange(0, len(h)-1).Draw(t, "at")
		if part := without(h, inRealTime, at, at+1); bruteForce(h) == NoViolation && bruteForce(part) != NoViolation {
			t.Fatalf("without %d, what is left of\n%vlooks bad:\n%v", at, h, part)
		}
	})
}

// simulatedMany returns n operations on so many keys. Half of them touch two, of which a
// write reaches the second one by a gap later.
func simulatedMany(n, concurrency int, keys uint64, gap sim.Time) history.History {
	random := sim.NewKey(1, 0, "operations", 0).At(0, 0)
	type effect struct {
		at       sim.Time
		op, part int
	}
	var effects []effect
	h := make(history.History, n)
	for i := range h {
		op := &h[i]
		*op = history.Op{ID: ask.ID(i), Node: -1, Outcome: ask.OK, Key: random.Below(keys)}
		op.Verb = []*ask.Verb{ask.Read, ask.Write, ask.ReadMany, ask.WriteMany}[random.Below(4)]
		op.Invoke = sim.Time(i)*1e6 + sim.Time(random.Below(5e5))
		op.Return = op.Invoke + gap + sim.Time(random.Below(uint64(concurrency)*2e6))
		at := op.Invoke + sim.Time(random.Below(uint64(op.Return-gap-op.Invoke)+1))
		if op.Verb.Mutates {
			op.Arg = ask.Value(i + 1)
			if random.Below(50) == 0 {
				op.Outcome = ask.Unknown
				at += sim.Time(random.Below(1e9))
			}
		}
		effects = append(effects, effect{at, i, 0})
		if op.Verb.Each != nil {
			op.More, op.List = []uint64{(op.Key + 1 + random.Below(keys-1)) % keys}, make([]ask.Value, 2)
			if op.Verb == ask.WriteMany {
				at += gap
			}
			effects = append(effects, effect{at, i, 1})
		}
	}
	slices.SortStableFunc(effects, func(a, b effect) int { return cmp.Compare(a.at, b.at) })
	held := make([]ask.Value, keys)
	for _, e := range effects {
		op := &h[e.op]
		key := append([]uint64{op.Key}, op.More...)[e.part]
		switch {
		case op.Verb.Mutates:
			held[key] = op.Arg
		case op.Verb == ask.Read:
			op.Result = held[key]
		default:
			op.List[e.part] = held[key]
		}
	}
	h.Sort()
	return h
}

// Long histories of connected keys are decided. A gap between two keys is found, and told
// in few operations.
func TestLongHistoriesOfSeveralKeysAreDecided(t *testing.T) {
	tier.Middle(t)
	for _, keys := range []uint64{3, 10, 100} {
		for _, concurrency := range []int{2, 5} {
			if v := Linearizable(simulatedMany(2000, concurrency, keys, 0), 0); v.Status != NoViolation {
				t.Errorf("%d keys, %d at a time: %v", keys, concurrency, v)
			}
		}
		if keys > 10 {
			continue
		}
		v := Linearizable(simulatedMany(2000, 2, keys, 5e6), 0)
		t.Logf("%d keys: %d steps, told in %d", keys, v.Steps, len(v.Witness))
		if v.Status != Violated || Linearizable(v.Witness, 0).Status != Violated {
			t.Errorf("%d keys, with a gap: %v", keys, v)
		}
	}
}
