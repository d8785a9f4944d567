package queue

import (
	"time"

	"nines/nodes"
	"nines/sim"
)

// window is how many deliveries may be under way. It is Prefetch unless the workers refuse
// everything. Then it closes, or else each waiting message would be tried every second, and an
// outage would cost the square of its length.
type window struct {
	size     int64
	refusals int64    // in a row
	refused  sim.Time // the last of them, by the monotonic clock
	opening  nodes.Alarm
}

const (
	refusalsMax = 10                     // in a row close the window
	probePause  = 100 * time.Millisecond // after a refusal, before a new message may open it
)

// adapt follows the end of a delivery: each that was not refused makes room for one more.
func (q *Queue) adapt(refused bool) {
	w := &q.window
	if !refused {
		w.size, w.refusals = min(w.size+1, q.options.Prefetch), 0
		return
	}
	if w.refusals++; w.refusals < refusalsMax {
		return
	}
	w.size, w.refused = min(w.size, q.busy), q.env.Monotonic()
	if !w.opening.IsSet() {
		w.opening = q.env.After(refusedPause, q.widen)
	}
}

// widen doubles the window every second, because workers that have accepted long jobs say nothing.
func (q *Queue) widen() {
	w := &q.window
	if w.size = min(2*w.size+1, q.options.Prefetch); w.size < q.options.Prefetch {
		w.opening = q.env.After(refusedPause, q.widen)
	}
	q.push()
}

// probe lets the arrival of a message try whether the workers are back.
func (q *Queue) probe() {
	if w := &q.window; w.size == 0 && q.env.Monotonic().Sub(w.refused) >= probePause {
		w.size = 1
	}
}
