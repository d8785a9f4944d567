package judge

import (
	"nines/nodes/ask"
	"nines/sim"
)

// ofLoads is the ask.Origin.Holder of operations that no system has taken over.
const ofLoads = 1

// job names work at its holder.
type job struct {
	holder uint32
	id     ask.ID
}

// link is two parts of a scenario of which one calls the other.
type link struct{ from, to string }

// part is a call, with all its attempts, of which the answer to the user does not tell everything.
type part struct {
	next   *part
	caller *caller // of the latest attempt
	parent job
	id     ask.ID

	verb     *ask.Verb
	endpoint *ask.Endpoint

	// One attempt of the parent may make the call several times, and needs them all. Of its
	// attempts, one is enough.
	attempt         ask.ID
	latest, earlier ending

	open     int32  // detached calls under way
	ways     uint16 // of an optional one: how many identities lie behind it
	optional bool
	handed   bool // the callee has confirmed that it holds a job
}

// ending is a Result without its system. The zero value is none.
type ending struct {
	at    sim.Time
	fate  Fate
	known bool
}

func (e ending) or(other ending) ending {
	if !e.known || other.known && other.fate < e.fate {
		return other
	}
	return e
}

func (p *part) end(attempt ask.ID, fate Fate, at sim.Time) {
	if attempt != p.attempt {
		p.attempt, p.earlier, p.latest = attempt, p.earlier.or(p.latest), ending{}
	}
	p.latest = ending{at, max(p.latest.fate, fate), true}
}

// caller hears the calls of one incarnation of a machine to one system.
type caller struct {
	link
	work      *Work
	policies  ask.Policies
	ofLoad    bool
	own       uint32            // the number of its system, if that is a Holder; otherwise 0
	callee    *holder           // nil: the called system is done when it answers
	declining DecliningByResult // may be nil
	crashed   sim.Time
	standIns  map[Request]Fate
}

// Calls returns what hears the calls of one machine.
func (w *Work) Calls(from, to string, ofLoad bool, p ask.Policies) ask.Follower {
	c := &caller{link: link{from, to}, work: w, policies: p, ofLoad: ofLoad, callee: w.holderOf(to), crashed: sim.Never}
	c.declining, _ = w.scenario.System(to).Options.(DecliningByResult)
	if h := w.holderOf(from); h != nil && !ofLoad {
		c.own = h.number
	}
	return c
}

// Began notes whose work a call is.
func (c *caller) Began(o *ask.Operation, detached bool) {
	switch {
	case c.ofLoad:
		o.Origin.Holder = ofLoads
		c.work.begin(o)
	case o.Origin.Holder == 0:
		o.Origin.Holder = c.own
	}
	if !detached {
		return
	}
	if p := c.partOf(o); p != nil {
		if p.caller.crashed != sim.Never {
			p.open = 0
		}
		p.caller, p.open = c, p.open+1
	}
}

// Ended notes what the answer of a call hides from those who wait for it. A failure that
// somebody waits for hides nothing: it shows in that one's answer, or in the fate of a job.
func (c *caller) Ended(o *ask.Operation, a *ask.Answer, detached, fellBack bool) {
	fate := fateOf(a)
	saidNo := fate == Done && !fellBack && c.declining != nil && c.declining.Declines(o.Verb, a.Result)
	if saidNo {
		fate = Declined
	}
	if c.ofLoad {
		if op := c.work.find(o.ID); op != nil {
			op.fate, op.ended = fate, c.work.now()
		}
	}
	handed := fate != Failed && !fellBack && c.callee != nil && c.callee.Defers(o.Verb)
	switch {
	case fellBack:
		fate = max(fate, c.standIn(o))
	case detached && fate == Failed:
		fate = Lost
	case fate == Failed:
		return
	case detached, handed, saidNo:
	case c.own != 0 && fate != Done: // a holder takes any answer for a success
	case hasFallback(&c.policies) && c.standIn(o) == Lost: // another attempt may be thrown away
	case o.Origin.Optional && o.Verb.Mutates: // a store may lose it without harm
	default:
		return
	}
	if p := c.partOf(o); p != nil {
		if p.handed = p.handed || handed; detached {
			p.open = max(0, p.open-1)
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

func fateOf(a *ask.Answer) Fate {
	switch {
	case a.Outcome != ask.OK:
		return Failed
	case a.Declined:
		return Declined
	case a.Degraded || a.Harvest.Share() < ask.HarvestWhole:
		return Degraded
	}
	return Done
}

func (c *caller) standIn(o *ask.Operation) Fate {
	r := Request{c.to, o.Verb, o.Endpoint}
	fate, known := c.standIns[r]
	if !known {
		if c.standIns == nil {
			c.standIns = make(map[Request]Fate)
		}
		fate = standIn(c.work.scenario, Call{Request: r, Policies: c.policies})
		c.standIns[r] = fate
	}
	return fate
}

// partOf returns the part that a call is an attempt of. It is nil for the work of no load, such
// as a monitor's probe, and for work that is final.
func (c *caller) partOf(o *ask.Operation) *part {
	id := o.ID.Operation()
	parent := job{o.Origin.Holder, id - ask.ID(o.Origin.Beside)}
	op := c.work.find(parent.id)
	if op == nil || op.final || parent.holder == 0 {
		return nil
	}
	for p := op.parts; p != nil; p = p.next {
		same := p.id == id && p.parent == parent && p.optional == o.Origin.Optional && p.verb == o.Verb && p.endpoint == o.Endpoint
		if same && (p.caller == c || p.caller.link == c.link) {
			return p
		}
	}
	p := c.work.newPart()
	p.next, p.caller, p.parent, p.id, p.optional = op.parts, c, parent, id, o.Origin.Optional
	p.verb, p.endpoint, op.parts = o.Verb, o.Endpoint, p
	if p.optional {
		p.ways = uint16(c.ways(o.Endpoint))
	}
	op.needsParts = op.needsParts || p.optional || c.callee != nil
	return p
}

// ways returns on how many ways a call leads to stores.
func (c *caller) ways(e *ask.Endpoint) uint64 {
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

// release makes the parts of an operation spare.
func (w *Work) release(op *operation) {
	for op.final = true; op.parts != nil; {
		p := op.parts
		op.parts, p.next, w.spareParts = p.next, w.spareParts, p
	}
}
