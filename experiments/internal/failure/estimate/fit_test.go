package estimate

import (
	"math"
	"slices"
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

func TestRoundingIsNoVariance(t *testing.T) {
	for perGroup := 2; perGroup <= 12; perGroup++ {
		for _, downtimes := range [][3]float64{{0, 0, 0.1}, {0, 7.3, 1800}, {1.0 / 3, 2.0 / 7, 86400}} {
			var points []point
			for group, seconds := range downtimes {
				p := point{weight: 1 / float64(perGroup*len(downtimes)), group: group}
				p.Seconds = seconds
				points = append(points, slices.Repeat([]point{p}, perGroup)...)
			}
			want := float64(len(points) - len(downtimes))
			if got := fitOf(points, len(downtimes), 60).freedom; got != want {
				t.Errorf("%d samples each of %v: %v degrees of freedom, want %v", perGroup, downtimes, got, want)
			}
		}
	}
}
