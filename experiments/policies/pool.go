package policies

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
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
		{Name: "size", Label: "pool size", Value: param.Int(&o.Size, 1, 10_000), Default: "10", Doc: "the most connections in the pool. They are opened on demand"},
		{Name: "streams", Label: "streams per connection", Value: param.Int(&o.Streams, 1, slotsMax), Default: "1",
			Doc: "the most concurrent requests on one connection; with 1, as in SQL or HTTP/1.1, the most recently used " +
				"connection is reused first; with more, as in gRPC, the connections are used round-robin"},
		{Name: "eager", Label: "eager connecting", Value: param.Bool(&o.Eager), Idle: param.Unless(func() bool { return o.Size > 1 && o.Streams <= 1 }, "`size` is 1, or `streams` is above 1, so all connections are used anyway"),
			Doc: "true: each request opens another connection until the pool is full, like HikariCP's default fixed-size pool; default: false"},
		{Name: "order", Label: "pool queue order", Value: param.Choice(&o.Order, "fifo lifo random", ask.OldestFirst, ask.NewestFirst, ask.Random), Default: "fifo",
			Doc: "which waiting request gets a free connection: the oldest (`fifo`), the newest (`lifo`), or a random one, as in Go's database/sql"},
		{Name: "wait", Label: "pool wait limit", Value: param.Duration(&o.Wait, 1, param.Day), Doc: "how long an attempt may wait for a connection; default: until its timeout"},
		{Name: "connect", Label: "connection setup time", Value: param.Duration(&o.Connect, 0, param.Day), Doc: "time that a new connection takes for its handshakes; default: 0s"},
		{Name: "idle", Label: "connection idle timeout", Value: param.Duration(&o.Idle, time.Millisecond, param.Day), Idle: lasts, Doc: "a connection closes when it has not been used for this long; default: never"},
		{Name: "max-idle", Label: "idle connection limit", Value: param.Maybe(&p.maxIdle, func(into *int64) param.Value { return param.Int(into, 0, 10_000) }),
			Doc: "the most idle connections that stay open; Go's database/sql keeps 2; default: all"},
		{Name: "max-age", Label: "connection lifetime", Value: param.Duration(&o.MaxAge, time.Millisecond, param.Day),
			Doc: "the maximum age of a connection, like SetConnMaxLifetime or HikariCP's maxLifetime. An older " +
				"connection finishes its requests and closes. Its replacement resolves the DNS name and is " +
				"load-balanced again. The first connections of a run have random ages; default: no limit"},
		{Name: "max-silence", Label: "connection silence limit", Value: param.Duration(&o.MaxSilence, time.Millisecond, param.Day), Default: "15m",
			Idle: param.Unless(func() bool { return o.Streams > 1 }, "streams is 1, so the first timeout closes a connection"),
			Doc: "a connection with several streams closes when its requests have had no response for this long, as with " +
				"gRPC's keepalive. The value 15m stands for TCP's own retransmission limit, which `tcp.user-timeout` " +
				"changes. That limit is never reached if the called process is only paused"},
		{Name: "reject-read-only", Label: "read-only rejection", Value: param.Bool(&o.RejectReadOnly),
			Idle: param.Unless(func() bool { return !p.followsLeader }, "no connection stays open to a former primary"),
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
		p.followsLeader = !traits.Of(system.Options).BindsConnections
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
	return fmt.Errorf("system %q is of kind %s, whose connections are not simulated: use `bulkhead` to limit the calls to it", callee, p.Kind.Kind)
}

// Pools are those of one machine, by the system that they are for.
type Pools map[string]*ask.PoolOptions

// Add notes the pool that a call names, if any. It refuses a second one that differs.
func (all Pools) Add(system string, o *ask.PoolOptions) error {
	if known := all[system]; o != nil && known != nil && *known != *o {
		return fmt.Errorf("all calls from a machine to %q share one pool, which already has different settings: set `pool` only once", system)
	}
	all[system] = cmp.Or(all[system], o)
	return nil
}

// query is the time of an operation at a store.
type query struct{ ask.Query }

func (q *query) Params() []param.Param {
	return []param.Param{
		{Name: "time", Value: param.Times(&q.Time), Needed: true, Doc: "how long the query takes. The fault `slow` makes it longer"},
		{Name: "cancel", Label: "query cancellation", Value: param.Bool(&q.Cancel), Default: "false",
			Doc: "true: the query is cancelled, with no effect, when its caller stops waiting; false: the store finishes the query, and its connection stays in use until then"},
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
			return "query", fmt.Errorf("system %q is of kind %s, which is not a store: set a service time on it or on its endpoint instead", callee, p.Kind.Kind)
		}
		p.Options.Places().NoteQuery()
		if backup := s.System(c.backup); backup != nil {
			backup.Options.Places().NoteQuery()
		}
		return "query", connectable(s, callee)
	}
	return "", nil
}
