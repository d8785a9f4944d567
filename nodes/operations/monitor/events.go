package monitor

import (
	"math"
	"time"

	"nines/sim"
)

// conclusiveWindows is how many windows must be watched to know that rare events stay below a threshold.
const conclusiveWindows = 3

// kept returns for how long the points of a counter are needed.
func (a *alert) kept() time.Duration {
	if a.Signal == Events {
		return 2 * conclusiveWindows * a.Window
	}
	return a.Window
}

// events returns how many there were in the window that ends with the latest sample. Unlike
// increase it does not extrapolate, which would make more than five of five.
func (a *alert) events(window time.Duration, now sim.Time) (sum float64) {
	const slack = time.Microsecond // the timers of a clock that drifts are not exact
	for _, s := range a.series {
		recent, _ := s.within(now.Add(-window-lookback), now)
		if recent.count == 0 || !s.latest.up && recent.last.at < now.Add(-window) {
			continue
		}
		in, earlier := s.within(recent.last.at.Add(-window-slack), now)
		if sum += in.last.total.bad; earlier == 0 { // the past has no events
			sum -= in.first.total.bad
		}
	}
	return sum
}

// eventsAreConclusive tells whether the events since an instant show so clearly on which side of the
// threshold their number lies that chance plays no part. So many were seen, at such a rate.
func (a *alert) eventsAreConclusive(from sim.Time, seen, perSecond float64) bool {
	const enough = 100
	var ever, lately, windows float64
	for _, s := range a.series {
		in, _ := s.within(s.latest.at.Add(-conclusiveWindows*a.Window), sim.Never)
		ever, lately = ever+s.total.bad, lately+in.last.total.bad-in.first.total.bad
		windows = s.latest.at.Sub(from).Seconds() / a.Window.Seconds()
	}
	// By the rule of three, a time without any event bounds their rate.
	rareEnough := ever == 0 && windows >= min(1, 3/(a.Above+1))
	if rareEnough || windows >= conclusiveWindows && lately <= a.Above {
		return true
	}
	// Both the number in a window and the estimate of the rate vary.
	mean := float64(perSecond * a.Window.Seconds())
	return seen >= enough && math.Abs(mean-a.Above) > 4*math.Sqrt(mean+float64(mean*mean)/seen)
}
