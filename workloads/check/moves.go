package check

import (
	"slices"

	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/history"
)

// move is an operation that may have changed or shown something.
type move struct {
	op      *history.Op
	end     sim.Time // it took effect by then, if at all
	certain bool     // it took effect
	before  *state   // what it found, or a compare-and-set expects
	after   *state   // what a write or a compare-and-set leaves
	turn    int64    // of an unknown delete: its place among them, from 1
}

// newModel narrows the operations of a key as far as can be done without
// searching, and finds the states they speak of. It returns false
// if something was found before it can have been there.
func newModel(ops []*history.Op) (*model, bool) {
	m := &model{states: newStates()}
	for _, op := range ops {
		v := &move{op: op, end: op.Effective(), certain: op.Outcome == ask.OK}
		m.moves = append(m.moves, v)
		m.appends = m.appends || op.Verb == ask.Append
		if list, ok := observed(op); ok {
			v.before = m.states.see(list)
		} else if op.Verb == ask.CompareAndSet {
			v.before = m.states.see(single(op.Old))
		}
	}
	narrow(m.moves)
	numberDeletes(m.moves)
	for _, v := range m.moves {
		if v.end < v.op.Invoke {
			return nil, false
		}
		v.after = m.states.find(v.op.Arg)
		if v.finds() {
			m.finders++
		}
		if v.finds() && !v.op.Mismatch {
			v.before.finders++
		}
		if v.op.Mutates() {
			v.after.changes++
		}
	}
	m.states.sum()
	return m, true
}

// numberDeletes gives the unknown deletes their turns.
func numberDeletes(moves []*move) {
	moves = slices.DeleteFunc(slices.Clone(moves), func(v *move) bool { return v.certain || v.op.Verb != ask.Delete })
	slices.SortStableFunc(moves, func(a, b *move) int { return compareOps(a.op, b.op) })
	for i, v := range moves {
		v.turn = int64(i + 1)
	}
}

// matter drops what failed, what changes nothing and was not answered, and
// unknown changes whose value nobody found: had they taken effect, then unseen, and the same order
// without them explains the same answers. The last does not hold beside a
// mismatch, which may have found the very value that nobody else did.
func matter(ops []*history.Op) []*history.Op {
	ops = slices.DeleteFunc(slices.Clone(ops), func(op *history.Op) bool {
		return op.Outcome == ask.Fail || op.Outcome == ask.Unknown && !op.Mutates()
	})
	if slices.ContainsFunc(ops, func(op *history.Op) bool { return op.Mismatch }) {
		return ops
	}
	// Dropping an unknown compare-and-set may leave a value without a finder.
	for before := len(ops) + 1; len(ops) < before; {
		before = len(ops)
		found := sought(ops)
		ops = slices.DeleteFunc(ops, func(op *history.Op) bool {
			return op.Outcome == ask.Unknown && !found[op.Arg]
		})
	}
	return ops
}

// sought are the values that some operation found or hoped to find. An empty
// key shows no value, so that Nil is always among them.
func sought(ops []*history.Op) map[ask.Value]bool {
	found := make(map[ask.Value]bool, len(ops)+1)
	found[ask.Nil] = true
	for _, op := range apart(ops) {
		list, _ := observed(op)
		for _, value := range list {
			found[value] = true
		}
		if op.Verb == ask.CompareAndSet {
			found[op.Old] = true
		}
	}
	return found
}

// narrow uses unique values: a change that alone can have put a value there
// took effect, and did so before the first operation that found it was over.
func narrow(moves []*move) {
	writers := make(map[ask.Value]int, len(moves))
	found := make(map[ask.Value]sim.Time, len(moves))
	for _, v := range moves {
		if changes(v.op) {
			writers[v.op.Arg]++
		}
		list, _ := observed(v.op)
		for _, value := range list {
			if end, seen := found[value]; !seen || v.op.Return < end {
				found[value] = v.op.Return
			}
		}
	}
	for _, v := range moves {
		end, seen := found[v.op.Arg]
		if changes(v.op) && seen && writers[v.op.Arg] == 1 {
			v.end, v.certain = min(v.end, end), true
		}
	}
}
