package spof

import (
	"cmp"
	"slices"

	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/words"
)

// An outage that ends by itself is no single point, but its users would not call it harmless.
const (
	outageHarmMin    = 0.9
	outageSecondsMin = 60
)

// LoadHarm is what a loss does to one load. Each load is judged by itself, because in a sum a busy
// one hides the outage of a quiet one.
type LoadHarm struct {
	Load        string       `json:"load"`
	Harm        Harm         `json:"harm"`
	Unfulfilled *Harm        `json:"unfulfilled,omitempty"`
	Recovered   stats.Number `json:"recovered,omitempty"` // in its slowest run; 0 if it came to no harm, or to lasting harm
}

// Cost returns the harm to the answers or to the work, whichever is greater.
func (h LoadHarm) Cost() Harm { return *cmp.Or(h.Unfulfilled, &h.Harm) }

// LoadYield is the share of a load's requests that the baseline answers in time.
type LoadYield struct {
	Load  string       `json:"load"`
	Yield stats.Number `json:"yield"`
}

// perLoad returns the harm to each load. The only load of a scenario has no name here.
func (l *Loss) perLoad() []LoadHarm {
	if len(l.Loads) > 0 {
		return l.Loads
	}
	return []LoadHarm{{Harm: l.Harm, Unfulfilled: l.Unfulfilled, Recovered: l.Recovered}}
}

// WorstLoad returns the load that loses the greatest share.
func (l *Loss) WorstLoad() LoadHarm {
	return slices.MaxFunc(l.perLoad(), func(a, b LoadHarm) int { return cmp.Compare(a.Cost().Value, b.Cost().Value) })
}

// Outages returns the loads that lose nearly all requests for a minute or more, and then recover.
func (l *Loss) Outages() (loads []LoadHarm) {
	for _, h := range l.perLoad() {
		if h.Harm.Value >= outageHarmMin && h.Recovered >= outageSecondsMin {
			loads = append(loads, h)
		}
	}
	return loads
}

// loadsLeftBy returns the loads by which a loss is judged.
func (s *Study) loadsLeftBy(l *Loss) (loads []string) {
	for _, p := range s.parts {
		if !slices.Contains(l.Along, p.load) {
			loads = words.Once(loads, p.load)
		}
	}
	return loads
}

// loadCost is what one run has cost a load.
type loadCost struct {
	load          string
	answers, work cost
	recovered     stats.Number
}

// cost counts requests up to the horizon: that the loss has cost, and that the baseline served.
type cost struct{ lost, served float64 }

func (c cost) plus(other cost) cost { return cost{c.lost + other.lost, c.served + other.served} }

// account completes a trial whose run is over by what the loss has cost each load.
func (p *pair) account(t *sample) {
	barelyHarmless := t.Outcome == Harmless && (p.seen.strained || p.run.bound() != nil)
	t.doubtful = barelyHarmless || t.Outcome == Degrades && t.Failing > 0.75
	runs, baselines := p.tallies(0, p.horizon)
	for _, load := range p.loadsLeftBy(p.loss) {
		run, baseline := runs[load], baselines[load]
		c := loadCost{
			load:    load,
			answers: cost{baseline.answered - run.answered, baseline.answered},
			work:    cost{baseline.served() - run.served(), baseline.served()},
		}
		if p.endsWell(t, load) {
			c.work.lost = run.failed() - baseline.failed() // what waits is only delayed
		}
		t.loads = append(t.loads, c)
	}
	if t.Outcome == Harmless || t.Outcome == Degrades {
		p.accountRecovery(t)
	}
}

// endsWell tells whether a load is known to be served as usual at the end of the run.
func (p *pair) endsWell(t *sample, load string) bool {
	return t.Outcome == Harmless || t.Outcome == Degrades && !slices.Contains(p.seen.failingLoads, load)
}

// accountRecovery finds the loads that failed for a while. If there is one, a run that ends
// Harmless becomes one that Recovers.
func (p *pair) accountRecovery(t *sample) {
	runs, baselines := p.tallies(0, p.length())
	var certain, possible []stats.Number // times of recovery
	for i := range t.loads {
		c := &t.loads[i]
		run, baseline := runs[c.load], baselines[c.load]
		recovered := seconds(run.recovered(baseline).Sub(sim.Time(p.at)))
		possible = append(possible, recovered)
		if p.endsWell(t, c.load) && run.excess(baseline.count) > 0 {
			c.recovered, certain = recovered, append(certain, recovered)
		}
	}
	if t.Outcome != Harmless {
		return
	}
	if certain != nil {
		t.Outcome, t.Recovered = Recovers, slices.Max(certain)
		return
	}
	t.otherwise = t.Fate
	t.otherwise.Outcome, t.otherwise.Watched, t.otherwise.Recovered = Recovers, seconds(p.length()), slices.Max(possible)
	// Both meet the same weather, so their difference shows harm that the shares do not.
	runs, baselines = p.tallies(p.length()-p.length()/3, p.length())
	stillFails := func(c loadCost) bool { return runs[c.load].failed() > baselines[c.load].failed()+strayMost }
	if slices.ContainsFunc(t.loads, stillFails) {
		t.otherwise.Outcome, t.otherwise.Why = Undecided, "more requests fail than in the fault-free baseline, but the baseline has too many errors to tell for how long"
	}
}

// harmTo pools the runs of a loss for some loads together.
func (l *Loss) harmTo(loads ...string) (h LoadHarm) {
	answers, work := make([]cost, len(l.trials)), make([]cost, len(l.trials))
	for i, t := range l.trials {
		for _, c := range t.loads {
			if slices.Contains(loads, c.load) {
				answers[i], work[i] = answers[i].plus(c.answers), work[i].plus(c.work)
				h.Recovered = max(h.Recovered, c.recovered)
			}
		}
	}
	h.Harm = pool(answers)
	if unfulfilled := pool(work); unfulfilled.Value > h.Harm.Value {
		h.Unfulfilled = &unfulfilled
	}
	return h
}
