package steady

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/sim"
	"nines/sim/dist"
)

// View is all that a decision depends on.
type View struct {
	Setting
	Budget
	Phase
	Reading
	State
}

// Setting is what is known of the scenario before a phase begins.
type Setting struct {
	Lag       time.Duration // until the outcome of a request is known
	WindowMin time.Duration // the shortest window
	Beat      time.Duration // the period of a load that changes quickly; 0: none does
	Turn      time.Duration // in which each user asks once, on average
	LeadIn    time.Duration // of real load, after which a thin one has left no trace
	WatchMin  time.Duration // for so long at least the user wants each change watched
	Rescue    time.Duration // until somebody would end an outage that does not end by itself

	Rate     float64 // requests a second, on average over the year
	Offering float64 // and at the hour of the phase

	Baseline
	UsualShare    float64 // the most that fail all year, with the leaders where they were before the first fault
	UsualCold     float64 // the Cold of the outlook before the first fault
	UsualBacklogs []int64 // up to these they are normal; one for each outlook, or nil if none is known

	Systems    []string // their names, in the order of their outlooks
	Silent     string   // names those that cannot tell when they have settled
	StaleReads bool     // a rule is about these
}

// Budget is the work that a phase may take.
type Budget struct {
	Effort
	Spent int64 // since the phase began
	Room  int64 // the most that it may take, so that later phases have some left

	WaitWork   int64 // that any wait may take
	TimerWork  int64 // on top, for a wait that is sure to end
	GrowthWork int64 // the most for letting a backlog grow

	Busy, Idle float64 // of a second at the real load, and at a thin one
}

// Phase is the place of a phase in its trial.
type Phase struct {
	Changed sim.Time // a fault last began or ended
	Began   sim.Time // the phase was first watched

	Left  time.Duration // until the next change; Endless in the last phase
	Later time.Duration // from then until the last fault of the trial is over

	Faulty      bool          // a fault is in force
	UsualLength time.Duration // that most incidents of the faults in force do not outlast
	Repairs     bool          // the phase began with the end of a fault
	Worse       bool          // a further fault begins later
	Stressed    bool          // the trial is a worst case, and no sample
	Thinned     bool          // the load has been thin since the change
}

// Last tells whether all faults are over for good.
func (p Phase) Last() bool { return p.Left == experiments.Endless }

// Reading is the world at the instant of a decision.
type Reading struct {
	Now     sim.Time
	Outlook experiments.Outlook // of all systems and faults together

	// Whose timers end last, and what expires last.
	Reacting, Expiring ledger.Cause
	// Masks is the Outlook without the retentions whose effect is computed. Only its expiry counts.
	Masks experiments.Outlook

	LongestCycle time.Duration // of any outlook in the run
	Utilisation  float64       // of the busiest resource, since the load was last thin

	// LeadersExplain is the share of the requests that may fail only because the leaders are at other
	// sites than before the first fault. Trials without a fault count what that costs.
	LeadersExplain float64

	CatchUp CatchUp
	Work    Work
	Alerts  Alerts
	Pools   Pools
}

// CatchUp is the state of the backlogs that have grown during a fault.
type CatchUp struct {
	Owed     bool // they have yet to be worked off
	Draining bool // that has begun
	Harmless bool // and it was watched until it was steady, without a failure
}

// Work is what answered requests have left to be done.
type Work struct {
	Waits   bool // more of it than is normal
	Matters bool // and its fate depends on how much that is
}

// Alerts is the state of those that call an operator, who can end a fault.
type Alerts struct {
	Matter  bool // when they fire and clear
	Known   bool // their series can be continued through skipped time
	Metered bool // they count requests, so that a thin load would mislead them
	Unpaged bool // a fault is in force for which nobody has been called yet
	MayHarm bool // the operator may make a mistake, or miss a later fault
}

// Pools is the state of the connections that can stay with a former primary.
type Pools struct {
	RefuseWrites bool // some do, and writes may be too rare for a window to show that
	MayGoStale   bool // the lead may still move away from some that would not follow
}

// Effort is how closely a trial looks.
type Effort struct {
	Load    Load
	Fragile string // the system that can collapse, if that is why the load is real Throughout

	// Patience is how many events each wait may take, if that is more than usual. With any, a trial
	// also lets a backlog grow for as long as it can.
	Patience int64

	Sample int64 // events for the share that fails in a lasting state, if that is more than usual
}

// Load is how much of a trial has the real load. Each costs more than the one before.
type Load int8

// The loads.
const (
	Thin       Load = iota - 1 // only the lasting states; until the timers end, all counts as unknown
	Windows                    // also while requests fail or a system changes, and in windows between
	Transients                 // also until all timers have ended
	Throughout                 // also for as long as a fault lasts, unless all requests fail
	Always                     // even then, because an outage of an erratic state ends by itself
)

// Failing tells whether the latest window had more failures than there are without a fault.
func (v *View) Failing() bool { return v.Fails(v.Latest) }

// Saturated tells whether the number of requests itself decides how they fare, so that a thin load
// cannot stand for the real one.
func (v *View) Saturated() bool {
	const few = 3 // requests wait now and then even far below the capacity
	return v.Outlook.Waiting > few || v.Outlook.Metered || v.Alerts.Metered && v.Alerts.Matter
}

// timersRun tells whether some system has yet to react.
func (v *View) timersRun() bool { return v.Outlook.Until > v.Now }

// blind tells whether a system can change at any time, as far as is known.
func (s Setting) blind() bool { return s.Silent != "" && s.WatchMin == 0 }

// worth returns the bad seconds of a span in which all requests fail.
func (s Setting) worth(d time.Duration) float64 { return float64(d.Seconds() * (s.Offering / s.Rate)) }

// workOf returns about how many events a span of time takes at the real load.
func (b Budget) workOf(d time.Duration) int64 { return dist.Saturate(float64(b.Busy * d.Seconds())) }

// WholeBeats rounds a window up, so that a load which changes quickly is the same in each.
func WholeBeats(d, beat time.Duration) time.Duration {
	if beat == 0 {
		return d
	}
	return (d + beat - 1) / beat * beat
}

// Span returns so many seconds, or the longest time if they are more.
func Span(seconds float64) time.Duration { return time.Duration(dist.Saturate(seconds * 1e9)) }
