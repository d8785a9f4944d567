package saga

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/internal/replicated"
	"nines/nodes/resilience/retry"
)

// Place begins an order for a key. Another attempt of the same operation gets the answer of the first.
var Place = &ask.Verb{Name: "order", Mutates: true, Noun: "order NEW of KEY", Does: "orders KEY, as NEW"}

// Resumed is what an orchestrator tells its users.
var Resumed = &nodes.Event{Name: "resumed", Unit: "resumed orders", Noun: "resumption", Doc: "the orchestrator found unfinished orders in its log and resumed them"}

// Options describe an orchestrator. The zero value completes each order as soon as it is in the log.
type Options struct {
	Steps   []Step
	Publish []*Call // are made when an order is completed; nobody waits for them

	Outbox bool          // log these with the order, and repeat them until they succeed
	Poll   time.Duration // how often the relay looks at the outbox; 0: it hears of each row at once

	TwoPhase bool // each step has a Commit and an Undo, which aborts
	Volatile bool // keep no log: a crash forgets the orders under way
	Accepts  bool // answer when the order has begun, and not when it has ended

	Backoff retry.Backoff // before a call that must not be given up is made again

	Group   host.Options // the timers of Raft, if there are several machines
	Journal *Journal     // nil keeps none
}

// Step is one thing that an order needs.
type Step struct {
	Do     *Call
	Undo   *Call // nil: what it did stays
	Commit *Call // of two-phase commit

	Persistent bool  // Do is repeated until it is answered
	Attempts   int64 // of Undo, before the orchestrator leaves the step as it is; 0: no limit
}

// Call is how another system is asked for one thing.
type Call struct {
	Dial     func(*nodes.Env) *ask.Caller // once for each incarnation
	Verb     *ask.Verb
	Endpoint *ask.Endpoint
	ByClient bool          // its key is the user, and not the key of the order
	Beside   uint64        // how far its identity is from that of the order; no two calls have the same
	Limit    time.Duration // for all the attempts that its caller makes
}

// New returns one incarnation of a machine. Its group are the Env.Members. It needs a disk.
func New(o *Options) nodes.Protocol {
	return &replicated.Member{Group: o.Group, State: func(m *host.Member) host.Machine { return newOrchestrator(o, m) }}
}

// Port returns the machines of an orchestrator for those who ask it.
func Port(c *nodes.Cluster, machines []nodes.ID) ask.Port { return replicated.Port(c, machines) }

// Memory returns what the protocol of a machine knows: whether it has an order. It returns nil
// unless that machine leads and has read the whole log.
func Memory(p nodes.Protocol) func(order ask.ID) bool {
	m, ok := p.(*replicated.Member)
	if !ok {
		return nil
	}
	o, ok := m.Machine().(*orchestrator)
	if !ok || !o.serving {
		return nil
	}
	return func(id ask.ID) bool { return o.orders[id] != nil }
}
