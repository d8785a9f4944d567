package callgraph

import (
	"slices"

	"nines/experiments/internal/importer/spans"
)

// send adds a publication, and the visits that its message leads to.
func (in *inference) send(v *visit, n *node) {
	if slices.ContainsFunc(n.children, func(c *node) bool { return c.system == n.system && c.sends() }) {
		in.below(v, n)
		return
	}
	topic := in.topicOf(n.Operation)
	for range max(1, n.Batch) {
		v.calls = append(v.calls, callOf(n, in.route(topic, label{}, nil)))
	}
	for _, c := range n.children {
		if c.consumes() || c.system != n.system {
			in.consume(c, topic, v, 0)
		}
	}
}

// consume makes the visits for a consumer's span, and returns their topic. A weight above 0 says
// that the span has no parent.
func (in *inference) consume(n *node, topic *System, producer *visit, weight float64) *System {
	if topic == nil {
		topic = in.linkedTopic(n)
	}
	switch {
	case slices.ContainsFunc(n.children, (*node).consumes):
		for _, c := range n.children {
			if c.consumes() {
				in.consume(c, topic, producer, weight)
			}
		}
	case n.Operation.Step == spans.Receive:
		in.handle(n.children, n, topic, producer, weight)
	default:
		in.handle([]*node{n}, n, topic, producer, weight)
	}
	return topic
}

// handle makes the visit of the spans that work on a message which the span fetch has got.
func (in *inference) handle(work []*node, fetch *node, topic *System, producer *visit, weight float64) *visit {
	if topic == nil {
		topic = in.linkedTopic(fetch)
	}
	// A span that only fetches may have found nothing, or may stand beside one that handles the message.
	idle := len(work) == 0 || work[0].system != fetch.system
	if idle {
		instant := *fetch.Span
		instant.Start = instant.End
		work = []*node{{Span: &instant, system: fetch.system, children: work}}
	}
	v := in.serve(work, producer, label{text: topic.Name, message: true})
	v.partial, v.batch = v.partial || idle, max(1, int64(fetch.Batch), int64(len(fetch.Links)))
	in.subscriptions[subscription{topic, v.route}] = true
	in.route(topic, label{}, nil) // a topic has its one route even without a producer
	if weight > 0 {
		in.arrivals = append(in.arrivals, arrival{visit: v, weight: weight * float64(v.batch), topic: topic})
	}
	return v
}

// linkedTopic prefers the producer's name, because an exchange and its queue have different ones.
func (in *inference) linkedTopic(n *node) *System {
	for _, link := range n.Links {
		if sent := in.sends[link]; sent != nil {
			return in.topicOf(sent)
		}
	}
	return in.topicOf(n.Operation)
}

// batch returns the mean number of messages that a visit handles.
func (e *Endpoint) batch() float64 {
	var messages int64
	for _, v := range e.visits {
		messages += max(1, v.batch)
	}
	return max(1, float64(messages)/float64(max(1, len(e.visits))))
}

// perMessage divides the calls of a batch among its messages, and tells whether there are batches. Every
// message needs a call that is made once for its batch, so that call stays, and a query gets a share of its time.
func (e *Endpoint) perMessage() bool {
	batch := e.batch()
	if batch < 1.05 {
		return false
	}
	var calls []Call
	for i := 0; i < len(e.Calls); {
		c, mean := e.Calls[i], 0.0
		for ; i < len(e.Calls) && e.Calls[i].slot == c.slot; i++ { // a count that varies with the batch
			mean += float64(e.Calls[i].Times) * e.Calls[i].Chance / batch
		}
		calls = append(calls, c.withMean(mean/c.Chance)...)
	}
	e.Calls = calls
	return true
}

// withMean returns calls with a mean count for the requests that make one. Each of these makes at least one.
func (c Call) withMean(count float64) []Call {
	const rounding = 0.02
	c.Times, c.Workers, c.share = max(1, int64(count*(1+rounding))), 0, min(1, count)
	rest := count - float64(c.Times)
	if rest <= rounding*count {
		return []Call{c.repeated(c.Parallel)}
	}
	extra := c
	extra.Times, extra.Chance, extra.Together = 1, rest*c.Chance, c.Parallel
	return []Call{c.repeated(c.Parallel), extra.repeated(false)}
}
