package measures

import (
	"testing"
	"time"

	"nines/experiments"
	"nines/sim"
)

func TestDurationIsOpenIfItDependsOnEventsThatGoOn(t *testing.T) {
	const end = sim.Time(time.Hour)
	for _, c := range []struct {
		count int
		age   time.Duration
		open  bool
	}{{0, 0, false}, {1, 90 * time.Second, false}, {9, time.Millisecond, false}, {9, 90 * time.Second, true}, {9, 10 * time.Minute, true}} {
		o := &experiments.Observation{Scenario: &experiments.Scenario{Window: experiments.Window{To: end}}, End: end}
		for _, seconds := range []time.Duration{1, 1, 1, 100} {
			o.Occurrences = append(o.Occurrences, experiments.Occurrence{Event: "repair", To: sim.Start.Add(seconds * time.Second)})
		}
		for range c.count {
			o.Occurrences = append(o.Occurrences, experiments.Occurrence{Event: "repair", From: end.Add(-c.age), To: sim.Never})
		}
		for _, percentile := range []string{"", "p50"} {
			if q := duration(o, experiments.Arguments{"event": "repair", "percentile": percentile}); (q.Open > 0) != c.open {
				t.Errorf("%d go on for %v: the duration %s is %+v", c.count, c.age, percentile, q)
			}
		}
	}
}
