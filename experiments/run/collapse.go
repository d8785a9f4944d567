package run

import (
	"math"
	"math/bits"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/workloads/measure"
)

// Collapse says that a load fared so differently in the runs of a variant that their mean
// describes none of them.
type Collapse struct {
	Load      string
	Fulfilled bool // the shares are of work that was done, instead of answers

	Replications []int64  // that collapsed
	Runs         int64    // all of the variant
	Low          float64  // the share that was served in a collapse
	High         float64  // in the other runs meanwhile or, if there are none, in the best one before
	First, Last  sim.Time // when the earliest and the latest collapse began

	Tipping     bool // other runs withstood the same faults and load
	OtherFaults bool // the runs that held met other faults
}

const (
	fall       = 1.0 / 3             // by so much a collapsed run is below the best one
	healthy    = 0.75                // share that the runs which hold must serve meanwhile
	lastingMin = contract.Parts / 10 // parts of a collapse that lasts to the end
	passingMin = contract.Parts / 5  // and of one that ends
	errorsMin  = 4                   // gap × √operations; that is over five standard errors
)

// collapseOf returns the most telling collapse of any load; nil if there is none.
func collapseOf(s *experiments.Scenario, runs []Run) (found *Collapse) {
	if len(runs) < 2 || slices.ContainsFunc(runs, func(r Run) bool { return len(r.Courses) != len(runs[0].Courses) }) {
		return nil
	}
	for i := range runs[0].Courses {
		if c := newContrast(runs, i).collapse(s); c != nil && (found == nil || c.Tipping && !found.Tipping) {
			found = c
		}
	}
	// Whoever measures a time to failure expects that faults end the runs at different times.
	measuresLife := slices.ContainsFunc(s.Measures, func(m experiments.Expression) bool { return m.Measure.Lifetime })
	if found != nil && found.OtherFaults && measuresLife {
		return nil
	}
	return found
}

// contrast holds the courses of one load against that of its best run, part by part. So an outage
// that all runs share sets none apart, and neither does it matter when a run collapses.
type contrast struct {
	courses []*Course
	best    *Course
	levels  [contract.Parts]float64 // of the best
	end     int                     // the part from which the load sends nothing
}

func newContrast(runs []Run, load int) *contrast {
	x, most := new(contrast), -1.0
	for i := range runs {
		c, sum := &runs[i].Courses[load], 0.0
		levels := c.levels()
		for k, level := range levels {
			if sum += level; c.Parts[k].Offered > 0 {
				x.end = max(x.end, k+1)
			}
		}
		if x.courses = append(x.courses, c); sum > most {
			x.best, x.levels, most = c, levels, sum
		}
	}
	return x
}

func share(r measure.Ratio) float64 { return float64(r.Num) / float64(r.Den) }

// dip returns where a run is furthest below the best one; an empty stretch if that may be chance.
func (x *contrast) dip(c *Course) (worst stretch) {
	levels, from, sum, most := c.levels(), 0, 0.0, 0.0
	for i := range x.end {
		if sum += x.levels[i] - levels[i] - fall; sum <= 0 {
			from, sum = i+1, 0
		} else if sum > most {
			worst, most = stretch{from, i + 1}, sum
		}
	}
	if from <= worst.from && worst.length() >= 4*(x.end-worst.to) && !c.isUp(stretch{worst.to, x.end}) {
		worst.to = x.end // the last few parts may be a little better by chance
	}
	if most == 0 || (fall+most/float64(worst.length()))*math.Sqrt(float64(c.over(worst).Den)) < errorsMin {
		return stretch{}
	}
	return worst
}

// isUp is also true of a stretch without operations.
func (c *Course) isUp(s stretch) bool { return !(share(c.over(s)) < healthy) }

// sorted are the runs by what became of them.
type sorted struct {
	collapsedRuns, held []int
	dips                []stretch // of all runs
	clear               stretch   // the shortest collapse that is long enough to tell by itself
	longest             stretch   // of the dips
	late                int       // runs that came back only just before the end
}

func (x *contrast) sort() (s sorted) {
	for i, c := range x.courses {
		d := x.dip(c)
		if s.dips = append(s.dips, d); d.length() > s.longest.length() {
			s.longest = d
		}
		// A run that only recovers later from an outage of all runs has not fallen. Nor has one that the best run follows.
		ownFall := x.best.isUp(stretch{d.from - 2, d.from}) && x.best.isUp(stretch{d.to, d.to + 2})
		switch {
		case d.length() == 0:
			s.held = append(s.held, i)
		case d.to == x.end || ownFall && d.length() >= lastingMin:
			s.collapsedRuns = append(s.collapsedRuns, i)
			if d.length() >= passingMin || d.to == x.end && d.length() >= lastingMin {
				if s.clear.length() == 0 || d.length() < s.clear.length() {
					s.clear = d
				}
			}
		default:
			if s.held = append(s.held, i); d.to > x.end-passingMin {
				s.late++
			}
		}
	}
	return s
}

