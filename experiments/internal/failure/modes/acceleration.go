package modes

import (
	"math"
	"time"

	"nines/experiments"
	"nines/sim/dist"
)

// At real rates, three faults meet once in a million incidents. So the calendar divides the idle
// time of each source by a factor, and leaves the incidents as they are (importance sampling).
// Sources are independent, so the chance that some are busy is a product of their odds, whatever
// the distributions. A meeting of k busy periods thus comes factor^k times too often, apart from
// a constant, and looks the same.

const (
	factorMin        = 3   // a smaller one gains less than its further modes cost
	sourceOddsMax    = 0.5 // of being busy, so that no source takes part in all meetings
	incidentsPerPlan = 100 // at most, so that the calendar has many strikes of each plan
	incidentsPerDay  = 200 // at most, so that it has many days
	memoryMatters    = 1.5 // times the length of a fault; less would make the points of a sweep differ
	briefMemory      = 50  // accelerated memories fit into a life, if a repeat is to count as a second machine
)

// accelerate chooses the factor, such that about one source is busy at a time.
func (t *Table) accelerate() float64 {
	var odds, random float64
	factor, fixed := math.Inf(1), math.Inf(1)
	for _, r := range t.Risks {
		if r.If == experiments.Calm { // it depends on the other sources
			return 1
		}
		if !r.Random() {
			fixed = min(fixed, r.PerYear)
			continue
		}
		// The factor does not follow small differences in memory, so that the points of a sweep
		// get the same meetings.
		length, _ := r.Length()
		busy := length / 1e9
		if all := float64(r.spans/float64(r.drawn)*(1+r.Growth)) + r.Memory; all > memoryMatters*busy {
			busy = all
		}
		own := busy / (r.Gaps().Mean() / 1e9 / r.StrikeChance())
		odds, random, factor = odds+float64(float64(r.Sources)*own), random+r.PerYear, min(factor, sourceOddsMax/own)
	}
	// The calendar must stay long enough for many strikes of each plan, and for many days.
	factor = min(factor, 1/odds, incidentsPerPlan*fixed/random, incidentsPerDay*Year/(random*max(t.Day, time.Second).Seconds()))
	if random == 0 || factor < factorMin {
		return 1
	}
	return factor
}

// schedule draws when a source strikes again after an incident.
func (src *source) schedule(in *Incident, factor float64) {
	r, gap := src.risk, max(0, dist.Draw(src.risk.Gaps(), &src.draws))/1e9
	if r.Life != nil {
		gap += in.Blows[0].For.Seconds()
	}
	gap += r.Spared(&src.draws)
	if !r.accelerated {
		src.next += gap
		return
	}
	src.gone, src.over = max(src.gone, in.gone), max(src.over, in.gone-r.Memory)
	busy := src.gone - in.From
	kept := busy
	switch {
	case r.IsPoisson(): // each incident of a Poisson process is a source of its own
		busy, kept = in.gone-in.From, 0
	case r.Memoryless && factor*r.Memory < r.Life.Mean()/1e9/briefMemory:
		// A machine that fails again within the short memory of the system is like a second machine.
		kept = src.over - in.From
	default:
		busy = min(busy, gap)
	}
	if r.busy += busy; gap > kept {
		gap, src.period = kept+(gap-kept)/factor, src.period+1
	}
	src.next += gap
}

// likelihood returns how many real meetings of a mode each one in the calendar stands for.
func (t *Table) likelihood(k Sort) float64 {
	factor := t.calendar.factor
	if factor == 1 {
		return 1
	}
	log := float64(-float64(k.size()-k.unaccelerated) * dist.Log(factor))
	for _, r := range t.Risks { // by so much rarer it is that all sources are idle
		more := float64((factor - 1) * r.busy / float64(max(1, r.due)) * r.PerYear / float64(r.Sources) / Year)
		if !r.IsPoisson() {
			more = dist.Log(1 + more)
		}
		log += float64(float64(r.Sources) * more)
	}
	return dist.Exp(log)
}
