package ask

import (
	"cmp"
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
	"nines/sim/deque"
)

// PoolOptions describe the connections that one machine keeps to a system. The zero value is
// one connection, which lasts for ever and carries one request at a time.
type PoolOptions struct {
	Size    int64 // connections at most; 0 is 1
	Streams int64 // requests that each carries at a time; 0 is 1. With more, they take turns
	Order   Order

	Wait    time.Duration // after which an attempt without a connection fails; 0: when its time is over
	Connect time.Duration // that a new connection needs before its first request
	Idle    time.Duration // after which an unused connection closes; 0: never
	MaxIdle int64         // unused connections that stay open; 0: all, and negative: none
	MaxAge  time.Duration // after which a connection takes no further request; 0: never

	// MaxSilence is for how long a connection with several Streams may leave all requests
	// unanswered. Any other closes with its first time-out.
	MaxSilence time.Duration

	// Aged gives the first Size connections a random part of MaxAge, as in a pool that has run for long.
	Aged bool

	// Eager opens a further connection for each request until there are Size, even if one is free.
	Eager bool

	// NoPings leaves MaxSilence to TCP: it counts only while the other machine acknowledges nothing, and
	// the UserTimeout of a call takes its place.
	NoPings bool

	// RejectReadOnly closes a connection that keeps an address when a Led system refuses a request on it.
	RejectReadOnly bool
}

// Order says which of those who wait gets a free connection.
type Order uint8

// The orders of a pool. Go's database/sql has Random.
const (
	OldestFirst Order = iota
	NewestFirst
	Random
)

// PoolObserver hears what a pool does. It must not act on the world.
type PoolObserver interface {
	// Used is told when an attempt takes a connection, with 1, or gives it back, with -1.
	Used(by int64)
	// Waited is told once of each attempt, when it has a connection or has given up. since is in true time.
	Waited(since sim.Time)
	// Now returns the true time.
	Now() sim.Time
}

// Pool is the connections of one incarnation of a machine to one system. Its callers may share it.
// An attempt holds a connection from before its first request to its end.
type Pool struct {
	PoolOptions
	env      *nodes.Env
	observer PoolObserver
	all      []*pooled // that count towards Size
	free     []*pooled // those of them with room for a request, in the order in which they got it
	waiting  deque.Deque[*lease]
	pinned   *pinned // of one of its callers; nil: no connection keeps an address
	opened   int64
	writes   bool // it has been asked to carry one
	serving  bool // what comes free meanwhile is seen to by the loop
}

// pooled is a connection of a pool. Where the client chooses a machine for each request, as for
// the keys of a cache, it stands for one to each machine that it was used for.
type pooled struct {
	links     []*nodes.Conn
	streams   int64
	ready     sim.Time // it can carry requests from then on
	silent    sim.Time // no answer has come since a request was sent then; sim.Never: one has
	answered  bool     // since it was last connected
	expired   bool     // it takes no further request
	age, idle nodes.Alarm
	expires   sim.Time // age rings

	silenceMax time.Duration // the limit for silent
	address    address
	readOnly   bool // the machine at that address does not lead
}

// NewPool returns a pool without connections. The observer may be nil.
func NewPool(env *nodes.Env, o PoolOptions, observer PoolObserver) *Pool {
	o.Size, o.Streams = max(o.Size, 1), max(o.Streams, 1)
	return &Pool{PoolOptions: o, env: env, observer: observer}
}

// take returns a connection with room for a request, or nil. Like database/sql it takes the one
// that was used last, so that the others can grow idle.
func (p *Pool) take() *pooled {
	for {
		var c *pooled
		switch last := len(p.free) - 1; {
		case int64(len(p.all)) < p.Size && (last < 0 || p.Streams > 1 || p.Eager):
			c = p.open()
		case last < 0:
			return nil
		case p.Streams > 1:
			c, p.free = p.free[0], p.free[1:]
		default:
			c, p.free = p.free[last], p.free[:last]
		}
		had := len(c.links)
		if c.unlink((*nodes.Conn).Broken); had > 0 && len(c.links) == 0 {
			p.expire(c)
			continue
		}
		c.idle.Stop()
		if c.streams++; c.streams < p.Streams {
			p.free = append(p.free, c)
		}
		p.used(1)
		return c
	}
}

func (p *Pool) open() *pooled {
	c, age := &pooled{ready: p.env.Monotonic().Add(p.Connect), silent: sim.Never}, p.MaxAge
	if p.all, p.opened = append(p.all, c), p.opened+1; age == 0 {
		return c
	}
	if p.Aged && p.opened <= p.Size {
		draws := p.env.Draw("age of a connection")
		age = time.Duration(draws.Below(uint64(age)))
	}
	p.expireIn(c, p.Connect+age)
	return c
}

func (p *Pool) expireIn(c *pooled, left time.Duration) {
	c.age.Stop()
	c.expires = p.env.Monotonic().Add(left)
	c.age = p.env.After(left, func() {
		p.expire(c)
		p.serve(nil)
	})
}

// Age gives each connection the age that it or its successor would have after some time in which no
// address changes. It is for observers that skip such time.
func (p *Pool) Age(skipped time.Duration) {
	for _, c := range p.all {
		if c.age.IsSet() {
			left := c.expires.Sub(p.env.Monotonic()) - skipped%p.MaxAge
			p.expireIn(c, (left+p.MaxAge)%p.MaxAge)
		}
	}
}

