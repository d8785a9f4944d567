package ask

import (
	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// Query is the time that an operation takes at a store, before the store's protocol gets it.
type Query struct {
	Time   dist.Distribution
	Cancel bool // it ends without any effect when its caller hangs up
}

// The reasons of attempts that had no connection.
const (
	PoolExhausted      = "no free connection in the pool"
	TooManyConnections = "too many connections"
	ConnectTimedOut    = "connection timed out"
)

// Rejoiner is a Client whose connections stay with the machine that it chose when they opened.
type Rejoiner interface {
	// Rejoin begins an attempt at that machine, in the place of Next.
	Rejoin(now sim.Time, a *Attempt, machine nodes.ID) Step
	// Spread is called before the first connection opens, so that not all clients begin at one machine.
	Spread()
}

// connected is a client whose requests go over connections. NewCaller unwraps it.
type connected struct {
	Client
	pool         *Pool // nil: each request has a connection of its own
	rejoiner     Rejoiner
	pinned       *pinned // nil: no connection keeps an address
	led, readAny bool
	proxies      bool
}

// connect wraps the client of a port with Connect.
func (p Port) connect(env *nodes.Env, h Habits) Client {
	c := &connected{pool: p.Connect(env), led: p.Led, readAny: p.ReadAny, proxies: p.Proxies}
	p.Connect = nil
	if c.pool != nil && p.Resolver != nil && !p.Follows {
		c.pinned = &pinned{name: p.Resolver, process: sim.HashString(env.Name())}
		p.Resolver, c.pool.pinned = c.pinned, c.pinned
	}
	if c.Client = p.Dial(env, h); p.Binds {
		c.rejoiner, _ = c.Client.(Rejoiner)
	}
	if c.rejoiner != nil && c.pool != nil {
		c.rejoiner.Spread()
	}
	return c
}

// lease is what an attempt has of a connection.
type lease struct {
	*connected
	try      *try
	cause    sim.Cause
	since    sim.Time // it asked for a connection, in the time of the pool's observer
	until    sim.Time // it gives up waiting
	wait     *Wait    // in the journal
	conn     *pooled
	link     *nodes.Conn
	exchange *nodes.Exchange // of the last request
	sent     sim.Time        // that was
	bound    bool            // it went where the connection was already
	resolved bool            // it goes to the address of the connection
	query    nodes.Query
}

// acquire begins an attempt as soon as it has a connection.
func (t *try) acquire(now sim.Time) {
	c := t.call.caller
	if t.lease == nil {
		t.lease = new(lease)
	}
	l, p := t.lease, c.connected.pool
	*l = lease{connected: c.connected, try: t, cause: c.env.Cause(), until: t.Until}
	if q := c.Policies.Query; q != nil {
		draws := c.Draw("query")
		l.query = nodes.Query{Time: dist.Delay(q.Time, &draws), Cancel: q.Cancel, Leader: l.led && (t.Verb.Mutates || !l.readAny)}
	}
	if p == nil {
		t.start(now)
		return
	}
	p.writes = p.writes || t.Verb.Mutates
	if p.observer != nil {
		l.since = p.observer.Now()
	}
	if t.Background > 0 {
		l.until = sim.Never
	}
	if p.Wait > 0 {
		l.until = min(l.until, now.Add(p.Wait))
	}
	if p.waiting.Len() == 0 {
		if free := p.take(); free != nil {
			l.grant(free)
			return
		}
	}
	p.waiting.Push(l)
	l.sleep(l.until, func() {
		p.waiting.Remove(func(other **lease) bool { return *other == l })
		l.giveUp()
	})
}

// sleep lets the attempt wait for its connection until an instant.
func (l *lease) sleep(until sim.Time, wake func()) {
	t, c := l.try, l.try.call.caller
	if l.wait == nil {
		l.wait = c.Journal.wait(t.call.record)
	}
	now := c.env.Monotonic()
	switch {
	case t.Background > 0 && now < t.Until && t.Until < until: // its asker wants to know that it is late
		t.current.Alarm = c.env.After(t.Until.Sub(now), func() {
			t.Until = now
			l.sleep(until, wake)
			t.call.Overdue()
		})
	case until != sim.Never:
		t.current.Alarm = c.env.After(until.Sub(now), wake)
	}
}

// grant gives the attempt a connection, which may still be opening.
func (l *lease) grant(c *pooled) {
	l.conn = c
	l.try.current.Stop()
	switch {
	case c.ready <= l.pool.env.Monotonic():
		l.begin()
	case c.ready < l.until:
		l.sleep(c.ready, l.begin)
	default:
		l.sleep(l.until, l.giveUp)
	}
}

func (l *lease) begin() {
	t, now := l.try, l.pool.env.Monotonic()
	if t.call.won || now >= l.until { // a pause has held it back
		l.giveUp()
		return
	}
	if l.waited(true); t.Background > 0 {
		t.Until = sim.Never
		t.pace(now)
	}
	t.start(now)
}

func (l *lease) giveUp() {
	l.waited(false)
	l.try.Answer, l.try.heard = Answer{Outcome: Fail, Reason: PoolExhausted}, Refused
	l.try.end(l.pool.env.Monotonic())
}

func (l *lease) waited(granted bool) {
	if l.wait != nil {
		l.wait.To, l.wait.Granted = l.try.call.caller.Journal.engine.Now(), granted
	}
	if l.pool.observer != nil {
		l.pool.observer.Waited(l.since)
	}
}

// next is Client.Next for an attempt with a connection.
func (l *lease) next(now sim.Time, heard Heard, m nodes.Message) (step Step) {
	a, wasBound := &l.try.Attempt, l.bound
	isOpen := l.conn != nil && len(l.conn.links) > 0
	if l.bound = heard == Nothing && l.rejoiner != nil && isOpen; l.bound {
		return l.rejoiner.Rejoin(now, a, l.conn.links[0].To())
	}
	full := heard != Woken && l.exchange.TurnedAway()
	if !full || !l.led { // a leader that is full still leads, so its client stays
		step = l.choose(now, heard, m)
	}
	if full {
		a.Answer, l.try.heard = Answer{Outcome: Fail, Reason: TooManyConnections}, Refused
	}
	if _, closing := m.(nodes.Refusal); closing && wasBound && !full && step.Message == nil {
		l.conn.address = address{}
		step = l.choose(now, Nothing, nil) // a server that shuts down asks its clients to reconnect
	}
	if l.link != nil {
		l.review(now, l.heardOnLink(m), step.Message != nil)
	}
	if step.Message == nil && (full || l.pool != nil) {
		return Step{} // a driver reports that it cannot connect, and does not go round again
	}
	switch {
	case step.Message == nil || step.For == 0:
	case l.pool != nil && l.query.Time > 0:
		step.For = 0 // nor does it send a slow query to a second machine
	default:
		step.For += l.query.Time
	}
	return step
}

// heardOnLink returns what the other end of the connection has done, whatever has happened behind it.
func (l *lease) heardOnLink(m nodes.Message) Heard {
	_, isBadGateway := m.(Relayed)
	_, isUnavailable := m.(Unavailable)
	if isErrorPage := isBadGateway || isUnavailable; isErrorPage && l.proxies {
		return Answered
	}
	return l.try.heard
}

// review closes the link of the last request unless it is fit for another one.
func (l *lease) review(now sim.Time, heard Heard, leaves bool) {
	c := l.conn
	switch {
	case heard == Answered && !leaves:
		c.answered, c.silent = true, sim.Never
		if refused := l.refusedAsBackup(); refused || l.try.Verb.Mutates {
			c.readOnly = refused
		}
		if !c.readOnly || !l.pool.RejectReadOnly {
			return
		}
	case leaves:
	case heard == Silence && l.pool.Streams > 1 && c.answered && !l.link.Broken():
		if l.bearsSilence(now) {
			return
		}
	}
	had := len(c.links)
	if c.unlink(func(link *nodes.Conn) bool { return link == l.link }); len(c.links) < had {
		c.answered, c.silent, c.readOnly = false, sim.Never, false
	}
}

// refusedAsBackup tells whether the machine that the connection stays with has answered that it cannot serve as the leader.
func (l *lease) refusedAsBackup() bool {
	return l.led && l.try.Outcome == Fail && l.link == l.conn.address.link
}

// bearsSilence notes that a request on a connection with several streams had no answer, and tells
// whether the connection stays open.
func (l *lease) bearsSilence(now sim.Time) bool {
	c, limit, tcp := l.conn, l.pool.MaxSilence, &l.try.call.caller.Policies.TCP
	switch acknowledged := l.link.Acknowledged(); {
	case tcp.Off:
	case acknowledged && l.pool.NoPings:
		c.silent = sim.Never
		return true
	case acknowledged || tcp.UserTimeout == 0:
	case l.pool.NoPings || tcp.UserTimeout < limit:
		limit = tcp.UserTimeout
	}
	c.silent, c.silenceMax = min(c.silent, l.sent), limit
	return now.Sub(c.silent) < limit
}

// linkTo returns the link for a request to a machine; nil without a pool.
func (l *lease) linkTo(machine nodes.ID) *nodes.Conn {
	if c := l.conn; c != nil {
		if l.rejoiner != nil {
			c.unlink(func(link *nodes.Conn) bool { return link.To() != machine })
		}
		if l.link = c.link(l.pool.env, machine); l.resolved {
			c.address.link = l.link
		}
	}
	return l.link
}

// release gives the connection back.
func (l *lease) release() {
	c := l.conn
	if c == nil {
		return
	}
	var won *call
	if l.conn = nil; l.try.Outcome == OK {
		won, c.answered = l.try.call, true
	}
	l.pool.put(c, won)
}

// Wait is a time in which an attempt had no connection yet.
type Wait struct {
	From, To sim.Time // To is sim.Never until it is over
	Granted  bool
	Earlier  *Wait // of the same operation
}

// wait notes that an attempt begins to wait. It returns nil if the journal keeps no records.
func (j *Journal) wait(number int) *Wait {
	r := j.record(number)
	if r == nil {
		return nil
	}
	r.Wait = &Wait{From: j.engine.Now(), To: sim.Never, Earlier: r.Wait}
	return r.Wait
}
