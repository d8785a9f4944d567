package estimate

import (
	"math"
	"testing"
)

func TestOnlyGroupsThatVaryAddDegreesOfFreedom(t *testing.T) {
	for name, c := range map[string]struct {
		downtimes [2][3]float64 // by group and sample
		want      float64
	}{
		"one is harmless":   {[2][3]float64{{0, 0, 0}, {9, 10, 11}}, 2},
		"one is constant":   {[2][3]float64{{60, 60, 60}, {9, 10, 11}}, 2},
		"both vary alike":   {[2][3]float64{{1, 2, 3}, {9, 10, 11}}, 4},
		"variances 1 and 4": {[2][3]float64{{1, 2, 3}, {8, 10, 12}}, (1 + 4) * (1 + 4) / (1.0/2 + 16.0/2)},
		"both are harmless": {[2][3]float64{}, 4},
	} {
		var points []point
		for group, samples := range c.downtimes {
			for _, seconds := range samples {
				p := point{weight: 1.0 / 6, group: group}
				p.Seconds = seconds
				points = append(points, p)
			}
		}
		if got := fitOf(points, len(c.downtimes), 60).freedom; !(math.Abs(got-c.want) < 1e-9) {
			t.Errorf("%s: %v degrees of freedom, want %v", name, got, c.want)
		}
	}
}
