package callgraph

import (
	"slices"

	"nines/experiments/internal/importer/spans"
)

// This file handles producer and consumer spans. A node is a span in its trace tree. A visit is one traced request or
// message that a service handled. An arrival is a visit without a traced caller, which counts as external load. A
// route is an operation of a system.

// addPublish records the producer span n as one call from v to the topic per message, and creates the consumers'
// visits. Of nested producer spans, only the innermost counts.
func (in *inference) addPublish(v *visit, n *node) {
	if slices.ContainsFunc(n.children, func(c *node) bool { return c.system == n.system && c.sendsMessage() }) {
		in.addChildren(v, n)
		return
	}
	topic := in.topicOf(n.Operation)
	for range max(1, n.Batch) {
		v.calls = append(v.calls, callOf(n, in.route(topic, label{}, nil)))
	}
	for _, c := range n.children {
		if c.consumesMessage() || c.system != n.system {
			in.addConsumerVisits(c, topic, v, notAnArrival)
		}
	}
}

// notAnArrival is the weight of a message whose producer is in the same trace, so that it adds no external load.
const notAnArrival = 0

// addConsumerVisits creates the visits for the consumer span n, and returns their topic. If topic is nil, it is
// inferred from the span. weight is the sampling weight of the trace if the span has no parent, and otherwise 0.
func (in *inference) addConsumerVisits(n *node, topic *System, producer *visit, weight float64) *System {
	if topic == nil {
		topic = in.linkedTopic(n)
	}
	switch {
	case slices.ContainsFunc(n.children, (*node).consumesMessage):
		for _, c := range n.children {
			if c.consumesMessage() {
				in.addConsumerVisits(c, topic, producer, weight)
			}
		}
	case n.Operation.Step == spans.Receive:
		in.addMessageVisit(n.children, n, topic, producer, weight)
	default:
		in.addMessageVisit([]*node{n}, n, topic, producer, weight)
	}
	return topic
}

// addMessageVisit creates the visit for a message or batch. fetch is the span that received it, and work has the
// spans that processed it. topic and weight are as in addConsumerVisits.
func (in *inference) addMessageVisit(work []*node, fetch *node, topic *System, producer *visit, weight float64) *visit {
	if topic == nil {
		topic = in.linkedTopic(fetch)
	}
	// A receive span without work may be an empty poll, or a sibling may process the message. Its duration is
	// only waiting, so the visit takes no time and is marked as incomplete.
	idle := len(work) == 0 || work[0].system != fetch.system
	if idle {
		instant := *fetch.Span
		instant.Start = instant.End
		work = []*node{{Span: &instant, system: fetch.system, children: work}}
	}
	v := in.addVisit(work, producer, label{text: topic.Name, isTopic: true})
	v.isIncomplete, v.batchSize = v.isIncomplete || idle, max(1, int64(fetch.Batch), int64(len(fetch.Links)))
	in.subscriptions[subscription{topic, v.route}] = true
	in.route(topic, label{}, nil) // a topic has its one route even without a producer
	if weight > 0 {
		in.arrivals = append(in.arrivals, arrival{visit: v, weight: weight * float64(v.batchSize), topic: topic})
	}
	return v
}

// linkedTopic returns the topic of a consumer span. It prefers the name in a linked producer span, because the two
// sides can use different names, such as a RabbitMQ exchange and its queue.
func (in *inference) linkedTopic(n *node) *System {
	for _, link := range n.Links {
		if sent := in.linkedSends[link]; sent != nil {
			return in.topicOf(sent)
		}
	}
	return in.topicOf(n.Operation)
}

// batch returns the mean number of messages that a visit handles.
func (e *Endpoint) batch() float64 {
	var messages int64
	for _, v := range e.visits {
		messages += max(1, v.batchSize)
	}
	return max(1, float64(messages)/float64(max(1, len(e.visits))))
}

// batchMin is the mean batch size below which batching is ignored. It is a heuristic.
const batchMin = 1.05

// divideAmongMessages converts the calls of a batch consumer to calls per message, and reports whether e handles
// batches. A call made once per batch is kept for every message, because every message depends on it. If that call is
// a query, its time is divided among the messages.
func (e *Endpoint) divideAmongMessages() bool {
	batch := e.batch()
	if batch < batchMin {
		return false
	}
	var calls []Call
	for i := 0; i < len(e.Calls); {
		c, mean := e.Calls[i], 0.0
		for ; i < len(e.Calls) && e.Calls[i].site == c.site; i++ { // one call site, whose count varies with the batch
			mean += float64(e.Calls[i].Times) * e.Calls[i].Chance / batch
		}
		calls = append(calls, c.withMean(mean/c.Chance)...)
	}
	e.Calls = calls
	return true
}

// withMean returns calls that repeat c count times on average, and at least once. For example, 2.5 gives a call
// made twice and an extra call with half the probability.
func (c Call) withMean(count float64) []Call {
	const rounding = 0.02 // the relative error accepted to avoid an extra call
	c.Times, c.Workers, c.sharePerMessage = max(1, int64(count*(1+rounding))), 0, min(1, count)
	rest := count - float64(c.Times)
	if rest <= rounding*count {
		return []Call{c.withParallel(c.Parallel)}
	}
	extra := c
	extra.Times, extra.Chance, extra.Together = 1, rest*c.Chance, c.Parallel
	return []Call{c.withParallel(c.Parallel), extra.withParallel(false)}
}
