package check

import (
	"fmt"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// explain says in a sentence what is wrong with a witness that a search found.
func explain(witness []*history.Op) Reason {
	for _, op := range apart(witness) {
		list, _ := observed(op)
		for _, value := range list {
			if first := firstChange(witness, value); op.Precedes(first) {
				return foundEarly(op, value, first)
			}
		}
	}
	return because("no order of these %d operations explains their results, even with the other operations of the history", len(witness))
}

// foundEarly is the reason for an answer that ended before the first change to its value began.
func foundEarly(op *history.Op, value ask.Value, first *history.Op) Reason {
	return because("%v #%v found %v before %v #%v began, and nothing else can have put it there",
		op.Verb, op.ID, value, first.Verb, first.ID)
}

// firstChange returns the first operation to begin of those that may have put
// the value there. There is one, for the value is not from nowhere.
func firstChange(witness []*history.Op, value ask.Value) *history.Op {
	for _, op := range witness {
		if changes(op) && op.Arg == value {
			return op
		}
	}
	panic(fmt.Sprintf("check: nothing in a witness of %d operations wrote %v", len(witness), value))
}
