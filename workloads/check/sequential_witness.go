package check

import (
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

const (
	// shortWitness is the length at which a witness is good enough. Two clients that see two
	// writes in opposite orders need that many operations.
	shortWitness = 6
	// witnessesMax is how many violations are compared for a short one.
	witnessesMax = 8
)

// sequentialViolation is the verdict on a history in which a search has found no order.
func sequentialViolation(h history.History, found attempt, budget int64) Verdict {
	var steps int64
	search := func(part history.History) attempt {
		if steps >= budget {
			return attempt{status: Undecided}
		}
		a := orderSequentially(part, budget-steps)
		steps += a.steps + int64(len(part))
		return a
	}
	var shortest history.History
	for range witnessesMax {
		witness := shrink(values(found.guilty), anyTime, func(part history.History) bool { return search(part).status == Violated })
		if shortest == nil || len(witness) < len(shortest) {
			shortest = witness
		}
		if len(shortest) <= shortWitness {
			break
		}
		// Nothing rests on a read, so a violation among the other operations convicts the history too.
		h = withoutReadsOf(witness, h)
		found = search(h)
		if found.status != Violated {
			break
		}
	}
	reason := because("no order of these operations keeps the order of each client and explains their results")
	v := violation(sequentialRule, reason, pointers(shortest)...)
	v.Steps, v.Cycle = steps, dependenciesOf(orderSequentially(shortest, budget).cycle, v.Witness)
	return v
}

func withoutReadsOf(witness, h history.History) history.History {
	inWitness := make(map[ask.ID]bool, len(witness))
	for _, op := range witness {
		inWitness[op.ID] = true
	}
	return slices.DeleteFunc(slices.Clone(h), func(op history.Op) bool { return inWitness[op.ID] && !op.Verb.Mutates })
}

// dependenciesOf tells a cycle of waits among the operations of a witness, beginning with the first of them.
func dependenciesOf(cycle []wait, witness history.History) (all []Dependency) {
	place := func(n *node) int64 {
		return int64(slices.IndexFunc(witness, func(op history.Op) bool { return op.ID == n.ID }))
	}
	first := 0
	for _, w := range slices.Backward(cycle) { // a wait points back in the order
		d := Dependency{From: place(w.awaited), To: place(w.waiter), Key: w.waiter.Key}
		switch w.cause {
		case forSession:
			d.Kind, d.Reason = "session", because("one client sent them in this order")
		case forValue:
			d.Kind, d.Reason = "wr", because("the read returned %v, the value of the write", w.waiter.Result)
		default:
			d.Kind, d.Reason = "rw", because("the read returned %v, so the write had not yet taken effect", w.awaited.Result)
		}
		all = append(all, d)
		if d.From < all[first].From {
			first = len(all) - 1
		}
	}
	return slices.Concat(all[first:], all[:first])
}
