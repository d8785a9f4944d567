package check

import (
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

const (
	causal            = "causal"
	monotonicWrites   = "monotonic-writes"
	writesFollowReads = "writes-follow-reads"

	readYourWritesCausal = readYourWrites + "-causal"
	monotonicReadsCausal = monotonicReads + "-causal"
)

// budgetsMax limits the work for all keys together, because the search for each
// key may cross the whole history.
const budgetsMax = 32

// Causal checks that no read returns a value that was replaced by a write on
// which the read depends. This is the model CC of Bouajjani et al. (2017); the
// package documentation has the details. A read of a value that nobody had begun
// to write violates it, too.
//
// The budget is the number of steps that the search may take for the reads of one
// key, and again for a shorter witness; 0 means DefaultBudget. After 32 budgets'
// worth of steps, further keys get no new one. A key with more than reads and
// writes of unique values is left undecided.
func Causal(h history.History, budget int64) Verdict {
	g := newGraph(h)
	g.verdict = worse(g.verdict, g.uncaused)
	return aboutSessions(h, g.forbid(causal, budget, "*n*o"))
}

// MonotonicWrites checks that a client that has read a write also sees the earlier
// writes of the same writer, and sees them as earlier (Terry et al., 1994). Budget
// and keys are as in [Causal].
func MonotonicWrites(h history.History, budget int64) Verdict {
	return aboutSessions(h, newGraph(h).forbid(monotonicWrites, budget, "nro", "*nwro"))
}

// WritesFollowReads checks that a client that has read a write also sees the writes
// that the writer had read before, and sees them as earlier (Terry et al., 1994).
// Budget and keys are as in [Causal].
func WritesFollowReads(h history.History, budget int64) Verdict {
	return aboutSessions(h, newGraph(h).forbid(writesFollowReads, budget, "rnro", "*nrwro"))
}

// readYourWritesCausally is [ReadYourWrites] for which a value is older only if the other write depends on it.
func readYourWritesCausally(h history.History, budget int64) Verdict {
	return aboutSessions(h, newGraph(h).forbid(readYourWritesCausal, budget, "*no"))
}

// monotonicReadsCausally is the same for [MonotonicReads].
func monotonicReadsCausally(h history.History, budget int64) Verdict {
	return aboutSessions(h, newGraph(h).forbid(monotonicReadsCausal, budget, "*nro"))
}

// forbid looks for the shortest chain that has one of the patterns.
func (g *graph) forbid(check string, budget int64, patterns ...pattern) Verdict {
	if budget <= 0 {
		budget = DefaultBudget
	}
	whole, s := g.verdict, chainSearch{budget: budget}
	for _, writes := range g.keys {
		if s.shortest == nil && s.steps/budget < budgetsMax {
			s.limit = s.steps + budget
		}
		for old := range suspects(writes) {
			for _, p := range patterns {
				s.run(old, writes, p)
			}
		}
		if s.steps > s.limit {
			reason := because("gave up after %d steps", s.steps)
			whole = worse(whole, Verdict{Status: Undecided, Key: writes[0].Key, Reason: reason})
		}
	}
	if s.shortest != nil {
		whole = worse(whole, brokenChain(check, s.shortest))
	}
	whole.Check, whole.Steps = check, whole.Steps+s.steps
	return whole
}

// brokenChain is the verdict on a chain that ends with a read of a replaced value.
func brokenChain(check string, chain []*history.Op) Verdict {
	read := chain[len(chain)-1]
	newer := chain[slices.IndexFunc(chain, func(op *history.Op) bool {
		return op.Verb == ask.Write && op.Key == read.Key && op.Arg != read.Result
	})]
	story := because("a client sent write #%v", chain[0].ID)
	for _, op := range chain[1:] {
		if op.Verb == ask.Read && op != read {
			story = because("%s; a client saw that in read #%v", story, op.ID)
		} else {
			story = because("%s and then sent %v #%v", story, op.Verb, op.ID)
		}
	}
	v := violation(check, because("%s although it depends on the newer %s: %s", returned(read), name(newer), story), chain...)
	v.Key = read.Key
	return v
}
