package log

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/internal/replicated"
	"nines/sim"
)

// The commands in the Raft log of the controllers.
const (
	admit = iota // a broker, or a new incarnation of it
	fence
	alter
)

// controller is the state machine of the controllers. Only the leader keeps the sessions.
type controller struct {
	*Options
	member   *host.Member
	metadata *metadata
	sessions []nodes.Alarm // by broker; nil unless it leads
}

// voter is the machine of a controller.
type voter struct {
	member *replicated.Member
}

// NewController returns one incarnation of a controller. Its machine needs a disk, and the
// controllers as its members.
func NewController(o *Options) nodes.Protocol {
	return &voter{&replicated.Member{Group: o.Quorum, State: func(m *host.Member) host.Machine {
		return &controller{Options: o, member: m, metadata: o.firstMetadata()}
	}}}
}

func (v *voter) Start(env *nodes.Env) {
	if len(env.Members()) == 1 { // it elects itself, and takes none of the settings of a group
		v.member.Group = host.Options{}
	}
	v.member.Start(env)
}

func (v *voter) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	v.member.Receive(env, from, m)
}
func (v *voter) KeptCauses(keep func(sim.Cause)) { v.member.KeptCauses(keep) }

// Leads tells whether it believes that it is the active controller.
func (v *voter) Leads(int64) bool { return v.member.Leader() }

// Lead gives every broker a whole session, because a new leader does not know when each was heard.
func (c *controller) Lead(leads bool) {
	for _, session := range c.sessions {
		session.Stop()
	}
	if c.sessions = nil; !leads {
		return
	}
	c.sessions = make([]nodes.Alarm, len(c.Brokers))
	for broker := range int64(len(c.Brokers)) {
		c.renew(broker)
	}
}

func (c *controller) renew(broker int64) {
	c.sessions[broker].Stop()
	if r := c.metadata.brokers[broker]; !r.fenced {
		c.sessions[broker] = c.member.Env.After(c.Session, func() {
			c.member.Propose(0, host.Encode(nil, fence, uint64(broker), uint64(r.incarnation)), nil)
		})
	}
}

func (c *controller) Receive(r nodes.Request) {
	if c.sessions == nil {
		r.Reply(c.member.Env, c.member.Refusal())
		return
	}
	switch m := r.Message.(type) {
	case brokerHeartbeat:
		c.heartbeat(r, m)
	case alterPartition:
		c.propose(r, alter, uint64(m.partition), uint64(m.version), uint64(m.inSync), uint64(m.joiner))
	}
}

func (c *controller) propose(r nodes.Request, command ...uint64) {
	c.member.Propose(0, host.Encode(nil, command...), func(ask.Answer) { r.Reply(c.member.Env, c.metadata) })
}

// heartbeat renews a session. A broker that has restarted must wait for the end of its old one.
func (c *controller) heartbeat(r nodes.Request, m brokerHeartbeat) {
	known := c.metadata.brokers[m.broker]
	switch {
	case m.version > c.metadata.version: // this leader is deposed, or the group has lost its log
		c.member.Read(func(ok bool) {
			if ok && m.version > c.metadata.version {
				c.member.Env.Tell(forgotten, 1)
			}
		})
		return
	case known.fenced || known.incarnation == 0:
		c.propose(r, admit, uint64(m.broker), uint64(m.incarnation))
		return
	case known.incarnation == m.incarnation:
		c.renew(m.broker)
	}
	r.Reply(c.member.Env, c.metadata)
}

// Apply changes the metadata. The leader tells all brokers, and heartbeats make up for lost
// messages. A command may be late or repeated, so each one names the incarnation or the version
// that it is meant for, and does nothing to a later one.
func (c *controller) Apply(_ uint64, command []byte) ask.Answer {
	d, before := host.Decoder(command), c.metadata
	switch what, whom := d.Number(), int64(d.Number()); what {
	case admit:
		c.admit(whom, sim.Time(d.Number()))
	case fence:
		c.fence(whom, sim.Time(d.Number()))
	case alter:
		c.alter(alterPartition{whom, int64(d.Number()), set(d.Number()), sim.Time(d.Number())})
	}
	if c.metadata != before && c.sessions != nil {
		for _, broker := range c.Brokers {
			c.member.Env.Send(broker, c.metadata)
		}
	}
	return ask.Answer{Outcome: ask.OK}
}

// admit ends the fencing of a broker. No process here shuts down cleanly, so one that has
// restarted may have lost records, and is no longer eligible.
func (c *controller) admit(broker int64, incarnation sim.Time) {
	known := c.metadata.brokers[broker]
	if incarnation < known.incarnation || !known.fenced && known.incarnation != 0 {
		return
	}
	c.register(broker, registration{incarnation: incarnation}, func(_ int64, s state, replica set) state {
		if incarnation != known.incarnation {
			s.eligible &^= replica
		}
		return s
	})
}

func (c *controller) fence(broker int64, incarnation sim.Time) {
	if c.metadata.brokers[broker] != (registration{incarnation: incarnation}) {
		return
	}
	c.tell(fenced, 1)
	c.register(broker, registration{incarnation, true}, func(partition int64, s state, replica set) state {
		return c.resize(partition, s, s.inSync&^replica)
	})
}

// register changes a broker, and each partition of which it has a replica.
func (c *controller) register(broker int64, r registration, change func(partition int64, s state, replica set) state) {
	c.metadata = c.metadata.next()
	c.metadata.brokers[broker] = r
	for p, s := range c.metadata.partitions {
		if replica := slices.Index(c.Replicas[p], broker); replica >= 0 {
			c.settle(int64(p), change(int64(p), s, only(int64(replica))))
		}
	}
	if c.sessions != nil {
		c.renew(broker)
	}
}

// alter does what a leader asks for, unless it has missed a change. A replica joins only as the
// incarnation that caught up. The version grows in any case, so that a late copy does nothing.
func (c *controller) alter(m alterPartition) {
	s, replicas := c.metadata.partitions[m.partition], c.Replicas[m.partition]
	if m.version != s.version {
		return
	}
	c.metadata = c.metadata.next()
	if added := m.inSync &^ s.inSync; added == 0 || c.metadata.brokers[replicas[added.first()]] == (registration{incarnation: m.joiner}) {
		s = c.resize(m.partition, s, m.inSync)
	}
	s.version++
	c.settle(m.partition, s)
}

// settle gives a partition its new state, and a leader if it can.
func (c *controller) settle(partition int64, s state) {
	before := &c.metadata.partitions[partition]
	s, clean := c.elect(s, c.metadata.live(c.Replicas[partition]))
	if s != *before {
		s.version = before.version + 1
	}
	if partition < c.Partitions() {
		c.tell(shrunk, (before.inSync &^ s.inSync).size())
		if s.epoch != before.epoch && s.leader != nobody {
			c.tell(elected, 1)
		}
		if !clean {
			c.tell(unclean, 1)
		}
	}
	*before = s
}

func (c *controller) tell(e *nodes.Event, amount int64) {
	if c.sessions != nil && amount > 0 {
		c.member.Env.Tell(e, amount)
	}
}

// Snapshot and Restore are never called: the log has a few entries for each fault, and is not compacted.
func (c *controller) Snapshot() []byte { return nil }
func (c *controller) Restore([]byte)   {}
