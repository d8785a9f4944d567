package answer

import (
	"nines/experiments/internal/judge"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file has what follows from a failure mode (year.Mode): a fault with the machines that it hits. BadMinutes
// is the yearly downtime that it causes, Seconds its mean duration, and Failing the share of requests that fail
// once the systems have reacted. It is Tried if it was simulated, and Sole if no other machine has the role of
// the one that fails. AtOnce is 0 unless several machines fail together.

// IsFaultFree tells whether a mode is the time without any fault.
func IsFaultFree(m year.Mode) bool { return m.PerYear == 0 && !m.Meeting && m.Cause == year.Cause{} }

// IsOneFault reports whether a failure mode is a single fault, with no overlapping, correlated or
// follow-up fault.
func IsOneFault(m year.Mode) bool {
	return m.PerYear > 0 && !m.Meeting && !m.Cause.Twice && m.Cause.With == ""
}

// DowntimeSecondsEach returns the downtime of one incident of a mode that has a rate.
func DowntimeSecondsEach(m year.Mode) float64 { return 60 * m.BadMinutes.Value / m.PerYear }

// impactOf describes the average machine of a failure mode. Mode.SinglePoints has those that differ from it.
func impactOf(m year.Mode) judge.FailureImpact {
	if !m.Tried || !IsOneFault(m) {
		return judge.FailureImpact{}
	}
	impact := judge.FailureImpact{
		Unreplicated:       m.Sole || IsOnlyPod(m),
		Replaced:           !m.Sole && IsOnlyPod(m),
		ReachedSteadyState: m.Failing != 0, // stored results have 0 for an unmeasured rate, too
		SteadyErrorRate:    m.Failing,
	}
	if m.Seconds > 0 {
		impact.MeanErrorRate = DowntimeSecondsEach(m) / m.Seconds
	}
	return impact
}

// LastingShare returns the share of requests that keep failing until a single fault is repaired.
func LastingShare(m year.Mode) float64 { return impactOf(m).LastingErrorRate() }

// IsSinglePoint reports whether the average machine of a failure mode is a single point of failure.
func IsSinglePoint(m year.Mode) bool {
	hitsOneMachine := m.System != "" && m.AtOnce == 0
	return hitsOneMachine && impactOf(m).IsSinglePoint()
}

// HasSinglePoint reports whether all or some of a failure mode's machines are single points of failure.
func HasSinglePoint(m year.Mode) bool { return IsSinglePoint(m) || len(m.SinglePoints) > 0 }

// IsOnlyPod reports whether a failure mode hits the only pod of a deployment that has its own machine
// rather than a node pool.
func IsOnlyPod(m year.Mode) bool { return m.Deployment != "" && m.Pods == "" }

// LosingStores returns the systems that lose data in any of the failure modes.
func LosingStores(some []year.Mode) (stores []string) {
	for _, m := range some {
		for _, store := range m.LostIn {
			stores = words.Once(stores, store)
		}
	}
	return stores
}

// SinglePoints returns the systems that have a single point of failure, by their failure modes.
func (y OneYear) SinglePoints() (systems []string) {
	for _, m := range y.AsJudged().Modes {
		if m.System != "" && HasSinglePoint(m) {
			systems = words.Once(systems, m.System)
		}
	}
	return systems
}
