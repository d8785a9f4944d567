package year_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"
)

// A machine is down for repair / (life + repair) of the time, and the goal allows 1 / 2000.
// A majority of three is down for 3u² − 2u³ of it, which is 1 / 2000 at u = 0.012966.
func TestARangeFlipsWhereTheClosedFormDoes(t *testing.T) {
	tier.Middle(t)
	down := func(life, repair float64) float64 { return year.Minutes * repair / (life + repair) }
	for _, c := range []struct {
		name, text, wear string
		low, high, hours float64 // bad minutes at the ends; the flip
		work             int64
		within           float64
	}{
		{"repair", single, "repair: 10m..4h", down(719, 1.0/6), down(719, 4), 719.0 / 1999, 5e5, 0.01},
		{"life", single, "life: exponential(10d..1y), repair: 1h", down(240, 1), down(8760, 1), 1999, 5e5, 0.01},
		{"no flip", single, "repair: 1h..4h", down(719, 1), down(719, 4), 0, 3e5, 0.01},
		{"majority, long", strings.Replace(majority, "exponential(15s)", "0s", 1), "repair: 4h..2d", 47.99, 5907, 9.458, 2e7, 0.05},
	} {
		t.Run(c.name, func(t *testing.T) {
			if strings.HasSuffix(c.name, "long") {
				long(t)
			}
			ranges, err := studied(t, scenario(t, c.text, "faults.wear={"+c.wear+"}"), 1, 0).Ranges(c.work)
			if err != nil {
				t.Fatal(err)
			}
			r, hours := ranges[0], 0.0
			if t.Log(r.Low.BadMinutes, r.High.BadMinutes, r.Flip); r.Flip != nil {
				at, _ := sim.ParseDuration(r.Flip.Value)
				if hours = at.Hours(); r.Flip.MissedAbove != (c.high > c.low) {
					t.Error("the wrong side misses the goal")
				}
			}
			for _, pair := range [][2]float64{{r.Low.BadMinutes.Value, c.low}, {r.High.BadMinutes.Value, c.high}, {hours, c.hours}} {
				if math.Abs(pair[0]-pair[1]) > c.within*pair[1] {
					t.Errorf("got %v, want %v", pair[0], pair[1])
				}
			}
		})
	}
}

// The leader crashes once in a life, and each election takes 15 s on average.
func TestTheIntervalOfAFlipCovers(t *testing.T) {
	long(t)
	s, covered := scenario(t, majority, "faults.wear={life: exponential(3h..20h), repair: 1s}"), 0
	const want = 15 * time.Second * 2000
	for seed := range uint64(40) {
		ranges, err := studied(t, s, seed, 1e5).Ranges(6e5)
		if err != nil {
			t.Fatal(err)
		}
		if r := ranges[0]; r.Flip == nil { // this counts as not covered
			t.Log("no flip:", r.Low.BadMinutes, r.Middle.BadMinutes, r.High.BadMinutes)
			continue
		}
		low, _ := sim.ParseDuration(ranges[0].Flip.Low)
		high, _ := sim.ParseDuration(ranges[0].Flip.High)
		if t.Log(ranges[0].Flip); low <= want && want <= high {
			covered++
		}
	}
	if t.Log(covered, "of 40"); covered < 35 {
		t.Fail()
	}
}
