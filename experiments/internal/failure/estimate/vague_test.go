package estimate

import (
	"testing"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/stats"
)

func TestAVagueModeDoesNotExcuseTheOthers(t *testing.T) {
	alone := &Row{Mode: &modes.Mode{Sort: modes.Sort{First: new(modes.Risk)}}}
	for calm, want := range map[float64]float64{0: 130, 1: -289} {
		e := Estimate{Lines: []*Line{
			{Row: &Row{Mode: new(modes.Mode)}, Downtime: Downtime{Minutes: calm}},
			{Row: alone, Downtime: Downtime{Minutes: 160, Guessed: 30}},
			{Row: alone, Downtime: Downtime{Minutes: 50, Below: 470}},
		}}
		if e.addUp(); e.Interval(stats.Confidence).Low != want {
			t.Errorf("with %v minutes without a fault: %+v, want the lower bound %v", calm, e.Interval(stats.Confidence), want)
		}
	}
}
