package policies

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes/ask"
)

// Pool is the keys of a pool of connections.
type Pool struct {
	options ask.PoolOptions
	maxIdle *int64

	followsLeader bool // or its system has none; see Check
}

// silenceDefault is about as long as Linux retransmits.
const silenceDefault = 15 * time.Minute

// Params returns the keys.
func (p *Pool) Params() []param.Param {
	o := &p.options
	lasts := param.Unless(func() bool { return p.maxIdle == nil || *p.maxIdle > 0 }, "max-idle is 0")
	return []param.Param{
		{Name: "size", Value: param.Int(&o.Size, 1, 10_000), Default: "10", Doc: "connections at most. They open when they are needed"},
		{Name: "streams", Value: param.Int(&o.Streams, 1, slotsMax), Default: "1",
			Doc: "requests that a connection carries at the same time; 1: as with SQL or HTTP/1.1, and the one that was used last is used next; more: as with gRPC, and all connections take turns"},
		{Name: "eager", Value: param.Bool(&o.Eager), Idle: param.Unless(func() bool { return o.Size > 1 && o.Streams <= 1 }, "size is 1, or connections with streams take turns anyway"),
			Doc: "true: each request opens a further connection until all are open, so that the pool is full, as that of HikariCP is by default; default: false"},
		{Name: "order", Value: param.Choice(&o.Order, "fifo lifo random", ask.OldestFirst, ask.NewestFirst, ask.Random), Default: "fifo",
			Doc: "who gets a free connection: the one who has waited longest, the newest, or anyone, as in Go's database/sql"},
		{Name: "wait", Value: param.Duration(&o.Wait, 1, param.Day), Doc: "how long an attempt may wait for a connection; default: until its time-out"},
		{Name: "connect", Value: param.Duration(&o.Connect, 0, param.Day), Doc: "time that a new connection takes for its handshakes; default: 0s"},
		{Name: "idle", Value: param.Duration(&o.Idle, time.Millisecond, param.Day), Idle: lasts, Doc: "a connection closes when it has not been used for this long; default: never"},
		{Name: "max-idle", Value: param.Maybe(&p.maxIdle, func(into *int64) param.Value { return param.Int(into, 0, 10_000) }),
			Doc: "unused connections that stay open; database/sql keeps 2; default: all"},
		{Name: "max-age", Value: param.Duration(&o.MaxAge, time.Millisecond, param.Day),
			Doc: "the connection lifetime, as SetConnMaxLifetime or HikariCP's maxLifetime: an older connection finishes its requests and closes, so that its successor is balanced anew, and looks its name up again. The first connections of a run have random ages; default: no limit"},
		{Name: "max-silence", Value: param.Duration(&o.MaxSilence, time.Millisecond, param.Day), Default: "15m",
			Idle: param.Unless(func() bool { return o.Streams > 1 }, "streams is 1, so the first time-out closes a connection"),
			Doc:  "a connection with several streams closes when its requests have had no answer for this long, as with gRPC's keepalive. 15m stands for the limit of TCP, which tcp.user-timeout changes, and which a paused process never meets"},
		{Name: "reject-read-only", Value: param.Bool(&o.RejectReadOnly),
			Idle: param.Unless(func() bool { return !p.followsLeader }, "no connection stays with a former primary"),
			Doc:  "true: a connection closes when a former primary refuses a request on it, as with rejectReadOnly of Go's MySQL driver. That request fails unless it is retried; default: false"},
	}
}

// Settings returns what a pool takes; nil for nil.
func (p *Pool) Settings() *ask.PoolOptions {
	if p == nil {
		return nil
	}
	o := p.options
	if p.maxIdle != nil {
		o.MaxIdle = cmp.Or(*p.maxIdle, -1)
	}
	o.NoPings = o.MaxSilence == silenceDefault
	return &o
}

// Check is CheckPool, and notes which keys of the pool have no effect on that system.
func (p *Pool) Check(s *experiments.Scenario, callee string) error {
	if system := s.System(callee); system != nil {
		led, ok := system.Options.(interface{ BindsConnections() bool })
		p.followsLeader = !ok || !led.BindsConnections()
	}
	return CheckPool(s, callee)
}

// CheckPool returns why the calls to a system cannot have a pool. Otherwise it tells that system.
func CheckPool(s *experiments.Scenario, callee string) error {
	if p := s.System(callee); p != nil {
		if balanced, ok := p.Options.(interface{ NotePool() }); ok {
			balanced.NotePool()
		}
	}
	return connectable(s, callee)
}

// hasPool tells whether any system has one for a callee. That is known when all are checked.
func hasPool(s *experiments.Scenario, callee string) bool {
	return slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool {
		pooling, ok := p.Options.(experiments.Pooling)
		return ok && pooling.Pool(callee) != nil
	})
}

func connectable(s *experiments.Scenario, callee string) error {
	p := s.System(callee)
	if p == nil || slices.ContainsFunc(p.Options.Params(), func(key param.Param) bool { return key.Name == "connections" && key.Yields }) {
		return nil
	}
	return fmt.Errorf("%s is of kind %s, whose connections are not simulated: a bulkhead limits the calls to it", callee, p.Kind.Kind)
}

// Pools are those of one machine, by the system that they are for.
type Pools map[string]*ask.PoolOptions

// Add notes the pool that a call names, if any. It refuses a second one that differs.
func (all Pools) Add(system string, o *ask.PoolOptions) error {
	if known := all[system]; o != nil && known != nil && *known != *o {
		return fmt.Errorf("all calls of a machine to %s share one pool, and it has other settings already: write it only once", system)
	}
	all[system] = cmp.Or(all[system], o)
	return nil
}

// query is the time of an operation at a store.
type query struct{ ask.Query }

func (q *query) Params() []param.Param {
	return []param.Param{
		{Name: "time", Value: param.Times(&q.Time), Needed: true, Doc: "how long it takes. The fault slow makes it longer"},
		{Name: "cancel", Value: param.Bool(&q.Cancel), Default: "false",
			Doc: "true: it ends without any effect when its caller stops waiting; false: the store finishes it, and counts its connection until then"},
	}
}

func (c *Policies) checkConnections(s *experiments.Scenario, callee string) (key string, err error) {
	if c.tcp != nil {
		c.tcp.note(cmp.Or(c.timeout, c.total, c.deadline), func() bool { return c.pool != nil || hasPool(s, callee) })
	}
	if c.pool != nil {
		if err := c.pool.Check(s, callee); err != nil {
			return "pool", err
		}
	}
	if p := s.System(callee); c.query != nil && p != nil {
		if _, serves := p.Options.(experiments.Serving); serves {
			return "query", fmt.Errorf("%s is a %s and no store: give it, or its endpoint, a service time", callee, p.Kind.Kind)
		}
		p.Options.Places().NoteQuery()
		if backup := s.System(c.backup); backup != nil {
			backup.Options.Places().NoteQuery()
		}
		return "query", connectable(s, callee)
	}
	return "", nil
}
