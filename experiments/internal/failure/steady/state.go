package steady

import (
	"math"
	"time"

	"nines/experiments"
	"nines/sim"
)

// State is what a phase has seen so far. Its zero value is that of a new phase.
type State struct {
	Before, Latest Window        // the last two
	All            Window        // since the phase began
	Since          time.Duration // of real load, without a break
	LastBad        time.Duration // how far into that a request last failed
	Wandering      time.Duration // for so long a slow queue must be watched; see relaxation

	QuietFrom  sim.Time // no system has reacted since
	SteadyFrom sim.Time // only the alerts have kept the phase going since; 0: something else does

	Backlogs Backlogs
	Queue    Queue
	Levels   Levels
	Strides  Strides
}

// NoteWindow takes in a window at the real load, which has just ended.
func (s *State) NoteWindow(seen Window, length time.Duration, in Setting, last bool) {
	s.Before, s.Latest = s.Latest, seen
	s.Since += length
	s.All = s.All.Plus(seen)
	failing := in.Fails(seen)
	if unusual := seen.Bad > 0 && in.Usual.Bad == 0; failing || unusual {
		s.LastBad = s.Since
	}
	if !failing && !last {
		s.Wandering = max(s.Wandering, s.relaxation(in))
	}
}

// NoteTimers takes in an outlook. Give it the one before again, too, because what that awaited may have
// happened only just now.
func (s *State) NoteTimers(o experiments.Outlook, now sim.Time) {
	s.QuietFrom = max(s.QuietFrom, min(o.Until, now))
	if o.Counting {
		s.QuietFrom = now
	}
}

// NoteSteady takes in whether [Await] has any reason left.
func (s *State) NoteSteady(steady bool, now sim.Time) {
	if !steady {
		s.SteadyFrom = 0
	} else if s.SteadyFrom == 0 {
		s.SteadyFrom = now
	}
}

// NoteBreak forgets the trends, because the load has been thin for long.
func (s *State) NoteBreak() {
	s.Since, s.LastBad = 0, 0
	s.Backlogs.Shrank, s.Backlogs.readings = 0, nil
}

// withoutProgress returns for how long no backlog has reached a new low.
func (s *State) withoutProgress() time.Duration { return s.Since - s.Backlogs.Shrank }

// relaxation returns for how long a system must be watched that was slower than normal in two
// windows. A queue that is barely overloaded looks steady for long, because it wanders more than
// it grows. With q requests in it (Little's law), it needs many times q² arrivals to show its way.
func (s *State) relaxation(in Setting) time.Duration {
	const (
		slower        = 2      // times the normal latency; a queue near its limit adds far more
		arrivalsMax   = 50_000 // limit the cost, and still show an overload of a few per cent
		partOfLatency = 20     // a queue that wanders seldom keeps it within 5%
		windows       = 5      // give such a queue some more chances to show
	)
	a, varianceA := s.Before.MeanLatency()
	b, varianceB := s.Latest.MeanLatency()
	normal, _ := in.Usual.MeanLatency()
	if in.Fails(s.Before) || min(a, b) < slower*normal || in.Offering == 0 {
		return 0
	}
	queue := float64(in.Offering * min(a, b))
	d := Span(min(RelaxationArrivals*queue*queue, arrivalsMax) / in.Offering)
	// A latency that stays the same may only mean that the requests go farther.
	if math.Abs(a-b) <= max(latencyErrors*math.Sqrt(varianceA+varianceB), min(a, b)/partOfLatency) {
		return min(d, windows*in.WindowMin)
	}
	return d
}
