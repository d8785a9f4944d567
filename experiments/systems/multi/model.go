package multi

import (
	"slices"

	"nines/nodes/ask"
	protocol "nines/nodes/replication/multi"
	"nines/workloads/check"
	"nines/workloads/history"
)

// model is one copy that does one operation after another. Its state is the key's value,
// total or sales, or 1 for a key in the set. Reads and writes need no model.
func (o *options) model() *check.Model {
	if o.Data == protocol.LWW {
		return nil
	}
	return &check.Model{
		Part:  func(op *history.Op) uint64 { return op.Key },
		Begin: ask.Nil,
		Depends: func(op *history.Op) bool {
			return !op.Verb.Mutates || soldOut(op)
		},
		Violation: "a single replica could not have given these responses",
		Step: func(state any, op *history.Op) (any, bool) {
			v := state.(ask.Value)
			switch op.Verb {
			case protocol.Put:
				return op.Arg, true
			case protocol.Get:
				return v, slices.Equal(op.List, []ask.Value{v}) || v == ask.Nil && len(op.List) == 0
			case protocol.Increment:
				return v + 1, true
			case protocol.Decrement:
				return v - 1, true
			case protocol.Add:
				return ask.Value(1), true
			case protocol.Remove:
				return ask.Nil, true
			case protocol.Buy:
				return min(v+1, ask.Value(o.Stock)), soldOut(op) == (int64(v) == o.Stock)
			}
			return v, op.Result == v
		},
	}
}

func soldOut(op *history.Op) bool {
	return op.Verb == protocol.Buy && op.Outcome == ask.OK && op.Result == 0
}
