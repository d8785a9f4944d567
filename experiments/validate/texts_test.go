package validate

import (
	"math"
	"math/big"
	"regexp"
	"testing"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/stats"
)

func claimOf(unit experiments.Unit, expected, tolerance, low, high float64) *Claim {
	m := run.Metric{Runs: 20, Exact: low == high, Interval: stats.Interval{Value: (low + high) / 2, Low: low, High: high, N: 20}}
	m.Expression.Measure = &experiments.Measure{Unit: unit}
	return &Claim{Closed: experiments.Closed{Expected: expected, Tolerance: tolerance}, Metric: m, Verdict: stats.Agree(m.Interval, expected, tolerance)}
}

var printedNumber = regexp.MustCompile(`[\d.]+(e-?\d+)?`)

// asRead returns the verdict of a reader who does exact arithmetic on the printed numbers.
func asRead(expected, simulated string, exact bool) stats.Agreement {
	number := func(text string, index int) *big.Rat {
		x := new(big.Rat)
		if all := printedNumber.FindAllString(text, -1); index < len(all) {
			x.SetString(all[index])
		}
		return x
	}
	middle, tolerance := number(expected, 0), number(expected, 1)
	from, to := new(big.Rat).Sub(middle, tolerance), new(big.Rat).Add(middle, tolerance)
	low, high := number(simulated, 1), number(simulated, 2)
	if exact {
		low, high = number(simulated, 0), number(simulated, 0)
	}
	switch {
	case from.Cmp(low) <= 0 && high.Cmp(to) <= 0:
		return stats.Agrees
	case high.Cmp(from) < 0 || to.Cmp(low) < 0:
		return stats.Differs
	}
	return stats.Undecided
}

// claimsNear returns claims whose intervals begin or end just inside or outside the tolerance.
func claimsNear(unit experiments.Unit, expected, tolerance float64) (all []*Claim) {
	size := max(tolerance, expected*1e-6)
	for _, limit := range []float64{expected - tolerance, expected + tolerance} {
		for _, gap := range []float64{-0.2, -0.013, -1e-4, 1e-4, 0.013, 0.2} {
			for _, width := range []float64{-3, -0.4, 0, 0.4, 3} {
				a, b := limit+gap*size, limit+(gap+width)*size
				all = append(all, claimOf(unit, expected, tolerance, min(a, b), max(a, b)))
			}
		}
	}
	return all
}

func TestPrintedNumbersGiveTheVerdict(t *testing.T) {
	for unit, values := range map[experiments.Unit][]float64{
		experiments.Share: {0.5, 1.0 / 3, 0.972, 0.999897, math.Pi * 1e-9},
		experiments.Span:  {2e8, math.E * 1e6, math.Pi * 1e13},
	} {
		for _, value := range values {
			for _, relative := range []float64{0, 1e-6, 0.0024, 0.01, 0.0349} {
				for _, c := range claimsNear(unit, value, relative*value) {
					check := func(expected, simulated string) {
						if got := asRead(expected, simulated, c.Metric.Exact); got != c.Verdict {
							t.Errorf("%s beside %s reads as %q, but the verdict is %q", simulated, expected, got, c.Verdict)
						}
					}
					check(c.Texts())
					check(c.asTheory(c.Metric))
				}
			}
		}
	}
}

func TestDigitsAreAddedOnlyNearTheTolerance(t *testing.T) {
	for want, c := range map[string]*Claim{
		"50±1%: 50.0% [49.7, 50.3]":       claimOf(experiments.Share, 0.5, 0.01, 0.497, 0.503),
		"50±1%: 50.702% [50.400, 51.004]": claimOf(experiments.Share, 0.5, 0.01, 0.504, 0.51004),
		"33.3%: 33.3% in all 20 runs":     claimOf(experiments.Share, 1.0/3, 0, 1.0/3, 1.0/3),
	} {
		if expected, simulated := c.Texts(); expected+": "+simulated != want {
			t.Errorf("got %s: %s, want %s", expected, simulated, want)
		}
	}
}
