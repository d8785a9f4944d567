package log

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/internal/grow"
	"nines/sim"
	"slices"
)

// Ledger is what became of the records, in true time. The machines write to it, and read only
// what gives identities: the numbers of producers and deliveries, and causes. They also read whether
// a group has ever committed, because a run begins as if each had committed offset 0. Make one with NewLedger.
type Ledger struct {
	Entries []*Entry // in the order in which they were given to producers
	Books   []Book   // by partition of the topic
	Reused  int64    // offsets that were committed with one record, and later with another

	now       func() sim.Time
	groups    int64
	producers []*nodes.Env // of each; nil when it has crashed
	entries   [][][]*Entry // by producer, partition and sequence
	settled   int          // no entry before it waits
}

// origin names a record.
type origin struct {
	producer            uint64
	partition, sequence int64
}

// Entry is one record.
type Entry struct {
	Value     ask.Value
	Sent      sim.Time    // it was given to its producer
	Appended  sim.Time    // for the first time; sim.Never: it was not
	Committed sim.Time    // likewise
	Removed   sim.Time    // a leader took over that lacked it; sim.Never: none did, or it came back
	Copies    int64       // in the log of the latest leader
	Told      ask.Outcome // to whoever published it
	Overtaken bool        // a later record of its producer and partition came first, in the log or in a group
	Fates     []Fate      // by group

	origin
	number  int
	cause   sim.Cause
	sending bool
}

// Fate is what one group did with a record.
type Fate struct {
	Deliveries int64    // that may have had an effect
	Handled    sim.Time // for the first time; sim.Never: it was not
	Left       sim.Time // it was handled or passed over; sim.Never: neither
	Expired    bool     // it was passed over because of the retention
	Open       int64    // deliveries under way
}

// Book is what is known of a partition.
type Book struct {
	Log     []*Entry // of the leader with the highest epoch
	Serving bool     // that leader has not crashed
	Readers []Reader // by group

	leader    *leader
	epoch     int64
	committed []*Entry // by offset
}

// Reader is how far a group has come in a partition.
type Reader struct {
	Fetched    int64       // the end of what its present consumer has
	Progressed sim.Time    // it last handled or passed a record for the first time
	Active     sim.Time    // a delivery last began or ended
	Open       int64       // deliveries under way
	Assigned   [2]sim.Time // the last two times that a consumer got the partition

	owner     *partitionState
	committed int64
	passed    int64            // no record before it waits
	sequences map[uint64]int64 // the highest that was handled, by producer
}

// NewLedger returns an empty ledger for a log.
func NewLedger(e *sim.Engine, o *Options) *Ledger {
	l := &Ledger{now: e.Now, groups: int64(len(o.Groups)), Books: make([]Book, o.Partitions())}
	for i := range l.Books {
		for range o.Groups {
			l.Books[i].Readers = append(l.Books[i].Readers, Reader{sequences: make(map[uint64]int64)})
		}
	}
	e.AddKeeper(l)
	return l
}

// KeptCauses names those of the records that wait, because consumers handle them in these.
func (l *Ledger) KeptCauses(keep func(sim.Cause)) {
	for _, e := range l.Unsettled() {
		if l.Waits(e) {
			keep(e.cause)
		}
	}
}

// Waits tells whether some group has still to handle a record, or is at it.
func (l *Ledger) Waits(e *Entry) bool {
	coming := e.Copies > 0 || e.sending && l.producers[e.producer-1] != nil
	return slices.ContainsFunc(e.Fates, func(f Fate) bool { return f.Open > 0 || coming && f.Left == sim.Never })
}

// Unsettled returns the entries from the first one on that waits.
func (l *Ledger) Unsettled() []*Entry {
	for l.settled < len(l.Entries) && !l.Waits(l.Entries[l.settled]) {
		l.settled++
	}
	return l.Entries[l.settled:]
}

// Closed returns what is known when the run is over. It does not keep the world alive.
func (l *Ledger) Closed() *Ledger {
	closed, seen := &Ledger{Entries: l.Entries, Reused: l.Reused}, make([]bool, len(l.Entries))
	for _, b := range l.Books {
		highest := make(map[uint64]int64)
		for _, e := range b.Log {
			e.Overtaken = e.Overtaken || !seen[e.number] && e.sequence < highest[e.producer]
			seen[e.number], highest[e.producer] = true, max(highest[e.producer], e.sequence)
		}
		closed.Books = append(closed.Books, Book{Log: b.Log, Serving: b.Serving, Readers: b.Readers})
	}
	return closed
}

