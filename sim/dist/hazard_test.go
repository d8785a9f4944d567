package dist_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"nines/sim"
	"nines/sim/dist"

	"gonum.org/v1/gonum/stat/distuv"
)

func TestHazardIsThatOfTheSamples(t *testing.T) {
	var all []dist.Distribution
	for _, d := range dist.Descriptions() {
		if parsed, err := dist.ParseDuration(d.Example); err == nil {
			all = append(all, parsed)
		}
	}
	for _, failed := range []string{"", "failed"} {
		d, err := dist.ReadCSV(strings.NewReader("age,failed\n5,1\n2,0\n1,1\n5,1\n9,0\n7,0\n"), dist.Table{Column: "age", Unit: "h", Failed: failed})
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, d)
	}
	for _, d := range all {
		hazard, samples, stream := dist.Hazard(d), make([]float64, 10_000), sim.NewKey(1, 0, "hazard", 0).At(0, 0)
		if hazard == nil {
			t.Fatalf("%v has no hazard", d)
		}
		for i := range samples {
			samples[i] = d.Sample(&stream)
		}
		slices.Sort(samples)
		for i := 0; i < len(samples); i += 500 {
			x := max(0, samples[i]) + 0.5
			below, _ := slices.BinarySearch(samples, x)
			if got, want := dist.ChanceOf(hazard(x)), float64(below)/float64(len(samples)); !(math.Abs(got-want) < 0.02) {
				t.Errorf("%v: %v are at most %v, but %v of the samples", d, got, x, want)
			}
		}
	}
}

func TestHazardKeepsTheDigitsOfTails(t *testing.T) {
	for d, cdf := range map[dist.Distribution]func(float64) float64{
		dist.Gamma(0.3, 1.0):     distuv.Gamma{Alpha: 0.3, Beta: 1}.CDF,
		dist.Gamma(200, 0.01):    distuv.Gamma{Alpha: 200, Beta: 100}.CDF,
		dist.Lognormal(2.0, 0.3): distuv.LogNormal{Mu: math.Ln2, Sigma: 0.3}.CDF,
	} {
		for x := 0.2; x < 5; x += 0.05 {
			if got := dist.ChanceOf(dist.Hazard(d)(x)); !(math.Abs(got/cdf(x)-1) < 1e-8) {
				t.Errorf("%v at %v: %v, want %v", d, x, got, cdf(x))
			}
		}
	}
}
