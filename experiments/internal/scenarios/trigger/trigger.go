package trigger

import (
	"math"
	"time"

	"nines/sim/dist"
)

// Trigger is a rule that sets off a long reaction when too many calls fail, as a circuit breaker
// does. If some calls fail all the time, chance alone does that now and then.
type Trigger struct {
	Failures, Window int64 // so many failures among so many calls in a row set it off
	Lasts            time.Duration

	Calls, Failed int64   // that all its copies have judged lately
	PerSecond     float64 // calls of one copy, unless it is set off
	Affects       float64 // requests a second that succeed now and can fail then, of all copies
}

// Rate returns how often a second one copy is set off, while it is not.
func (t Trigger) Rate() float64 { return float64(t.chance() * t.PerSecond) }

// Share bounds that of the time for which it is set off.
func (t Trigger) Share() float64 {
	if aboveThreshold := t.Failed*t.Window >= t.Failures*t.Calls; aboveThreshold {
		return 1
	}
	return min(1, t.Rate()*t.Lasts.Seconds())
}

// chance returns the chance that a call sets it off, if calls fail independently.
// Their share is taken a standard error higher than it was.
func (t Trigger) chance() float64 {
	const logNever = -700 // about the least that a float64 holds
	seen, k, n := float64(t.Failed)/float64(t.Calls), float64(t.Failures), float64(t.Window)
	fails := seen + math.Sqrt(seen*(1-seen)/float64(t.Calls))
	if fails >= k/n {
		return 1 / n
	}
	// A call sets it off if it fails, and k−1 of the n−1 before it have.
	log := float64(k*dist.Log(fails)) + float64((n-k)*dist.Log(1-fails))
	for i := 1.0; i < k; i++ {
		log += dist.Log((n - i) / i)
	}
	return dist.Exp(max(logNever, log))
}
