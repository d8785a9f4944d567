package raid

import (
	"maps"
	"slices"

	"nines/nodes/storage/erasure"
	"nines/sim"
	"nines/sim/deque"
)

// operation is one thing that is done to a band: a read, a write, a step of a
// rebuild. It holds its stripe from begin to end.
type operation struct {
	array *Array
	band
	cause     sim.Cause
	exclusive bool             // it changes the stripe
	run       func(*operation) // what it does once it holds the stripe

	buffers   [][]byte    // by piece: the bytes of the band
	good, bad erasure.Set // of those read: right, and unreadable or wrong
	gone      []int64     // sectors that could not be fetched, in bytes from the start of the band
	flying    int         // requests of disks under way
	asked     *int64      // requests of disks made so far, for all of the request that this is a part of
	trace     *trace      // of the same; nil unless somebody watches
	intent    uint64      // its number among the writes, in the order in which they began
	journal   record      // where it is in the journal
}

// holders are the operations that hold a stripe: one that changes it, or any
// number that read. The first of those that wait cannot hold it yet.
type holders struct {
	reading int
	writing bool
	waiting deque.Deque[*operation] // in the order in which they came
}

// begin runs an operation when its stripe is free for it.
func (a *Array) begin(op *operation) {
	a.interrupt()
	op.cause = a.engine.Cause()
	if op.asked == nil {
		op.asked = new(int64) // nobody counts
	}
	op.buffers = make([][]byte, a.layout.Pieces())
	h := a.stripes[op.stripe]
	if h == nil {
		h = &holders{}
		a.stripes[op.stripe] = h
	}
	if h.waiting.Len() > 0 || !h.hold(op) {
		h.waiting.Push(op)
		return
	}
	a.resume(op)
}

// resume runs an operation that holds its stripe, in its own cause.
func (a *Array) resume(op *operation) {
	cause := a.engine.Cause()
	a.engine.SetCause(op.cause)
	op.run(op)
	a.engine.SetCause(cause)
}

// hold takes the stripe for an operation, if it is free.
func (h *holders) hold(op *operation) bool {
	if h.writing || op.exclusive && h.reading > 0 {
		return false
	}
	if op.exclusive {
		h.writing = true
	} else {
		h.reading++
	}
	return true
}

// end gives the buffers and the stripe back, and runs what has waited for it. Nothing
// overtakes what came before it on the same stripe, so that nobody waits for ever.
func (op *operation) end() {
	a := op.array
	for _, buffer := range op.buffers {
		a.buffers.give(buffer)
	}
	clear(op.buffers)
	h := a.stripes[op.stripe]
	if op.exclusive {
		h.writing = false
	} else {
		h.reading--
	}
	// All take the stripe before the first runs, because that one may end at once.
	var ready []*operation
	for h.waiting.Len() > 0 && h.hold(*h.waiting.First()) {
		ready = append(ready, h.waiting.Pop())
	}
	if !h.writing && h.reading == 0 {
		delete(a.stripes, op.stripe)
	}
	for _, next := range ready {
		a.resume(next)
	}
}

// KeptCauses takes the engine's question whose operations wait; it is not for
// others.
func (a *Array) KeptCauses(keep func(sim.Cause)) {
	for _, stripe := range slices.Sorted(maps.Keys(a.stripes)) {
		for op := range a.stripes[stripe].waiting.All() {
			keep((*op).cause)
		}
	}
	if a.journal != nil {
		for _, list := range [][]*appending{a.journal.waiting, a.journal.written, a.journal.syncing} {
			for _, w := range list {
				keep(w.op.cause)
			}
		}
	}
}

// sector returns an operation on one sector of each piece.
func (op *operation) sector(from int64) *operation {
	b := band{op.stripe, from, from + op.array.sector, op.first, op.last}
	return &operation{array: op.array, band: b, cause: op.cause, asked: op.asked, trace: op.trace, buffers: make([][]byte, len(op.buffers))}
}

// length returns the bytes of each piece.
func (op *operation) length() int64 { return op.to - op.from }

// buffer returns the bytes of a piece: zeros, if it has none yet.
func (op *operation) buffer(piece int) []byte {
	if op.buffers[piece] == nil {
		op.buffers[piece] = op.array.buffers.take(op.length())
		clear(op.buffers[piece])
	}
	return op.buffers[piece]
}

// fill replaces all bytes of a piece.
func (op *operation) fill(piece int, data []byte) {
	if op.buffers[piece] == nil {
		op.buffers[piece] = op.array.buffers.take(op.length())
	}
	copy(op.buffers[piece], data)
}

// place returns the disk of a piece and where the band begins on it.
func (op *operation) place(piece int) (m *member, place, offset int64) {
	l := &op.array.layout
	place, row := l.Place(op.stripe, int64(piece))
	return op.array.members[place], place, row*l.Chunk + op.from
}

// covered returns the data pieces that the request covers.
func (op *operation) covered() erasure.Set { return pieces(op.first, op.last+1) }

// checks returns the check pieces.
func (op *operation) checks() erasure.Set {
	return pieces(op.array.layout.Data(), op.array.layout.Pieces())
}

// data returns the data pieces.
func (op *operation) data() erasure.Set { return op.array.all().Without(op.checks()) }

// lost is the error of this band.
func (op *operation) lost() error { return &LostError{op.stripe, op.from, op.to} }
