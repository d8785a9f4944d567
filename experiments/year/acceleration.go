package year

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

// accelerate chooses the factor, such that about one source is busy at a time.
func (s *Study) accelerate() float64 {
	var odds, random float64
	factor, fixed := math.Inf(1), math.Inf(1)
	for _, r := range s.risks {
		if r.If == experiments.Calm { // it depends on the other sources
			return 1
		}
		if !r.random() {
			fixed = min(fixed, r.perYear)
			continue
		}
		// The factor does not follow small differences in memory, so that the points of a sweep
		// get the same meetings.
		length, _ := r.Length()
		busy := length / 1e9
		if all := float64(r.spans/float64(r.drawn)*(1+r.growth)) + r.memory; all > 1.5*busy {
			busy = all
		}
		own := busy / (r.gaps().Mean() / 1e9)
		odds, random, factor = odds+float64(float64(r.sources)*own), random+r.perYear, min(factor, 0.5/own)
	}
	// The calendar must stay long enough for many strikes of each plan, and for many days.
	factor = min(factor, 1/odds, 100*fixed/random, 200*seconds/(random*max(s.day, time.Second).Seconds()))
	if random == 0 || factor < 3 {
		return 1
	}
	return factor
}

// gaps returns the distribution from which the next strike is drawn.
func (r *risk) gaps() dist.Distribution {
	if r.Life != nil {
		return r.Life
	}
	return r.Every
}

// random tells whether the sources of a risk soon forget when they began. Only these are accelerated.
func (r *risk) random() bool { return dist.Deviation(r.gaps()) > r.gaps().Mean()/10 }

// schedule draws when a source strikes again after an incident.
func (src *source) schedule(in *incident, factor float64) {
	r, gap := src.risk, max(0, dist.Draw(src.risk.gaps(), &src.draws))/1e9
	if r.Life != nil {
		gap += in.blows[0].For.Seconds()
	}
	if !r.accelerated {
		src.next += gap
		return
	}
	src.gone, src.over = max(src.gone, in.gone), max(src.over, in.gone-r.memory)
	busy := src.gone - in.from
	kept := busy
	switch {
	case r.memoryless && r.Life == nil: // each incident of a Poisson process is a source of its own
		busy, kept = in.gone-in.from, 0
	case r.memoryless && factor*r.memory < r.Life.Mean()/1e9/50:
		// A machine that fails again within the short memory of the system is like a second machine.
		kept = src.over - in.from
	default:
		busy = min(busy, gap)
	}
	if r.busy += busy; gap > kept {
		gap, src.period = kept+(gap-kept)/factor, src.period+1
	}
	src.next += gap
}

// likelihood returns how many real meetings of a row each one in the calendar stands for.
func (s *Study) likelihood(k sort) float64 {
	factor := s.calendar.factor
	if factor == 1 {
		return 1
	}
	log := float64(-float64(k.size()-k.unaccelerated) * dist.Log(factor))
	for _, r := range s.risks { // by so much rarer it is that all sources are idle
		more := float64((factor - 1) * r.busy / float64(max(1, r.due)) * r.perYear / float64(r.sources) / seconds)
		if !r.memoryless || r.Life != nil {
			more = dist.Log(1 + more)
		}
		log += float64(float64(r.sources) * more)
	}
	return dist.Exp(log)
}

// remote tells whether a row is so rare that the calendar would most likely lack it at the real rates.
func (s *Study) remote(r *row) bool {
	var due, perYear float64
	for _, k := range s.risks {
		due, perYear = due+float64(k.due), perYear+k.perYear
	}
	return r.meeting() && s.perYear(r)*due < perYear/10
}
