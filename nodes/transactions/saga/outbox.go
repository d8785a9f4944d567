package saga

import (
	"time"

	"nines/sim/deque"

	"github.com/google/btree"
)

// row is a call that must be made for an order that has ended.
type row struct {
	number    uint64 // in the order of the log
	order     *order
	takeovers int64 // before it was written
}

// relay sends the rows of one call, each until it is answered.
type relay struct {
	place uint64 // among the relays
	call  *Call
	poll  time.Duration
	rows  *btree.BTreeG[*row] // durable
	sending
}

// sending is what only the leader knows of a relay.
type sending struct {
	polling bool
	last    uint64                        // number of the last row that it has read
	byKey   map[uint64]*deque.Deque[*row] // of each key; only the first may be under way
	ready   deque.Deque[uint64]           // keys whose first row waits for a place
	busy    int64
}

// window is how many rows a relay has under way. So a long outage costs no more calls a second
// than a short one.
const window = 100

func (s *state) addRelay(c *Call, poll time.Duration) {
	rows := btree.NewG(degree, func(a, b *row) bool { return a.number < b.number })
	s.relays = append(s.relays, &relay{place: uint64(len(s.relays)), call: c, poll: poll, rows: rows})
}

// wakeRelays lets each relay that has new rows read them at its next poll. Polls that would find
// nothing are left out.
func (o *orchestrator) wakeRelays() {
	for _, r := range o.relays {
		switch newest, found := r.rows.Max(); {
		case !found || newest.number <= r.last || r.polling:
		case r.poll == 0:
			o.read(r)
		default:
			r.polling = true
			o.after(r.poll-(time.Duration(o.env.Monotonic())+o.phase)%r.poll, func() { o.read(r) })
		}
	}
}

func (o *orchestrator) read(r *relay) {
	if r.polling = false; r.byKey == nil {
		r.byKey = make(map[uint64]*deque.Deque[*row])
	}
	r.rows.AscendGreaterOrEqual(&row{number: r.last + 1}, func(w *row) bool {
		key := w.order.keyOf(r.call)
		if r.byKey[key] == nil {
			r.byKey[key] = new(deque.Deque[*row])
			r.ready.Push(key)
		}
		r.byKey[key].Push(w)
		r.last = w.number
		return true
	})
	o.fill(r)
}

func (o *orchestrator) fill(r *relay) {
	for r.busy < window && r.ready.Len() > 0 {
		r.busy++
		o.send(r, r.ready.Pop(), 0)
	}
}

// roundsOfLeader are the identities that each leader has for a row.
const roundsOfLeader = 64

// send makes the call of the first row of a key. A crash before its record is durable sends it
// again. So a row is delivered at least once, and the receiver must cope with repetitions. The next
// row of the key waits for that record, so the rows of a key are first sent in the order of the
// log.
func (o *orchestrator) send(r *relay, key uint64, failures int64) {
	chain := r.byKey[key]
	w := *chain.First()
	o.call(w.order, r.call, (o.takeovers-w.takeovers)*roundsOfLeader+failures%roundsOfLeader, func(ended result) {
		if ended >= failed {
			o.later(failures+1, func() { o.send(r, key, failures+1) })
			return
		}
		o.log(w.order.cause, func() {
			if chain.Pop(); chain.Len() == 0 {
				delete(r.byKey, key)
			} else {
				r.ready.Push(key)
			}
			r.busy--
			o.fill(r)
		}, sent, r.place, w.number)
	})
}
