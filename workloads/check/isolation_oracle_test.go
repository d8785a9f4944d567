package check

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
	"nines/workloads/history"
)

// contents is what three keys hold.
type contents [3][]ask.Value

// after returns the contents with the appends of some statements.
func (c contents) after(op *history.Op, statements []ask.Statement) contents {
	for _, s := range statements {
		if value := cmp.Or(s.Value, op.Arg); s.Action.Writes() && !slices.Contains(c[s.Key], value) {
			c[s.Key] = append(slices.Clip(c[s.Key]), value)
		}
	}
	return c
}

// explains tells whether statement i, if it is a read that counts, could have run on these contents.
func (c contents) explains(op *history.Op, i int) bool {
	s, before := op.Transaction.Statements[i], op.Transaction.Statements[:i]
	if !s.Action.Reads() || op.Outcome != ask.OK {
		return true
	}
	list := s.List
	if s.Own {
		list = slices.Concat(list, contents{}.after(op, before)[s.Key])
	}
	return slices.Equal(list, c.after(op, before)[s.Key])
}

func writesKey(statements []ask.Statement, key uint64) bool {
	return slices.ContainsFunc(statements, func(s ask.Statement) bool { return s.Action.Writes() && s.Key == key })
}

// mayCommit is the definition of each rule. past has the contents after each commit so far.
func mayCommit(rule string, op *history.Op, past []contents) bool {
	statements, now := op.Transaction.Statements, past[len(past)-1]
	fromSnapshot := func(snapshot contents) bool {
		for i, s := range statements {
			if !snapshot.explains(op, i) || s.Action.Writes() && len(snapshot[s.Key]) != len(now[s.Key]) {
				return false
			}
		}
		return true
	}
	switch rule {
	case "snapshot-isolation":
		return slices.ContainsFunc(past, fromSnapshot)
	case "read-committed":
		for i, s := range statements {
			choice := past
			if writesKey(statements[:i], s.Key) { // its own version is built on the last one
				choice = past[len(past)-1:]
			}
			if !slices.ContainsFunc(choice, func(c contents) bool { return c.explains(op, i) }) {
				return false
			}
		}
		return true
	}
	return fromSnapshot(now)
}

// someCommitOrder tries all orders, with and without each unknown transaction.
func someCommitOrder(rule string, waiting []*history.Op, past []contents) bool {
	if !slices.ContainsFunc(waiting, func(op *history.Op) bool { return op.Outcome == ask.OK }) {
		return true
	}
	for i, op := range waiting {
		tooEarly := rule == "strict-serializable" && slices.ContainsFunc(waiting, func(other *history.Op) bool { return other.Precedes(op) })
		if tooEarly || !mayCommit(rule, op, past) {
			continue
		}
		next := past[len(past)-1].after(op, op.Transaction.Statements)
		if someCommitOrder(rule, slices.Delete(slices.Clone(waiting), i, i+1), append(slices.Clip(past), next)) {
			return true
		}
	}
	return false
}

func byDefinition(rule string, h history.History) Status {
	waiting := slices.DeleteFunc(pointers(h), func(op *history.Op) bool { return op.Outcome == ask.Fail || op.Mismatch })
	if someCommitOrder(rule, waiting, []contents{{}}) {
		return NoViolation
	}
	return Violated
}

