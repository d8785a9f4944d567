package saga

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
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
		{Name: "all-or-nothing", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: allOrNothing, Follow: fates.NewWork,
			Label: "each order of SYSTEM wholly done or wholly undone", Example: "all-or-nothing(orders)",
			Doc: "Checks that every order of a saga is either fully applied or fully undone at the end of the run. Optional calls are ignored.\n\n" +
				"A completed order must hold exactly one unit (an item, payment or booking) at each ledger (a system that tracks such units) that its steps and messages reach. Any other order must hold none. " +
				"In other stores, the writes of a completed order must survive, and a non-idempotent write, such as an append, " +
				"must be applied exactly once. The writes of any other order must be followed by their compensation. " +
				"A step that reaches no store is evaluated from its responses: success counts as applied once.\n\n" +
				"The result is undecided if an order or its message is still in progress, if a store cannot tell which writes it holds, or " +
				"if work was abandoned whose effect no store would record. It is also undecided if a compensation goes to different stores " +
				"or keys than its step, or if a step without a store was compensated after an unknown outcome."},
		{Name: "ends", Args: system, Unit: experiments.Judgement, Whole: true, Progress: true, Evaluate: ends,
			Label: "every order of SYSTEM ends", Example: "ends(orders)",
			Doc: "Checks that the saga's orchestrator finishes every order that it knows of, including publishing " +
				"its messages. It is violated if, after all faults have ended, an order is not worked on for twice as long as " +
				"timeouts and backoff allow, or stays unfinished for twenty times that long. " +
				"Any other unfinished order makes the result undecided: raise `measure.drain`, the time simulated after the last request. A run in which " +
				"a fault never ends is not evaluated. `nines hunt` applies this check to every saga."},
		contract.LostMeasure("orders", "An order is lost if it was not declined and is missing from the orchestrator's log at "+
			"the end of the run. An orchestrator without a log (`durable: false`) loses only its unfinished orders."),
		{Name: "stuck", Args: timed, Unit: experiments.Count, Evaluate: stuck, Follow: fates.NewWork,
			Clause: "the run left VALUE orders half done in SYSTEM WHEN", Label: "stuck orders in SYSTEM WHEN",
			Title: "stuck orders", Example: "stuck(orders)",
			Doc: "How many orders are left partially applied at the end of the run. Such an order is unfinished, or completed with an " +
				"effect missing, or failed with an effect that was not undone. Set `measure.drain`, the time simulated after the last request, to give orders time to finish. " +
				"An order is counted in the period in which it began."},
		{Name: "stuck-rate", Args: timed, Unit: experiments.Share, Evaluate: stuckRate, Follow: fates.NewWork,
			Clause: "VALUE of the orders in SYSTEM WHEN were left half done", Label: "stuck orders in SYSTEM WHEN",
			Title: "share of stuck orders", Example: "stuck-rate(orders)",
			Doc: "The share of orders that are left partially applied at the end of the run. See `stuck`."},
		{Name: "completed", Args: timed, Unit: experiments.Share, Evaluate: shareOf(func(o *protocol.Order) bool { return o.Phase == protocol.Completed }),
			Clause: "VALUE of the orders in SYSTEM WHEN were completed", Label: "completed orders in SYSTEM WHEN",
			Title: "completed orders", Example: "completed(orders)",
			Doc: "The share of orders in which every step succeeded, whether or not the user was still " +
				"waiting. Requests that never reached the orchestrator are not counted as orders."},
		{Name: "declined", Args: timed, Unit: experiments.Share, Evaluate: shareOf(func(o *protocol.Order) bool { return o.Declined }),
			Clause: "VALUE of the orders in SYSTEM WHEN were declined", Label: "declined orders in SYSTEM WHEN",
			Title: "declined orders", Example: "declined(orders)",
			Doc: "The share of orders in which a step was declined, for example because an item was sold out. Availability (`yield`) counts these orders as successful responses."},
		{Name: "compensations", Args: timed, Unit: experiments.PerOperation, Evaluate: compensations,
			Clause: "an order in SYSTEM WHEN needed VALUE compensations on average", Label: "compensations per order in SYSTEM WHEN",
			Title: "compensations per order", Example: "compensations(orders)",
			Doc: "The mean number of steps per order that were compensated, or aborted in two-phase commit. Retries of the same compensation count once."},
		{Name: "sojourn", Args: spans, Unit: experiments.Span, Evaluate: fates.Waited(sojourns).Evaluate, Values: fates.Waited(sojourns).Values,
			Clause: "the PERCENTILE time of an order in SYSTEM WHEN was VALUE", Label: "PERCENTILE time of an order in SYSTEM WHEN",
			Title: "PERCENTILE time in the system", Example: "sojourn(orders, p99)",
			Doc: "How long orders took until they were completed or undone: the mean, or a percentile. " + fates.WaitedDoc},
		{Name: "intermediate", Args: spans, Unit: experiments.Span, Evaluate: fates.Waited(intermediates).Evaluate, Values: fates.Waited(intermediates).Values,
			Clause: "the PERCENTILE time for which an order in SYSTEM WHEN was half done was VALUE", Label: "PERCENTILE time half done in SYSTEM WHEN",
			Title: "PERCENTILE time half done", Example: "intermediate(orders, p99)",
			Doc: "How long an order's partial effects were visible to others: from the success of its first step " +
				"until the order was completed or undone. Orders whose first step did not succeed are excluded. " + fates.WaitedDoc},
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
			q.Obstacle = fates.OwnRemedy
		}
	} else {
		return q
	}
	q.Reason = fmt.Sprintf("order %v %s", a.origin(a.Journal.Orders[i].ID), all[i].text)
	return q
}

func ends(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a, healed := accountOf(o, args), contract.LastHealing(o)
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
