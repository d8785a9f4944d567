package sharded

import (
	"slices"

	"nines/nodes/ask"
	"nines/nodes/consensus/host"
)

// Write is what a transaction has asked one shard to make durable. A shard keeps all of it or
// nothing, so one key stands for all.
type Write struct {
	Shard int64

	id  id
	key uint64
	at  stamp // of its commit; 0 until that is proposed
}

// Attempt returns the identity of the request.
func (w Write) Attempt() ask.ID { return w.id.operation }

// Coordinator returns the number of the coordinator that ran the transaction.
func (w Write) Coordinator() int64 { return w.id.coordinator }

// Stamp returns the place of its version among those of its keys.
func (w Write) Stamp() int64 { return int64(w.at) }

// wrote notes a branch that goes into the log of its shard.
func (l *Ledger) wrote(b *branch, shard int64, alone bool) {
	if l.Writes == nil || len(b.keys) == 0 {
		return
	}
	w := Write{Shard: shard, id: b.id, key: b.keys[0]}
	if alone {
		w.at = b.at
	} else {
		f := l.fate(b.id)
		f.writes = append(f.writes, len(l.Writes))
	}
	l.Writes = append(l.Writes, w)
}

// stamped notes the stamp with which a coordinator is about to commit a transaction.
func (l *Ledger) stamped(t id, at stamp) {
	for _, i := range l.fate(t).writes {
		l.Writes[i].at = at
	}
}

// ReadShard returns what tells whether the log of a shard has a write.
func ReadShard(l *host.Log) func(Write) (committed, prepared bool) {
	var s storage
	s.Restore(l.State())
	for _, records := range l.Commands {
		s.Apply(0, records)
	}
	return func(w Write) (committed, prepared bool) {
		if c := s.cells[w.key]; c != nil {
			_, committed = slices.BinarySearch(c.stamps, w.at)
		}
		_, prepared = s.intents[w.id]
		return committed, prepared
	}
}

// ReadCoordinator returns what tells whether the log of a coordinator would commit a prepared write.
func ReadCoordinator(l *host.Log) func(Write) bool {
	c := coordinator{logged: make(map[id]decision)}
	c.Restore(l.State())
	for _, records := range l.Commands {
		c.Apply(0, records)
	}
	return func(w Write) bool { return c.logged[w.id].shards != nil }
}
