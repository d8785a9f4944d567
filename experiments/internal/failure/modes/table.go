package modes

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// Options describe the year of a table.
type Options struct {
	Drawer
	Risks []*Risk
	Seed  uint64

	Day      time.Duration // the longest period of a load; 0 without one
	Recovery time.Duration // that the slowest system needs after a change
	Hidden   time.Duration // the longest that a fault can last before its harm begins
	Ripens   time.Duration // the age at which work that waits comes to harm; Endless without one

	Interrupted func() bool // ends the drawing early; may be nil
}

// Table is the failure modes of a year. More are found as it is extended.
type Table struct {
	Options
	Modes []*Mode // the first is the time without any fault; none is ever removed

	strata   map[Sort]*stratum
	calendar calendar
}

// firstDraws of each risk find what comes along with one incident in a few hundred.
const firstDraws = 1000

// New returns the modes of single incidents. Extend adds the meetings.
func New(o Options) *Table {
	t := &Table{Options: o, strata: make(map[Sort]*stratum)}
	t.stratum(Sort{})
	for _, r := range t.Risks {
		t.drawAlone(r, firstDraws)
	}
	t.trim()
	return t
}

// Extend lays out so many more incidents. From its first call on, Memory and Growth of the risks must not change.
func (t *Table) Extend(incidents int64) {
	if t.calendar.sources == nil {
		t.openCalendar(t.accelerate())
	}
	t.layOut(incidents)
	for _, r := range t.Risks {
		count := incidents / int64(len(t.Risks))
		if r.shock != nil {
			count /= int64(len(r.shock.patterns))
		}
		t.drawAlone(r, count)
	}
	t.trim()
}

func (t *Table) trim() {
	for _, m := range t.Modes {
		m.trim()
	}
}

func (t *Table) key(purpose, name string) sim.Key {
	return sim.NewKey(t.Seed, 0, purpose, sim.HashString(name))
}

// stratum returns that of a sort. A new one gets a mode for each class of targets, unless chance
// chooses several targets.
func (t *Table) stratum(k Sort) *stratum {
	if s := t.strata[k]; s != nil {
		return s
	}
	s, classes := &stratum{cut: math.MaxUint64}, []*Class{nil}
	if k.Alone() && k.commons == 0 {
		if classes = k.First.Divided; classes == nil {
			classes = k.First.Classes
		}
	}
	t.strata[k] = s
	for _, c := range classes {
		t.Modes = append(t.Modes, &Mode{Sort: k, Class: c, stratum: s, table: t})
	}
	return s
}

// drawAlone draws incidents of a risk for its own modes. Each counts for all patterns of a shock.
func (t *Table) drawAlone(r *Risk, count int64) {
	const plannedStrikes = 1000 // go through the hours of the day, and keep the times exact
	key := t.key("year.alone", r.Name)
	isPlanned := r.Planned() // which formats two distributions, and would take longer than a draw
	for n := int64(0); n < count && !t.stopsDrawing(n); n++ {
		draws := key.At(0, uint64(r.drawn))
		r.drawn++
		var at float64
		if isPlanned {
			at = float64(r.At)/1e9 + float64(float64(r.drawn%plannedStrikes)*r.Every.Mean()/1e9)
		}
		var in Incident
		if r.shock == nil {
			in = t.Draw(r, r.drawn%r.Sources, at, &draws)
			t.file(in, nil)
		} else {
			in = t.drawPatterns(r, at, &draws)
		}
		r.repairs, r.spans = r.repairs+in.Blows[0].For.Seconds(), r.spans+(in.To-at)
	}
}

// drawPatterns files an incident of each pattern of a shock, and returns the last. They share one repair
// time, so that the tally of the risk holds for each pattern.
func (t *Table) drawPatterns(r *Risk, at float64, draws *sim.Stream) (in Incident) {
	first := r.Blow(0, 0, draws)
	for _, p := range r.shock.patterns {
		in = t.complete(r, r.shock.blows(p, first, r.Turns, draws), at, draws)
		t.file(in, p)
	}
	return in
}

