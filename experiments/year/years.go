package year

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/stats"
)

// Years says how single years differ from the mean, which hides rare disasters.
type Years struct {
	Meeting float64 `json:"meetingGoal"` // share of the years within the budget
	Median  float64 `json:"medianBadMinutes"`
	Bad     float64 `json:"p95BadMinutes"` // one year in twenty has at least as many
}

// Years draws up to 100,000 years from the trials, and at least 2,500. Modes are taken to be independent.
func (s *Study) Years() Years { return s.years(estimate.Yield) }

// FulfilledYears is Years for the work that ends well.
func (s *Study) FulfilledYears() Years { return s.years(s.evidence.Fulfilled()) }

func (s *Study) years(of estimate.Measure) Years {
	incidents := 2e6 / float64(s.points*s.points) // take a tenth of a second to draw
	if s.stopped() != nil {
		incidents = 0
	}
	years := s.evidence.Estimate(of).Years(s.Seed, incidents)
	within, _ := slices.BinarySearch(years, math.Nextafter(allowed(s.Goal), Minutes))
	return Years{float64(within) / float64(len(years)), stats.Round(max(0, years[len(years)/2])), stats.Round(years[len(years)*19/20])}
}

// Flip is a value of an input at which the bad minutes would equal the budget.
type Flip struct {
	Fault string  `json:"fault"`
	Input string  `json:"input"` // "perYear", or "together"
	Now   float64 `json:"now"`
	At    float64 `json:"at"`

	// Margin is how far below At the value would be if all that was not simulated were downtime.
	Margin float64 `json:"margin,omitempty"`
}

// newFlip returns the flip of an input. The values of b are in multiples of unit.
func newFlip(fault, input string, now float64, b estimate.BreakEven, unit float64) Flip {
	return Flip{fault, input, stats.Round(now), stats.Round(b.At * unit), stats.Round(max(0, b.At-b.Low) * unit)}
}

// Flips returns how far the rate of each risk may be off until the verdict changes, the nearest
// first. Those are left out at which faults would often meet.
func (s *Study) Flips() (flips []Flip) {
	if !s.canPass() {
		return nil
	}
	e := s.judged()
	for _, r := range s.stage.Risks {
		if factor := e.RateFactor(allowed(s.Goal), r); factor.At > 0 {
			flips = append(flips, newFlip(r.Name, "perYear", r.PerYear, factor, r.PerYear))
		}
		if share := e.Together(r, allowed(s.Goal)); share.At > 0 {
			flips = append(flips, newFlip(r.Name, "together", r.Together, share, 1))
		}
	}
	return nearestFirst(flips)
}

// PossibleFlips covers the risks without a Flip, whose simulated modes never reach the budget. It returns
// the higher rates at which they would, if all that was not simulated were downtime.
func (s *Study) PossibleFlips() (flips []Flip) {
	if s.Goal == 0 || !s.canPass() {
		return nil
	}
	e := s.judged()
	for _, r := range s.stage.Risks {
		if factor := e.RateFactor(allowed(s.Goal), r); factor.At == 0 && factor.Low > 1 {
			flips = append(flips, Flip{Fault: r.Name, Input: "perYear", Now: stats.Round(r.PerYear), At: stats.Round(factor.Low * r.PerYear)})
		}
	}
	return nearestFirst(flips)
}

func nearestFirst(flips []Flip) []Flip {
	slices.SortStableFunc(flips, func(a, b Flip) int { return cmp.Compare(max(a.At/a.Now, a.Now/a.At), max(b.At/b.Now, b.Now/b.At)) })
	return flips
}
