package year

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

// Years says how single years differ from the mean, which hides rare disasters.
type Years struct {
	Meeting float64 `json:"meetingGoal"` // share of the years within the budget
	Median  float64 `json:"medianBadMinutes"`
	Bad     float64 `json:"p95BadMinutes"` // one year in twenty has more
}

// Years draws 100,000 years from the episodes, and for a point of a sweep or after an interruption
// at least 2,500. Rows are taken to be independent.
func (s *Study) Years() Years {
	const most, fewest = 100_000, 2_500
	years := make([]float64, max(most/(s.points*s.points), fewest))
	for _, r := range s.rows {
		if s.stopped() != nil {
			years = years[:fewest]
		}
		draws, year := s.key("year.years", r.name()).At(0, 0), s.yearOf(r)
		for i := range years {
			years[i] += year(&draws) / 60
		}
	}
	slices.Sort(years)
	within, _ := slices.BinarySearch(years, math.Nextafter(s.budget(), Minutes))
	return Years{float64(within) / float64(len(years)), stats.Round(max(0, years[len(years)/2])), stats.Round(years[len(years)*19/20])}
}

// FulfilledYears is Years for the work that ends well.
func (s *Study) FulfilledYears() Years { return s.fulfilled().Years() }

// yearOf returns a function that draws the bad seconds of a row in one year.
func (s *Study) yearOf(r *row) func(*sim.Stream) float64 {
	const drawnMax = 60 // of more costly incidents a year, so many are drawn and their deviation is scaled
	mean, costs := float64(s.perYear(r)*r.fit().mean), r.costs()
	all := float64(len(costs))
	if costs = slices.DeleteFunc(costs, func(c float64) bool { return c == 0 }); len(costs) == 0 || r.calm() {
		return func(*sim.Stream) float64 { return mean }
	}
	planned := r.alone() && r.along == nil && r.first.Periodic() && r.first.longest == 0
	if planned {
		costs = r.costs()
	}
	rate := s.perYear(r) * float64(len(costs)) / all
	drawn := min(rate, drawnMax)
	expected := drawn * stats.Sum(costs) / float64(len(costs))
	gap, first := dist.Exponential(1.0), dist.Exponential(1.0)
	if planned {
		gap, first = dist.Constant(1.0), dist.Uniform(0.0, 1.0)
	}
	return func(draws *sim.Stream) (bad float64) {
		for at := dist.Draw(first, draws); at < drawn; at += dist.Draw(gap, draws) {
			bad += costs[draws.Below(uint64(len(costs)))]
		}
		if rate == drawn && mean/expected > 0.5 && mean/expected < 2 {
			return bad * mean / expected
		}
		return mean + float64((bad-expected)*math.Sqrt(rate/drawn))
	}
}

// costs returns the bad seconds of some incidents. If these follow from the length, the
// incidents that were not simulated count too: there are more of them, and longer ones.
func (r *row) costs() (costs []float64) {
	f := r.fit()
	line := func(e draft) float64 { return f.mean + float64(f.slope*(e.length-r.length())) }
	var off, spread float64
	for _, e := range r.episodes {
		costs = append(costs, e.bad)
		off, spread = off+math.Abs(e.bad-line(e.draft)), spread+math.Abs(e.bad-f.mean)
	}
	for _, e := range r.waiting {
		if off < spread/5 {
			costs = append(costs, line(e))
		}
	}
	return costs
}

// Flip is a value of an input at which the bad minutes would equal the budget.
type Flip struct {
	Fault string  `json:"fault"`
	Input string  `json:"input"` // "perYear", or "together"
	Now   float64 `json:"now"`
	At    float64 `json:"at"`
}

// Flips returns how far the rate of each risk may be off until the verdict changes, the nearest
// first. A row grows with the rate once for each incident of the risk in it. That is right only
// while faults rarely meet, so other flips are left out.
func (s *Study) Flips() (flips []Flip) {
	s = s.judged()
	total := s.totals()
	for _, k := range s.risks {
		var together float64
		var terms [8]float64 // bad minutes, by the number of the risk's incidents
		for _, r := range s.rows {
			t, _ := s.estimate(r)
			switch {
			case r.many:
				all := r.mean(func(e *episode) float64 { return math.Abs(e.bad) }) * float64(len(r.episodes))
				for _, e := range r.episodes {
					terms[min(k.among(e.incidents), len(terms)-1)] += t.value * math.Abs(e.bad) / cmp.Or(all, 1)
				}
			default:
				terms[int(oneIf(r.first == k)+oneIf(r.second == k))] += t.value
			}
			together += float64(t.value * r.byTogether(k))
		}
		length, _ := k.Length()
		most := seconds / 10 / (k.perYear * (length/1e9 + k.memory))
		if factor := solve(terms[:], s.budget(), most); factor > 0 && most > 1 {
			flips = append(flips, Flip{k.Name, "perYear", stats.Round(k.perYear), stats.Round(factor * k.perYear)})
		}
		if share := k.Together + (s.budget()-total.value)/together; k.Together > 0 && together > 0 && share > 0 && share <= 1 {
			flips = append(flips, Flip{k.Name, "together", k.Together, stats.Round(share)})
		}
	}
	slices.SortStableFunc(flips, func(a, b Flip) int { return cmp.Compare(max(a.At/a.Now, a.Now/a.At), max(b.At/b.Now, b.Now/b.At)) })
	return flips
}

// byTogether returns how the logarithm of the row's rate grows with a risk's share of common causes.
func (r *row) byTogether(k *risk) float64 {
	return r.mean(func(e *episode) (growth float64) {
		for _, in := range e.incidents {
			if in.risk == k && in.common() {
				growth += 1 / k.Together
			} else if in.risk == k {
				growth -= 1 / (1 - k.Together)
			}
		}
		return growth
	})
}

// solve returns where a polynomial rises through a value between 0 and high; 0 if it does not.
func solve(coefficients []float64, value, high float64) (low float64) {
	above := func(x float64) bool {
		var y float64
		for _, c := range slices.Backward(coefficients) {
			y = float64(y*x) + c
		}
		return y >= value
	}
	if above(0) || !above(high) {
		return 0
	}
	for range 100 {
		if middle := (low + high) / 2; above(middle) {
			high = middle
		} else {
			low = middle
		}
	}
	return low
}
