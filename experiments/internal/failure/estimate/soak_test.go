package estimate

import (
	"math"
	"testing"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/trial"
	"nines/sim"
	"nines/sim/dist"
)

const batchLength = 6 * time.Minute

// soakOf returns one whose batches have had so many seconds of downtime.
func soakOf(batches ...float64) Soak {
	s := Soak{Trial: trial.Trial{Spec: trial.Spec{Soak: new(trial.Soak)}}}
	s.Weight, s.Held = 1, batchLength*time.Duration(len(batches))
	for i, seconds := range batches {
		s.Ledger = s.Ledger.With(ledger.Charge{Phase: i, For: batchLength, Basis: ledger.Counted, Seconds: seconds})
	}
	return s
}

func TestMarginsOfASoak(t *testing.T) {
	for name, c := range map[string]struct {
		batches   []float64
		low, high float64 // seconds in all batches
	}{
		"no failure":                    {make([]float64, 10), 0, 0},
		"a steady share":                {[]float64{6, 6, 6, 6, 6, 6, 6, 6, 6, 6}, 60, 60},
		"one outage":                    {[]float64{0, 0, 0, 60, 0, 0, 0, 0, 0, 0}, 1, 310},
		"one that straddles two":        {[]float64{0, 0, 0, 30, 30, 0, 0, 0, 0, 0}, 2, 230},
		"two outages of half that size": {[]float64{0, 0, 30, 0, 0, 0, 30, 0, 0, 0}, 10, 190},
	} {
		s := soakOf(c.batches...)
		share, all := shareOfSoaks([]Soak{s}, onlyYield), s.Held.Seconds()
		below, above := share.margins()
		if low, high := (share.value-below)*all, (share.value+above)*all; math.Abs(low-c.low) > 1+0.1*c.low || math.Abs(high-c.high) > 0.05*c.high+1e-6 {
			t.Errorf("%s: %.1f to %.1f seconds, want about %v to %v", name, low, high, c.low, c.high)
		}
	}
}

// Outages of unequal lengths come at random. A soak that has met any must bound their mean on both sides.
func TestMarginsOfASoakCover(t *testing.T) {
	const soaks, batches, meanLength = 2000, 10, 20.0
	for _, expected := range []float64{2, 5, 20, 100} {
		draws := sim.NewKey(1, 0, "outages", uint64(expected)).At(0, 0)
		var met, covered int
		for range soaks {
			seconds := make([]float64, batches)
			for at := -dist.Log(draws.Float64()); at < expected; at -= dist.Log(draws.Float64()) {
				seconds[int(batches*at/expected)] += meanLength * (0.5 + draws.Float64())
			}
			s := soakOf(seconds...)
			share, want := shareOfSoaks([]Soak{s}, onlyYield), expected*meanLength/s.Held.Seconds()
			if below, above := share.margins(); share.value > 0 {
				met++
				covered += int(oneIf(share.value-below <= want && want <= share.value+above))
			}
		}
		if float64(covered) < 0.94*float64(met) {
			t.Errorf("with %v outages in a soak, %d of %d intervals cover", expected, covered, met)
		}
	}
}
