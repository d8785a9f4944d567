package check

import (
	"math"
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"

	"github.com/anishathalye/porcupine"
)

// Two oracles that share no line with what they judge. The first tries every
// order there is, straight from the definition; it is for histories of a
// handful of operations on the keys 0 to 2.

func bruteForce(h history.History) Status { return searchAllOrders(h, endedBefore) }

// precedence says whether an order must have a before b.
type precedence func(a, b *history.Op) bool

func endedBefore(a, b *history.Op) bool { return a.Outcome == ask.OK && a.Return < b.Invoke }

func sentBefore(a, b *history.Op) bool {
	return a.Client == b.Client && a.Outcome == ask.OK && a.Return <= b.Invoke && a.Invoke < b.Invoke
}

func searchAllOrders(h history.History, before precedence) Status {
	h = slices.DeleteFunc(slices.Clone(h), func(op history.Op) bool { return op.Outcome == ask.Fail })
	if someOrderExplains(h, make([]bool, len(h)), lists{}, before) {
		return NoViolation
	}
	return Violated
}

// lists are what the keys hold.
type lists [3][]ask.Value

// after returns what the keys hold after an operation, if it is possible.
func (l lists) after(op *history.Op) (lists, bool) {
	for part := range op.Parts() {
		list, ok := sequential(part, l[part.Key])
		if !ok {
			return l, false
		}
		l[part.Key] = list
	}
	return l, true
}

// someOrderExplains places one operation after another; done marks those that
// have their place.
func someOrderExplains(h history.History, done []bool, held lists, before precedence) bool {
	open := false
	for i := range h {
		open = open || !done[i] && h[i].Outcome == ask.OK
	}
	if !open {
		return true // what is unknown need not have happened
	}
	for i := range h {
		if done[i] || !mayComeNext(h, done, i, before) {
			continue
		}
		if after, ok := held.after(&h[i]); ok {
			done[i] = true
			if someOrderExplains(h, done, after, before) {
				return true
			}
			done[i] = false
		}
	}
	return false
}

func mayComeNext(h history.History, done []bool, i int, before precedence) bool {
	for j := range h {
		if !done[j] && before(&h[j], &h[i]) {
			return false
		}
	}
	return true
}

// sequential is the key as a single client would know it.
func sequential(op *history.Op, list []ask.Value) ([]ask.Value, bool) {
	holds := func(v ask.Value) bool {
		return v == ask.Nil && len(list) == 0 || v != ask.Nil && len(list) == 1 && list[0] == v
	}
	set := func(v ask.Value) []ask.Value {
		if v == ask.Nil {
			return nil
		}
		return []ask.Value{v}
	}
	switch op.Verb {
	case ask.Read:
		same := op.List == nil && holds(op.Result) || op.List != nil && slices.Equal(op.List, list)
		return list, same || op.Outcome == ask.Unknown
	case ask.Write:
		return set(op.Arg), true
	case ask.Delete:
		return nil, true
	case ask.Append:
		return append(slices.Clip(list), op.Arg), true
	}
	switch {
	case op.Mismatch:
		return list, !holds(op.Old)
	case holds(op.Old):
		return set(op.Arg), true
	}
	return list, op.Outcome == ask.Unknown
}

// plainPorcupine is the second: porcupine with the textbook model and none of
// our preparations, for longer histories of registers and compare-and-sets.
func plainPorcupine(h history.History) Status {
	var ops []porcupine.Operation
	for i := range h {
		op := &h[i]
		if op.Outcome == ask.Fail || op.Verb == ask.Read && op.Outcome == ask.Unknown {
			continue
		}
		end := int64(math.MaxInt64)
		if op.Outcome == ask.OK {
			end = int64(op.Return)
		}
		ops = append(ops, porcupine.Operation{Input: op, Call: int64(op.Invoke), Return: end})
	}
	if porcupine.CheckOperations(textbook, ops) {
		return NoViolation
	}
	return Violated
}

var textbook = porcupine.Model{
	Init: func() any { return ask.Nil },
	Step: func(state, input, _ any) (bool, any) {
		held, op := state.(ask.Value), input.(*history.Op)
		switch op.Verb {
		case ask.Read:
			return held == op.Result, held
		case ask.Write:
			return true, op.Arg
		}
		switch {
		case op.Mismatch:
			return held != op.Old, held
		case held == op.Old:
			return true, op.Arg
		}
		return op.Outcome == ask.Unknown, held
	},
}
