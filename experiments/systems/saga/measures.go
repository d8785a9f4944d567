package saga

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/measures"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/nodes/transactions/ledger"
	protocol "nines/nodes/transactions/saga"
	"nines/sim"
)

func measuresOfSagas() []*experiments.Measure {
	system, timed := []experiments.Arg{measures.System}, []experiments.Arg{measures.System, measures.When}
	spans := []experiments.Arg{measures.System, measures.Percentile, measures.When}
	return []*experiments.Measure{
		{Name: "all-or-nothing", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: allOrNothing, Follow: judge.NewWork,
			Label: "each order of SYSTEM wholly done or wholly undone", Example: "all-or-nothing(orders)",
			Doc: "Whether each order is wholly done or wholly undone at the end of the run. A completed order must hold one unit at each ledger that its steps and messages lead to, and any other order none. " +
				"In any other store, the writes of a completed order must survive, and one that adds, such as an append, must be there once. Those of any other order must be followed by their undo. Optional calls do not count. " +
				"A step that leads to no store is judged by its answers, and a yes counts as done once. The run is undecided if an order or its message is still under way, if a store cannot tell what it has, if work was given up that no store would show, if an undo goes to other stores or keys than its step, or if a step without a store had no clear answer and was undone."},
		{Name: "ends", Args: system, Unit: experiments.Judgement, Whole: true, Progress: true, Evaluate: ends,
			Label: "every order of SYSTEM ends", Example: "ends(orders)",
			Doc: "Whether the orchestrator has finished all orders that it knows, with their messages. It is violated if, with no fault left, it has left an order alone for twice as long as time-outs and backoff allow, or has not finished one in twenty times that. " +
				"Otherwise an unfinished order makes it undecided, and needs a longer measure.drain. A run is not judged if a fault never ends. The command hunt applies this rule to every saga."},
		judge.LostMeasure("orders", "An order that was not declined is lost if it is not in the log at the end of the run. An orchestrator without a log loses only those that it had not finished."),
		{Name: "stuck", Args: timed, Unit: experiments.Count, Evaluate: stuck, Follow: judge.NewWork,
			Clause: "the run left VALUE orders half done in SYSTEM WHEN", Label: "stuck orders in SYSTEM WHEN",
			Title: "stuck orders", Example: "stuck(orders)",
			Doc: "How many orders are half done at the end of the run: unfinished, completed without one of their effects, or not completed with an effect that stays. Give the run a measure.drain in which orders can end. " +
				"An order belongs to the part of the run in which it began."},
		{Name: "stuck-rate", Args: timed, Unit: experiments.Share, Evaluate: stuckRate, Follow: judge.NewWork,
			Clause: "VALUE of the orders in SYSTEM WHEN were left half done", Label: "stuck orders in SYSTEM WHEN",
			Title: "share of stuck orders", Example: "stuck-rate(orders)",
			Doc: "The same as stuck, as a share of the orders."},
		{Name: "completed", Args: timed, Unit: experiments.Share, Evaluate: shareOf(func(o *protocol.Order) bool { return o.Phase == protocol.Completed }),
			Clause: "VALUE of the orders in SYSTEM WHEN were completed", Label: "completed orders in SYSTEM WHEN",
			Title: "completed orders", Example: "completed(orders)",
			Doc: "The share of the orders whose steps all got a yes, whether or not the user still waited. Requests that never reached the orchestrator are no orders."},
		{Name: "declined", Args: timed, Unit: experiments.Share, Evaluate: shareOf(func(o *protocol.Order) bool { return o.Declined }),
			Clause: "VALUE of the orders in SYSTEM WHEN were declined", Label: "declined orders in SYSTEM WHEN",
			Title: "declined orders", Example: "declined(orders)",
			Doc: "The share of the orders of which a step got a no, such as sold out. They count as answered in the yield."},
		{Name: "compensations", Args: timed, Unit: experiments.PerOperation, Evaluate: compensations,
			Clause: "an order in SYSTEM WHEN needed VALUE compensations on average", Label: "compensations per order in SYSTEM WHEN",
			Title: "compensations per order", Example: "compensations(orders)",
			Doc: "How many steps were undone or aborted, on average over all orders. The attempts of one undo count once."},
		{Name: "sojourn", Args: spans, Unit: experiments.Span, Evaluate: judge.Waited(sojourns).Evaluate, Values: judge.Waited(sojourns).Values,
			Clause: "the PERCENTILE time of an order in SYSTEM WHEN was VALUE", Label: "PERCENTILE time of an order in SYSTEM WHEN",
			Title: "PERCENTILE time in the system", Example: "sojourn(orders, p99)",
			Doc: "How long orders took until they were completed or undone: the mean, or a percentile. " + judge.WaitedDoc},
		{Name: "intermediate", Args: spans, Unit: experiments.Span, Evaluate: judge.Waited(intermediates).Evaluate, Values: judge.Waited(intermediates).Values,
			Clause: "the PERCENTILE time for which an order in SYSTEM WHEN was half done was VALUE", Label: "PERCENTILE time half done in SYSTEM WHEN",
			Title: "PERCENTILE time half done", Example: "intermediate(orders, p99)",
			Doc: "How long others could see an order half done: from the yes of its first step until it was completed or undone. Orders without that yes do not count. " + judge.WaitedDoc},
	}
}

