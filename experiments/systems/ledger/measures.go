package ledger

import (
	"fmt"
	"iter"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/ledger"
	"nines/sim"
)

func measuresOfLedgers() []*experiments.Measure {
	system, timed := []experiments.Arg{measures.System}, []experiments.Arg{measures.System, measures.When}
	return []*experiments.Measure{
		{Name: "at-most-once", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: atMostOnce,
			Label: "no operation took effect twice at SYSTEM", Example: "at-most-once(pay)",
			Doc: "Checks that no `reserve`, `charge` or `book` operation takes effect twice, however " +
				"often it is retried. A double charge is a violation even if it is refunded later."},
		{Name: "repeated", Args: timed, Unit: experiments.Count, Evaluate: repeated,
			Clause: "VALUE operations took effect more than once at SYSTEM WHEN", Label: "operations done twice at SYSTEM WHEN",
			Title: "operations done twice", Example: "repeated(pay)",
			Doc: "How many operations took effect more than once, such as double charges. Compensations " +
				"are excluded. An operation is counted in the period in which it first took effect."},
		{Name: "repeat-rate", Args: timed, Unit: experiments.Share, Evaluate: repeatRate,
			Clause: "VALUE of the operations that took effect at SYSTEM WHEN did so more than once", Label: "share of operations done twice at SYSTEM WHEN",
			Title: "share of operations done twice", Example: "repeat-rate(pay)",
			Doc: "The share of operations that took effect more than once, among all that took effect. See `repeated`."},
		{Name: "oversold", Args: system, Unit: experiments.Count, Whole: true, Check: hasStock, Evaluate: oversold,
			Clause: "the sales of SYSTEM exceeded its stock by VALUE items", Label: "items that SYSTEM oversold",
			Title: "oversold items", Example: "oversold(stock)",
			Doc: "How many units were sold beyond the available stock, summed over all keys at the end of the run. Each operation that succeeded counts " +
				"as one sale. A sale is excluded if a compensation for its order reached the ledger, unless a saga completed that order anyway."},
		contract.LostMeasure("writes", "An operation that took or gave back a unit (an item, payment or booking) is lost if it is not in the log at the end of the run. The other measures still count it, because money that was charged stays charged."),
		{Name: "held", Args: system, Unit: experiments.Count, Counts: "units", Whole: true, Evaluate: held,
			Clause: "orders held VALUE units at SYSTEM in the end", Label: "units held at SYSTEM",
			Title: "units held", Example: "held(pay)",
			Doc: "How many units all orders hold at the end of the run, for example charges minus refunds. A unit is one item, payment or booking, and an order is one user request."},
		{Name: "excess-undos", Args: system, Unit: experiments.Count, Counts: "units", Whole: true, Evaluate: excessUndos,
			Clause: "compensations at SYSTEM gave back VALUE units that no order had taken", Label: "units that SYSTEM gave back in excess",
			Title: "units given back in excess", Example: "excess-undos(pay)",
			Doc: "How many more units orders got back than they took, at the end of the run. A unit is one item, payment or booking, and an order is one user request. Examples are refunds without a charge, and duplicate refunds."},
	}
}

func booksOf(o *experiments.Observation, args experiments.Arguments) shared.Books {
	return o.Account(args["system"]).(shared.Books)
}

func hasStock(s *experiments.Scenario, args experiments.Arguments) error {
	if s.System(args["system"]).Options.(*options).Stock == nil {
		return fmt.Errorf("ledger %q has unlimited stock, so it cannot oversell: set a limit, as in stock: 100", args["system"])
	}
	return nil
}

// effect is an operation that has taken a unit.
type effect struct {
	first, again *protocol.Entry // again is nil if it did so once
}

// effects returns them in order of time.
func effects(o *experiments.Observation, args experiments.Arguments) []effect {
	return experiments.Once(o, "effects at "+args["system"], func(whole *experiments.Observation) (all []effect) {
		entries, place := booksOf(whole, args).Books.Entries, make(map[ask.ID]int)
		for i := range entries {
			e := &entries[i]
			switch n, known := place[e.ID.Operation()]; {
			case e.Units() <= 0:
			case !known:
				place[e.ID.Operation()], all = len(all), append(all, effect{first: e})
			case all[n].again == nil:
				all[n].again = e
			}
		}
		return all
	})
}

func atMostOnce(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	all := effects(o, args)
	for _, e := range all {
		if e.again != nil {
			order := booksOf(o, args).Order(e.first.ID)
			return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated, Story: shared.Story(o, order),
				Reason: fmt.Sprintf("the %s of order %v took effect at %v, and again at %v", shared.Noun(e.first), order, e.first.At, e.again.At)}
		}
	}
	return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds, Missing: len(all) == 0}
}

func measured(o *experiments.Observation, args experiments.Arguments) iter.Seq[*effect] {
	return measures.Began(o, args, effects(o, args), func(e *effect) sim.Time { return e.first.At })
}

func repeatRate(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return measures.ShareOf(measured(o, args), func(e *effect) bool { return e.again != nil })
}

func repeated(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Count, Num: repeatRate(o, args).Num}
}

// claim is the part of an order that concerns one key.
type claim struct {
	order ask.ID
	key   uint64
}

// oversold goes by the answers, and not by the ledger's own count, which never shows more than its stock.
func oversold(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	b, q := booksOf(o, args), experiments.Quantity{Unit: experiments.Count}
	cancelled, counted, sold := make(map[claim]bool), make(map[ask.ID]bool), make(map[uint64]int64)
	completed := make(map[ask.ID]bool) // an order that was undone and forgotten may begin anew
	for _, p := range o.Scenario.Systems {
		if saga, ok := o.Account(p.Name).(shared.Completing); ok {
			saga.Completed(completed)
		}
	}
	for _, e := range b.Books.Entries {
		if (protocol.Undoes(e.Verb) || e.Verb == protocol.Abort) && !completed[b.Order(e.ID)] {
			cancelled[claim{b.Order(e.ID), e.Key}] = true
		}
	}
	for _, e := range b.Books.Entries {
		if e.Result != protocol.Taken || counted[e.ID.Operation()] || cancelled[claim{b.Order(e.ID), e.Key}] {
			continue
		}
		counted[e.ID.Operation()] = true
		if sold[e.Key]++; sold[e.Key] > *b.Stock {
			q.Num++
		}
	}
	return q
}

func held(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Count}
	for _, e := range booksOf(o, args).Books.Entries {
		q.Num += e.Units()
	}
	return q
}

func excessUndos(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	b, q, units := booksOf(o, args), experiments.Quantity{Unit: experiments.Count}, make(map[claim]int64)
	for _, e := range b.Books.Entries {
		of := claim{b.Order(e.ID), e.Key}
		q.Num += min(units[of], 0)
		units[of] += e.Units()
		q.Num -= min(units[of], 0)
	}
	return q
}
