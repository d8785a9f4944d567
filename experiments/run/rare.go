package run

import (
	"cmp"
	"errors"
	"math"
	"sync"

	"nines/experiments"
	"nines/experiments/internal/platform/parallel"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

const (
	seenEnough   = 20         // events in all runs, from which on they are counted
	errorWanted  = 0.007      // of sampling: the standard error over the mean
	samplesLeast = 4096       // before the error is first looked at
	workMax      = 60_000_000 // of sampling: a few seconds
)

// exactChain is the method of what is computed without an error.
const exactChain = "exact Markov chain"

// rarities compute the rare events of one point, each of them once.
type rarities struct {
	scenario *experiments.Scenario
	seed     uint64
	sampled  *sync.Map // of the plan

	formerMTBF bool // see Plan.FormerMTBF
}

func (p *Plan) raritiesOf(s *experiments.Scenario) rarities {
	return rarities{scenario: s, seed: p.Seed, sampled: p.sampled, formerMTBF: p.FormerMTBF}
}

// sampled are the weights for both parts of experiments.Odds.
type sampled struct{ chance, count stats.Weights }

// compute replaces what the runs say of P or mtbf, if they have seen too few events and
// the system knows a better way.
func (r *rarities) compute(m *Metric) {
	s, args, unit := r.scenario, m.Expression.Args, m.Expression.Unit()
	if !computable(m.Expression) || m.Runs == 0 {
		return
	}
	tellers := s.Tellers(args["event"], args["system"])
	if len(tellers) == 0 || s.System(tellers[0]) == nil {
		return
	}
	p := s.System(tellers[0])
	rare, ok := p.Options.(experiments.Rare)
	if !ok {
		return
	}
	how, err := rare.Rarity(s, p, args["event"])
	switch few := m.Affected < seenEnough && 2*m.Affected < m.Runs; {
	case !few && (how == nil || !how.Always):
		return
	case how == nil:
	case len(tellers) > 1:
		err = errors.New("name one system, as in P(" + args["event"] + ", " + p.Name + ")")
	case unit == experiments.Between && !how.Counts:
		err = errors.New("only the chance of the first " + args["event"] + " is known here")
	default:
		m.Caveat, err = how.Caveat, r.replace(m, how, p.Name)
	}
	if err != nil {
		m.Caveat = m.Expression.Text + " is counted, not computed: " + err.Error()
	}
	if m.Caveat != "" {
		m.Interval = m.Interval.With(m.Interval.How().Noted(m.Caveat))
	}
}

// replace computes the odds of one part, and from them the metric of the whole system.
func (r *rarities) replace(m *Metric, how *experiments.Rarity, system string) (err error) {
	var odds experiments.Odds
	var w sampled
	if how.Exact != nil {
		odds = how.Exact()
	} else {
		w = r.sample(how, [...]any{r.scenario, r.seed, system, m.Expression.Args["event"]})
	}
	parts := float64(how.Parts)
	exact, weights := odds.Chance, w.chance
	whole := func(chance float64) float64 { return dist.ChanceOf(float64(parts * dist.HazardOf(chance))) }
	if m.Expression.Unit() == experiments.Between {
		exact, weights = odds.Count, w.count
		if odds.LongRun > 0 && !r.formerMTBF {
			exact = odds.LongRun
		}
		whole = func(count float64) float64 { return float64(r.scenario.Window.Length()) / (parts * count) }
	}
	exact = stats.Round(exact)
	i := stats.Interval{Value: exact, Low: exact, High: exact}.With(method.Named(exactChain))
	if how.Exact == nil {
		if i, err = weights.Mean(m.confidence); err != nil {
			return err
		}
	}
	low, high := whole(i.Low), whole(i.High)
	if i.Value, i.Low, i.High = whole(i.Value), min(low, high), max(low, high); !(i.Low > 0) || math.IsInf(i.High, 0) {
		return errors.New("it is too rare for floating-point numbers")
	}
	// A results folder keeps nine digits, and must give the same figures without sampling.
	i.Value, i.Low, i.High = stats.Round(i.Value), stats.Round(i.Low), stats.Round(i.High)
	m.Interval, m.Computed, m.Exact = i, true, how.Exact != nil
	return nil
}

// sample doubles the samples until the estimate is narrow, or the work is used up.
func (r *rarities) sample(how *experiments.Rarity, key any) (w sampled) {
	kept := cmp.Or(r.sampled, new(sync.Map))
	if known, ok := kept.Load(key); ok {
		return known.(sampled)
	}
	for n, work := uint64(1), int64(0); work < workMax; n++ {
		odds, took := how.Sample(r.seed, n)
		w.chance.Add(odds.Chance)
		w.count.Add(odds.Count)
		work += took
		if n >= samplesLeast && n&(n-1) == 0 && w.chance.RelativeError() <= errorWanted {
			break
		}
	}
	kept.Store(key, w)
	return w
}

// prepare lets the workers sample or compute what SumUp will need, which would otherwise take one
// core and could not be interrupted.
func (x *execution) prepare() error {
	return parallel.Each(len(x.Points), x.Workers, func(point int) error {
		r := x.Plan.raritiesOf(x.Points[point].Scenario)
		if r.scenario.Computed() {
			return x.rows[point][0].recompute(r.scenario, x.Plan.Seed, x.Interrupted)
		}
		for i, m := range r.scenario.Measures {
			if !computable(m) {
				continue
			} else if x.Interrupted != nil && x.Interrupted() {
				return sim.ErrInterrupted
			}
			metric := intervals{}.sumUp(m, x.rows[point], i)
			r.compute(&metric)
		}
		return nil
	})
}

// computable tells whether a measure is P or mtbf of the whole run.
func computable(m experiments.Expression) bool {
	return (m.Unit() == experiments.Chance || m.Unit() == experiments.Between) && m.Args["when"] == ""
}

// Samples returns how many samples are behind a metric: runs, unless it is computed.
func (m Metric) Samples() int64 {
	if m.Computed {
		return m.Interval.N
	}
	return m.Runs
}
