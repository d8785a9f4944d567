package multi

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// The messages between a primary and a client of Siblings.
type (
	request struct {
		ask.Request
		context State
	}
	response struct {
		ask.Answer
		context State
	}
)

// Fold folds the request into the digest of a run.
func (r request) Fold(d *sim.Digest) {
	r.Request.Fold(d)
	d.Word(r.context.Hash())
}

// Fold folds the response into the digest of a run.
func (r response) Fold(d *sim.Digest) {
	r.Answer.Fold(d)
	d.Word(r.context.Hash())
}

// Codec returns a codec for one group of clients. For Siblings it remembers the context
// of each client's last answer about a key, and sends it with the next put.
func (d Data) Codec() ask.Codec {
	if d == Siblings {
		return contexts{}
	}
	return ask.Plain{}
}

type contexts map[[2]uint64]State // by client and key

// Request returns the message that asks for an operation.
func (c contexts) Request(o *ask.Operation, wait time.Duration) nodes.Message {
	r := request{Request: ask.Request{Operation: *o, Remaining: wait}}
	if o.Verb == Put {
		r.context = c[[2]uint64{o.Client, o.Key}]
	}
	return r
}

// Answer reads an answer and keeps its context.
func (c contexts) Answer(o *ask.Operation, m nodes.Message) ask.Answer {
	r, ok := m.(response)
	if !ok {
		return ask.Plain{}.Answer(o, m)
	}
	c[[2]uint64{o.Client, o.Key}] = r.context
	return r.Answer
}
