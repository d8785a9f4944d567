package steady

import (
	"time"

	"nines/sim"
)

// Queue follows the number of requests that wait for their turn.
//
// A machine that was overloaded until others were replaced fails a constant share of the requests while
// it works off its queue. That looks like a lasting state, and only the queue tells that it is none.
type Queue struct {
	Length int64
	Peak   int64
	Low    int64    // since the peak
	Fell   sim.Time // to Low; 0: it has not
}

// Note takes in the present length.
func (q *Queue) Note(length int64, now sim.Time) {
	const (
		noise      = 20 // requests, by which a full queue wanders
		partOfPeak = 50 // a longer queue wanders more
	)
	q.Length = length
	switch {
	case length > q.Peak:
		q.Peak, q.Low, q.Fell = length, length, 0
	case length < q.Low-max(noise, q.Peak/partOfPeak):
		q.Low, q.Fell = length, now
	}
}

// Drains tells whether a long queue has reached a new low within the last few windows.
func (q Queue) Drains(now sim.Time, window time.Duration) bool {
	const (
		long    = 100 // requests; far more than wait by chance at a machine that keeps up
		windows = 5   // without a new low, after which it counts as steady
	)
	fellLately := q.Fell > 0 && now.Sub(q.Fell) < windows*window
	return q.Peak > long && q.Length > 0 && fellLately
}
