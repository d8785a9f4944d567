package answer

import (
	"errors"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/dist"
)

// YearBudget and Rescue are the defaults of --budget and --rescue, in the terminal and in the lab.
const YearBudget, Rescue = 30 * time.Second, 30 * time.Minute

// Estimator estimates the year of one variant, in the terminal and in the lab.
type Estimator struct {
	year.Options
	Budget   time.Duration
	Variants int64         // that share the budget
	Spend    bool          // all of it, even if the answer is clear before
	Ledger   string        // see CheckLedger; may be empty
	Interim  func(OneYear) // hears of the estimates on the way; may be nil
}

// Share returns the work that the variant may take.
func (y Estimator) Share() int64 {
	return max(1, dist.Saturate(y.Budget.Seconds()*year.WorkPerSecond)/y.Variants)
}

// Ending returns the setting that gives a scenario an end, if it has none. Episodes end by themselves.
func Ending(name string, raw []byte, reg *experiments.Registry) (settings []string) {
	if doc, err := document.Parse(name, raw); err == nil { // the decoder reports errors
		if tree, _, _ := decode.Respell(doc.Root, reg); tree.Get("measure").Get("to") == nil {
			return []string{"measure.to=1m"}
		}
	}
	return nil
}

// Expected takes the rules on losses from the scenario, and the goal if there is none yet. Its goals
// for other loads then become rules. It also returns the expectations that are skipped.
func Expected(o year.Options, s *experiments.Scenario) (_ year.Options, skipped []string) {
	goalsOn := func(measure string, follows bool) []experiments.Expectation {
		return slices.DeleteFunc(slices.Clone(s.Expectations), func(x experiments.Expectation) bool {
			e := x.Expression
			plain := e.Text == measure+"("+e.Args["load"]+")" && follows == (e.Measure.Follow != nil)
			isGoal := o.Goal == 0 && plain && strings.HasPrefix(x.Relation, ">") && x.Value > 0 && x.Value < 1
			return !isGoal
		})
	}
	fulfilled := goalsOn("fulfilled", true)
	goals := append(fulfilled, goalsOn("yield", false)...)
	o.Rules = contract.LossRules(s)
	if len(goals) == 0 {
		return o, judge.Skipped(s, o.Rules...)
	}
	o.Goal, o.Loads, o.Of = goals[0].Value, goals[0].Expression.Args.Loads(), year.Yield
	if len(fulfilled) > 0 {
		o.Of = year.Fulfilled
	}
	isUncounted := func(load string) bool {
		return !slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Name == load && l.Open != nil })
	}
	for _, x := range goals[1:] {
		if !slices.ContainsFunc(x.Expression.Args.Loads(), isUncounted) {
			o.Rules = append(o.Rules, x)
		}
	}
	return o, judge.Skipped(s, slices.Concat(goals[:1], o.Rules)...)
}

// Estimate works until the answer is clear or the work is done. After an error it returns what it has.
func (y Estimator) Estimate(s *experiments.Scenario) (OneYear, error) {
	one, _, err := y.estimate(s)
	return one, err
}

func (y Estimator) estimate(s *experiments.Scenario) (OneYear, *year.Study, error) {
	o, skipped := Expected(y.Options, s)
	work, parts := y.Share(), y.Variants
	o.Work, parts = max(1, work/partsOf(s)), partsOf(s)*parts
	if y.Interim != nil {
		o.Preview = func(r *year.Result) {
			r.Met, r.Missed = false, false
			y.Interim(OneYear{Result: r})
		}
	}
	study, err := year.New(s, o)
	if short, ok := errors.AsType[*year.Shortfall](err); ok {
		short.Needs *= parts
	}
	if study == nil {
		return OneYear{}, nil, err
	}
	interim := func() {
		if y.Interim != nil {
			y.Interim(OneYear{Result: study.Result(stats.Confidence)})
		}
	}
	if err == nil && y.Spend {
		interim()
		err = study.Refine(o.Work)
	} else if err == nil {
		err = study.Conclude(interim)
	}
	one := YearOf(study, float64(parts))
	one.Remark(judge.Fits(s))
	if err == nil {
		one.Halves, err = study.Halves(min(o.Work, work-study.Work()))
	}
	if err == nil {
		one.Ranges, err = study.Ranges(work - study.Work())
	}
	one.Ledgers = ledgersOf(study, y.Ledger)
	one.Assumed = rates.Assumed(s)
	one.Variant, one.Work, one.SkippedRules = s.Name, study.Work(), skipped
	if len(o.Loads) < len(s.Loads) {
		one.Loads = o.Loads
	}
	return one, study, err
}

// partsOf returns into how many parts the work on a variant is divided. The estimate itself takes
// one, the halves of its logs one together, and its ranges two.
func partsOf(s *experiments.Scenario) int64 {
	parts := int64(1)
	if s.Halves != nil {
		parts++
	}
	if len(s.Ranges) > 0 {
		parts += 2
	}
	return parts
}

// YearOf returns what a study knows. Its advice is for a budget so many times its own.
func YearOf(study *year.Study, times float64) OneYear {
	one := OneYear{Result: study.Result(stats.Confidence), Years: study.Years(), Flips: study.Flips()}
	one.PossibleFlips, one.AssumedFactor, one.AssumedMargin = study.PossibleFlips(), study.AssumedFactor(), study.AssumedMargin()
	if one.Fulfilled != nil {
		one.FulfilledYears = study.FulfilledYears()
	}
	one.ScaleWorkToDecide(times)
	return one
}