func (x *contrast) collapse(scenario *experiments.Scenario) *Collapse {
	s, before := x.sort(), measure.Ratio{}
	// If even the best run ends badly without a fault, the runs are held against its good time.
	if longest := s.longest; x.best.Faults == 0 &&
		longest.length() >= lastingMin && share(x.best.over(stretch{x.end - 1, x.end})) < 1-fall {
		before = x.best.over(longest)
		for i := longest.to; i < x.end; i++ {
			x.levels[i] = share(before)
		}
		s = x.sort()
	}
	if s.clear.length() == 0 {
		return nil
	}
	c := x.describe(s, scenario.Window)
	if len(s.held) == 0 {
		c.High = share(before)
	}
	if !(c.High >= healthy && c.High-c.Low >= fall) || !x.explain(c, s, x.oscillates(scenario, s)) {
		return nil
	}
	return c
}

func (x *contrast) describe(s sorted, w experiments.Window) *Collapse {
	c := &Collapse{Load: x.best.Load, Fulfilled: x.best.Fulfilled, Runs: int64(len(x.courses)), First: sim.Never}
	var low, high measure.Ratio
	for _, i := range s.collapsedRuns {
		began := w.From.Add(time.Duration(s.dips[i].from) * contract.PartLength(w))
		c.Replications, c.First, c.Last = append(c.Replications, int64(i)), min(c.First, began), max(c.Last, began)
		low = low.Add(x.courses[i].over(s.dips[i]))
	}
	for _, i := range s.held {
		high = high.Add(x.courses[i].over(stretch{s.clear.to - lastingMin, s.clear.to}))
	}
	c.Low, c.High = share(low), share(high)
	return c
}

// explain notes what most collapses were due to, and tells whether they are worth a mention.
func (x *contrast) explain(c *Collapse, s sorted, oscillates bool) bool {
	withstood := make(map[uint64]bool)
	for _, i := range s.held {
		withstood[x.courses[i].Faults] = true
	}
	var alike, tipped, lasting int
	for _, i := range s.collapsedRuns {
		course, d := x.courses[i], s.dips[i]
		crowded := 2*bits.OnesCount64(course.Crowded&(1<<d.to-1)>>d.from) > d.length()
		if d.to == x.end {
			lasting++
		}
		// After a fault, only an overload tells a collapse from a fail-over that takes long.
		if withstood[course.Faults] {
			spontaneous := course.Faults == 0 && d.from > 0 && d.to == x.end
			if alike++; crowded && !x.lags(d) || spontaneous {
				tipped++
			}
		}
	}
	most := len(s.collapsedRuns)/2 + 1
	c.Tipping = tipped >= most && !oscillates && 2*s.late <= len(s.held)
	c.OtherFaults = alike < most && len(s.held) > 0
	long := len(s.held) > 0 && alike >= most && s.longest.length() >= contract.Parts/2 && c.Low < 0.1
	return c.Tipping || lasting >= most && !oscillates || long
}

// lags tells whether a dip only adds to a longer outage of the best run, as when a backlog takes
// a little longer to work off.
func (x *contrast) lags(d stretch) bool {
	return d.from >= d.length() && share(x.best.over(stretch{d.from - d.length(), d.from})) < fall
}

// oscillates tells whether runs often come back by themselves from bad spells that are not much shorter
// than the collapses. A busy queue does that, and nothing has tipped.
func (x *contrast) oscillates(scenario *experiments.Scenario, s sorted) bool {
	spells := make([]int, len(x.courses))
	for i, c := range x.courses {
		spells[i] = c.comebacks(max(2, s.longest.length()/8))
	}
	caused, own := 0, 0 // by the end of a fault or a surge, in each run; and the others, of all runs
	if scenario.SurgeNames() != nil || slices.ContainsFunc(x.courses, func(c *Course) bool { return c.Faults != 0 }) {
		caused = max(1, spells[slices.Index(x.courses, x.best)])
	}
	for _, n := range spells {
		own += max(0, n-caused)
	}
	return 2*own > len(s.collapsedRuns)
}