// Stopped notes that a machine has crashed, with the producers on it.
func (l *Ledger) Stopped(machine nodes.ID) {
	for i, env := range l.producers {
		if env != nil && env.ID() == machine {
			l.producers[i] = nil
		}
	}
	for i := range l.Books {
		if b := &l.Books[i]; b.leader != nil && b.leader.env.ID() == machine {
			b.Serving = false
		}
	}
}

func (l *Ledger) newProducer(env *nodes.Env) uint64 {
	l.producers, l.entries = append(l.producers, env), append(l.entries, nil)
	return uint64(len(l.producers))
}

func (l *Ledger) entry(r *record, partition int64) *Entry {
	return l.entries[r.producer-1][partition][r.sequence-1]
}

func (l *Ledger) sent(r *record, partition int64, cause sim.Cause) {
	e := &Entry{
		Value: r.value, Sent: l.now(), Appended: sim.Never, Committed: sim.Never, Removed: sim.Never, Fates: make([]Fate, l.groups),
		origin: origin{r.producer, partition, r.sequence}, number: len(l.Entries), cause: cause, sending: true,
	}
	for i := range e.Fates {
		e.Fates[i] = Fate{Handled: sim.Never, Left: sim.Never}
	}
	if l.entries[r.producer-1] == nil {
		l.entries[r.producer-1] = make([][]*Entry, len(l.Books))
	}
	stream := &l.entries[r.producer-1][partition] // its sequence counts from 1 without a gap
	l.Entries, *stream = append(grow.Doubled(l.Entries), e), append(grow.Doubled(*stream), e)
}

func (l *Ledger) answered(r *record, partition int64, outcome ask.Outcome, heard bool) {
	e := l.entry(r, partition)
	if e.sending = false; heard {
		e.Told = outcome
	}
}

// book returns that of a leader's partition; nil for the one with the offsets.
func (l *Ledger) book(of *leader) *Book {
	if of.partition == int64(len(l.Books)) {
		return nil
	}
	return &l.Books[of.partition]
}

// led takes the log of a new leader for the true one, unless a later one has led. Epochs begin
// anew if all disks were lost.
func (l *Ledger) led(by *leader) {
	b := l.book(by)
	mayBeginAnew := b != nil && !b.Serving && by.state.epoch <= 1
	if b == nil || b.epoch > by.state.epoch && !mayBeginAnew {
		return
	}
	b.leader, b.epoch, b.Serving = by, by.state.epoch, true
	same := 0
	for same < min(len(b.Log), len(by.log)) && b.Log[same].producer == by.log[same].producer && b.Log[same].sequence == by.log[same].sequence {
		same++
	}
	for _, e := range b.Log[same:] {
		if e.Copies--; e.Copies == 0 {
			e.Removed = l.now()
		}
	}
	b.Log = b.Log[:same]
	for i := range b.Readers {
		r := &b.Readers[i]
		r.passed, r.committed, r.Fetched = min(r.passed, int64(same)), min(r.committed, int64(same)), min(r.Fetched, int64(same))
	}
	l.appended(by, int64(same))
}

func (l *Ledger) appended(by *leader, from int64) {
	b := l.book(by)
	for i := from; b != nil && b.leader == by && i < by.end(); i++ {
		e := l.entry(&by.log[i], by.partition)
		e.Appended, e.Removed, e.Copies = min(e.Appended, l.now()), sim.Never, e.Copies+1
		b.Log, l.settled = append(b.Log, e), min(l.settled, e.number)
	}
}

// committed notes that a watermark moves. It also looks at offsets that an earlier leader has committed.
func (l *Ledger) committed(by *leader, to int64) {
	b := l.book(by)
	for i := by.checked; b != nil && i < to; i++ {
		e := l.entry(&by.log[i], by.partition)
		if e.Committed = min(e.Committed, l.now()); i == int64(len(b.committed)) {
			b.committed = append(b.committed, e)
		} else if b.committed[i] != e {
			b.committed[i] = e
			l.Reused++
		}
	}
	by.checked = to
}