// sloppy runs up to five transactions on a store that reads from old states, and then may
// damage a list.
func sloppy(seed uint64) (h history.History) {
	r := rand.New(rand.NewPCG(seed, 0))
	past, keys, mood, value := []contents{{}}, 1+r.Uint64N(3), r.IntN(4), ask.Value(10)
	for id := range 2 + r.IntN(4) {
		op := history.Op{ID: ask.ID(id), Group: "a", Node: -1, Verb: ask.Transact, Arg: ask.Value(id + 1), Outcome: ask.OK, Transaction: &ask.Transaction{}}
		op.Invoke = sim.Time(id + r.IntN(4))
		op.Return = op.Invoke + sim.Time(r.IntN(4))
		now, snapshot := past[len(past)-1], past[r.IntN(len(past))]
		var done []ask.Statement
		for range 1 + r.IntN(4) {
			s := ask.Statement{Action: ask.Push, Key: r.Uint64N(keys)}
			if r.IntN(2) == 0 {
				from := [...]contents{now, snapshot, snapshot, past[r.IntN(len(past))]}[mood]
				if writesKey(done, s.Key) && r.IntN(8) > 0 {
					from = now
				}
				s.Action, s.List = ask.Get, from.after(&op, done)[s.Key]
				if writesKey(done, s.Key) && r.IntN(2) == 0 {
					s.List, s.Own = from[s.Key], true
				}
			} else if value++; r.IntN(3) > 0 {
				s.Value = value
			}
			done = append(done, s)
		}
		op.Transaction.Statements = done
		fate := r.IntN(20)
		if op.Mismatch = fate == 0; fate > 0 && fate < 6 {
			op.Outcome = [...]ask.Outcome{ask.Fail, ask.Unknown, ask.Unknown}[fate%3]
		}
		if fate > 3 || r.IntN(4) == 0 {
			past = append(past, now.after(&op, done))
		}
		h = append(h, op)
	}
	if statements := h[r.IntN(len(h))].Transaction.Statements; r.IntN(3) == 0 {
		s := &statements[r.IntN(len(statements))]
		s.List = damaged(r, s.List, past[len(past)-1][s.Key])
	}
	h.Sort()
	return h
}

func damaged(r *rand.Rand, list, final []ask.Value) []ask.Value {
	list = slices.Clone(list)
	switch how := r.IntN(6); {
	case how == 0:
		r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	case how == 1 && len(list) > 0:
		at := r.IntN(len(list))
		list = slices.Delete(list, at, at+1)
	case how == 2:
		list = slices.Insert(list, r.IntN(len(list)+1), ask.Value(11+r.IntN(4)))
	default:
		list = final[:r.IntN(len(final)+1)]
	}
	return list
}

func TestIsolationsAgreeWithTheirDefinitions(t *testing.T) {
	tier.Middle(t)
	worlds, found := uint64(6000), map[string]int{}
	if long {
		worlds = 300_000
	}
	for seed := range worlds {
		h := sloppy(seed)
		for _, rule := range Isolations() {
			v := rule.Judge(h, 0)
			if want := byDefinition(rule.Name, h); v.Status != want {
				t.Fatalf("seed %d: want %v, got %v\nof\n%v", seed, want, v, h)
			}
			if found[v.Anomaly]++; v.Status == Violated {
				holdWitness(t, rule, v, fmt.Sprintf("seed %d\n%v", seed, h))
			}
		}
	}
	for _, name := range []string{
		"", "dirty read (G1a)", "dirty read (G1b)", "circular information flow (G1c)", "lost update (G-single)", "read skew (G-single)",
		"write skew (G2-item)", "stale read (G-single-realtime)",
		"write conflict (every order of the unread appends closes a cycle)",
		"incompatible order", "duplicate", "garbage read", "internal inconsistency",
	} {
		if found[name] == 0 {
			t.Errorf("no history has %q", name)
		}
	}
	t.Log(found)
}

// holdWitness makes sure that a stored witness breaks the rule, and tells the same story.
func holdWitness(t *testing.T, rule Rule, v Verdict, origin string) {
	t.Helper()
	stored, err := history.Parse(history.History(v.Witness).String())
	if err != nil || byDefinition(rule.Name, stored) != Violated {
		t.Fatalf("the witness is innocent (%v): %v\n%s", err, v, origin)
	}
	if again := rule.Judge(stored, 0); again.String() != v.String() {
		t.Fatalf("%v\nbecomes\n%v\n%s", v, again, origin)
	}
	for i, d := range v.Cycle {
		if d.From == d.To || d.To != v.Cycle[(i+1)%len(v.Cycle)].From {
			t.Fatalf("this is no cycle: %v\n%s", v, origin)
		}
	}
}
