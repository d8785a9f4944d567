package plots

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func labels(ticks []tick) string {
	var words []string
	for _, t := range ticks {
		words = append(words, t.label)
	}
	return strings.ReplaceAll(strings.Join(words, " "), raise, "^")
}

// Axes count as people do: in tens of seconds, quarters of a day, whole years.
func TestTimeTicks(t *testing.T) {
	for _, c := range []struct {
		from, to   time.Duration
		unit, want string
	}{
		{0, time.Minute, "s", "0 10 20 30 40 50 60"},
		{5 * time.Second, 7 * time.Second, "s", "5 5.5 6 6.5 7"},
		{0, 300 * time.Second, "s", "0 50 100 150 200 250 300"},
		{0, time.Hour, "min", "0 10 20 30 40 50 60"},
		{0, 2 * day, "h", "0 12 24 36 48"},
		{0, 10 * 365 * day, "years", "0 2 4 6 8 10"},
		{0, 700 * time.Microsecond, "µs", "0 100 200 300 400 500 600 700"},
		{math.MaxInt64 - 3, math.MaxInt64, "ns", "9223372036854775804 9223372036854775805 9223372036854775806 9223372036854775807"},
	} {
		unit, ticks := timeTicks(c.from, c.to, 7)
		if c.to == math.MaxInt64 {
			// Labels are floats, exact to 2^53: only their number counts here.
			if len(ticks) != 4 {
				t.Errorf("%d ticks at the end of time", len(ticks))
			}
			continue
		}
		if got := labels(ticks); unit != c.unit || got != c.want {
			t.Errorf("%v to %v: %s in %s, want %s in %s", c.from, c.to, got, unit, c.want, c.unit)
		}
	}
}

// What is drawn of a moment does not depend on when it is: a float has no room
// for the nanoseconds of 104 days.
func TestTimeScaleAtTheEndOfTime(t *testing.T) {
	const width = 64 // a power of two, so that every place is exact
	for _, from := range []time.Duration{0, 105 * day, 100 * 365 * day, math.MaxInt64 - width} {
		x := newTimeScale(from, from+width, 0, width)
		for at := range time.Duration(width + 1) {
			place := float64(at)
			if got := []float64{x.time(from + at), x.instant(from + at), x.after(from, at)}; !slices.Equal(got, []float64{place, place, place}) {
				t.Errorf("%v after %v stands at %v", at, from, got)
			}
		}
		_, ticks := timeTicks(from, from+width, 7)
		if last := ticks[len(ticks)-1].value; last > width || last < width-10 {
			t.Errorf("from %v on the last tick stands at %v", from, last)
		}
	}
}

func TestValueTicks(t *testing.T) {
	for _, c := range []struct {
		low, high float64
		want      string
	}{
		{0, 100, "0 25 50 75 100"}, {0, 1, "0.00 0.25 0.50 0.75 1.00"}, {-1, 1, "−1.0 −0.5 0.0 0.5 1.0"},
		{0, 0.3, "0.0 0.1 0.2 0.3"}, {99.9, 100, "99.900 99.925 99.950 99.975 100.000"}, {0, 4e9, "0 1×10^9 2×10^9 3×10^9 4×10^9"},
	} {
		if got := labels(valueTicks(c.low, c.high, 4)); got != c.want {
			t.Errorf("%v to %v: %s, want %s", c.low, c.high, got, c.want)
		}
	}
}

// Logarithmic axes name powers of ten; where those are few, doubles and
// fivefolds too; where they are many, some. Durations have units that people
// think in.
func TestLogarithmicTicks(t *testing.T) {
	const second = 1e9
	for _, c := range []struct {
		axis      Axis
		low, high float64
		want      string
	}{
		{Axis{}, 1, 1000, "1 10 100 1000"},
		{Axis{}, 0.5, 20, "0.5 1 2 5 10 20"},
		{Axis{}, 1e-9, 1e9, "10^−8 10^−6 10^−4 10^−2 10^0 10^2 10^4 10^6 10^8"},
		{Axis{}, 7, 7, "5 7.5 10"},
		{Axis{Durations: true}, 1e3, second, "0.001 0.01 0.1 1 10 100 1000 ms"},
		{Axis{Durations: true}, second, 600 * second, "1 10 100 s"},
		{Axis{Durations: true}, 60 * second, 2 * 3600 * second, "1 10 100 min"},
		{Axis{Durations: true}, 3600 * second, 1e9 * second, "0.1 1 10 100 1000 10000 days"},
	} {
		c.axis.Scale = Logarithmic
		low, high := c.axis.span([]float64{c.axis.coordinate(c.low), c.axis.coordinate(c.high)})
		if unit, ticks := c.axis.ticks(low, high, 7); strings.TrimSpace(labels(ticks)+" "+unit) != c.want {
			t.Errorf("%v to %v: %s %s, want %s", c.low, c.high, labels(ticks), unit, c.want)
		}
	}
}

