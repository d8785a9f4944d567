package host

import (
	"time"

	"nines/nodes"
	"nines/nodes/consensus/raft"
	"nines/sim/dist"
)

// Connected is the timing of ZooKeeper, for package raft. Followers keep a connection to
// their leader. They look for another leader when it breaks or is silent for SyncLimit ticks.
// Both fields are required, unless there is a Poll.
type Connected struct {
	Tick      time.Duration // the leader sends two heartbeats in a tick
	SyncLimit int64

	// Poll makes it the timing of RabbitMQ: a follower looks so often whether its leader is silent,
	// and then waits as long again. The leader sends at least ten heartbeats in this time. Without a
	// majority it goes on taking proposals.
	Poll time.Duration
}

// Orphaned is a Machine that wants to know when its member loses its leader.
type Orphaned interface {
	// Orphaned is called by the core of Connected when the member stops to follow or to lead.
	Orphaned()
}

const (
	// settling is how long ZooKeeper waits for a better vote before it ends an election.
	settling = 200 * time.Millisecond
	// Forever is the time-out of a call that stands for an open connection. Such a call fails
	// at once if the other process is killed, and not if its machine falls silent.
	Forever = 10 * 365 * 24 * time.Hour
)

type (
	connection struct{}              // a call that nobody answers
	hangUp     struct{ term uint64 } // a leader closes its connections
)

func (connection) Size() int64 { return nodes.WireSize(0) }
func (hangUp) Size() int64     { return nodes.WireSize(1) }

// connected replaces the election time-outs of a driver. It decides only when a member campaigns or
// gives its leader up. Votes and commits still follow the rules of package raft, so no timing here
// can break safety.
type connected struct {
	Core
	driver *driver
	timing Connected
	phase  time.Duration // of its polls
	timer  *nodes.Timer  // of the leader's silence, or of the next campaign

	was      raft.Status // at the last review
	open     []nodes.Alarm
	closed   raft.Set // on a leader: followers whose connections broke
	deferred bool     // it has given way to a better candidate since its last campaign
}

func (d *driver) self() *driver { return d }

// Core is for Options.Core. It sets the member's time-outs, heartbeat, PreVote and CheckQuorum.
func (t Connected) Core(m *Member, disk raft.Stable) Core {
	o := *m.Options
	o.MinTimeout, o.Heartbeat, o.PreVote, o.CheckQuorum = t.Tick*time.Duration(t.SyncLimit), t.Tick/2, true, t.Poll == 0
	var phase time.Duration
	if t.Poll > 0 {
		o.MinTimeout, phase = min(t.Poll, t.silence()), m.Env.Phase("poll", t.Poll)
		o.Heartbeat = o.MinTimeout / 10
	}
	o.Election, m.Options = dist.Constant(o.MinTimeout), &o
	c := &connected{Core: Raft(m, disk), timing: t, phase: phase, open: make([]nodes.Alarm, len(m.Env.Members())+1)}
	c.driver = c.Core.(interface{ self() *driver }).self()
	c.timer = c.driver.timer("search for a leader", c.expire)
	c.was = c.Status()
	switch {
	case disk.Term > 0 || o.First == raft.None:
		c.timer.Reset(settling)
	case m.ID == o.First:
		c.timer.Reset(0)
	default:
		c.await()
	}
	return c
}

// expire gives a silent leader up, or campaigns.
func (c *connected) expire() {
	if c.Status().Leader != raft.None {
		if c.driver.Forget(); c.timing.Poll == 0 {
			return
		}
		c.review() // its patience has included the election time-out
	}
	c.deferred = false
	c.driver.Timeout()
	c.wait(settling)
}

// wait campaigns after a time, or up to twice that.
func (c *connected) wait(least time.Duration) { c.timer.Reset(least + c.upTo(least)) }

// await leaves a candidate the time to win, across continents too.
func (c *connected) await() { c.wait(max(time.Second, c.driver.member.Options.Heartbeat)) }

func (c *connected) Step(message nodes.Message) bool {
	switch m := message.(type) {
	case connection:
	case hangUp:
		if s := c.Status(); s.Term == m.term && s.Role == raft.Follower {
			c.driver.Forget()
		}
	case *packet:
		c.step(m)
	default:
		return false
	}
	return true
}

func (c *connected) step(p *packet) {
	if s := c.Status(); p.Type == raft.PreVote && p.From == s.Leader && p.Term > s.Term {
		c.driver.Forget() // the leader has restarted or stepped down
	}
	c.Core.Step(p)
	c.review()
	switch s := c.Status(); {
	case s.Role == raft.Leader && p.Type == raft.PreVote:
		c.driver.Heartbeat() // a server that looks for the leader is told at once
	case s.Role == raft.Leader && p.Type == raft.AppendReply, p.From == s.Leader && p.Term == s.Term:
		c.hear(p.From)
	case p.Type == raft.PreVote && s.Leader == raft.None && s.Role != raft.Candidate:
		c.compare(p, s)
	}
}

// compare gives way to a candidate with a longer log, or with an equal log and a higher
// number, as in ZooKeeper. It does so once, because that candidate may be unable to win.
func (c *connected) compare(p *packet, s raft.Status) {
	better := p.Log.Index > s.Last || p.Log.Index == s.Last && p.From > c.driver.member.ID
	if better && !c.deferred && p.Term > s.Term {
		c.deferred = true
		c.driver.Forget()
		c.await()
	}
}

// hear notes a sign of life of the leader or of a follower, and keeps a connection to it.
func (c *connected) hear(id raft.ID) {
	m := c.driver.member
	if id == c.was.Leader {
		c.deferred = false
		c.timer.Reset(c.patience())
	}
	c.closed = c.closed.Without(id)
	if c.open[id].IsSet() {
		return
	}
	c.open[id] = m.Env.CallPatiently(m.Address(id), connection{}, Forever, Forever, func(nodes.Message, bool) {
		c.closed = c.closed.With(id)
		if s := c.Status(); id == s.Leader || c.timing.Poll == 0 && !s.Config.Quorum(s.Config.Voters&^c.closed) {
			c.driver.Forget()
			m.Flush()
		}
	})
}

func (c *connected) Act() {
	c.Core.Act()
	c.driver.election.Stop()
	c.review()
}

// review acts on a change of leader, term or vote.
func (c *connected) review() {
	was, is := c.was, c.Status()
	c.was = is
	if was.Leader != raft.None && (is.Leader != was.Leader || is.Term != was.Term) {
		c.disconnect(was)
	}
	hasVoted := is.Vote != raft.None && (is.Vote != was.Vote || is.Term != was.Term)
	switch {
	case is.Role == raft.Leader:
		c.timer.Stop()
	case is.Leader == raft.None && hasVoted:
		c.await()
	}
}

// disconnect closes all connections, and begins the search for a leader.
func (c *connected) disconnect(was raft.Status) {
	m := c.driver.member
	for _, a := range c.open {
		a.Stop()
	}
	c.closed = 0
	c.timer.Reset(c.search())
	if was.Role == raft.Leader {
		for peer := range m.Env.Peers() {
			m.Env.Send(peer, hangUp{was.Term})
		}
	}
	if o, ok := m.machine.(Orphaned); ok {
		o.Orphaned()
	}
}
