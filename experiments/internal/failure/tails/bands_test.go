package tails

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

func parsed(t *testing.T, text string) dist.Distribution {
	t.Helper()
	d, err := dist.ParseDuration(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestBandsAgreeWithClosedForms(t *testing.T) {
	const most, least = 1e-4, 1e-10
	for _, c := range []struct {
		text string
		want []string // chance, mean and upper end in seconds
	}{
		{"5m", nil},
		{"exponential(5ms)", nil},
		{"mixture(0.99: 1ms, 0.01: 4m)", nil},    // a run shows it
		{"mixture(1: 1ms, 1e-11: 4m)", nil},      // no year does
		{"mixture(1: 1ms, 0.00001: 500ms)", nil}, // no timeout minds
		{"mixture(0.9999999: 20ms, 0.0000001: 40m)", []string{"1e-07 2.4e+03 2.4e+03"}},
		{"mixture(0.999: 1ms, 0.001: mixture(0.97: 2s, 0.02: 10s, 0.01: 11s))", []string{"2e-05 10 10", "1e-05 11 11"}},
		// The tail begins at ln(1e4) s and ends at ln(1e10) s. A mean is a+1 - (b-a)/(exp(b-a)-1).
		{"exponential(1s)", []string{"9.68e-05 10.1 12.7", "3.16e-06 13.7 23"}},
		// Lengths are 1ms/chance, and a mean is ln(b/a)/(1/a-1/b). The constant is not lost among them.
		{"mixture(1: pareto(1ms, 1), 1e-9: 1m)", []string{
			"9.68e-05 35.7 316", "1e-09 60 60", "3.06e-06 1.13e+03 1e+04", "9.68e-08 3.57e+04 3.16e+05", "3.06e-09 1.13e+06 1e+07"}},
		{"mixture(1: 1ms, 1e-6: 1000d)", []string{"1e-06 3.15e+07 3.15e+07"}},
	} {
		var got []string
		for _, b := range Bands(parsed(t, c.text), time.Second, most, least) {
			got = append(got, fmt.Sprintf("%.3g %.3g %.3g", b.Chance, b.Length.Seconds(), b.UpTo.Seconds()))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %q, want %q", c.text, got, c.want)
		}
	}
}

func TestBandsAgreeWithDraws(t *testing.T) {
	const draws, most, least, longerThan = 1_000_000, 0.05, 1e-4, 10 * time.Millisecond
	recorded, err := dist.ReadCSV(strings.NewReader("ms,count\n1,9000\n20,90\n300,9\n9000,2\n"), dist.Table{File: "a.csv", Column: "ms", Unit: "ms"})
	if err != nil {
		t.Fatal(err)
	}
	all := []dist.Distribution{recorded}
	for _, text := range []string{"pareto(1ms, 1.2)", "lognormal(5ms, 2)", "weibull(0.4, 5ms)", "gamma(0.5, 1s)", "normal(1s, 1s)", "uniform(0s, 1s)"} {
		all = append(all, parsed(t, text))
	}
	for _, d := range all {
		bands := Bands(d, longerThan, most, least)
		if len(bands) == 0 || len(bands) > bandsMax {
			t.Fatalf("%v has %d bands", d, len(bands))
		}
		from, stream := componentsOf(d, 1).exceededWith(most, longerThan), sim.Key(1).At(0, 0)
		counts, sums, squares := make([]float64, len(bands)), make([]float64, len(bands)), make([]float64, len(bands))
		for range draws {
			length := dist.Duration(d, &stream)
			i := slices.IndexFunc(bands, func(b Band) bool { return length <= b.UpTo })
			if length > from && i >= 0 {
				off := (length - bands[i].Length).Seconds()
				counts[i], sums[i], squares[i] = counts[i]+1, sums[i]+off, squares[i]+off*off
			}
		}
		const errors = 4 // standard ones
		for i, b := range bands {
			expected := b.Chance * draws
			if math.Abs(counts[i]-expected) > errors*math.Sqrt(expected) || math.Abs(sums[i]) > errors*math.Sqrt(squares[i]) {
				t.Errorf("%v, %+v: %v draws, whose mean is off by %v s", d, b, counts[i], sums[i]/counts[i])
			}
		}
	}
}
