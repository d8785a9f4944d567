package trigger

import (
	"math"
	"testing"
)

func TestChanceOfATrigger(t *testing.T) {
	const calls = 1e12 // so that their share has no error
	for _, c := range []struct {
		failures, window int64
		share, want      float64
	}{
		{6, 6, 0.1, 1e-6},
		{2, 4, 0.1, 0.1 * 3 * 0.1 * 0.9 * 0.9},
		{50, 100, 0.3, 1.3026e-5 / 2}, // half of the windows with exactly 50 failures end in one
		{50, 100, 0.6, 0.01},          // each full window
	} {
		got := Trigger{Failures: c.failures, Window: c.window, Calls: calls, Failed: int64(c.share * calls)}.chance()
		if math.Abs(got/c.want-1) > 1e-3 {
			t.Errorf("%+v: %g", c, got)
		}
	}
}
