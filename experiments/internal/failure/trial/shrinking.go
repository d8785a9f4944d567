package trial

import "nines/sim"

// A machine that was overloaded until others were replaced fails a constant share of the requests while
// it works off its queue. That looks like a lasting state, and only the queue tells that it is none.

// queueTrend follows the requests that wait for their turn during a phase.
type queueTrend struct {
	peak, low int64    // low is since the peak
	fell      sim.Time // to low; 0: it has not
}

// queueShrinks notes the present queue, and tells whether a long one has lately reached a new low.
func (p *phase) queueShrinks() bool {
	const (
		long       = 100 // requests
		noise      = 20  // requests, by which a full queue wanders
		partOfPeak = 50  // a longer queue wanders more
		windows    = 5   // without a new low, after which it counts as steady
	)
	t, waiting := &p.trend, p.outlook.Waiting
	if waiting > t.peak {
		*t = queueTrend{peak: waiting, low: waiting}
	} else if waiting < t.low-max(noise, t.peak/partOfPeak) {
		t.low, t.fell = waiting, p.now()
	}
	return t.peak > long && waiting > 0 && t.fell > 0 && p.now().Sub(t.fell) < windows*p.step()
}
