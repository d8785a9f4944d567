package steady

import (
	"slices"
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

// KeepsGrowing tells whether the lengths of a queue at even intervals show an overload. One that keeps up
// comes back near 0 again and again, however far it wanders. So the least of each third must be higher.
func KeepsGrowing(lengths []int64) bool {
	const long = 50 // requests; a queue that never gets shorter is hardly one that keeps up
	third := len(lengths) / 3
	if third == 0 {
		return false
	}
	first, middle, last := lengths[:third], lengths[third:len(lengths)-third], lengths[len(lengths)-third:]
	return slices.Min(last) >= long && slices.Min(last) > max(slices.Max(first), slices.Min(middle)) && slices.Min(middle) > slices.Min(first)
}
