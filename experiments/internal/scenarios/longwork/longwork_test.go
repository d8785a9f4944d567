package longwork

import (
	"strings"
	"testing"
	"time"

	"nines/sim/dist"
)

func TestOnlyLongJobsBesideShortOnesHold(t *testing.T) {
	const deadline = 2 * time.Second
	quick, long := dist.Constant(time.Millisecond), dist.Constant(time.Minute)
	both := dist.Mixture(dist.Part{Weight: 99, Distribution: dist.Constant(time.Duration(0))}, dist.Part{Weight: 1, Distribution: long})
	measured, err := dist.ReadCSV(strings.NewReader("took\n"+strings.Repeat("1ms\n", 9)+"1m\n"), dist.Table{Column: "took"})
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		jobs     []dist.Distribution
		slowness float64
		want     time.Duration
	}{
		"none":                    {nil, 1, 0},
		"only short":              {[]dist.Distribution{quick}, 100, 0},
		"only long":               {[]dist.Distribution{long}, 1, 0},
		"both":                    {[]dist.Distribution{long, quick}, 1, time.Minute},
		"both in a mixture":       {[]dist.Distribution{both}, 1, time.Minute},
		"both in measurements":    {[]dist.Distribution{measured}, 1, time.Minute},
		"long on a slow one":      {[]dist.Distribution{nil, dist.Exponential(time.Second)}, 10, 20 * time.Second},
		"too slow even for short": {[]dist.Distribution{long, quick}, 5000, 0},
	} {
		var mix Mix
		for _, times := range c.jobs {
			mix.Add(times)
		}
		if got := mix.Holds(c.slowness, deadline); got.Round(time.Millisecond) != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
