package steady

import (
	"time"

	"nines/sim"
)

// Most of a transient is a wait for timers: a dead pod is out of rotation within a minute, and replaced
// five minutes later. While all requests succeed, such a wait goes by in strides. Each has a thin load
// of probes, and one window at the real load in a drawn place:
//
//	load      #########......#...........#.......####.....#..........####
//	requests  xxxx                               ^ a pod starts
//
// The real load is back at once when a probe fails or a system changes its state. While requests fail,
// the wait goes by in slices instead, whose thin requests do not count.

// Strides is what a phase knows of its own.
type Strides struct {
	Paused     bool     // the latest windows are from before a stride
	Distrusted bool     // requests have failed in a window between probes that did not
	RealUntil  sim.Time // a change in a system is followed at the real load until then
	LateOnset  sim.Time // requests first began to fail after a stride, as in a failback; 0: they have not
}

// StrideLength returns how far a stride may go towards an instant; 0 if none may be taken.
func StrideLength(v *View, until sim.Time) time.Duration {
	const growth = 2 // each stride is so many times the time since the change
	least := v.Lag + ThinWindowsMin*v.WindowMin
	reserve := v.Lag + v.WindowMin // the next change meets the real load
	if v.Worse {
		reserve += v.LeadIn
	}
	wait := until.Sub(v.Now)
	if v.Strides.Paused && wait > 0 { // one stride too many costs less than a return to the real load
		wait = max(wait, least)
	}
	length := min(v.Left-reserve, wait, max(least, min(growth*v.Now.Sub(v.Changed), affordable(v))))
	if length < least || !MayProbe(v, until) {
		return 0
	}
	return length
}

// affordable returns how long one stride or slice may be. Heartbeats go on, so even a thin load has its cost.
func affordable(v *View) time.Duration { return Span(float64(v.WaitWork) / stridesPerWait / v.Idle) }

// MayProbe tells whether probes can stand for the real load until an instant.
func MayProbe(v *View, until sim.Time) bool {
	const rareFailures = 0.002 // without any fault: probes seldom meet one of so few
	allServed := v.Latest.Offered > 0 && v.Latest.Bad+v.Before.Bad == 0 && v.Usual.Share() < rareFailures
	trusted := !v.Strides.Distrusted && v.Now >= v.Strides.RealUntil
	roomToSpare := !v.Saturated() && (v.Strides.Paused || v.Utilisation <= NearCapacity)
	// Only the real load shows how fast a backlog is worked off.
	awaitsCatchUp := v.Repairs && v.CatchUp.Owed && !v.CatchUp.Harmless && v.Spent < v.WaitWork
	forbidden := v.Load >= Transients || v.Silent != "" || v.Alerts.Matter
	if awaitsCatchUp || forbidden || hidesWork(v, until) {
		return false
	}
	return allServed && trusted && roomToSpare
}

// Lead returns how long the real load must run after a thin one, before a window shows its requests.
func (s Setting) Lead() time.Duration { return s.Lag + max(s.WindowMin, s.LeadIn) }

// SliceMin returns the shortest slice that saves enough.
func (s Setting) SliceMin() time.Duration { return ThinWindowsMin * (s.Lead() + s.WindowMin) }

// sliceLength returns how far a slice may go towards an instant; 0 if none may be taken. The place of
// its window is drawn, so it is right on average whatever changes in it.
func sliceLength(v *View, until sim.Time) time.Duration {
	length := min(v.Left-v.Lead(), until.Sub(v.Now), until.Sub(v.Changed)/Slices)
	tooShort := length < v.SliceMin() || v.Now < v.Changed.Add(v.Lead())
	// The first failures mostly end within a failover, which a few windows would measure poorly.
	inFailover := v.Failing() && v.Now.Sub(max(v.Changed, v.Strides.LateOnset)) < FailoverMax
	// A thin load writes fewer keys, so that more reads would be stale.
	forbidden := v.Patience > 0 && v.StaleReads || v.Load >= Transients && v.timersRun()
	if tooShort || inFailover || forbidden {
		return 0
	}
	if v.Saturated() || hidesWork(v, until) {
		return 0
	}
	return min(length, max(v.SliceMin(), affordable(v)))
}

// hidesWork tells whether a thin load would hide what becomes of waiting work until an instant. Where
// that does not matter, it is still watched if that is cheap.
func hidesWork(v *View, until sim.Time) bool {
	cheap := v.workOf(min(v.Left, until.Sub(v.Changed))) < Allowance(v, Wait{})/2
	return v.Work.Matters || v.Work.Waits && cheap
}
