package decode

import (
	"nines/experiments"
	"nines/experiments/internal/judge"
)

// followWork measures the fulfilled share of each load whose yield can hide unfinished work. That
// does not depend on measure.report, because a short list must not hide it either. A program's own
// measure of that name is not meant.
func (d *decoder) followWork(s *experiments.Scenario) {
	for i := 0; i < len(s.Loads) && d.complete(s); i++ {
		l := &s.Loads[i]
		if len(l.Script) > 0 || l.Flood || !judge.Differs(s, l.Name) {
			continue
		}
		if e, err := d.expression(s, "fulfilled("+l.Name+")"); err == nil && e.Measure.Follow != nil {
			if yield, err := d.expression(s, "yield("+l.Name+")"); err == nil { // to hold it against
				s.AddMeasure(yield)
			}
			s.AddMeasure(e)
		}
	}
}
