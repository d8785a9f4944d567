package balancer

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/operations/metrics"
	"nines/nodes/resilience/balance"
	"nines/sim"
)

// Options describe a balancer. Targets must be given.
type Options struct {
	Targets []nodes.ID

	// Serving are the targets that are known to serve when the balancer begins; only
	// checks bring in the others. nil: all are in rotation, and the first check of
	// each decides.
	Serving []nodes.ID

	// Discovery is where it hears which targets exist; nil: all do.
	Discovery *Discovery

	// Once sends a request to one target only, even if that refuses it. Clients need the codec Gateway.
	Once bool

	// Forward describes time-outs and retries; nil: a request that is refused, or a read that
	// is not answered, goes to each other target in turn.
	Forward *Forward

	// Binds sends all requests of a lasting nodes.Conn to the target that its first one has got.
	Binds bool

	// Connected makes each try of a proxy in the caller a nodes.Exchange.
	Connected bool

	// Policy makes what chooses among the targets in rotation, for each
	// incarnation anew; nil is round robin.
	Policy func() balance.Policy

	// Timeout is how long a target may take to answer a request, unless whoever
	// asked hangs up before; 0 is 60 s.
	Timeout time.Duration

	// Check describes the health checks; the zero value makes none.
	Check Check

	// Eject describes what errors do; the zero value ignores them.
	Eject Eject

	// Panic is the share of targets, in per cent, that must be healthy. While fewer
	// are, health is ignored and all targets are in rotation. 0 is no threshold.
	Panic int64

	// Suffix ends the name of its timer for ejections. Balancers on one machine need different ones.
	Suffix string

	// Changed is told when a target is found unhealthy, or healthy again; nil:
	// nobody is. It must not act on the world.
	Changed func(target nodes.ID, healthy bool)

	// Panicked is told when the balancer begins or ceases to ignore health; nil: its machine
	// tells Panicking. It must not act on the world.
	Panicked func(panics bool)
}

// Panicking is what a balancer tells its users.
var Panicking = &nodes.Event{Name: "panic", Doc: "so few machines were healthy that the balancer used all of them"}

const timeoutDefault = time.Minute // nginx's proxy_read_timeout

// Validate returns what is wrong with the options, or nil.
func (o Options) Validate() error {
	switch {
	case len(o.Targets) == 0:
		return fmt.Errorf("a balancer needs at least one target")
	case o.Timeout < 0:
		return fmt.Errorf("a timeout of %v must not be negative", o.Timeout)
	case o.Panic < 0 || o.Panic > 100:
		return fmt.Errorf("a panic threshold of %d %%: from 0 to 100", o.Panic)
	}
	return cmp.Or(o.Check.validate(), o.Eject.validate(), o.Forward.validate())
}

// Balancer is the behaviour of one incarnation of the machine. It implements
// nodes.Protocol.
type Balancer struct {
	options  Options
	env      *nodes.Env
	policy   balance.Policy
	second   balance.Policy // for retries that avoid all tried targets
	forward  Forward
	patience time.Duration // see Patience
	retrying int64         // requests that are past their first try
	retried  sim.Time      // the last retry began, by the monotonic clock
	sweeps   int64         // so far, with Eject.Trial
	pool     *balance.Pool
	targets  []target       // in the order of Options.Targets
	checks   []*nodes.Timer // one for each of them
	listed   int64          // those of them that exist
	listing  int64          // the number of the one that says so
	panicked bool           // it has told so
	spun     bool
	free     *relay
	sample   metrics.Sample // of the requests that it has relayed
}

// target is what the balancer knows of one, besides what the pool does.
type target struct {
	checked   bool  // the result of a check is known
	unhealthy bool  // it has told so
	idle      int64 // connections
	record
	probation
}

// New returns a balancer. It panics on options that Validate refuses.
func New(o Options) *Balancer {
	if err := o.Validate(); err != nil {
		panic("balancer: " + err.Error())
	}
	o.Timeout = cmp.Or(o.Timeout, timeoutDefault)
	o.Check, o.Eject = o.Check.orDefault(), o.Eject.orDefault()
	b := &Balancer{
		options: o, policy: o.newPolicy(), forward: o.forwarding(), targets: make([]target, len(o.Targets)),
		pool: balance.NewPool(len(o.Targets), balance.Health{
			RemoveAfter: o.Check.Fall, ReadmitAfter: o.Check.Rise, Least: (o.Panic*int64(len(o.Targets)) + 99) / 100,
		}),
	}
	if b.second = b.policy; o.Forward != nil {
		b.second = o.newPolicy() // or each retry would bring the failing target's next turn closer
	}
	for i, id := range o.Targets {
		if o.Serving == nil {
			break
		}
		b.targets[i].checked = true
		if !slices.Contains(o.Serving, id) {
			b.targets[i].unhealthy = true
			b.pool.Remove(i)
		}
	}
	b.panicked, b.listed = b.pool.Panics(), int64(len(o.Targets))
	return b
}

func (o *Options) newPolicy() balance.Policy {
	if o.Policy == nil {
		return &balance.RoundRobin{}
	}
	return o.Policy()
}

// Start sets the timers of the health checks and of the ejections.
func (b *Balancer) Start(env *nodes.Env) {
	b.env = env
	if d := b.options.Discovery; d != nil {
		b.discover(d)
	}
	if b.options.Check.Interval > 0 {
		b.startChecks()
	}
	if e := b.options.Eject; e.Errors > 0 {
		env.Every("end of ejections"+b.options.Suffix, e.Interval, b.sweep)
	}
}

// Receive hands a request on. A balancer in front of balancers answers their
// probes: it serves as long as one of its targets does.
func (b *Balancer) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	switch m.(type) {
	case Probe:
		env.Reply(Condition{Serving: b.pool.Healthy() > 0})
		return
	case ProbeThrough:
		b.probeThrough(env.Request())
		return
	case metrics.Scrape:
		env.Reply(b.sample)
		return
	}
	if request := env.Request(); request.Called() {
		b.relay(request)
		return
	}
	draws := env.Draw("balance")
	if i, ok := b.policy.Pick(b.pool, client(from, m), &draws); ok {
		env.Send(b.options.Targets[i], m)
	}
}

// client is whose request it is.
func client(from nodes.ID, m nodes.Message) uint64 {
	if a, ok := m.(Addressed); ok {
		return a.User()
	}
	return uint64(from)
}

// review tells what has become of a target's health, and of the balancer's trust in
// it.
func (b *Balancer) review(i int, why string) {
	t, id := &b.targets[i], b.options.Targets[i]
	if healthy := b.pool.IsHealthy(i) && !t.ejected; healthy == t.unhealthy {
		t.unhealthy = !healthy
		b.env.Log("%s: node %d in rotation: %v", why, id, healthy)
		if b.options.Changed != nil {
			b.options.Changed(id, healthy)
		}
	}
	if panics := b.pool.Panics(); panics != b.panicked {
		b.panicked = panics
		b.env.Log("%d of %d nodes are healthy: all in rotation: %v", b.pool.Healthy(), b.pool.Size(), panics)
		switch {
		case b.options.Panicked != nil:
			b.options.Panicked(panics)
		case panics:
			b.env.Begin(Panicking)
		default:
			b.env.Over(Panicking)
		}
	}
}

var noTarget = ask.Unavailable{Reason: "no machine in rotation"}
