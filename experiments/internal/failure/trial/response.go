package trial

import (
	"slices"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/verdicts/caveat"
)

// Response is what one run showed, or all runs of a trial. That of a trial without faults is for a whole year.
type Response struct {
	// Invariant: the three harms are the sums of the accounts of the Ledger. Only keep sets them.
	Ledger ledger.Ledger
	Yield  ledger.Harm    // to the answers, beyond that of a normal day
	Undone Undone         // on top, to the work behind them
	Rules  []RuleEvidence // by Options.Rules
	Events int64

	Course
	Main    MainState
	Backlog Backlog
	Sales   []StockUse // by system, without a fault

	Lost        float64     // 1 if data was lost
	LostIn      []string    // the systems that lost it, some perhaps twice
	MayLose     bool        // it is unknown whether data was lost
	Unawaited   bool        // something was about to expire when the allowance ended
	Differences caveat.List // from real products

	Erratic     bool // chance can set off an outage that outlasts a sample
	Provocation Provocation
	Collapsed   time.Duration // for so long requests still failed after all faults; 0: they did not
	Rescued     bool          // somebody had to step in
	Tail        time.Duration // the longest time from the end of all faults until the system was quiet

	Leaders, Stranded string // the sites of the leaders: at first, and at the end if requests fail there
	StrandedShare     float64

	atStake float64 // without a fault: the most that the year can lose besides

	flawed  bool // requests failed before the first fault
	partial bool // time was skipped in which some requests fail, and others do not
	misled  bool // the real load has shown harm that a thin one has hidden, or may have caused
}

// Course is how the time of a trial went. A second at twice the mean load counts twice.
type Course struct {
	Transient float64 // seconds that were simulated, from the first onset on
	Thinned   float64 // those of them at a thin load
	Steady    float64 // seconds that were skipped
	Weight    float64 // the load while the faults lasted, by the mean load

	Held time.Duration // for so long a soak has held its state

	Sampled    float64 // independent requests that stand for the Steady time
	Resolution float64 // the most seconds of the Transient for which one request stands, or that fail together by chance

	Utilisation float64 // of the busiest resource, before time was skipped
	Busier      bool    // some system was then, for each request, than it is without a fault
	Settled     bool    // a fault was skipped after nothing could change any more
	Linear      bool    // and if it had lasted longer, only the Steady time would have
	Horizon     float64 // the length of a fault up to which both hold, because then something expires; 0: any
}

// Covers tells whether Settled and Linear hold for a fault of some length.
func (c *Course) Covers(length float64) bool { return c.Horizon == 0 || length < c.Horizon }

// keep gives the response another ledger.
func (r *Response) keep(l ledger.Ledger) {
	r.Ledger, r.Yield, r.Undone.Harm = l, l.Sum(ledger.Yield), l.Sum(ledger.Work)
	r.Rules = slices.Clone(r.Rules) // the points of a curve share a trial
	for i := range r.Rules {
		r.Rules[i].Harm = l.Sum(ledger.OfRule(i))
	}
}

// Doubt charges the yield with a doubt about the trial as a whole.
func (r *Response) Doubt(d ledger.Doubt) { r.keep(r.Ledger.With(ledger.Doubted(ledger.Yield, d))) }

// Harms returns them by account.
func (r *Response) Harms() []ledger.Harm {
	all := []ledger.Harm{ledger.Yield: r.Yield, ledger.Work: r.Undone.Harm}
	for i := range r.Rules {
		all = append(all, r.Rules[i].Harm)
	}
	return all
}

// TooLarge tells whether the trial has reached a limit of runs, and so shows nothing.
func (r *Response) TooLarge() bool { return r.Yield.Why == ledger.WhyTooLong }
