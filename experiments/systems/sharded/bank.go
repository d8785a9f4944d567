package sharded

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	"nines/workloads/history"
)

// checkBank refuses to judge a store whose total may change by right.
func checkBank(s *experiments.Scenario, args experiments.Arguments) error {
	name := args["system"]
	asked := s.AskedFor(name)
	switch o := s.System(name).Options.(*options); {
	case !slices.Contains(asked, ask.Transfer):
		return fmt.Errorf("no workload sends transfers to %q: give one asks: {transfer: 95%%, audit: 5%%}", name)
	case slices.Contains(asked, ask.Transact):
		return errOtherTransactions(name)
	case o.keys(s) < usedKeys(s, name):
		return fmt.Errorf("the workloads use keys beyond the %d accounts of %q that an audit reads", o.keys(s), name)
	}
	return nil
}

func errOtherTransactions(store string) error {
	return fmt.Errorf("%q also receives other transactions, which may change the total balance", store)
}

// entry is a write of an account.
type entry struct {
	key   uint64
	value ask.Value
}

// balances say what each account should hold.
type balances struct {
	account
	amounts map[entry]int64       // by which each transfer changes it
	after   map[entry]int64       // its number after a write, once that is known
	spent   map[entry]*history.Op // the transfer that has changed it from what a write left
	beyond  bool                  // money went to a key that no audit reads
}

func bank(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	h := transactions(o, args)
	// checkBank does not know the transactions that a service forwards, but that are meant for another store.
	if slices.ContainsFunc(h, func(op history.Op) bool { return op.Verb == ask.Transact }) {
		return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Undecided,
			Reason: errOtherTransactions(args["system"]).Error(), Obstacle: fates.OwnRemedy}
	}
	b := balances{account: accountOf(o, args), amounts: make(map[entry]int64), after: make(map[entry]int64), spent: make(map[entry]*history.Op)}
	for i := range h {
		for _, s := range h[i].Transaction.Statements {
			if s.Action == ask.Adjust && h[i].Outcome != ask.Fail { // a queue sends a refused transfer again, with the same value
				b.amounts[entry{s.Key, h[i].Arg}] += s.Amount
				b.beyond = b.beyond || s.Key >= uint64(b.Keys)
			}
		}
	}
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds, Missing: true}
	for i := range h {
		if !committed(h[i]) {
			continue
		}
		if wrong := b.audit(&h[i]); wrong.Verdict == experiments.Violated {
			return wrong
		}
		q.Missing = false
	}
	if b.beyond {
		q.Verdict, q.Reason = experiments.Undecided, fmt.Sprintf("transfers used keys beyond the %d that an audit reads: set keys", b.Keys)
	}
	return q
}

// audit judges the reads of one transaction.
func (b *balances) audit(op *history.Op) experiments.Quantity {
	var found, first int64
	for _, s := range op.Transaction.Statements {
		if !s.Action.Reads() || s.Own {
			continue
		}
		found, first = found+s.Number, first+b.First(s.Key)
		if due := b.due(s.Key, s.List); s.Number != due {
			return violated(witness(op, s), "transaction %v found %d in account %d, whose transfers add up to %d: an update was lost", op.ID, s.Number, s.Key, due)
		}
		if from := (entry{s.Key, last(s.List)}); op.Verb == ask.Transfer {
			if other := b.spent[from]; other != nil && other != op {
				return violated(append(witness(other, on(other, s.Key)...), witness(op, on(op, s.Key)...)...),
					"transfers %v and %v both found %d in account %d, and both changed it: one update was lost", other.ID, op.ID, s.Number, s.Key)
			}
			b.spent[from] = op
		}
		if s.Number < min(0, b.First(s.Key)) {
			return violated(witness(op, s), "transaction %v found account %d overdrawn, at %d", op.ID, s.Key, s.Number)
		}
	}
	if op.Verb == ask.Audit && found != first && !b.beyond {
		return violated(witness(op, op.Transaction.Statements...), "audit %v found a total of %d, and there should be %d: it saw only a part of a transfer", op.ID, found, first)
	}
	return experiments.Quantity{}
}

func last(list []ask.Value) ask.Value {
	if len(list) == 0 {
		return ask.Nil
	}
	return list[len(list)-1]
}

// on returns the statements of a transaction on one key.
func on(op *history.Op, key uint64) []ask.Statement {
	return slices.DeleteFunc(slices.Clone(op.Transaction.Statements), func(s ask.Statement) bool { return s.Key != key })
}

// due returns the number that some writes should have left in an account.
func (b *balances) due(key uint64, list []ask.Value) int64 {
	number, n := b.First(key), len(list)
	for ; n > 0; n-- {
		if known, ok := b.after[entry{key, list[n-1]}]; ok {
			number = known
			break
		}
	}
	for _, v := range list[n:] {
		number += b.amounts[entry{key, v}]
		b.after[entry{key, v}] = number
	}
	return number
}

// witnessStatements is how many statements of an audit a witness shows.
const witnessStatements = 10

// witness returns an operation with some of its statements, and of each list only the end.
func witness(whole *history.Op, some ...ask.Statement) history.History {
	some = slices.Clone(some[:min(len(some), witnessStatements)])
	for i := range some {
		some[i].List = some[i].List[max(len(some[i].List)-2, 0):]
	}
	op := *whole
	op.Transaction = &ask.Transaction{Statements: some, Answered: int64(len(some))}
	return history.History{op}
}
