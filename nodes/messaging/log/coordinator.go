package log

import (
	"cmp"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// The sorts of records in the partition with the offsets. Each has its group as key, and its sort as client.
const (
	generationRecord = iota // sequence: the generation, whose members follow
	memberRecord            // value: the machine; sequence: since when
	offsetRecord            // value: the partition; sequence and producer: offset and epoch
)

// coordinator keeps one group, on the leader of the partition with the offsets.
type coordinator struct {
	*leader
	group      int64
	generation int64
	members    []*groupMember
	offsets    []position // by partition

	open     bool        // a rebalance waits for the members to join
	delay    nodes.Alarm // it waits for further ones
	deadline nodes.Alarm // it goes on without those that have not joined
}

// groupMember is a member as its coordinator knows it.
type groupMember struct {
	member
	session nodes.Alarm
	joined  *nodes.Request // in the open rebalance
	commits int64          // the number of its last
}

// load reads the groups from the log. Their members each get a whole session.
func (l *leader) load() {
	for group := range int64(len(l.Groups)) {
		l.groups = append(l.groups, &coordinator{leader: l, group: group, offsets: make([]position, l.Partitions())})
	}
	for _, r := range l.log {
		switch c := l.groups[r.key]; r.client {
		case generationRecord:
			c.generation, c.members = r.sequence, nil
		case memberRecord:
			c.members = append(c.members, &groupMember{member: member{c.group, nodes.ID(r.value), sim.Time(r.sequence)}})
		case offsetRecord:
			c.offsets[r.value] = position{r.sequence, int64(r.producer)}
		}
	}
	for _, c := range l.groups {
		for _, s := range c.members {
			c.renew(s)
		}
	}
}

func (l *leader) coordinate(r nodes.Request) {
	switch m := r.Message.(type) {
	case joinGroup:
		l.groups[m.member.group].join(r, m.member)
	case leaveGroup:
		l.groups[m.member.group].remove(func(s *groupMember) bool { return s.member == m.member })
	case groupHeartbeat:
		c := l.groups[m.member.group]
		_, problem := c.identify(m.member, m.generation)
		if problem == noProblem && c.open {
			problem = rebalancing
		}
		r.Reply(l.env, groupAnswer{problem: problem})
	case commitOffsets:
		l.groups[m.member.group].keep(r, m)
	}
}

func (c *coordinator) resign() {
	c.delay.Stop()
	c.deadline.Stop()
	for _, s := range c.members {
		if s.session.Stop(); s.joined != nil {
			s.joined.Reply(c.env, groupAnswer{problem: notLeader})
		}
	}
}

// identify renews the session of a member, and tells whether it is of the present generation.
func (c *coordinator) identify(m member, generation int64) (*groupMember, problem) {
	i := slices.IndexFunc(c.members, func(s *groupMember) bool { return s.member == m })
	if i < 0 {
		return nil, unknownMember
	}
	if c.renew(c.members[i]); generation != c.generation {
		return c.members[i], unknownMember
	}
	return c.members[i], noProblem
}

// renew begins a session anew. It does not end while its member waits for the others to join.
func (c *coordinator) renew(s *groupMember) {
	s.session.Stop()
	s.session = c.env.After(c.Groups[c.group].Session, func() { c.remove(func(other *groupMember) bool { return other == s && s.joined == nil }) })
}

func (c *coordinator) remove(gone func(*groupMember) bool) {
	before := len(c.members)
	c.members = slices.DeleteFunc(c.members, func(s *groupMember) bool {
		if gone(s) {
			s.session.Stop()
		}
		return gone(s)
	})
	if len(c.members) < before {
		c.rebalance()
	}
}

// join begins a rebalance for a new member. One that only missed its answer gets it again.
func (c *coordinator) join(r nodes.Request, m member) {
	s, _ := c.identify(m, c.generation)
	if s != nil && !c.open {
		c.assign(nil, []*groupMember{s}, []nodes.Request{r})
		return
	}
	if s == nil {
		if g := &c.Groups[c.group]; len(c.members) == 0 && g.InitialDelay > 0 {
			c.delay.Stop()
			c.delay = c.env.After(g.InitialDelay, c.rebalance)
		}
		s = &groupMember{member: m}
		c.members = append(c.members, s)
		c.renew(s)
	}
	s.joined = &r
	c.rebalance()
}

// rebalance waits until all members have joined, and then begins a generation.
func (c *coordinator) rebalance() {
	absent := func(s *groupMember) bool { return s.joined == nil }
	if !c.open {
		c.open, c.deadline = true, c.env.After(c.Groups[c.group].PollInterval, func() { c.remove(absent) })
	}
	if c.delay.IsSet() || slices.ContainsFunc(c.members, absent) {
		return
	}
	c.deadline.Stop()
	c.open, c.generation = false, c.generation+1
	slices.SortFunc(c.members, func(a, b *groupMember) int {
		return cmp.Or(cmp.Compare(a.machine, b.machine), cmp.Compare(a.since, b.since))
	})
	news := records{{key: uint64(c.group), client: generationRecord, sequence: c.generation}}
	var requests []nodes.Request
	for _, s := range c.members {
		news = append(news, record{key: uint64(c.group), client: memberRecord, value: ask.Value(s.machine), sequence: int64(s.since)})
		requests, s.joined = append(requests, *s.joined), nil
		c.renew(s)
	}
	if len(c.members) > 0 {
		c.env.Tell(assigned, 1)
	}
	c.assign(news, c.members, requests)
}

// assign tells members their ranges of the partitions, once all that the answers rest on is
// committed. The ranges of one generation do not overlap, and cover all partitions.
func (c *coordinator) assign(news records, members []*groupMember, requests []nodes.Request) {
	answers := make([]groupAnswer, len(members))
	each, more := c.Partitions()/max(int64(len(c.members)), 1), c.Partitions()%max(int64(len(c.members)), 1)
	for i, s := range members {
		rank := int64(slices.Index(c.members, s))
		answers[i].generation = c.generation
		for p := rank*each + min(rank, more); p < (rank+1)*each+min(rank+1, more); p++ {
			answers[i].offsets = append(answers[i].offsets, offset{p, c.offsets[p]})
		}
	}
	c.commit(news, func(p problem) {
		for i, r := range requests {
			answers[i].problem = p
			r.Reply(c.env, answers[i])
		}
	})
}

// keep commits the offsets of a member of the present generation, unless later ones have overtaken
// them. That fences the commits of a consumer that was removed. It does not stop that consumer from
// handling the records that it has, so these may be handled twice.
func (c *coordinator) keep(r nodes.Request, m commitOffsets) {
	s, p := c.identify(m.member, m.generation)
	if p == noProblem && (c.tooFew() || m.number < s.commits) {
		p = tooFew
	}
	if p != noProblem {
		r.Reply(c.env, groupAnswer{problem: p})
		return
	}
	s.commits = m.number
	var news records
	for _, o := range m.offsets {
		c.offsets[o.partition] = o.position
		news = append(news, record{key: uint64(c.group), client: offsetRecord, value: ask.Value(o.partition), sequence: o.offset, producer: uint64(o.epoch)})
	}
	c.commit(news, func(p problem) {
		if p == noProblem {
			c.Ledger.kept(c.group, m.offsets)
		}
		r.Reply(c.env, groupAnswer{problem: p})
	})
}
