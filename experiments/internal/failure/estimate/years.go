package estimate

import (
	"math"
	"slices"

	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

// Years draws the downtime of single years, in rising order. Modes are taken to be independent.
// It draws about so many incidents, for at least 2,500 years and at most 100,000.
func (e *Estimate) Years(seed uint64, incidents float64) []float64 {
	const most, fewest = 100_000, 2_500
	var steady, each float64
	var varying []yearly
	for _, l := range e.Lines {
		if y := l.yearly(); y.costs == nil {
			steady += l.Minutes
		} else {
			varying, each = append(varying, y), each+1+y.drawn
		}
	}
	years := slices.Repeat([]float64{steady}, int(max(fewest, min(incidents/max(1, each), most))))
	for _, y := range varying {
		draws := sim.NewKey(seed, 0, "year.years", sim.HashString(y.id)).At(0, 0)
		for i := range years {
			years[i] += y.draw(&draws)
		}
	}
	slices.Sort(years)
	return years
}

// yearly is the law of one mode's downtime in a year.
type yearly struct {
	id             string
	costs          []float64 // minutes of some incidents; nil: all years are alike
	rate, drawn    float64   // such incidents in a year, and how many of them are drawn
	mean, expected float64   // minutes of a year, and of those that are drawn
	first, gap     dist.Distribution
}

func (l *Line) yearly() yearly {
	const drawnMax = 60 // of more costly incidents a year, so many are drawn and their deviation is scaled
	all := l.costs()
	y := yearly{id: l.ID(), mean: l.Minutes, first: dist.Exponential(1.0), gap: dist.Exponential(1.0)}
	y.costs = slices.DeleteFunc(slices.Clone(all), func(c float64) bool { return c == 0 })
	if len(y.costs) == 0 || l.Calm() || l.Often.PerYear == 0 {
		return yearly{}
	}
	if l.Regular() {
		y.costs, y.first, y.gap = all, dist.Uniform(0.0, 1.0), dist.Constant(1.0)
	}
	y.rate = l.Often.PerYear * float64(len(y.costs)) / float64(len(all))
	y.drawn = min(y.rate, drawnMax)
	y.expected = y.drawn * stats.Sum(y.costs) / float64(len(y.costs))
	return y
}

func (y *yearly) draw(draws *sim.Stream) (minutes float64) {
	const scaleMax = 2 // more would distort what single incidents cost
	for at := dist.Draw(y.first, draws); at < y.drawn; at += dist.Draw(y.gap, draws) {
		minutes += y.costs[draws.Below(uint64(len(y.costs)))]
	}
	if scale := y.mean / y.expected; y.rate == y.drawn && scale > 1.0/scaleMax && scale < scaleMax { // a year without incidents stays at 0
		return float64(minutes * scale)
	}
	return y.mean + float64((minutes-y.expected)*math.Sqrt(y.rate/y.drawn))
}

// costs returns the minutes of some incidents. If these follow from the length, the incidents that
// were not simulated count too: there are more of them, and longer ones.
func (l *Line) costs() (all []float64) {
	const explained = 0.8 // of the differences between the samples, by a regression
	var off, spread float64
	for i := range l.points {
		p := &l.points[i]
		all = append(all, p.Seconds/60)
		off, spread = off+math.Abs(p.Seconds-l.fit.mean-float64(l.fit.slope*p.longer)), spread+math.Abs(p.Seconds-l.fit.mean)
	}
	if !l.fit.measured && off >= (1-explained)*spread {
		return all
	}
	for i, d := range l.Waiting() {
		p, slope := &l.points[i%len(l.points)], l.fit.slope
		if p.Linear {
			slope = p.share() * p.Weight
		}
		all = append(all, (p.Seconds+float64(slope*(d.Length-p.length)))/60)
	}
	return all
}
