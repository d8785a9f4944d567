package host

import (
	"slices"

	"nines/nodes/consensus/raft"
	"nines/nodes/disk"
	"nines/nodes/internal/packed"
	"nines/sim/deque"
)

// storage writes updates to the machine's log. A large update takes several records. Each
// begins with two flags, first and last, so that recovery can drop an incomplete update.
type storage struct {
	written, synced int64 // how many updates went to the disk, and how many are durable
	waiters         deque.Deque[waiter]
	update, record  []byte // buffers
	onSaved         func() // the method saved, bound once

	stable raft.Stable // the result of all updates, if the group takes snapshots

	recovered [][]byte // the updates on the disk, until a core with its own format has read them
}

// waiter is called when a number of updates are synced.
type waiter struct {
	updates int64
	done    func()
}

// Save writes an update, which may be empty. When it and all earlier updates will survive
// a crash, the member calls done and then Core.Act. It never calls done from within Save.
func (m *Member) Save(u raft.Update, done func()) {
	if !u.Empty() {
		m.Options.Observer.Wrote(m.ID, u)
		m.written++
		m.write(u)
	}
	m.waiters.Push(waiter{m.written, done})
}

// waiterReady tells whether the disk has all that the oldest waiter needs.
func (m *Member) waiterReady() bool {
	w := m.waiters.First()
	return w != nil && (w.updates <= m.synced || m.Options.Defect == EarlyAck)
}

func (m *Member) write(u raft.Update) {
	if m.Options.Snapshots > 0 {
		if u.Snapshot != nil {
			m.checkpoint(u)
			return
		}
		m.stable.Apply(u)
	}
	m.update = encodeUpdate(m.update[:0], u)
	m.store(m.update, false)
}

// store writes an encoded update. If it is whole, the disk then discards all earlier ones.
func (m *Member) store(update []byte, whole bool) {
	if whole {
		var records [][]byte
		m.split(update, func(record []byte, _ bool) { records = append(records, slices.Clone(record)) })
		m.Env.Checkpoint(records, m.onSaved)
		return
	}
	m.split(update, func(record []byte, last bool) {
		if last {
			m.Env.Keep(record, m.onSaved)
		} else {
			m.Env.Keep(record, func() {})
		}
	})
}

// checkpoint writes an update that has a snapshot. It repeats the term, the vote and the
// entries after the snapshot, so that the disk can discard all earlier updates.
func (m *Member) checkpoint(u raft.Update) {
	s, buffer := &m.stable, m.stable.Entries[:0]
	s.Apply(u)
	s.Entries = append(buffer, s.Entries...) // reuses the memory of the discarded entries
	m.update = encodeUpdate(m.update[:0], raft.Update{HardState: s.HardState, Snapshot: u.Snapshot, Entries: s.Entries})
	m.store(m.update, true)
}

// split calls each with the records of an update. A record is valid only during the call.
func (s *storage) split(update []byte, each func(record []byte, last bool)) {
	for rest := update; len(rest) > 0; {
		size := min(len(rest), disk.RecordMax-2)
		first, last := len(rest) == len(update), size == len(rest)
		s.record = append(Encode(s.record[:0], packed.Bit(first), packed.Bit(last)), rest[:size]...)
		each(s.record, last)
		rest = rest[size:]
	}
}

// joined undoes split: what it returns takes records, and calls each with the complete updates.
func joined(each func(update []byte)) func(record []byte) {
	var update []byte
	return func(record []byte) {
		first, last := record[0] == 1, record[1] == 1
		if first {
			update = nil
		}
		if update = append(update, record[2:]...); last {
			each(update)
		}
	}
}

func (m *Member) saved() {
	m.synced++
	m.Flush()
}

func (m *Member) recover(ready func(raft.Stable)) {
	m.onSaved = m.saved
	stable := raft.Bootstrap(m.Options.Voters)
	m.Env.Recover(joined(func(update []byte) {
		if m.Options.OwnFormat {
			m.recovered = append(m.recovered, update)
		} else {
			stable.Apply(decodeUpdate(update))
		}
	}), func() {
		if m.Options.Defect == VolatileVotes {
			stable.Vote = raft.None
		}
		m.stable = stable
		m.stable.Entries = slices.Clone(stable.Entries) // the core may keep its own
		ready(stable)
	})
}

func encodeUpdate(b []byte, u raft.Update) []byte {
	b = Encode(b, u.Term, uint64(u.Vote), u.Commit, packed.Bit(u.Snapshot != nil))
	if s := u.Snapshot; s != nil {
		b = encodeEntry(b, raft.Entry{Position: s.Position, Config: s.Config, Data: s.Data})
	}
	for _, e := range u.Entries {
		b = encodeEntry(b, e)
	}
	return b
}

func decodeUpdate(d Decoder) (u raft.Update) {
	u.HardState = raft.HardState{Term: d.Number(), Vote: raft.ID(d.Number()), Commit: d.Number()}
	if d.Number() == 1 {
		e := decodeEntry(&d)
		u.Snapshot = &raft.Snapshot{Position: e.Position, Config: e.Config, Data: e.Data}
	}
	for len(d) > 0 {
		u.Entries = append(u.Entries, decodeEntry(&d))
	}
	return u
}

func encodeEntry(b []byte, e raft.Entry) []byte {
	return EncodeBytes(Encode(b, e.Index, e.Term, uint64(e.Config.Voters), uint64(e.Config.Learners)), e.Data)
}

func decodeEntry(d *Decoder) raft.Entry {
	return raft.Entry{
		Position: raft.Position{Index: d.Number(), Term: d.Number()},
		Config:   raft.Config{Voters: raft.Set(d.Number()), Learners: raft.Set(d.Number())},
		Data:     d.Bytes(),
	}
}
