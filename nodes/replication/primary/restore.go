package primary

import (
	"cmp"
	"slices"

	"nines/nodes"
	"nines/nodes/replication/register"
	"nines/sim"
)

// Copy is all data of a store at one time: the acknowledged part of its log. It never
// changes. The zero Copy is the data with which a store begins.
type Copy struct {
	At sim.Time // when it was taken, by the primary's clock

	entries log
	damage  uint64 // index of the first deletion that is not repaired; 0 is none
}

// Damaged tells whether the copy was taken after a deletion, and before its repair.
func (c Copy) Damaged() bool { return c.damage != 0 }

// Sound returns the copy as it was just before it was damaged.
func (c Copy) Sound() Copy {
	if !c.Damaged() {
		return c
	}
	return Copy{At: sim.Time(c.entries.at(c.damage).value), entries: c.entries.prefix(c.damage - 1)}
}

// timeline tells logs apart that began anew: it is the time of that beginning, or 0.
func (c Copy) timeline() sim.Time {
	if c.entries.len() == 0 {
		return 0
	}
	return sim.Time(c.entries.at(1).value)
}

// Continues tells whether the copy follows from another one by further entries, or none. It
// compares only the last entry of the earlier copy, and so relies on log matching: two logs that
// agree in an entry agree in all before it.
func (c Copy) Continues(earlier Copy) bool {
	n := earlier.entries.len()
	if n > c.entries.len() || c.timeline() != earlier.timeline() {
		return false
	}
	return n == 0 || c.entries.at(n).epoch == earlier.entries.at(n).epoch && c.entries.at(n).id == earlier.entries.at(n).id
}

// Compare returns -1, 0 or 1 as c has older data than d, the same or newer data.
func (c Copy) Compare(d Copy) int {
	return cmp.Or(cmp.Compare(c.timeline(), d.timeline()), c.last().Compare(d.last()))
}

// SameLog tells whether two copies are of one log, and not of two between which all disks were lost.
func (c Copy) SameLog(d Copy) bool { return c.timeline() == d.timeline() }

func (c Copy) last() Position { return (&journal{entries: c.entries}).last() }

// Fold adds the copy to a digest. Its entries were folded when they were shipped.
func (c Copy) Fold(d *sim.Digest) { d.Word(uint64(c.At)); c.last().fold(d); d.Word(c.damage) }

// Size is that of a note which says where the data is. Whoever moves the data counts its time.
func (Copy) Size() int64 { return nodes.WireSize(5) }

// Fetch asks the primary for a Copy. Other members refuse, as does a primary that has lost its log.
type Fetch struct{}

// Alarm tells Options.Operator that data is missing. The primary repeats it with each heartbeat.
type Alarm struct {
	Damage sim.Time // when it was done, by the clock of the primary of that time; it names the damage
}

// Scope says which keys a restore replaces.
type Scope uint8

const (
	// Everything puts the whole store back. Whatever was written since the copy is lost.
	Everything Scope = iota
	// Deleted copies back only the deleted keys. Other keys stay, and so do writes after the deletion.
	Deleted
)

// Restore answers an Alarm with the data that shall replace what is missing.
type Restore struct {
	Alarm
	From  Copy
	Scope Scope
}

// Fold adds the message to a digest.
func (r Restore) Fold(d *sim.Digest) {
	d.Word(uint64(r.Damage))
	r.From.Fold(d)
	d.Word(uint64(r.Scope))
}

// Size returns the bytes of the message.
func (Fetch) Size() int64 { return nodes.WireSize(0) }

// Size returns the bytes of the message.
func (Alarm) Size() int64 { return nodes.WireSize(1) }

// Size is that of a note which says where the data is.
func (Restore) Size() int64 { return nodes.WireSize(7) }

// gone answers an operation on a key that is missing.
var gone = register.Result{Outcome: register.Failed, Reason: "the data is gone"}

// copy answers a Fetch. It hands out only the applied prefix of the log, so a copy has no write
// that is still waiting for its backups.
func (m *Member) copy(r nodes.Request) {
	if !m.Leader() || m.state.damage == 1 {
		m.refuse(r)
		return
	}
	r.Reply(m.env, Copy{m.env.Now(), m.entries.prefix(m.applied), m.state.damage})
}

// alarm returns what is to be repaired, if this member is the primary and is not at it already.
func (m *Member) alarm() (a Alarm, raised bool) {
	if m.state.damage == 0 || !m.Leader() || m.restoring > m.applied {
		return a, false
	}
	return Alarm{sim.Time(m.entries.at(m.state.damage).value)}, true
}

func (m *Member) callOperator() {
	if a, raised := m.alarm(); raised && m.options.Operator != nil {
		m.env.Send(m.options.Operator(), a)
	}
}

// restore puts the writes of a copy into the log, and after them the entry that makes them
// the data. So a restore that a fail-over interrupts has no effect, and is done again.
func (m *Member) restore(r Restore) {
	if a, raised := m.alarm(); !raised || a != r.Alarm {
		return
	}
	loads, _ := history(r.From.entries, m.options.Deduplicate)
	if r.Scope == Deleted {
		own, s := history(m.entries, m.options.Deduplicate)
		loads = append(slices.DeleteFunc(loads, func(l entry) bool { return !s.deleted(l.key) }), own...)
	}
	loads = append(loads, entry{change: restores, key: uint64(r.Scope), value: uint64(len(loads))})
	for i := range loads {
		loads[i].epoch = m.epoch
	}
	m.restoring = m.last().Index + uint64(len(loads))
	m.enterAll(loads)
}

// enterAll is enter for many entries. They are shipped in batches, as to a backup that catches up.
func (m *Member) enterAll(entries []entry) {
	epoch, last := m.reign, m.last().Index+uint64(len(entries))
	for i := 0; m.options.InSync > 0 && i < len(entries); i++ {
		m.entered = append(m.entered, m.env.Monotonic())
	}
	m.append(m.env, entries, func() {
		if m.reign != epoch {
			return
		}
		m.settle()
		m.released = max(m.released, last)
		for i := range m.peers {
			m.feed(&m.peers[i])
		}
		m.awaitBackups()
	})
}

// Damaged tells whether this member knows of a deletion, or of the loss of the log, that is not repaired.
func (m *Member) Damaged() bool { return m.state.damage != 0 }

// IntactSince tells whether nothing was deleted since a copy that this one continues.
func (c Copy) IntactSince(earlier Copy) bool {
	for _, e := range c.entries.since(earlier.entries.len()) {
		if e.change == deletes {
			return false
		}
	}
	return true
}

// BeganLog tells whether this member has written the first entry of its log in the present epoch.
func (m *Member) BeganLog() bool { return m.entries.len() > 0 && m.entries.at(1).epoch == m.promised }
