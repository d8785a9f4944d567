package check

import (
	"cmp"
	"maps"
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"

	"github.com/anishathalye/porcupine"
)

// Model is what a system would do that did one operation after another. A system
// whose clients do more than read and write values brings one of its own.
type Model struct {
	// Part says which operations concern each other; others are judged apart, which
	// is much faster. nil: all of them do.
	Part func(op *history.Op) uint64

	// Begin is the state before the first operation. States are compared by ==.
	Begin any

	// Step returns the state after an operation, and whether it can have been
	// answered in this state as it was. An operation whose Outcome is Unknown has no
	// answer that must fit.
	Step func(state any, op *history.Op) (after any, possible bool)

	// Depends tells whether an answer may depend on changes that it does not name, as a
	// count does. A witness with such an answer has all changes that began before it.
	// Such an operation must change nothing itself. nil: answers name their writes.
	Depends func(op *history.Op) bool

	// Violation says in a clause what has happened if no order is possible; it may be empty.
	Violation string
}

// Linearizable checks that there is an order of the operations, each at an instant
// between its invocation and its return, in which the model gives the same answers.
// A budget is the number of steps that the search may take in each part, as that of
// the function Linearizable.
func (m Model) Linearizable(h history.History, budget int64) Verdict {
	budget = cmp.Or(budget, DefaultBudget)
	parts, whole := make(map[uint64]history.History), Verdict{Check: linearizable}
	for _, op := range h {
		if op.Outcome != ask.Fail {
			part := m.part(&op)
			parts[part] = append(parts[part], op)
		}
	}
	for _, part := range slices.Sorted(maps.Keys(parts)) {
		whole = worse(whole, m.judge(parts[part], budget))
	}
	return whole
}

func (m Model) part(op *history.Op) uint64 {
	if m.Part == nil {
		return 0
	}
	return m.Part(op)
}

func (m Model) judge(h history.History, budget int64) Verdict {
	status, steps := m.search(h, budget)
	v := Verdict{Status: status, Check: linearizable, Key: m.part(&h[0]), Steps: steps}
	switch status {
	case Undecided:
		v.Reason = because("gave up after %d steps", steps)
	case Violated:
		v.Witness, steps = m.shorten(h, budget)
		v.Reason = because("%s", cmp.Or(m.Violation, "no order of these operations explains their results"))
		v.Steps += steps
	}
	return v
}

// search has no timer: see the search of keys.
func (m Model) search(h history.History, budget int64) (Status, int64) {
	moves := make([]*move, len(h))
	for i := range h {
		moves[i] = &move{op: &h[i], end: h[i].Effective()}
	}
	return explore(moves, budget, nil, porcupine.Model{
		Init: func() any { return m.Begin },
		Step: func(state, input, _ any) (bool, any) {
			op := input.(*move).op
			after, possible := m.Step(state, op)
			if !possible && op.Outcome == ask.Unknown {
				return true, state // it has done nothing
			}
			return possible, after
		},
	})
}

// shorten leaves out operations as long as the others are a violation by themselves.
// With one that brought a value go all that speak of this value: without it, true
// answers would look like false ones.
func (m Model) shorten(h history.History, budget int64) (witness history.History, steps int64) {
	try := func(part history.History) bool {
		if len(part) == 0 || steps >= budget {
			return false
		}
		status, more := m.search(part, budget-steps)
		if steps += more; status == Violated {
			h = part
		}
		return status == Violated
	}
	// One counter may have thousands of operations, so cut off the end in large steps first.
	for n := len(h) / 2; m.Depends != nil && n > 1; n = min(n, len(h)) / 2 {
		part := slices.Clone(h[:len(h)-n])
		try(slices.DeleteFunc(part, func(op history.Op) bool {
			return m.Depends(&op) && op.Effective() >= h[len(h)-n].Invoke
		}))
	}
	for i := len(h) - 1; i >= 0 && steps < budget; i = min(i, len(h)) - 1 {
		gone := h[i]
		try(slices.DeleteFunc(slices.Clone(h), func(op history.Op) bool { return op.ID == gone.ID || m.needs(&op, &gone) }))
	}
	return h, steps
}

// needs tells whether the answer of an operation may be due to another operation.
func (m Model) needs(op, other *history.Op) bool {
	if m.Depends != nil {
		return m.Depends(op) && other.Verb.Mutates && !m.Depends(other) && !op.Precedes(other)
	}
	return other.Arg != ask.Nil && (op.Old == other.Arg || op.Result == other.Arg)
}
