package estimate

import (
	"math"
	"testing"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/trial"
)

// Only common causes cause downtime here, so four times their share of 5% gives four times the downtime.
// As much downtime again may be unsimulated. That lowers the share by a quarter if it has another cause,
// and halves it if it grows with the common causes.
func TestBreakEvenOfCommonCausesAllowsForUnsimulatedTime(t *testing.T) {
	const samples, tolerance = 5, 1e-9
	table, crashes := pairTable(1, 0.05)
	var common int
	for i, row := range table.Rows {
		if row.Along == nil || row.Meeting() {
			continue
		}
		common = i
		for range samples {
			var s Sample
			s.Draft = row.Take()
			s.Course = trial.Course{Steady: s.Length, Weight: 1, Sampled: 1e9, Settled: true, Linear: true}
			s.Yield = ledger.Harm{Seconds: s.Length, Lasting: s.Length}
			row.Samples = append(row.Samples, s)
		}
	}
	for unsimulated, want := range map[*Row]float64{nil: 0.2, table.calm(): 0.15, table.Rows[common]: 0.1} {
		e := table.Estimate(Yield)
		e.Untried = 0
		for _, l := range e.Lines {
			if l.Untried = 0; l.Row == unsimulated {
				l.Untried, e.Untried = e.Minutes, e.Minutes
			}
		}
		if got := e.Together(crashes, 4*e.Minutes); math.Abs(got.At-0.2) > tolerance || math.Abs(got.Low-want) > tolerance {
			t.Errorf("the break-even share is between %g and %g, want between %g and 0.2", got.Low, got.At, want)
		}
	}
}
