package year

import (
	"fmt"
	"math"
	"time"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/sim"
	"nines/sim/dist"
)

// WorkMin is how much work a first estimate may take although the budget is smaller.
const WorkMin = trial.WorkMin

// Shortfall is the error of a study whose budget does not buy a few episodes of each risk.
type Shortfall struct {
	Needs int64 // the least work that is enough
}

func (e *Shortfall) Error() string { return e.Unwrap().Error() }

// Unwrap returns a Refusal.
func (e *Shortfall) Unwrap() error {
	return Refusal(fmt.Sprintf("the simulation limit is too low for this load: a first estimate needs --budget %s. Or scale down load and capacity by the same factor", sim.FormatDuration(Budget(e.Needs))))
}

// Budget returns a round time that buys at least so much work.
func Budget(work int64) time.Duration {
	d := time.Duration(dist.Saturate(float64(work) / WorkPerSecond * 1e9))
	unit := time.Millisecond
	for _, next := range []time.Duration{10 * time.Millisecond, 100 * time.Millisecond, time.Second, 10 * time.Second, time.Minute, 10 * time.Minute, time.Hour} {
		if d >= 4*next {
			unit = next
		}
	}
	return (d/unit + 1) * unit
}

// toDecide returns about how much work in all would decide a goal that is undecided, and what
// keeps it open. The work is 0 if no budget helps.
func (s *Study) toDecide(e *estimate.Estimate, allowed, confidence float64) (work int64, why ledger.Cause) {
	const (
		margin     = 1.5
		factorMax  = 1e6
		deepening  = 4  // times the work, for longer waits
		waitsToRun = 40 // of the length that one sample has wanted
	)
	gap, unknown, unseen := max(math.Abs(allowed-e.Minutes), 1e-9), e.Unknown.More, e.Omitted()
	below, chance := e.Margins(confidence)
	if e.Minutes > allowed {
		chance, unknown, unseen = below, e.Unknown.Less, 0
	}
	if unknown > gap/2 {
		if isBeyondAnyBudget(e.Unknown) {
			return 0, e.Unknown.Why
		}
		return max(deepening*s.Work(), waitsToRun*e.Unknown.Wants), e.Unknown.Why
	}
	// Sampling error falls with the root of the work, and what was never seen with the work itself.
	// The bounds of modes without their few trials go all at once.
	sampling := min(chance, 2*math.Sqrt(e.Variance)) / gap
	factor := max(2, margin*sampling*sampling, margin*(max(0, unseen-e.Unprovoked)/gap+sampling), min((chance+e.Untried+e.Unprovoked)/gap, deepening))
	return dist.Saturate(float64(min(factor, factorMax) * float64(s.Work()))), nil
}

// isBeyondAnyBudget tells whether a doubt needs a far longer wait than any trial may have.
func isBeyondAnyBudget(d ledger.Doubt) bool { return d.Wants/2 > steady.WaitMax }

// Advice says what would decide a goal, from the WorkToDecide of a result and what is unknown.
// It recognizes only the wording of this version. [Result.ScaleWorkToDecide] needs no text.
func Advice(work int64, why string) string {
	if why == "" {
		return advice(work, nil)
	}
	return advice(work, ledger.CauseOf(why))
}

// ScaleWorkToDecide makes the WorkToDecide and the Advice of a study's result those of a budget that
// is so many times the study's own, as when variants share it.
func (r *Result) ScaleWorkToDecide(times float64) {
	for _, one := range []*Result{r, r.Fulfilled} {
		if one != nil && one.WorkToDecide > 0 {
			one.WorkToDecide = dist.Saturate(float64(one.WorkToDecide) * times)
			one.Advice = advice(one.WorkToDecide, one.Judged().unknown)
		}
	}
}

func advice(work int64, why ledger.Cause) string {
	const longest = 24 * 3600 * WorkPerSecond
	switch {
	case ledger.Remedy(why) != "":
		return ledger.Remedy(why)
	case why == nil && work > longest:
		return "The estimate is too close to the goal for any --budget to decide it."
	case work == 0 || work > longest:
		return "No --budget is large enough to simulate that. Scale down load and capacity by the same factor, or do so with timers and repair times."
	}
	return fmt.Sprintf("A simulation limit (--budget) of about %s may decide the goal.", sim.FormatDuration(Budget(work)))
}

// Hopeless tells whether the goal is undecided because of something that no budget can simulate.
func (r *Result) Hopeless() bool {
	return r.Advice != "" && (r.WorkToDecide == 0 || r.unknown == ledger.WhyDeclined)
}
