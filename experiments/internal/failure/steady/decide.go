package steady

import "time"

// Action is what a trial does next.
type Action string

// After these the phase goes on.
const (
	Watch       Action = "watch"        // one more window at the real load
	Stride      Action = "stride"       // send probes, and return to the real load if one fails
	Slice       Action = "slice"        // thin the load, but for one window
	StopGrowing Action = "stop growing" // let the backlogs grow no further
)

// These end it.
const (
	Skip       Action = "skip"        // take a sample, which stands for the rest. If it shows a change, the phase goes on
	End        Action = "end"         // all faults are over, and the requests fare as before them
	Strand     Action = "strand"      // all faults are over, and requests fail because the leaders are elsewhere
	NoRecovery Action = "no recovery" // all faults are over, and requests go on failing
	GiveUp     Action = "give up"     // the work is used up although something can still change
)

// Step is a decision.
type Step struct {
	Action Action
	Length time.Duration // of Watch, Stride and Slice
	Wait   Wait          // why the phase is not simply skipped
	Rest   Rest          // of GiveUp
}

// Decide returns what to do next in a phase.
func Decide(v *View) Step {
	const (
		briefWaits      = 5 // times the usual work, because to give up just before the end would waste all of it
		looksPerLag     = 4 // so that a brief wait overshoots little
		windowsToGiveUp = 2 // at least, so that the latest is not the one with the onset
	)
	w := withAlerts(v, Await(v))
	spent := v.Spent > Allowance(v, w)
	pastOnset := v.Now.Sub(v.Began) >= v.Lag+windowsToGiveUp*v.WindowMin
	switch {
	case w.Why == nil:
		return Step{Action: conclude(v)}
	case w.ForGrowth && spent:
		return Step{Action: StopGrowing, Wait: w}
	case w.Brief && v.Spent <= briefWaits*v.WaitWork+v.TimerWork:
		return Step{Action: Watch, Length: WholeBeats(max(v.WindowMin, v.Lag/looksPerLag), v.Beat), Wait: w}
	case spent && pastOnset && neverRecovers(v, w):
		return Step{Action: NoRecovery, Wait: w}
	case spent && pastOnset:
		return Step{Action: GiveUp, Wait: w, Rest: restOf(v, w)}
	}
	return goOn(v, w)
}

// conclude returns how a phase ends in which nothing can change any more.
func conclude(v *View) Action {
	failing := v.Failing() && !InUsualWaves(v)
	switch {
	case !v.Last():
		return Skip
	case v.Pools.RefuseWrites, failing && v.withoutProgress() >= collapseAfter(v):
		return NoRecovery
	case failing: // Await waits for all other failures
		return Strand
	}
	return End
}

// neverRecovers tells whether a wait that has used up its work has shown enough to call the failures permanent.
func neverRecovers(v *View, w Wait) bool {
	const least = time.Minute // without progress; less may be the wait for a retry
	collapsed := w.Collapse && v.withoutProgress() >= max(least, v.Since/2, v.LongestCycle)
	return collapsed || v.Last() && v.Pools.RefuseWrites
}

// goOn returns the cheapest way to spend some of a wait.
func goOn(v *View, w Wait) Step {
	if length := StrideLength(v, w.Until); length > 0 {
		return Step{Action: Stride, Length: length, Wait: w}
	}
	if length := sliceLength(v, w.Until); length > 0 {
		return Step{Action: Slice, Length: length, Wait: w}
	}
	length := v.Since / LookPart
	if w.Until > v.Now {
		length = min(length, w.Until.Sub(v.Now))
	}
	return Step{Action: Watch, Length: WholeBeats(max(v.WindowMin, length), v.Beat), Wait: w}
}

// Allowance returns how much work a phase may take for a wait.
func Allowance(v *View, w Wait) int64 {
	const catchUpWaits = 4 // a backlog that shrinks will end, so more work is seldom in vain
	switch {
	case w.Collapse: // it decides whether the system has a year at all
		return min(v.Room, WaitMax)
	case v.CatchUp.Draining || v.Backlogs.Shrank > 0:
		return min(v.Room, catchUpWaits*v.WaitWork+v.TimerWork)
	case v.Outlook.Until > v.Changed:
		return min(v.Room, v.WaitWork+v.TimerWork)
	}
	return min(v.Room, v.WaitWork)
}
