package estimate

import (
	"math"
	"slices"
	"time"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// Minutes is the length of a year.
const Minutes = modes.Year / 60

// Table is the failure modes with their trials.
type Table struct {
	Rows   []*Row // in the order of the modes, so the first is the time without any fault
	Facts  trial.Facts
	Rescue time.Duration // how long a collapse lasts, unless the scenario says who ends it
}

// Row is what is known of one mode.
type Row struct {
	*modes.Mode
	Samples  []Sample
	Stresses []trial.Trial // worst cases, which give bounds and no estimate
	Soaks    []Soak
	Patience int64 // with which a repeated sample has seen all
	Erratic  bool  // as any of its trials has been
}

// Sample is a trial of a randomly drawn incident.
type Sample struct {
	trial.Trial
	Group int  // of the class of its mode; 0 without one
	Final bool // a repetition with more effort has been too large
}

// Update gives each new mode a row.
func (t *Table) Update(all []*modes.Mode) {
	for _, m := range all[len(t.Rows):] {
		t.Rows = append(t.Rows, &Row{Mode: m})
	}
}

func (t *Table) calm() *Row { return t.Rows[0] }

// Groups returns the share of the incidents that each group of targets has, and its number of samples.
func (r *Row) Groups() (shares []float64, samples []int) {
	shares = []float64{1}
	if c := r.Class; c != nil {
		shares = make([]float64, len(c.Groups))
		for i, targets := 0, float64(c.Targets()); i < len(shares); i++ {
			shares[i] = float64(len(c.Groups[i])) / targets
		}
		for i, share := range c.Shares {
			shares[i] = share / c.Share()
		}
	}
	samples = make([]int, len(shares))
	for i := range r.Samples {
		samples[r.Samples[i].Group]++
	}
	return shares, samples
}

// weights returns those of the samples, which add up to 1. Groups without any are taken to be like the others.
func (r *Row) weights() []float64 {
	shares, counts := r.Groups()
	var tried float64
	for g, share := range shares {
		tried += float64(oneIf(counts[g] > 0) * share)
	}
	all := make([]float64, len(r.Samples))
	for i := range all {
		g := r.Samples[i].Group
		all[i] = shares[g] / tried / float64(counts[g])
	}
	return all
}

// Mean returns that of something over the incidents of the mode; 0 without samples.
func (r *Row) Mean(of func(*Sample) float64) (mean float64) {
	for i, weight := range r.weights() {
		mean += float64(weight * of(&r.Samples[i]))
	}
	return mean
}

// Any tells whether something holds of a sample.
func (r *Row) Any(holds func(*Sample) bool) bool {
	for i := range r.Samples {
		if holds(&r.Samples[i]) {
			return true
		}
	}
	return false
}

// Provocation returns the worst of the row's provocations, and their number. One that was too
// large to simulate is worse than one that passed.
func (r *Row) Provocation() (worst trial.Provocation, count int) {
	for i := range r.Stresses {
		s := &r.Stresses[i]
		if !s.Stress.Provoke {
			continue
		}
		count++
		if count == 1 || worst.Outcome == trial.Recovers || s.Provocation.Outcome > max(worst.Outcome, trial.Recovers) {
			worst = s.Provocation
		}
	}
	return worst, count
}

// LeastLoad returns the one that a sample needs to show all that a collapse or an Erratic state can cost.
func (r *Row) LeastLoad() steady.Load {
	switch p, count := r.Provocation(); {
	case r.Erratic && !r.Calm():
		return steady.Always
	case count == 0 || p.Outcome == trial.Recovers || r.Calm():
		return steady.Thin
	case p.Outcome == trial.CollapsesWhileShort:
		return steady.Transients
	}
	return steady.Throughout
}

// Unchecked returns the placements of the leaders that no stress has had yet. Under a daily load
// each class has at least one, for the sake of the peak.
func (t *Table) Unchecked(r *Row) []modes.Placement {
	if r.Class == nil {
		return nil
	}
	all := slices.Clone(r.Class.Placements)
	if all == nil && t.Facts.Daily {
		all = []modes.Placement{{}}
	}
	return slices.DeleteFunc(all, func(p modes.Placement) bool {
		return slices.ContainsFunc(r.Stresses, func(s trial.Trial) bool { return s.Stress.Placement == p })
	})
}

func oneIf(holds bool) float64 {
	if holds {
		return 1
	}
	return 0
}

// UnseenIn bounds the chance of what so many trials have not shown: about 3/n. Further looks at
// more trials do not make it wrong more often, so it has one confidence.
func UnseenIn(trials float64) float64 {
	if trials < 1 {
		return 1
	}
	return 1 - dist.Exp(dist.Log(1-stats.Confidence)/trials)
}

// Hypot is the size of independent errors together, with the same bits on all machines.
func Hypot(a, b float64) float64 { return math.Sqrt(float64(a*a) + float64(b*b)) }
