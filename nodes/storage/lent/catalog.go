package lent

import (
	"maps"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// catalog is the broker's database. It outlives its process, but not its disk. The database itself
// is not simulated: a change is atomic.
//
// A listed piece p is both p.file.pieces[p.index] and p.holder.pieces[p.slot]. No owner has two
// listed pieces of one file, and a disqualified member has none. Only list and unlist may change
// these lists, because they also keep file.counted and the observer up to date.
type catalog struct {
	cluster *Cluster
	files   map[uint64]*file
	members map[who]*member
	roster  []*member // the same, in order of arrival
	latest  []*member // by device; nil: none has checked in
	order   []int     // of the devices, which choose shuffles
	tickets uint64
	checked sim.Time // the last periodic check, by the broker's monotonic clock
}

// member is what the broker knows of a device with one identity.
type member struct {
	who
	pieces   []*piece
	toDelete []uint64

	serial uint64   // of its last check-in
	heard  sim.Time // when that came
	left   bool     // it was a goodbye
	full   bool     // it said that there is no room for a piece
	expiry nodes.Alarm

	writtenOff, disqualified bool
	audits                   int64
	failures                 int64 // 1 − score, in parts of wholeScore
}

// file is one version of what a key names.
type file struct {
	value   ask.Value
	hashes  hashes
	pieces  []*piece // by index; nil: none is listed
	counted int64    // those of members that are not written off
	retired bool     // it has been replaced or deleted
	job     *job     // its repair, if one waits or runs
	truth   fileTruth
}

// piece is one that the broker lists.
type piece struct {
	file   *file
	holder *member
	ticket uint64
	index  int
	slot   int // in holder.pieces
	truth  pieceTruth
}

func (p *piece) place() place { return place{p.holder.who, p.ticket, p.index} }

func (b *catalog) open(c *Cluster) {
	*b = catalog{cluster: c, files: make(map[uint64]*file), members: make(map[who]*member), latest: make([]*member, len(c.devices))}
	for i := range c.devices {
		b.order = append(b.order, i)
	}
	d, wipes := c.world.Node(c.broker).Disk(), uint64(0)
	d.Watch(func() {
		if wipes != d.Wipes() {
			wipes = d.Wipes()
			b.erase()
		}
	})
}

// erase forgets everything. The pieces are still on the devices, but nobody knows where.
func (b *catalog) erase() {
	for _, f := range b.all() {
		b.unlistAll(f)
		b.cluster.observer.retire(f)
	}
	clear(b.files)
	clear(b.members)
	clear(b.latest)
	b.roster = nil
}

// all returns the files in the order of their keys.
func (b *catalog) all() (files []*file) {
	for _, key := range slices.Sorted(maps.Keys(b.files)) {
		files = append(files, b.files[key])
	}
	return files
}

// member returns a member, which it enrols if it is new.
func (b *catalog) member(w who) *member {
	m := b.members[w]
	if m == nil {
		m = &member{who: w}
		b.members[w], b.roster = m, append(b.roster, m)
		if old := b.latest[w.device]; old == nil || old.identity < w.identity {
			b.latest[w.device] = m
		}
	}
	return m
}

func (b *catalog) owner(m *member) int { return m.device / int(b.cluster.options.Household) }

// choose gives tickets to up to so many random members that fit. Each has another owner, and none
// has the owner of a member in taken. No ticket is given twice, so a late deletion cannot hit a
// later piece.
func (b *catalog) choose(draws *sim.Stream, count int, taken []*member, fits func(*member) bool) (places []place) {
	owners := make([]int, 0, len(taken)+count)
	for _, m := range taken {
		owners = append(owners, b.owner(m))
	}
	for i := 0; i < len(b.order) && len(places) < count; i++ {
		j := i + int(draws.Below(uint64(len(b.order)-i)))
		b.order[i], b.order[j] = b.order[j], b.order[i]
		m := b.latest[b.order[i]]
		eligible := m != nil && !m.disqualified && fits(m)
		if eligible && !slices.Contains(owners, b.owner(m)) {
			b.tickets++
			places, owners = append(places, place{who: m.who, ticket: b.tickets}), append(owners, b.owner(m))
		}
	}
	return places
}

// accepted counts the places that are with members in good standing.
func (b *catalog) accepted(places []place) (count int64) {
	for _, at := range places {
		if m := b.members[at.who]; m != nil && !m.disqualified {
			count++
		}
	}
	return count
}

// enter makes a record the file of a key, and returns that; nil if the record is empty. The pieces
// must be stored already: the old file's are discarded here.
func (b *catalog) enter(key uint64, r record) *file {
	if old := b.files[key]; old != nil {
		old.retired = true
		b.cluster.observer.retire(old)
		b.unlistAll(old)
		delete(b.files, key)
	}
	if b.cluster.observer.promise(key, r.places != nil); r.places == nil {
		return nil
	}
	f := &file{value: r.value, hashes: r.hashes, pieces: make([]*piece, b.cluster.code.pieces)}
	b.files[key] = f
	for _, p := range r.places {
		b.list(f, p)
	}
	b.cluster.observer.admit(f)
	return f
}

// list notes where a piece has been stored. It replaces what was listed under its index, and
// what its owner had of the file before.
func (b *catalog) list(f *file, at place) {
	m := b.members[at.who]
	if m == nil || m.disqualified {
		return
	}
	for _, old := range f.pieces {
		if old != nil && (old.index == at.index || b.owner(old.holder) == b.owner(m)) {
			b.unlist(old)
		}
	}
	p := &piece{file: f, holder: m, ticket: at.ticket, index: at.index, slot: len(m.pieces)}
	if f.pieces[p.index], m.pieces = p, append(m.pieces, p); !m.writtenOff {
		f.counted++
	}
	b.cluster.observer.inspect(p)
}

// unlist takes a piece off the list, unless it is off already.
func (b *catalog) unlist(p *piece) {
	f, m := p.file, p.holder
	if f.pieces[p.index] != p {
		return
	}
	last := m.pieces[len(m.pieces)-1]
	m.pieces[p.slot], last.slot = last, p.slot
	if f.pieces[p.index], m.pieces = nil, m.pieces[:len(m.pieces)-1]; !m.writtenOff {
		f.counted--
	}
	b.discard(p.place())
	b.cluster.observer.note(p)
}

func (b *catalog) unlistAll(f *file) {
	for _, p := range f.pieces {
		if p != nil {
			b.unlist(p)
		}
	}
}

// discard has a piece deleted at the next check-in of its holder.
func (b *catalog) discard(at place) {
	if m := b.latest[at.device]; m != nil && m.who == at.who {
		m.toDelete = append(m.toDelete, at.ticket)
	}
}

// writeOff says whether the pieces of a member have stopped counting.
func (b *catalog) writeOff(m *member, off bool) {
	if m.writtenOff == off {
		return
	}
	m.writtenOff = off
	for _, p := range m.pieces {
		if off {
			p.file.counted--
		} else {
			p.file.counted++
		}
		b.cluster.observer.note(p)
	}
}

// places returns where the pieces of a file are, of those holders that fit.
func (f *file) places(fits func(*member) bool) (all []place) {
	for _, p := range f.pieces {
		if p != nil && fits(p.holder) {
			all = append(all, p.place())
		}
	}
	return all
}

func anyMember(*member) bool { return true }
