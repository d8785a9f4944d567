package plots

import (
	"math"
	"testing"
)

func TestLabelsKeepTheirSideOfALimit(t *testing.T) {
	for x, want := range map[float64]float64{400.04: 400, 525.7: 526, 525.54: 525.5, 525.596: 525.596, math.Nextafter(525.6, 0): 525.6} {
		if got := roundedTo(x, digitsBeside(x, []float64{525.6})); got != want {
			t.Errorf("%v beside 525.6 is %v, want %v", x, got, want)
		}
	}
}
