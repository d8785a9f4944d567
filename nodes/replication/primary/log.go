package primary

import (
	"iter"
	"slices"

	"nines/nodes"
	"nines/nodes/internal/packed"
)

// log is a list of entries, numbered from 1. A member never discards any, so all but the latest
// are packed: they take about 4 bytes each instead of 88. Appending to a log leaves its
// prefixes and the slices that it has returned as they are.
type log struct {
	cold   []*block
	hot    []entry
	recent *unpacked // nil while nothing is cold
}

const (
	blockEntries = 1024
	hotEntries   = 8 * blockEntries // at most; half of them are packed then
	entryWords   = 8
)

// block holds blockEntries entries.
type block struct {
	table []byte
	more  [][]uint64 // of each entry; nil if none has any
}

// unpacked are the blocks that were read last: each backup that catches up reads another one.
type unpacked struct {
	blocks  [4]*block
	entries [4][]entry
	next    int
}

func (l *log) len() uint64 { return uint64(len(l.cold))*blockEntries + uint64(len(l.hot)) }

// at returns the entry of an index, which must be from 1 to len(). The caller must not change it.
func (l *log) at(index uint64) *entry { return &l.after(index - 1)[0] }

// after returns the entries that follow an index, as far as they lie together.
func (l *log) after(index uint64) []entry {
	if cold := uint64(len(l.cold)) * blockEntries; index >= cold {
		return l.hot[index-cold:]
	}
	return l.recent.of(l.cold[index/blockEntries])[index%blockEntries:]
}

// slice returns the entries after one index, up to another.
func (l *log) slice(from, to uint64) []entry {
	some := l.after(from)
	for uint64(len(some)) < to-from {
		next := l.after(from + uint64(len(some)))
		some = append(slices.Clip(some), next[:min(uint64(len(next)), to-from-uint64(len(some)))]...)
	}
	return some[:to-from]
}

// since yields the entries after an index, with their own.
func (l *log) since(index uint64) iter.Seq2[uint64, *entry] {
	return func(yield func(uint64, *entry) bool) {
		for i := index + 1; i <= l.len(); i++ {
			if !yield(i, l.at(i)) {
				return
			}
		}
	}
}

// prefix returns the log up to an index.
func (l *log) prefix(index uint64) log {
	blocks := min(index/blockEntries, uint64(len(l.cold)))
	return log{slices.Clip(l.cold[:blocks]), slices.Clip(l.slice(blocks*blockEntries, index)), l.recent}
}

func (l *log) append(e entry) {
	if len(l.hot) == hotEntries {
		for some := range slices.Chunk(l.hot[:hotEntries/2], blockEntries) {
			l.cold = append(l.cold, pack(some))
		}
		l.hot = append(make([]entry, 0, hotEntries), l.hot[hotEntries/2:]...)
		if l.recent == nil {
			l.recent = new(unpacked)
		}
	}
	l.hot = append(l.hot, e)
}

func pack(entries []entry) *block {
	b, words := new(block), make([]uint64, 0, entryWords*blockEntries)
	for i := range entries {
		e := &entries[i]
		words = append(words, e.epoch.Round, uint64(e.epoch.Owner), e.key, e.value, e.id, e.record, e.old, uint64(e.change))
		if e.more != nil {
			if b.more == nil {
				b.more = make([][]uint64, blockEntries)
			}
			b.more[i] = e.more
		}
	}
	b.table = packed.Pack(words, entryWords)
	return b
}

func (u *unpacked) of(b *block) []entry {
	if i := slices.Index(u.blocks[:], b); i >= 0 {
		return u.entries[i]
	}
	entries, words := make([]entry, blockEntries), packed.Unpack(b.table, entryWords)
	for i := range entries {
		w := words[i*entryWords:]
		entries[i] = entry{epoch: Epoch{w[0], nodes.ID(w[1])}, key: w[2], value: w[3], id: w[4], record: w[5], old: w[6], change: change(w[7])}
		if b.more != nil {
			entries[i].more = b.more[i]
		}
	}
	u.blocks[u.next], u.entries[u.next], u.next = b, entries, (u.next+1)%len(u.blocks)
	return entries
}
