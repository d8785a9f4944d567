package check

import (
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// A key is a list of values: a plain variable that holds 7 is the list [7],
// an unwritten one is empty, and a write replaces the whole list. So one set
// of rules serves variables and lists alike.

// observed returns the list that the answer of an operation shows, and false
// if the operation shows none.
func observed(op *history.Op) ([]ask.Value, bool) {
	switch {
	case op.Outcome != ask.OK || op.Mismatch:
		return nil, false
	case op.Verb == ask.Read && op.List != nil:
		return op.List, true
	case op.Verb == ask.Read:
		return single(op.Result), true
	case op.Verb == ask.CompareAndSet:
		return single(op.Old), true
	}
	return nil, false
}

// single returns the list that a plain value stands for.
func single(v ask.Value) []ask.Value {
	if v == ask.Nil {
		return nil
	}
	return []ask.Value{v}
}

// apart returns what the operations do on each of their keys.
func apart(ops []*history.Op) []*history.Op {
	parts := make([]*history.Op, 0, len(ops))
	for _, op := range ops {
		parts = slices.AppendSeq(parts, op.Parts())
	}
	return parts
}

// changes reports whether op took effect on its key or may have done so.
func changes(op *history.Op) bool {
	return op.Mutates() && op.Outcome != ask.Fail
}

// orphan is an answer that shows a value which no operation can have put there.
type orphan struct {
	op    *history.Op
	value ask.Value
}

// fromNowhere finds all orphans, of one key or of several.
func fromNowhere(ops []*history.Op) (orphans []orphan) {
	written := make(map[address]bool, len(ops))
	ops = apart(ops)
	for _, op := range ops {
		if changes(op) {
			written[address{op.Key, op.Arg}] = true
		}
	}
	for _, op := range ops {
		list, _ := observed(op)
		for _, value := range list {
			if !written[address{op.Key, value}] {
				orphans = append(orphans, orphan{op, value})
			}
		}
	}
	return orphans
}

// orphaned is the verdict on orphans, of which there is at least one: on one
// that nobody even tried to write, or else on the first, beside the operation
// that was answered that it did not write it.
func orphaned(orphans []orphan, ops []*history.Op) Verdict {
	idle := map[ask.Value]*history.Op{}
	for _, op := range ops {
		if op.Verb.Mutates && (op.Outcome == ask.Fail || op.Mismatch) {
			idle[op.Arg] = op
		}
	}
	for _, o := range orphans {
		if idle[o.value] == nil {
			reason := because("%v #%v found %v, which nobody wrote", o.op.Verb, o.op.ID, o.value)
			return violation(linearizable, reason, o.op)
		}
	}
	o := orphans[0]
	culprit, answer := idle[o.value], "failed"
	if culprit.Mismatch {
		answer = "did not find the expected value"
	}
	reason := because("%v #%v found %v, but %v #%v of it %s: it should have had no effect",
		o.op.Verb, o.op.ID, o.value, culprit.Verb, culprit.ID, answer)
	return violation(linearizable, reason, o.op, culprit)
}
