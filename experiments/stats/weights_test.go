package stats_test

import (
	"math"
	"strings"
	"testing"

	"nines/experiments/stats"
)

func TestWeightsRefuseOneThatHoldsTooMuch(t *testing.T) {
	var w stats.Weights
	for range 100 {
		w.Add(0)
	}
	if i, err := w.Mean(0.95); err == nil {
		t.Errorf("no weights: %v", i)
	}
	for range 100 {
		w.Add(1e-20)
	}
	if i, err := w.Mean(0.95); err != nil || !strings.HasSuffix(i.Method, "relative error 7.1%, effective sample size 100, largest weight 1%") {
		t.Errorf("equal weights: %v, %v", i, err)
	}
	w.Add(12e-20)
	if i, err := w.Mean(0.95); err == nil {
		t.Errorf("12 of 112: %v", i)
	}
}

func TestApart(t *testing.T) {
	around := func(x, half float64) stats.Interval { return stats.Interval{Value: x, Low: x - half, High: x + half} }
	for _, c := range [][5]float64{{10, 3, 15, 4, 0.05}, {15, 3, 10, 4, 0.05}, {1, 0, 2, 0, 0}, {1, 0, 1, 0, 1}} {
		if got := stats.Apart(around(c[0], c[1]), around(c[2], c[3]), 0.95); !(math.Abs(got.P-c[4]) < 1e-6) {
			t.Errorf("%v: p = %v", c, got.P)
		}
	}
}
