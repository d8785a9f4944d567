package ledger

import (
	"time"

	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/sim"
)

// Result is what a ledger made of a request.
type Result uint8

const (
	Taken      Result = iota // the order holds one more unit
	GivenBack                // it holds one less
	Nothing                  // there was nothing to do
	Unprepared               // a commit found no preparation, because the disk has lost it
	Locked                   // another order has prepared the key
	SoldOut                  // this and those below are declined
	Declined                 // by Options.Declines
	TooLate                  // the undo of the order came first
	KeyInUse                 // the idempotency key is that of another request
)

// String says it in a few words.
func (r Result) String() string {
	return [...]string{"taken", "given back", "nothing to do", "nothing was prepared", "locked", "sold out", "declined", "already undone", "key in use"}[r]
}

func (r Result) answer() ask.Answer {
	switch {
	case r == GivenBack: // as a database tells how many rows it has changed
		return ask.Answer{Outcome: ask.OK, Result: 1}
	case r == Locked:
		return ask.Answer{Outcome: ask.Fail, Reason: r.String()}
	case r >= SoldOut:
		return ask.Answer{Outcome: ask.OK, Declined: true, Reason: r.String()}
	}
	return ask.Answer{Outcome: ask.OK}
}

// Books are what a ledger has done in all its incarnations, in true time. Money that was charged
// stays charged when the ledger loses its disk, so the books keep that too.
type Books struct {
	Entries []Entry         // in order of time
	Now     func() sim.Time // the true time
	Busy    sim.Time        // when the service times that have begun are over

	applied []ask.ID // by the index of the log
}

// Entry is one request that has reached the log.
type Entry struct {
	At       sim.Time
	ID       ask.ID // of the attempt
	Verb     *ask.Verb
	Key      uint64
	Result   Result
	Replayed bool // the result is the stored one of an earlier request
}

// Units returns by how much the entry has changed what its order holds.
func (e *Entry) Units() int64 {
	if e.Replayed || e.Result > GivenBack {
		return 0
	}
	return [...]int64{Taken: 1, GivenBack: -1}[e.Result]
}

func (b *Books) works(d time.Duration) {
	if b != nil {
		b.Busy = max(b.Busy, b.Now().Add(d))
	}
}

// note makes an entry, unless another member or incarnation has applied the command before.
func (b *Books) note(index uint64, c *command, result Result, replayed bool) (first bool) {
	if b == nil {
		return false
	}
	for uint64(len(b.applied)) <= index {
		b.applied = append(b.applied, 0)
	}
	if b.applied[index] == c.id {
		return false
	}
	b.applied[index] = c.id
	b.Entries = append(b.Entries, Entry{b.Now(), c.id, c.verb, c.key, result, replayed})
	return true
}

// Logged returns the requests that a log has, in order.
func Logged(l *host.Log) (attempts []ask.ID) {
	for _, record := range l.Commands {
		attempts = append(attempts, decode(record).id)
	}
	return attempts
}
