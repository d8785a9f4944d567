package axes_test

import (
	"testing"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
)

func TestRangesReachBeyondTheLongestDuration(t *testing.T) {
	r, err := axes.ReadView(experiments.AxisView{From: "500 years", To: "1e6y"}, axes.Time)
	if err != nil || r.From != 500*axes.Year || r.To != 1e6*axes.Year {
		t.Errorf("the range is %v: %v", r, err)
	}
	for _, text := range []string{"500", "y", "infy", "0x1p4y", "3 days"} {
		if years, ok := axes.ReadYears(text); ok {
			t.Errorf("%q is read as %v years", text, years)
		}
	}
}
