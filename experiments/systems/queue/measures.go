package queue

import (
	"iter"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/measures"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/queue"
	"nines/sim"
)

// measuresOfQueues returns the measures of queues, by what their clients were told and
// what the queue wrote down.
func measuresOfQueues() []*experiments.Measure {
	return []*experiments.Measure{
		lost(),
		{Name: "repeated", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.Count, Counts: "messages", Evaluate: repeated,
			Clause:  "workers may have handled VALUE messages of SYSTEM more than once WHEN",
			Label:   "messages of SYSTEM that may have been handled twice WHEN",
			Title:   "messages that may have been handled twice",
			Example: "repeated(jobs)",
			Doc: "How many messages workers may have handled more than once. " +
				"Either more than one delivery reached a worker, as far as the queue knows, or a publisher got no response and published the message again. " +
				"A message counts in the period in which it was published."},
		{Name: "deliveries", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Evaluate: deliveries,
			Clause:  "a message of SYSTEM was delivered VALUE times on average WHEN",
			Label:   "deliveries per message of SYSTEM WHEN",
			Title:   "deliveries per message",
			Example: "deliveries(jobs)",
			Doc:     "How many times a message was delivered, on average. Messages that are still waiting do not count. Deliveries that the worker refused count only with `count-refusals: true`."},
		{Name: "backlog", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Counts: "messages", Evaluate: backlog,
			Clause:  "on average, SYSTEM held VALUE messages WHEN",
			Label:   "messages in SYSTEM WHEN",
			Title:   "backlog",
			Example: "backlog(jobs)",
			Doc:     "The time-averaged number of messages that are queued or being processed by a worker. Dead letters do not count."},
		{Name: "sojourn", Args: []experiments.Arg{measures.System, measures.Percentile, measures.When}, Unit: experiments.Span, Evaluate: fates.Waited(sojourns).Evaluate, Values: fates.Waited(sojourns).Values,
			Clause:  "the PERCENTILE time of a message in SYSTEM WHEN was VALUE",
			Label:   "PERCENTILE time of a message in SYSTEM WHEN",
			Title:   "PERCENTILE time in the system",
			Example: "sojourn(jobs, p99)",
			Doc: "How long messages were in the queue: the mean, or a percentile. " +
				"The time runs from when the queue acknowledges a message to its publisher until the queue learns that a worker has handled it. " +
				fates.WaitedDoc + " Lost messages and dead letters do not count. A message counts in the period in which it was published."},
		{Name: "reordered", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.Count, Counts: "messages", Evaluate: reordered,
			Clause:  "in SYSTEM, VALUE messages were handled after a newer one with the same key WHEN",
			Label:   "messages of SYSTEM handled out of order WHEN",
			Title:   "messages handled out of order",
			Example: "reordered(jobs)",
			Doc: "How many messages were handled after a newer message with the same key. Messages are ordered by when the queue accepted them. " +
				"A message counts as handled when the queue receives the worker's acknowledgement that deletes it. " +
				"Concurrent jobs are therefore ordered by their acknowledgements, which may differ from the order of their effects. " +
				"A message counts in the period in which it was published."},
		drains(), drainTime(),
	}
}

func accountOf(o *experiments.Observation, args experiments.Arguments) account {
	return o.Account(args["system"]).(account)
}

// published returns the messages that were published in the parts of the run that the
// arguments speak of.
func published(o *experiments.Observation, args experiments.Arguments) iter.Seq[*protocol.Entry] {
	return measures.Began(o, args, accountOf(o, args).Entries, func(e *protocol.Entry) sim.Time { return e.Published })
}

// repeated counts the messages of one publication together: its publisher may have made
// several attempts.
func repeated(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, times := experiments.Quantity{Unit: experiments.Count}, make(map[ask.Value]int64)
	for e := range published(o, args) {
		before := times[e.Message.Operation()]
		after := before + e.Deliveries
		times[e.Message.Operation()] = after
		if before <= 1 && after > 1 {
			q.Num++
		}
	}
	return q
}

func reordered(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	overtaken := experiments.Once(o, "overtaken in "+args["system"], func(whole *experiments.Observation) map[ask.Value]bool {
		return accountOf(whole, args).overtaken()
	})
	q := experiments.Quantity{Unit: experiments.Count}
	for e := range published(o, args) {
		if overtaken[e.Message] {
			q.Num++
		}
	}
	return q
}

// overtaken returns the messages that were handled after a younger one with the same key.
func (a account) overtaken() map[ask.Value]bool {
	late, first := make(map[ask.Value]bool), make(map[uint64]sim.Time)
	for i := range slices.Backward(a.Entries) {
		e := &a.Entries[i]
		switch younger, found := first[e.Key]; {
		case e.Handled == sim.Never:
		case found && younger < e.Handled:
			late[e.Message] = true
		default:
			first[e.Key] = e.Handled
		}
	}
	return late
}

func deliveries(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	for e := range published(o, args) {
		if e.Left != sim.Never {
			q.Num += e.Deliveries + e.Refusals
			q.Den++
		}
	}
	return q
}

// backlog adds up in microseconds, so that a long run does not overflow.
func backlog(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	for _, w := range o.Measured(args) {
		q.Den += w.To.Sub(w.From).Microseconds()
		entries := accountOf(o, args).Entries
		for i := 0; i < len(entries) && entries[i].Published < w.To; i++ {
			if e := &entries[i]; e.Left > w.From {
				q.Num += max(0, min(e.Left, w.To).Sub(max(e.Published, w.From))).Microseconds()
			}
		}
	}
	return q
}

func sojourns(o *experiments.Observation, args experiments.Arguments) (took, ages []time.Duration) {
	a := accountOf(o, args)
	for e := range published(o, args) {
		if e.Handled != sim.Never {
			took = append(took, e.Handled.Sub(e.Published))
		} else if e.Left == sim.Never && (a.pushes || a.Polled) {
			ages = append(ages, o.End.Sub(e.Published))
		}
	}
	return took, ages
}
