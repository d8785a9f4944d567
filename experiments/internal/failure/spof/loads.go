package spof

import (
	"cmp"
	"slices"

	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/words"
)

// This file measures the impact of a failure on each workload, against a fault-free baseline. A Loss
// is the permanent failure of one machine, system, site or region. A sample is the result of one of
// its runs, and Harm is the share of requests lost. The horizon is the window after the crash in which
// lost requests are counted. A request is answered if it succeeds within its deadline, and served if
// its asynchronous work completes too. The outcome Degrades means that some requests keep failing.
// Loss.Along lists the workloads at the failed site, which are excluded.

// A temporary outage is not a single point of failure, but it gets a warning if at least this share of
// the requests fails and recovery takes at least this long.
const (
	outageHarmMin    = 0.9
	outageSecondsMin = 60
)

// nearOutageShare is the error rate above which another seed might cross judge.StoppingShare (a heuristic).
const nearOutageShare = 0.75

// LoadHarm is the impact of a failure on one workload. Each workload is evaluated separately, because in a
// total a busy workload would hide the outage of a small one.
type LoadHarm struct {
	Load        string       `json:"load"`
	Harm        Harm         `json:"harm"`
	Unfulfilled *Harm        `json:"unfulfilled,omitempty"`
	Recovered   stats.Number `json:"recovered,omitempty"` // seconds, in the slowest run; 0 if unaffected or never recovered
}

// Cost returns the share of responses lost or of work left incomplete, whichever is greater.
func (h LoadHarm) Cost() Harm { return *cmp.Or(h.Unfulfilled, &h.Harm) }

// LoadYield is the availability of a workload in the baseline.
type LoadYield struct {
	Load  string       `json:"load"`
	Yield stats.Number `json:"yield"`
}

// perLoad returns the impact on each workload. If the scenario has only one, its name is empty.
func (l *Loss) perLoad() []LoadHarm {
	if len(l.Loads) > 0 {
		return l.Loads
	}
	return []LoadHarm{{Harm: l.Harm, Unfulfilled: l.Unfulfilled, Recovered: l.Recovered}}
}

// WorstLoad returns the workload that loses the greatest share of its requests.
func (l *Loss) WorstLoad() LoadHarm {
	return slices.MaxFunc(l.perLoad(), func(a, b LoadHarm) int { return cmp.Compare(a.Cost().Value, b.Cost().Value) })
}

// Outages returns the workloads that lose nearly all requests for a minute or more, and then recover.
func (l *Loss) Outages() (loads []LoadHarm) {
	for _, h := range l.perLoad() {
		if h.Harm.Value >= outageHarmMin && h.Recovered >= outageSecondsMin {
			loads = append(loads, h)
		}
	}
	return loads
}

// evaluatedLoads returns the workloads by which a failure is evaluated: those that are healthy in the
// baseline and not located at the failed site.
func (s *Study) evaluatedLoads(l *Loss) (loads []string) {
	for _, p := range s.classes {
		if !slices.Contains(l.Along, p.load) {
			loads = words.Once(loads, p.load)
		}
	}
	return loads
}

// loadCost is the impact of a failure on one workload in one run.
type loadCost struct {
	load          string
	answers, work cost         // counting only responses, and including asynchronous work
	recovered     stats.Number // seconds from the crash to recovery
}

// cost counts the requests within the horizon that were lost to the failure, and those that the baseline
// served.
type cost struct{ lost, served float64 }

func (c cost) plus(other cost) cost { return cost{c.lost + other.lost, c.served + other.served} }

// recordImpact records in t how many requests each workload lost. The run must have ended.
func (p *pairedRun) recordImpact(t *sample) {
	// With pooled connections, chance decides how many of them the crashed machine held.
	barelyHarmless := t.Outcome == Harmless && (p.verdict.slowerThanBaseline || p.run.pooledSystems() != nil)
	nearlyStopped := t.Outcome == Degrades && t.Failing > nearOutageShare
	t.uncertain = barelyHarmless || nearlyStopped // another seed might give another outcome
	runs, baselines := p.tallies(0, p.horizon)
	for _, load := range p.evaluatedLoads(p.loss) {
		run, baseline := runs[load], baselines[load]
		c := loadCost{
			load:    load,
			answers: cost{baseline.answered - run.answered, baseline.answered},
			work:    cost{baseline.served() - run.served(), baseline.served()},
		}
		if p.endsWell(t, load) {
			c.work.lost = run.failed() - baseline.failed() // queued work is delayed, not lost
		}
		t.loads = append(t.loads, c)
	}
	if t.Outcome == Harmless || t.Outcome == Degrades {
		p.recordRecovery(t)
	}
}

// endsWell reports whether a workload is known to be served normally at the end of the run.
func (p *pairedRun) endsWell(t *sample, load string) bool {
	return t.Outcome == Harmless || t.Outcome == Degrades && !slices.Contains(p.verdict.failingLoads, load)
}

// recordRecovery records the recovery time of each workload that had significantly more errors than the
// baseline. If there is such a workload, the outcome Harmless becomes Recovers. Otherwise it prepares
// t.ifSignificant, in case several runs together show an impact.
func (p *pairedRun) recordRecovery(t *sample) {
	runs, baselines := p.tallies(0, p.length())
	var certain, possible []stats.Number // times of recovery
	for i := range t.loads {
		c := &t.loads[i]
		run, baseline := runs[c.load], baselines[c.load]
		recovered := seconds(run.recovered(baseline).Sub(sim.Time(p.crashAt)))
		possible = append(possible, recovered)
		if p.endsWell(t, c.load) && run.excessErrors(baseline.count) > 0 {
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
	t.ifSignificant = t.Fate // the outcome with its evidence, such as the time observed (Watched)
	t.ifSignificant.Outcome = Recovers
	t.ifSignificant.Watched, t.ifSignificant.Recovered = seconds(p.length()), slices.Max(possible)
	// The run and its baseline use common random numbers, so their error counts in the last third can be
	// compared directly. That reveals differences too small for a test on error rates.
	runs, baselines = p.tallies(p.length()-p.length()/3, p.length())
	stillFails := func(c loadCost) bool { return runs[c.load].failed() > baselines[c.load].failed()+strayErrorsMax }
	if slices.ContainsFunc(t.loads, stillFails) {
		t.ifSignificant.Outcome, t.ifSignificant.Why = Undecided, "more requests fail than in the fault-free baseline, but the baseline has too many errors to tell for how long"
	}
}

// harmTo estimates the combined impact on the given workloads from all runs of the failure.
func (l *Loss) harmTo(loads ...string) (h LoadHarm) {
	answers, work := make([]cost, len(l.samples)), make([]cost, len(l.samples))
	for i, t := range l.samples {
		for _, c := range t.loads {
			if slices.Contains(loads, c.load) {
				answers[i], work[i] = answers[i].plus(c.answers), work[i].plus(c.work)
				h.Recovered = max(h.Recovered, c.recovered)
			}
		}
	}
	h.Harm = pooledHarm(answers)
	if unfulfilled := pooledHarm(work); unfulfilled.Value > h.Harm.Value {
		h.Unfulfilled = &unfulfilled
	}
	return h
}
