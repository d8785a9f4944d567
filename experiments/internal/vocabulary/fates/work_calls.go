package fates

import (
	"nines/nodes/ask"
	"nines/sim"
)

// This file records calls for Work, which tracks every operation of a run. The fate of an operation is
// its outcome including asynchronous work, ordered from Done (best) to Lost (worst). Declined means
// refused for a business reason, such as "sold out". A holder is a system, such as a queue, that
// accepts a job and processes it after responding. A detached call is one that its caller does not
// wait for. Each call carries an Origin: the Holder for whose job it is made, and the offset (Beside)
// of its ID from that job's ID.

// workloadHolder is the ask.Origin.Holder of operations that no system has taken over.
const workloadHolder = 1

// job identifies a piece of work by the number of its holder and its ID.
type job struct {
	holder uint32
	id     ask.ID
}

// link is an edge of the call graph, from a workload or system to a system.
type link struct{ from, to string }

// part is a call, with all its attempts, whose outcome is not fully visible in the response to the
// user.
type part struct {
	next   *part
	caller *caller // of the latest attempt
	parent job
	id     ask.ID

	verb     *ask.Verb
	endpoint *ask.Endpoint

	// One attempt of the parent may make the call several times and needs all to succeed, so latest
	// is the worst outcome in the current attempt. One good attempt is enough, so earlier is the best
	// outcome of the previous attempts.
	attempt         ask.ID
	latest, earlier ending

	inFlight    int32  // detached calls under way
	storePaths  uint16 // for an optional call: how many IDs, from id on, belong to its subtree
	optional    bool
	jobAccepted bool // the callee has acknowledged the job
}

// ending is a compact Result. The zero value means that there is no outcome yet.
type ending struct {
	at    sim.Time
	fate  Fate
	known bool
}

// or returns the better of two outcomes.
func (e ending) or(other ending) ending {
	otherIsBetter := other.known && other.fate < e.fate
	if !e.known || otherIsBetter {
		return other
	}
	return e
}

// end records the outcome of one call in the given attempt of the parent.
func (p *part) end(attempt ask.ID, fate Fate, at sim.Time) {
	if attempt != p.attempt {
		p.attempt, p.earlier, p.latest = attempt, p.earlier.or(p.latest), ending{}
	}
	p.latest = ending{at: at, fate: max(p.latest.fate, fate), known: true}
}

// caller observes the calls from one machine to one system. A restarted machine gets a new caller.
type caller struct {
	link
	work          *Work
	policies      ask.Policies
	ofLoad        bool              // the machine is a workload's client, so each call is a new operation
	own           uint32            // the number of its system, if that is a Holder; otherwise 0
	callee        *holder           // nil if the called system has no asynchronous work
	declining     DecliningByResult // may be nil
	crashed       sim.Time          // sim.Never while the machine is up
	fallbackFates map[Request]Fate  // cache for fallbackFate
}

// Calls returns the observer for the calls from one machine to one system.
func (w *Work) Calls(from, to string, ofLoad bool, p ask.Policies) ask.Follower {
	c := &caller{link: link{from, to}, work: w, policies: p, ofLoad: ofLoad, callee: w.holderOf(to), crashed: sim.Never}
	c.declining, _ = w.scenario.System(to).Options.(DecliningByResult)
	if h := w.holderOf(from); h != nil && !ofLoad {
		c.own = h.number
	}
	return c
}

// Began tags a call with the holder for which it is made, and counts a detached call as in flight.
func (c *caller) Began(o *ask.Operation, detached bool) {
	switch {
	case c.ofLoad:
		o.Origin.Holder = workloadHolder
		c.work.begin(o)
	case o.Origin.Holder == 0:
		o.Origin.Holder = c.own
	}
	if !detached {
		return
	}
	if p := c.partOf(o); p != nil {
		if p.caller.crashed != sim.Never {
			p.inFlight = 0
		}
		p.caller, p.inFlight = c, p.inFlight+1
	}
}

