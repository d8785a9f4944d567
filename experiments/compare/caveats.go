package compare

import (
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
)

// caveats returns those of both sides. One that only one side has names it.
func (c *Comparison) caveats() caveat.List {
	return caveat.Across([]string{"A", "B"}, []caveat.List{c.A.caveats(), c.B.caveats()}).Ranked()
}

// caveats returns those of the points that were chosen.
func (s Side) caveats() caveat.List {
	chosen := *s.Result
	chosen.Variants, chosen.Runs = nil, nil
	for _, point := range s.points {
		chosen.Variants = append(chosen.Variants, s.Result.Variants[point])
		chosen.Runs = append(chosen.Runs, s.Result.Of(point)...)
	}
	return report.Caveats(&chosen).Without(caveat.TooFewRequests) // a comparison judges no expectation
}