func accountOf(o *experiments.Observation, args experiments.Arguments) account {
	return o.Account(args["system"]).(account)
}

func allOrNothing(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a, all := accountOf(o, args), audit(o, args)
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds, Missing: len(all) == 0}
	i := slices.IndexFunc(all, func(f finding) bool { return f.certain })
	if i >= 0 {
		q.Verdict, q.Story = experiments.Violated, shared.Story(o, a.origin(a.Journal.Orders[i].ID))
	} else if i = slices.IndexFunc(all, func(f finding) bool { return f.text != "" }); i >= 0 {
		q.Verdict = experiments.Undecided
		if all[i].hasRemedy {
			q.Obstacle = judge.OwnRemedy
		}
	} else {
		return q
	}
	q.Reason = fmt.Sprintf("order %v %s", a.origin(a.Journal.Orders[i].ID), all[i].text)
	return q
}

func ends(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a, healed := accountOf(o, args), judge.LastHealing(o)
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds, Missing: healed == sim.Never || len(a.Journal.Orders) == 0}
	tried, delivered := a.relayed()
	for _, order := range a.Journal.Orders {
		if q.Missing || !a.unfinished(order) || a.forgotten[order.ID] {
			continue
		}
		text := fmt.Sprintf("at %v, order %v is not finished", o.End, a.origin(order.ID))
		touched, since := order.Events[len(order.Events)-1].At, order.Began
		if order.Ended != sim.Never { // rows wait for each other, so the relays are judged as a whole
			touched, since = max(touched, tried), max(order.Ended, delivered)
		}
		if patience := 2*a.pause + time.Second; o.End.Sub(max(healed, touched)) > patience || o.End.Sub(max(healed, since)) > 10*patience {
			return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated,
				Reason: fmt.Sprintf("no fault was left after %v, but %s", healed, text), Story: shared.Story(o, a.origin(order.ID))}
		}
		q.Verdict, q.Reason = experiments.Undecided, cmp.Or(q.Reason, text)
	}
	return q
}

// relayed returns when a call was last made for an order that had ended, and when one last succeeded.
func (a account) relayed() (tried, delivered sim.Time) {
	for _, order := range a.Journal.Orders {
		for _, e := range order.Events {
			isDecision := a.TwoPhase && e.Call != nil && e.Call.Verb != ledger.Prepare
			if isDecision || slices.Contains(a.Publish, e.Call) {
				if tried = max(tried, e.At); e.Outcome == ask.OK {
					delivered = max(delivered, e.At)
				}
			}
		}
	}
	return tried, delivered
}

// began returns the orders that began in the parts of the run that the arguments speak of.
func began(o *experiments.Observation, args experiments.Arguments) iter.Seq[**protocol.Order] {
	return measures.Began(o, args, accountOf(o, args).Journal.Orders, func(order **protocol.Order) sim.Time { return (*order).Began })
}

func shareOf(such func(*protocol.Order) bool) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		return measures.ShareOf(began(o, args), func(order **protocol.Order) bool { return such(*order) })
	}
}

func stuckRate(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return measures.ShareOf(measures.Began(o, args, audit(o, args), func(f *finding) sim.Time { return f.began }), func(f *finding) bool { return f.stuck })
}

func stuck(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Count, Num: stuckRate(o, args).Num}
}

func compensations(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, steps := experiments.Quantity{Unit: experiments.PerOperation}, accountOf(o, args).Steps
	for order := range began(o, args) {
		q.Den++
		for _, step := range steps {
			if step.Undo != nil && progressOf(*order, step.Undo).last != nil {
				q.Num++
			}
		}
	}
	return q
}

func sojourns(o *experiments.Observation, args experiments.Arguments) (took, ages []time.Duration) {
	return spans(o, args, func(e protocol.Event) bool { return e.What == protocol.Reached })
}

func intermediates(o *experiments.Observation, args experiments.Arguments) (took, ages []time.Duration) {
	steps := accountOf(o, args).Steps
	return spans(o, args, func(e protocol.Event) bool {
		succeeded := e.What == protocol.Answered && e.Outcome == ask.OK && !e.Declined
		return succeeded && len(steps) > 0 && e.Call == steps[0].Do
	})
}

// spans returns the times from the first such event of orders to their ends.
func spans(o *experiments.Observation, args experiments.Arguments, such func(protocol.Event) bool) (took, ages []time.Duration) {
	for order := range began(o, args) {
		if i := slices.IndexFunc((*order).Events, such); i >= 0 && (*order).Ended != sim.Never {
			took = append(took, (*order).Ended.Sub((*order).Events[i].At))
		} else if i >= 0 {
			ages = append(ages, o.End.Sub((*order).Events[i].At))
		}
	}
	return took, ages
}
