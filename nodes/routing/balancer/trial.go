package balancer

import "time"

// probation is what Eject.Trial knows of a target. Its clock is the number of sweeps.
type probation struct {
	since   int64 // the last error, or the start of the last trial
	onTrial bool  // no error has come since a trial began
}

// trialIsDue tells whether a target has had neither an error nor a trial for longer than Eject.For.
func (b *Balancer) trialIsDue(t *target) bool {
	return time.Duration(b.sweeps-t.since)*b.options.Eject.Interval > b.options.Eject.For
}

// beginTrial makes a request the trial of its target, if one is due. A target that was
// ejected gets no other request meanwhile.
func (b *Balancer) beginTrial(i int) {
	if t := &b.targets[i]; t.errors > 0 && b.trialIsDue(t) {
		t.probation = probation{since: b.sweeps, onTrial: true}
		if t.ejected {
			b.pool.Eject(i)
			b.review(i, "trial")
		}
	}
}

// judgeTrial is judge for Eject.Trial.
func (b *Balancer) judgeTrial(i int, failed bool) {
	t := &b.targets[i]
	switch {
	case failed && b.listed > 1 && b.pool.Exists(i):
		t.errors++
		t.probation = probation{since: b.sweeps}
		if t.ejected || t.errors >= b.options.Eject.Errors && b.mayEject() {
			t.ejected = true
			b.pool.Eject(i)
			b.review(i, "errors")
		}
	case t.onTrial:
		t.errors, t.onTrial = 0, false
		b.restore(i)
		b.review(i, "trial")
	}
}

// offerTrials lets the policy choose those ejected targets whose trial is due.
func (b *Balancer) offerTrials() {
	b.sweeps++
	for i := range b.targets {
		if t := &b.targets[i]; t.ejected && b.trialIsDue(t) {
			b.pool.Return(i)
			b.review(i, "end of ejection")
		}
	}
}
