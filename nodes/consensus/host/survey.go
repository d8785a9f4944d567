package host

import (
	"cmp"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/raft"
	"nines/nodes/disk"
)

// Log is what one member of a group has, whether it is up or down.
type Log struct {
	raft.Stable
	Electable bool // the group could go on with it, once all members are back
	Damaged   bool // its disk cannot be read to the end
}

// Survey returns the logs of a group in Raft's format, for whoever judges a run. If a majority follows
// a leader, it returns only that one's. With an Observer in the options, which may be nil, logs have their
// entries in the place of snapshots. A core that is not package raft needs one.
func Survey(c *nodes.Cluster, group []nodes.ID, o *Options) []Log {
	members := make([]*Member, len(group))
	var all raft.Set
	for i, id := range group {
		if m, ok := c.Node(id).Recovered().(interface{ member() *Member }); ok {
			members[i] = m.member()
		}
		all = all.With(raft.ID(i + 1))
	}
	if i := slices.IndexFunc(members, func(m *Member) bool { return m.isFollowed(members) }); i >= 0 {
		return []Log{{Stable: members[i].log(), Electable: true}}
	}
	o = cmp.Or(o, &Options{Voters: all})
	logs := make([]Log, len(group))
	for i, m := range members {
		if m != nil {
			logs[i].Stable = m.log()
		} else {
			logs[i] = o.read(c.Node(group[i]).Disk())
		}
	}
	for i := range logs {
		var votes raft.Set
		for j := range logs {
			if !logs[j].Damaged && !logs[i].last().Behind(logs[j].last()) {
				votes = votes.With(raft.ID(j + 1))
			}
		}
		logs[i].Electable = !logs[i].Damaged && logs[i].config().Quorum(votes)
	}
	return logs
}

// member is promoted to the protocols that embed a Member.
func (m *Member) member() *Member { return m }

// isFollowed tells whether a member, which may be nil, leads a majority. Then nobody has led after it.
func (m *Member) isFollowed(group []*Member) bool {
	if m == nil || !m.Leader() {
		return false
	}
	var followers raft.Set
	for _, other := range group {
		if other != nil && other.status.Term == m.status.Term && other.status.Leader == m.ID {
			followers = followers.With(other.ID)
		}
	}
	return m.status.Config.Quorum(followers)
}

func (m *Member) log() raft.Stable {
	if o := m.Options.Observer; o != nil {
		return raft.Stable{Snapshot: raft.Snapshot{Config: m.status.Config}, Entries: o.tips[m.ID].entries()}
	}
	if c, ok := m.core.(*connected); ok {
		return c.driver.Stable()
	}
	return m.core.(*driver).Stable()
}

func (o *Options) read(d *disk.Disk) Log {
	l := Log{Stable: raft.Bootstrap(o.Voters)}
	l.Damaged = d.Survey(joined(func(update []byte) { l.Apply(decodeUpdate(update)) })) == disk.Damaged
	if o.Observer != nil {
		l.Entries, l.Snapshot.Data = append(o.Observer.find(l.Snapshot.Position).entries(), l.Entries...), nil
	}
	return l
}

// entries returns the log up to an entry, which may be nil.
func (last *link) entries() []raft.Entry {
	all := make([]raft.Entry, last.position().Index)
	for l := last; l != nil; l = l.parent {
		all[l.Index-1] = l.Entry
	}
	return all
}

func (l *Log) last() raft.Position {
	if len(l.Entries) == 0 {
		return l.Snapshot.Position
	}
	return l.Entries[len(l.Entries)-1].Position
}

func (l *Log) config() raft.Config {
	for _, e := range slices.Backward(l.Entries) {
		if e.Config.Voters != 0 {
			return e.Config
		}
	}
	return l.Snapshot.Config
}

// State returns what Machine.Snapshot made; it is empty if the log has no snapshot.
func (l *Log) State() []byte {
	d := Decoder(l.Snapshot.Data)
	if len(d) > 0 {
		decodeAnswers(&d)
	}
	return d
}

// Commands yields the commands after the snapshot, with their identities.
func (l *Log) Commands(yield func(ask.ID, []byte) bool) {
	for _, e := range l.Entries {
		if id, command := unwrap(e); len(command) > 0 && !yield(id, command) {
			return
		}
	}
}
