package judge

// A partial outage is attributed to an unreplicated process only if its machine stands out from its
// peers. Both margins are heuristics against sampling noise.
const (
	noticeableErrorRate = 0.01
	standsOutFactor     = 2
)

// FailureImpact is what the trials of a yearly estimate have shown about the failure of one machine.
// Its error rates are shares of all requests.
type FailureImpact struct {
	Unreplicated bool // no other running process can take over its work
	Replaced     bool // a scheduler starts another process before the repair

	ReachedSteadyState bool
	SteadyErrorRate    float64 // after the systems have reacted
	MeanErrorRate      float64 // the downtime, divided by the duration of the fault
	PeerErrorRate      float64 // the lowest MeanErrorRate among the machines of its role; 0 if it is alone
}

// LastingErrorRate returns the share of requests that keep failing until the repair. A fault can end before
// a steady state. Its outage then counts as lasting only if no failover or replacement could have ended it.
func (f FailureImpact) LastingErrorRate() float64 {
	onlyRepairHelps := f.Unreplicated && !f.Replaced
	if !f.ReachedSteadyState && onlyRepairHelps && f.MeanErrorRate >= StoppingShare {
		return 1
	}
	return f.SteadyErrorRate
}

// IsSinglePoint reports whether nearly all requests need the machine, or whether it is unreplicated and a
// noticeable share of them does.
func (f FailureImpact) IsSinglePoint() bool {
	rate := f.LastingErrorRate()
	standsOut := rate-noticeableErrorRate >= float64(standsOutFactor*f.PeerErrorRate)
	return rate >= StoppingShare || f.Unreplicated && standsOut
}
