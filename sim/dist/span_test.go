package dist_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

const yearSpan = float64(365 * 24 * time.Hour)

func TestLongParametersPrintAsTheyParse(t *testing.T) {
	for text, want := range map[string]string{
		"exponential(6000000h)":                    "exponential(250000d)",
		"exponential(83286d)":                      "exponential(83286d)",
		"exponential(5000 years)":                  "exponential(5000y)",
		"exponential(1.5e11h)":                     "exponential(6250000000d)",
		"exponential(1e6h)":                        "exponential(1000000h)",
		"weibull(1.12, 2600001h)":                  "weibull(1.12, 2600001h)",
		"lognormal(1234.5678y, 2)":                 "lognormal(1234.5678y, 2)",
		"uniform(1y, 1000y)":                       "uniform(1y, 1000y)",
		"mixture(1: 1d, 9: gamma(2, 293y))":        "mixture(1: 1d, 9: gamma(2, 293y))",
		"exponential(10000000000000002048ns)":      "exponential(10000000000000002000ns)",
		"exponential(292y171d23h47m16s854ms775us)": "exponential(9223372036.854774784s)",
		"1000000000y":                              "1000000000y",
	} {
		d, err := dist.ParseDuration(text)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		again, err := dist.ParseDuration(d.String())
		if err != nil || d.String() != want || again.Mean() != d.Mean() {
			t.Errorf("%s prints as %s, want %s with the same mean: %v", text, d, want, err)
		}
	}
}

func TestSpansThatAreRefused(t *testing.T) {
	for _, text := range []string{"500", "1e6", "-500y", "1e999y", "1e305y", "500 parsecs", "0.5ns", "1e-3ns", "1.5ns"} {
		if span, err := dist.ParseSpan(text); err == nil {
			t.Errorf("%s is read as %v ns", text, span)
		}
	}
}

// Of lives with a mean of 1,000 years, 1 - exp(-0.1) end within a century, and none before it begins.
func TestASampleBeyondTheClockIsNever(t *testing.T) {
	const draws = 100_000
	life, begin := dist.InUnit(dist.Exponential(1000.0), 365*24*time.Hour), sim.Time(200*yearSpan)
	key, within := sim.New(sim.Options{Seed: 1}).Key("life", 0), 0.0
	for i := range uint64(draws) {
		s := key.At(0, i)
		length := dist.Delay(life, &s)
		if end := begin.Add(length); end < begin {
			t.Fatalf("a life of %v ends at %v", length, end)
		}
		if float64(length) < 100*yearSpan {
			within++
		}
	}
	want := 1 - math.Exp(-0.1)
	if got := within / draws; math.Abs(got-want) > 4*math.Sqrt(want/draws) {
		t.Errorf("%v end within a century, want %v", got, want)
	}
}

func ExampleInUnit() {
	life := dist.InUnit(dist.Weibull(1.2, 6e6), time.Hour)
	fmt.Println(life, dist.FitsClock(life))
	// Output: weibull(1.2, 250000d) false
}