// expire closes a connection as soon as its requests are over. One with several streams makes
// room for its successor at once, because all requests would otherwise wait for the slowest.
func (p *Pool) expire(c *pooled) {
	is := func(other *pooled) bool { return other == c }
	c.expired, p.free = true, slices.DeleteFunc(p.free, is)
	c.age.Stop()
	c.idle.Stop()
	if c.streams == 0 || p.Streams > 1 {
		p.all = slices.DeleteFunc(p.all, is)
	}
	if c.streams == 0 {
		c.unlink(func(*nodes.Conn) bool { return true })
	}
}

// Renew makes the pool as it was at first. Connections that are in use no longer count towards its size.
func (p *Pool) Renew() {
	for _, c := range slices.Clone(p.all) {
		p.expire(c)
	}
	p.all, p.opened = nil, 0
	p.serve(nil)
}

// put takes a connection back. won is the call that has just succeeded with it, or nil. Each take
// must be followed by exactly one put, because these keep the count of its streams.
func (p *Pool) put(c *pooled, won *call) {
	p.used(-1)
	c.streams--
	neverOpened := len(c.links) == 0 && !c.answered
	if c.expired || c.streams == 0 && neverOpened {
		p.expire(c)
	} else if c.streams == p.Streams-1 {
		p.free = append(p.free, c)
	}
	p.serve(won)
	switch {
	case c.expired || c.streams > 0 || c.idle.IsSet():
	case p.MaxIdle != 0 && p.unused() > p.MaxIdle:
		p.expire(c)
	case p.Idle > 0:
		c.idle = p.env.After(p.Idle, func() { p.expire(c) })
	}
}

func (p *Pool) unused() (count int64) {
	for _, c := range p.free {
		if c.streams == 0 {
			count++
		}
	}
	return count
}

// serve gives connections to those who wait, each in its own cause. A hedge of a call that has won
// needs none any more. It is not reentrant: a nested call returns at once, and the outer loop sees
// what has come free.
func (p *Pool) serve(won *call) {
	if p.serving {
		return
	}
	p.serving = true
	defer p.env.SetCause(p.env.Cause())
	for p.waiting.Len() > 0 && (len(p.free) > 0 || int64(len(p.all)) < p.Size) {
		l := p.waiting.Take(p.turn())
		p.env.SetCause(l.cause)
		if l.try.call == won || l.try.call.won || p.env.Monotonic() >= l.until {
			l.giveUp()
		} else {
			l.grant(p.take())
		}
	}
	p.serving = false
}

// turn returns the place of the next one among those who wait.
func (p *Pool) turn() int64 {
	switch p.Order {
	case NewestFirst:
		return p.waiting.Len() - 1
	case Random:
		draws := p.env.Draw("waiter of a pool")
		return int64(draws.Below(uint64(p.waiting.Len())))
	}
	return 0
}

func (p *Pool) used(by int64) {
	if p.observer != nil {
		p.observer.Used(by)
	}
}

// link returns the connection to a machine.
func (c *pooled) link(env *nodes.Env, to nodes.ID) *nodes.Conn {
	if i := slices.IndexFunc(c.links, func(l *nodes.Conn) bool { return l.To() == to }); i >= 0 {
		return c.links[i]
	}
	c.links = append(c.links, env.Dial(to))
	return c.links[len(c.links)-1]
}

// unlink closes the links that are such.
func (c *pooled) unlink(such func(*nodes.Conn) bool) {
	c.links = slices.DeleteFunc(c.links, func(l *nodes.Conn) bool {
		closes := such(l)
		if closes {
			l.Close()
		}
		return closes
	})
}

// PoolState is what an observer sees of a pool.
type PoolState struct {
	Waiting []sim.Time    // since when each attempt has waited, in the time of the PoolObserver
	Silence time.Duration // the shortest time that an unanswering connection has been so; 0: none is

	SilenceLeft time.Duration // until the last of these closes
	Pinned      bool          // it has opened connections, and these keep their addresses
	Sticky      bool          // no setting of the pool ever closes them
	Stale       bool          // one of them may lead elsewhere than a new one would
	Stranded    bool          // and stays there until a process restarts
	Writes      bool          // it has been asked to carry one
}

// State changes nothing.
func (p *Pool) State() (s PoolState) {
	for l := range p.waiting.All() {
		s.Waiting = append(s.Waiting, (*l).since)
	}
	s.Pinned, s.Stale = p.pinned != nil && p.opened > 0, slices.ContainsFunc(p.all, p.isStale)
	s.Sticky, s.Writes = s.Pinned && p.MaxAge == 0 && p.MaxIdle >= 0 && !p.RejectReadOnly, p.writes
	s.Stranded = s.Sticky && slices.ContainsFunc(p.all, p.isStranded)
	for _, c := range p.all {
		if c.silent != sim.Never {
			d := max(1, p.env.Monotonic().Sub(c.silent))
			s.Silence, s.SilenceLeft = min(cmp.Or(s.Silence, d), d), max(s.SilenceLeft, c.silenceMax-d)
		}
	}
	return s
}

// KeptCauses names the causes of the attempts that wait. Whoever makes the pool must pass the
// question of a sim.Keeper on to it.
func (p *Pool) KeptCauses(keep func(sim.Cause)) {
	for l := range p.waiting.All() {
		keep((*l).cause)
	}
}
