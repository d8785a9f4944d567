package hazard

import (
	"testing"

	"gonum.org/v1/gonum/stat/distuv"
)

func TestChanceToLeakBoundsTheExactOne(t *testing.T) {
	for _, c := range []struct{ room, strikes, calls float64 }{{1, 4, 0.005}, {1, 4, 0.4}, {3, 4, 0.4}, {14, 4, 0.4}, {140, 2, 10}, {5, 0.1, 20}} {
		var exact float64
		for n := 1.0; n < 100; n++ {
			exact += distuv.Poisson{Lambda: c.strikes}.Prob(n) * distuv.Poisson{Lambda: n * c.calls}.Survival(c.room-1)
		}
		if bound := chanceToLeak(c.room, c.strikes, c.calls); bound < exact || bound > 20*exact {
			t.Errorf("%+v: the bound is %g, and the chance %g", c, bound, exact)
		}
	}
	if bound := chanceToLeak(1, 4, 0); bound != 0 {
		t.Errorf("without any call the bound is %g", bound)
	}
}