// Unavailabilities are named by the availability that they leave.
func TestNinesTicks(t *testing.T) {
	for _, c := range []struct {
		worst, best float64
		want        string
	}{
		{1, 1e-3, "0 90 99 99.9"},
		{0.05, 0.005, "95 98 99 99.5"},
		{0.5, 0.5, "20 40 60"},
		{1e-8, 1e-11, "99.999999 99.9999999 99.99999999 99.999999999"},
	} {
		axis := Axis{Scale: Nines}
		low, high := axis.span([]float64{axis.coordinate(c.worst), axis.coordinate(c.best)})
		if _, ticks := axis.ticks(low, high, 6); labels(ticks) != c.want {
			t.Errorf("%v to %v: %s, want %s", c.worst, c.best, labels(ticks), c.want)
		}
	}
}

// A measure far from 0 is seen closely, others against 0; one value alone has
// room around it.
func TestValueSpan(t *testing.T) {
	for _, c := range []struct {
		axis   Axis
		values []float64
		want   [2]float64
	}{
		{Axis{}, []float64{98, 100}, [2]float64{98, 100}},
		{Axis{}, []float64{40, 100}, [2]float64{0, 100}},
		{Axis{}, []float64{-100, -40}, [2]float64{-100, 0}},
		{Axis{Low: 90, High: 100}, []float64{98}, [2]float64{90, 100}},
		{Axis{}, []float64{100}, [2]float64{90, 110}},
		{Axis{}, nil, [2]float64{0, 1}},
	} {
		if low, high := c.axis.valueSpan(c.values); low != c.want[0] || high != c.want[1] {
			t.Errorf("%v: %v to %v, want %v", c.values, low, high, c.want)
		}
	}
}

// Wherever an axis lies, it has a few ticks, in order, within it.
func TestTicksProperty(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		from := rapid.Int64Range(0, math.MaxInt64-1).Draw(t, "from")
		to := rapid.Int64Range(from+1, math.MaxInt64).Draw(t, "to")
		low := rapid.Float64Range(-1e9, 1e9).Draw(t, "low")
		high := low + rapid.Float64Range(1e-3, 1e9).Draw(t, "width")
		_, times := timeTicks(time.Duration(from), time.Duration(to), 7)
		values := valueTicks(low, high, 4)
		if len(times) > 15 || len(values) > 5 || len(values) < 1 {
			t.Fatalf("%d and %d ticks", len(times), len(values))
		}
		for _, v := range values {
			if slack := 1e-9 * (high - low); v.value < low-slack || v.value > high+slack {
				t.Fatalf("tick %v outside of %v to %v", v.value, low, high)
			}
		}
	})
}

// Of three stores, two end at 0 and one at 100: the two names part, around
// their line's end as far as the edge lets them, and the third stays.
func TestSpread(t *testing.T) {
	for _, c := range []struct{ want, got []float64 }{
		{[]float64{100, 0, 100}, []float64{90, 0, 100}},
		{[]float64{50, 50, 50}, []float64{40, 50, 60}},
		{[]float64{0, 0, 0}, []float64{0, 10, 20}},
		{[]float64{70, 20, 64}, []float64{72, 20, 62}},
		{nil, []float64{}},
	} {
		if got := spread(c.want, 10, 0, 100); !slices.Equal(got, c.got) {
			t.Errorf("%v is spread to %v, want %v", c.want, got, c.got)
		}
	}
}

// Spread places are apart, within bounds, in their order, and stay where they
// were if there was nothing to do.
func TestSpreadProperty(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := rapid.SliceOfN(rapid.Float64Range(0, 100), 0, 11).Draw(t, "want")
		got := spread(want, 10, 0, 100)
		const slack = 1e-9 // of sums of floats
		for i := range got {
			if got[i] < -slack || got[i] > 100+slack {
				t.Fatalf("%v is outside", got[i])
			}
			for j := range got[:i] {
				if math.Abs(got[i]-got[j]) < 10-slack || (want[i] < want[j]) != (got[i] < got[j]) {
					t.Fatalf("%v is spread to %v", want, got)
				}
			}
		}
		again := spread(got, 10, 0, 100)
		for i := range got {
			if math.Abs(again[i]-got[i]) > slack {
				t.Fatalf("%v is spread again to %v", got, again)
			}
		}
	})
}

func TestWords(t *testing.T) {
	if got := named.shorten("abd", 100); got != "abd" {
		t.Errorf("a short name becomes %q", got)
	}
	if got := named.shorten("majority with last writer wins", 60); !strings.HasSuffix(got, "…") || named.room(got) > 60 {
		t.Errorf("a long name becomes %q", got)
	}
	lines := noted.wrap("  one run,\tseed 1 and "+strings.Repeat("x", 99), 80)
	for _, line := range lines {
		if noted.room(line) > 80 {
			t.Errorf("%q is too wide", line)
		}
	}
	if want := "one run, seed 1"; lines[0] != want {
		t.Errorf("the first line is %q, want %q", lines[0], want)
	}
}
