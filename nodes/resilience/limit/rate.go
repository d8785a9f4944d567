package limit

import (
	"fmt"
	"math"
	"time"

	"nines/sim"
	"nines/sim/deque"
	"nines/sim/dist"
)

// Algorithm is how a rate is counted.
type Algorithm uint8

const (
	TokenBucket   Algorithm = iota
	SlidingWindow           // exact: it keeps the time of each allowed request
	FixedWindow
)

// Rate describes a rate limit.
type Rate struct {
	Algorithm Algorithm
	PerSecond float64
	Burst     int64         // of a TokenBucket; 0 is the requests of one second, rounded up
	Window    time.Duration // of the others; it must hold a whole number of requests
}

// Validate returns what is wrong with the rate, or nil.
func (r *Rate) Validate() error {
	switch count := float64(r.PerSecond * r.Window.Seconds()); {
	case !(r.PerSecond > 0) || r.Burst < 0:
		return fmt.Errorf("a rate of %v/s with a burst of %d: the rate must be positive, and the burst not negative", r.PerSecond, r.Burst)
	case r.Algorithm != TokenBucket && (count < 0.5 || math.Abs(count-math.Round(count)) > 1e-6):
		return fmt.Errorf("at this rate a window of %s has %.4g requests: it must be a whole number, and at least 1", sim.FormatDuration(r.Window), count)
	}
	return nil
}

// Size returns how many requests are allowed at once after a long pause.
func (r *Rate) Size() int64 {
	switch {
	case r.Algorithm != TokenBucket:
		return dist.Saturate(math.Round(r.PerSecond * r.Window.Seconds()))
	case r.Burst > 0:
		return r.Burst
	}
	return dist.Saturate(math.Ceil(r.PerSecond))
}

// Memory returns how long a pause must be for a counter to forget all requests.
func (r *Rate) Memory() time.Duration {
	if r.Algorithm != TokenBucket {
		return r.Window
	}
	return time.Duration(dist.Saturate(float64(r.Size()) / r.PerSecond * 1e9))
}

// Counter counts requests against one Rate. The zero value has seen none.
type Counter struct {
	begun   bool
	left    float64  // tokens, or places in the window, after the last allowed request
	last    sim.Time // when that came
	allowed *deque.Deque[sim.Time]
}

// Allow tells whether a request may pass, and counts it if so. Time must not go back. A refused
// request uses up nothing. Every call must pass the same Rate.
func (c *Counter) Allow(r *Rate, now sim.Time) bool {
	left := c.at(r, now) - 1
	// A token that is less than a nanosecond away counts, so that rounding refuses no request
	// that comes exactly at the rate.
	if left < 0 && (r.Algorithm != TokenBucket || -left/r.PerSecond*1e9 >= 1) {
		return false
	}
	c.begun, c.left, c.last = true, left, now
	if r.Algorithm == SlidingWindow {
		c.allowed.Push(now)
	}
	return true
}

// Left returns how much of the Size was left after the last allowed request.
func (c *Counter) Left() float64 { return c.left }

// at returns how much of the Size is left now.
func (c *Counter) at(r *Rate, now sim.Time) float64 {
	size := float64(r.Size())
	switch {
	case r.Algorithm == SlidingWindow:
		return size - float64(c.slide(r.Window, now))
	case !c.begun:
		return size
	case r.Algorithm == TokenBucket:
		return min(size, c.left+float64(now.Sub(c.last).Seconds()*r.PerSecond))
	case now.Sub(sim.Start)/r.Window == c.last.Sub(sim.Start)/r.Window:
		return c.left
	}
	return size
}

// slide forgets the requests before the window, and returns how many are in it.
func (c *Counter) slide(window time.Duration, now sim.Time) int64 {
	if c.allowed == nil {
		c.allowed = new(deque.Deque[sim.Time])
	}
	for c.allowed.Len() > 0 && now.Sub(*c.allowed.First()) >= window {
		c.allowed.Pop()
	}
	return c.allowed.Len()
}
