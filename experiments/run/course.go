package run

import (
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
	"nines/workloads/measure"
)

// Course is how a load was served over the time of one run, in equal parts of the measured window.
type Course struct {
	Load      string
	Fulfilled bool // it counts work that was done, instead of answers
	Parts     [contract.Parts]Part
	Crowded   uint64 // a bit for each part in which a system was overloaded; 0 if no part was bad
	Faults    uint64 // equal in runs whose faults hit the same machines and roles at the same times; 0: none struck
}

// Part counts the operations that were sent in a part of a run. Larger counts are scaled down.
type Part struct{ Served, Offered uint16 }

// courseLeast is how many operations a load needs to show a collapse.
const courseLeast = 100

// Courses returns those of the users of a run, for Run.Courses.
func Courses(o *experiments.Observation) (all []Course) {
	for i := range o.Loads {
		l := &o.Loads[i]
		tooLight := l.Load.Closed == nil && l.Load.Expected() < courseLeast
		if l.Load.Flood || !o.Gathered && len(l.Operations) == 0 || tooLight {
			continue
		}
		name := l.Load.Name
		all = append(all, newCourse(o, name, o.Yields(name, contract.Parts)))
		isWork := func(e experiments.Expression) bool { return fates.IsFulfilled(e) && e.Text == "fulfilled("+name+")" }
		if k := slices.IndexFunc(o.Scenario.Measures, isWork); k >= 0 {
			all = append(all, newCourse(o, name, overTime(o, o.Scenario.Measures[k])))
			all[len(all)-1].Fulfilled = true
		}
	}
	return all
}

// overTime evaluates a share in the parts for which a long run gathers work that is followed.
func overTime(o *experiments.Observation, e experiments.Expression) []measure.Ratio {
	w, shares := o.Scenario.Window, make([]measure.Ratio, contract.Parts)
	series := experiments.Series{Expression: e, Bucket: contract.PartLength(w)}
	for _, s := range series.Evaluate(o) {
		shares[sim.Time(s.X).Sub(w.From)/series.Bucket] = measure.Ratio{Num: s.Num, Den: s.Den}
	}
	return shares
}

func newCourse(o *experiments.Observation, load string, shares []measure.Ratio) Course {
	c, bad := Course{Load: load, Faults: faultsOf(o)}, 0
	for i, r := range shares {
		scale := r.Den/math.MaxUint16 + 1
		if c.Parts[i] = (Part{uint16(r.Num / scale), uint16(r.Den / scale)}); c.Parts[i].share() < 1-fall {
			bad++
		}
	}
	if bad > 0 { // it takes a pass over all requests
		c.Crowded = experiments.Once(o, "crowded parts", judge.Crowded)
	}
	return c
}

func faultsOf(o *experiments.Observation) (sum uint64) {
	var d sim.Digest
	for _, p := range o.Episodes {
		if p.Missed {
			continue
		}
		d.Word(sim.HashString(p.Fault))
		d.Word(uint64(p.From))
		d.Word(uint64(p.To))
		for group, machines := range p.Targets {
			for _, id := range machines {
				d.Word(uint64(group)<<32 | uint64(id))
			}
		}
		if p.Leader {
			d.Word(math.MaxUint64)
		}
		sum = d.Sum()
	}
	return sum
}

// share is NaN if nothing was sent.
func (p Part) share() float64 { return float64(p.Served) / float64(p.Offered) }

// stretch is some parts in a row.
type stretch struct{ from, to int }

func (s stretch) length() int { return s.to - s.from }

// over adds up the parts of a stretch, which may reach beyond the run.
func (c *Course) over(s stretch) (sum measure.Ratio) {
	for i := max(s.from, 0); i < min(s.to, contract.Parts); i++ {
		sum = sum.Add(measure.Ratio{Num: int64(c.Parts[i].Served), Den: int64(c.Parts[i].Offered)})
	}
	return sum
}

// levels returns the share in each part. One without operations has that of the part before it,
// because closed clients send nothing while they wait.
func (c *Course) levels() (all [contract.Parts]float64) {
	level := 1.0
	for i, p := range c.Parts {
		if p.Offered > 0 {
			level = p.share()
		}
		all[i] = level
	}
	return all
}

// comebacks counts how often the load was served again after at least so many bad parts.
func (c *Course) comebacks(least int) (n int) {
	bad := 0
	for _, level := range c.levels() {
		switch {
		case level < 1-fall:
			bad++
		case level >= healthy && bad >= least:
			n, bad = n+1, 0
		case level >= healthy:
			bad = 0
		}
	}
	return n
}