// Ended records a call as a part if its outcome is not visible upstream. A failure that the caller
// waits for needs no record: it shows in the caller's own response, or in the fate of its job.
func (c *caller) Ended(o *ask.Operation, a *ask.Answer, detached, fellBack bool) {
	fate := fateOf(a)
	succeeded := fate == Done && !fellBack
	declined := succeeded && c.declining != nil && c.declining.Declines(o.Verb, a.Result)
	if declined {
		fate = Declined
	}
	if c.ofLoad {
		if op := c.work.find(o.ID); op != nil {
			op.fate, op.ended = fate, c.work.now()
		}
	}
	accepted := fate != Failed && !fellBack
	jobAccepted := accepted && c.callee != nil && c.callee.Defers(o.Verb) // Defers: this type of operation leaves a job
	switch {
	case fellBack:
		fate = max(fate, c.fallbackFate(o))
	case detached && fate == Failed:
		fate = Lost
	case fate == Failed:
		return
	case detached, jobAccepted, declined: // this and the empty cases below are recorded unchanged
	case c.own != 0 && fate != Done: // a holder treats any response as a success
	case hasFallback(&c.policies) && c.fallbackFate(o) == Lost: // another attempt may be thrown away
	case o.Origin.Optional && o.Verb.Mutates: // a store may lose it without harm
	default:
		return
	}
	if p := c.partOf(o); p != nil {
		if p.jobAccepted = p.jobAccepted || jobAccepted; detached {
			p.inFlight = max(0, p.inFlight-1)
		}
		p.end(o.ID, fate, c.work.now())
	}
}

// Crashed notes that the machine's detached calls will never be confirmed.
func (c *caller) Crashed() {
	if c.work.world != nil {
		c.crashed = c.work.now()
	}
}

// fateOf returns the fate that a response alone shows.
func fateOf(a *ask.Answer) Fate {
	switch {
	case a.Outcome != ask.OK:
		return Failed
	case a.Declined:
		return Declined
	case a.Degraded || a.Harvest.Share() < ask.HarvestWhole: // Harvest: how much of its data the response has
		return Degraded
	}
	return Done
}

// fallbackFate returns the fate of a call that its fallback handled: Lost if that discards a write. It
// caches the result, which takes a search of the call graph.
func (c *caller) fallbackFate(o *ask.Operation) Fate {
	r := Request{c.to, o.Verb, o.Endpoint}
	fate, known := c.fallbackFates[r]
	if !known {
		if c.fallbackFates == nil {
			c.fallbackFates = make(map[Request]Fate)
		}
		fate = fallbackFate(c.work.scenario, Call{Request: r, Policies: c.policies})
		c.fallbackFates[r] = fate
	}
	return fate
}

// partOf returns the part of which a call is an attempt, creating it if needed. It returns nil for
// a call that belongs to no workload, such as a monitor's probe, and for an operation that is
// final.
func (c *caller) partOf(o *ask.Operation) *part {
	id := o.ID.Operation() // without the attempt number
	parent := job{o.Origin.Holder, id - ask.ID(o.Origin.Beside)}
	op := c.work.find(parent.id)
	tracked := op != nil && !op.final && parent.holder != 0
	if !tracked {
		return nil
	}
	for p := op.parts; p != nil; p = p.next {
		sameOrigin := p.id == id && p.parent == parent && p.optional == o.Origin.Optional
		sameRequest := sameOrigin && p.verb == o.Verb && p.endpoint == o.Endpoint
		sameCall := sameRequest && (p.caller == c || p.caller.link == c.link)
		if sameCall {
			return p
		}
	}
	p := c.work.newPart()
	p.caller, p.parent, p.id = c, parent, id
	p.verb, p.endpoint = o.Verb, o.Endpoint
	p.optional = o.Origin.Optional
	p.next, op.parts = op.parts, p
	if p.optional {
		p.storePaths = uint16(c.storePaths(o.Endpoint))
	}
	op.needsParts = op.needsParts || p.optional || c.callee != nil // prevents their early release
	return p
}

// storePaths returns the number of call paths from the callee's endpoint to stores. Each path has its own
// ID.
func (c *caller) storePaths(e *ask.Endpoint) uint64 {
	if e == nil {
		return c.work.world.EndpointWays(c.to, "")
	}
	return c.work.world.EndpointWays(c.to, e.Name)
}

// newPart returns an empty part. They are allocated in batches, because most calls may need one.
func (w *Work) newPart() *part {
	if w.spareParts == nil {
		batch := make([]part, 64)
		for i := range batch {
			batch[i].next, w.spareParts = w.spareParts, &batch[i]
		}
	}
	p := w.spareParts
	w.spareParts, *p = p.next, part{}
	return p
}

// release makes op final, and moves its parts to the free list.
func (w *Work) release(op *operation) {
	for op.final = true; op.parts != nil; {
		p := op.parts
		op.parts, p.next, w.spareParts = p.next, w.spareParts, p
	}
}