// file counts an incident that is alone, and has a pattern if it is of a shock. What comes along by
// chance has a mode of its own, because it is rare and costly.
func (t *Table) file(in Incident, p *pattern) {
	r := in.Risk
	for _, b := range in.Blows[1:] {
		r.companions[b.Fault] = true
	}
	if in.Errs != nil {
		r.companions[Mistake] = true
	}
	which, length := Sort{First: r, Along: in.along()}.with([]Incident{in}), in.To-in.From
	if p != nil {
		which = which.ofPattern(p)
	}
	if i := slices.IndexFunc(in.Blows[1:], func(b experiments.Blow) bool { return b.Fault == which.Along }); i >= 0 {
		b := in.Blows[1+i]
		length = max(0, min(in.Blows[0].For-b.After, b.For).Seconds())
	} else if which.Along == nil {
		which.Band = t.band(r, in.Blows[0].For.Seconds())
		r.longest = max(r.longest, which.Band)
	}
	t.stratum(which).offer([]Incident{in}, length, in.To-in.From)
}

// Each band of lengths has a mode, so that rare long repairs get their trials. Bands are narrow
// where harm can still begin, and wide where it grows in proportion.
const (
	firstNarrowBand, firstWideBand = 1.5, 9 // end at so many mean lengths
	narrowBand, wideBand           = 2, 16  // further ones end at so many times their beginning
	outOfReach                     = 100    // mean lengths, which hardly any fault lasts
)

func (t *Table) band(r *Risk, length float64) (band int) {
	mean, _ := r.Length()
	mean /= 1e9
	hidden := narrowBand * t.Hidden.Seconds()
	if t.Ripens.Seconds() < outOfReach*mean {
		hidden = max(hidden, narrowBand*t.Ripens.Seconds())
	}
	edge := firstNarrowBand * mean
	if edge > hidden {
		edge = firstWideBand * mean
	}
	for ; length > edge && edge > 0; band++ {
		if edge > hidden {
			edge *= wideBand
		} else {
			edge *= narrowBand
		}
	}
	return band
}

// Adopt returns a draft of a table with other rates, with this table's own risks and faults.
func (t *Table) Adopt(d Draft) Draft {
	d.Incidents = slices.Clone(d.Incidents)
	for i := range d.Incidents {
		in := &d.Incidents[i]
		in.Risk = t.Risks[slices.IndexFunc(t.Risks, func(r *Risk) bool { return r.Name == in.Risk.Name })]
		in.Blows = slices.Clone(in.Blows)
		for n := range in.Blows {
			if b := &in.Blows[n]; b.Fault.Follows == "" {
				b.Fault = in.Risk.Fault
			} else {
				b.Fault = t.Scenario.Fault(b.Fault.Name)
			}
		}
	}
	return d
}

// Undrawn returns the seconds a year for which the risk of a single incident may bring along what is so rare that no draw
// has had it yet, so that it has no mode.
func (m *Mode) Undrawn() (seconds float64) {
	t, r := m.table, m.First
	own, _ := r.Length()
	add := func(f *experiments.Fault, chance, length float64) {
		if !r.companions[f] {
			seconds += float64(r.PerYear * chance * ((own+length)/1e9 + t.Recovery.Seconds() + r.Restore))
		}
	}
	if r.Turns > 1 {
		add(r.Fault, r.Together, own)
	}
	add(Mistake, t.Mistakes[r.Fault], float64(t.Paging))
	for i := range t.Scenario.Faults {
		if f := &t.Scenario.Faults[i]; f.Follows == r.Name && f.Chance != nil && !f.Off() && !IsRescue(f) {
			length, _ := f.Length()
			add(f, *f.Chance, length)
		}
	}
	return seconds
}
