package estimate

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/vocabulary/fates"
)

// Measure reads one share from a trial. The yield, the fulfilled work and those of rules all have
// the same trials, estimator and bounds.
type Measure func(*trial.Trial) Reading

// Reading is the harm of a trial to one share.
type Reading struct {
	ledger.Harm
	trial.Course
	CatchUp bool // the harm includes a guess for the backlog of skipped time
	Ripens  bool // work has piled up that a longer fault may let come to harm

	Accounts Accounts // what the measure makes of a ledger
	Modelled bool     // the harm is not in proportion to the time, so that no soak can stand for it
}

// Accounts has the weight of each account that counts against a share.
type Accounts map[ledger.Account]float64

// of returns the harm of a charge to the share. What is unknown of the yield is unknown of any share.
func (a Accounts) of(c ledger.Charge) ledger.Harm {
	weight, counts := a[c.Account]
	if !counts && c.Account == ledger.Yield {
		return ledger.Harm{Doubt: c.Doubt}
	}
	return c.Times(weight)
}

func (a Accounts) sum(l ledger.Ledger) (seconds float64) {
	for _, c := range l {
		seconds += a.of(c).Seconds
	}
	return seconds
}

var onlyYield = Accounts{ledger.Yield: 1}

// Yield is the share of the requests that are answered in time.
func Yield(t *trial.Trial) Reading {
	return Reading{Harm: t.Yield, Course: t.Course, CatchUp: true, Accounts: onlyYield}
}

// withWork allows for the work that waits behind the answers of a trial.
func (r Reading) withWork(t *trial.Trial) Reading {
	const somewhatLonger = 4 // times a fault, which other incidents of its band may well last
	isModelled := func(c ledger.Charge) bool {
		return c.Account == ledger.Work && c.Basis == ledger.Computed && c.Seconds > 0
	}
	r.Modelled = t.Undone.Piled > 0 || t.Undone.Tidal || slices.ContainsFunc(t.Ledger, isModelled)
	if u := &t.Undone; u.Piled > 0 {
		r.Ripens = u.Ripens < somewhatLonger*t.Length
		r.Linear = r.Linear && !r.Ripens && u.Seconds == u.Lasting
		if u.Ripens > t.Length {
			r.Horizon = min(cmp.Or(r.Horizon, u.Ripens), u.Ripens)
		}
	}
	return r
}

// Fulfilled returns the measure of the work that ends well, of that which is not declined.
func (t *Table) Fulfilled() Measure {
	judged := 1 - t.calm().Mean(func(s *Sample) float64 { return s.Undone.Declined })
	if judged < fates.TestedMin { // all is in doubt anyway
		judged = 1
	}
	var behind float64 // seconds a year in which backlogs are worked off
	for _, r := range t.Rows {
		if r.Alone() {
			behind += float64(r.Frequency().PerYear * r.Mean(func(s *Sample) float64 { return s.Undone.Behind }))
		}
	}
	covered, _ := t.Stocks()
	accounts := Accounts{ledger.Yield: 1 / judged, ledger.Work: 1 / judged}
	return func(one *trial.Trial) Reading {
		r := Yield(one).withWork(one)
		r.Accounts = accounts
		r.Harm = r.Plus(one.Undone.Harm)
		if behind > modes.Year/2 {
			r.Add(ledger.Doubt{More: one.Undone.Piled, Why: ledger.WhyNeverDrained, Wants: ledger.Never})
		}
		r.Harm = r.Times(1 / judged)
		r.Add(stockDoubt(r.Harm, covered, one.Incidents == nil))
		return r
	}
}

// Pooled returns the measure of rule i, which has an expression. It is nil unless the rule is
// pooled and has cases without a fault.
func (t *Table) Pooled(i int, x experiments.Expression) Measure {
	rate, pool := t.casesPerSecond(i), t.Facts.Pools[i]
	if rate == 0 {
		return nil
	}
	covered, _ := t.Stocks()
	accounts := Accounts{ledger.OfRule(i): 1 / rate}
	usual := t.calm().Mean(func(s *Sample) float64 { return s.Rule(i).Seconds }) / modes.Year // bad cases a second
	return func(one *trial.Trial) Reading {
		seen, calm := one.Rule(i), one.Incidents == nil
		r := Reading{Course: one.Course, Accounts: accounts}.withWork(one)
		r.Modelled = r.Modelled || seen.Moving
		r.Settled, r.Linear = r.Settled && !seen.Moving, r.Linear && !seen.Moving
		if !calm && !pool.Fixed { // a run with a fault is longer than the one that is subtracted from it
			seen.Seconds -= float64(usual * seen.Length)
		}
		r.Doubt = one.Yield.Doubt
		r.Less = min(r.Less, max(0, seen.Seconds/rate))
		r.Harm = r.Plus(seen.Times(1 / rate))
		if calm {
			if !pool.Timed { // microseconds or parts of an answer are no trials of their own
				r.Sampled = min(r.Sampled, seen.Cases)
			}
			r.Add(one.Undone.Doubt)
		}
		if ofSystem := x.Unit() == experiments.Share && x.Args["load"] == ""; fates.IsFulfilled(x) {
			r.Add(stockDoubt(r.Harm, covered, calm))
		} else if ofSystem && calm && covered < 1 {
			// A no is an answer to a load, but it may count against a system's share, as of completed orders.
			r.Add(ledger.Doubt{More: float64(modes.Year * (1 - covered)), Why: ledger.WhySoldOut, Wants: ledger.Never})
		}
		return r
	}
}

// casesPerSecond returns those of a pooled rule, over the year.
func (t *Table) casesPerSecond(i int) float64 {
	const leastOfUsual = 0.01 // a few samples of frequent faults can add up to less than nothing
	pool, usual := t.Facts.Pools[i], t.calm().Mean(func(s *Sample) float64 { return s.Rule(i).Rate })
	if usual == 0 || pool.Fixed {
		return oneIf(usual > 0) * cmp.Or(pool.Rate, usual)
	}
	rate := usual
	for _, r := range t.Rows[1:] { // an outage has fewer successes to count, and a storm more calls
		more := r.Mean(func(s *Sample) float64 { return s.Rule(i).All - float64(usual*s.Rule(i).Length) })
		rate += r.Frequency().PerYear * more / modes.Year
	}
	return max(rate, leastOfUsual*usual)
}
