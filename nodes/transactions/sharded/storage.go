package sharded

import (
	"maps"
	"slices"

	"nines/nodes/ask"
	"nines/nodes/consensus/host"
)

// storage is the durable state of a shard.
type storage struct {
	cells   map[uint64]*cell
	intents map[id]intent // of the transactions that are prepared
	horizon stamp         // no leader has served a later snapshot
	newest  stamp         // of all records
}

// cell has all versions of a key, oldest first. Its stamps increase, because a writer holds the
// key's lock until it is installed, and the next one prepares at a later stamp. Its three lists
// have the same length, which is never 0.
type cell struct {
	stamps  []stamp
	numbers []int64
	list    []ask.Value
}

// intent is what a transaction will write at one shard, and which other keys it keeps as they are.
type intent struct {
	at      stamp // it commits no earlier
	value   ask.Value
	keys    []uint64
	numbers []int64 // of these keys
	reads   []uint64
}

// The records of a shard.
const (
	prepareRecord = iota // forced
	commitRecord         // forced
	abortRecord
	horizonRecord
	cellRecord // only in snapshots
)

func (i *intent) record(t id) []byte {
	b := host.Encode(t.encode([]byte{prepareRecord}), uint64(i.at), uint64(i.value))
	return encodeList(encodeList(encodeList(b, i.keys), i.numbers), i.reads)
}

func (c commit) record() []byte { return host.Encode(c.id.encode([]byte{commitRecord}), uint64(c.at)) }

// Apply changes the durable state by some records.
func (s *storage) Apply(_ uint64, records []byte) ask.Answer {
	for d := host.Decoder(records); len(d) > 0; {
		switch d.Number() {
		case prepareRecord:
			t := decodeID(&d)
			s.intents[t] = intent{stamp(d.Number()), ask.Value(d.Number()), decodeList[uint64](&d), decodeList[int64](&d), decodeList[uint64](&d)}
			s.newest = max(s.newest, s.intents[t].at)
		case commitRecord:
			s.install(decodeID(&d), stamp(d.Number()))
		case abortRecord:
			delete(s.intents, decodeID(&d))
		case horizonRecord:
			s.horizon, s.newest = max(s.horizon, stamp(d.Number())), max(s.newest, stamp(d.Number()))
		case cellRecord:
			key := d.Number()
			s.cells[key] = &cell{decodeList[stamp](&d), decodeList[int64](&d), decodeList[ask.Value](&d)}
		}
	}
	return ask.Answer{Outcome: ask.OK}
}

// install makes versions of a transaction's writes. Without an intent it changes no key, so a
// repeated commit record does no harm.
func (s *storage) install(t id, at stamp) {
	intent := s.intents[t]
	for i, key := range intent.keys {
		c := s.cells[key]
		if c == nil {
			c = new(cell)
			s.cells[key] = c
		}
		c.stamps, c.numbers, c.list = append(c.stamps, at), append(c.numbers, intent.numbers[i]), append(c.list, intent.value)
	}
	s.newest = max(s.newest, at)
	delete(s.intents, t)
}

// version returns what a key held at a stamp.
func (s *storage) version(key uint64, at stamp, initial int64) row {
	c := s.cells[key]
	if c == nil || c.stamps[0] > at {
		return row{number: initial}
	}
	n, found := slices.BinarySearch(c.stamps, at)
	if found {
		n++
	}
	return row{number: c.numbers[n-1], list: c.list[:n:n]}
}

// changed tells whether a key was written after a stamp.
func (s *storage) changed(key uint64, since stamp) bool {
	c := s.cells[key]
	return c != nil && c.stamps[len(c.stamps)-1] > since
}

func (s *storage) horizonRecord(horizon stamp) []byte {
	return host.Encode(nil, horizonRecord, uint64(horizon), uint64(s.newest))
}

// Snapshot returns records that make the durable state.
func (s *storage) Snapshot() []byte {
	b := s.horizonRecord(s.horizon)
	for _, key := range slices.Sorted(maps.Keys(s.cells)) {
		c := s.cells[key]
		b = encodeList(encodeList(encodeList(host.Encode(b, cellRecord, key), c.stamps), c.numbers), c.list)
	}
	for _, t := range slices.SortedFunc(maps.Keys(s.intents), compareIDs) {
		intent := s.intents[t]
		b = append(b, intent.record(t)...)
	}
	return b
}

// Restore replaces the durable state.
func (s *storage) Restore(snapshot []byte) {
	*s = storage{cells: make(map[uint64]*cell), intents: make(map[id]intent)}
	s.Apply(0, snapshot)
}

func encodeList[T ~int64 | ~uint64](b []byte, list []T) []byte {
	b = host.Encode(b, uint64(len(list)))
	for _, n := range list {
		b = host.Encode(b, uint64(n))
	}
	return b
}

func decodeList[T ~int64 | ~uint64](d *host.Decoder) (list []T) {
	for range d.Number() {
		list = append(list, T(d.Number()))
	}
	return list
}
