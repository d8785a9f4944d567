package modes

import (
	"fmt"
	"math"
	"slices"

	"nines/experiments"
)

// Mode is one way in which a system fails: a sort of incident on a class of targets.
type Mode struct {
	Sort
	Class *Class // nil for the time without faults, and where chance chooses several targets

	*stratum // the modes of a sort share it
	table    *Table
}

// ID tells the mode from all others. It is the same in a table with other rates.
func (m *Mode) ID() string {
	id, c := m.Sort.ID(), m.Class
	if c != nil && c.Site != "" {
		id += " at " + c.Site
	} else if c != nil && len(m.First.Classes) > 1 {
		id += fmt.Sprint(" of ", c.System, ".", c.Role, ".", c.Rank)
	}
	if c != nil && c.Cases != nil {
		id += fmt.Sprint(" with ", c.Pods)
	}
	return id
}

// Frequency is how often a mode comes, and for how long.
type Frequency struct {
	PerYear  float64 // 1 for the time without faults
	Length   float64 // the mean time for which all its faults are in force
	Exposure float64 // the mean time from the onset until the systems would have recovered

	// The table has drawn only so many incidents. These are the standard errors that this leaves
	// in PerYear, as a share of it, and in Length.
	RateError, LengthError float64
}

// Plus returns the frequency of two bands of lengths together. Their errors mostly cancel,
// because an incident that one lacks is in the other.
func (f Frequency) Plus(g Frequency) Frequency {
	all := f.PerYear + g.PerYear
	if all == 0 {
		return f
	}
	mean := func(a, b float64) float64 { return (float64(f.PerYear*a) + float64(g.PerYear*b)) / all }
	return Frequency{all, mean(f.Length, g.Length), mean(f.Exposure, g.Exposure), f.RateError, f.LengthError}
}

// Frequency returns what is known of it so far.
func (m *Mode) Frequency() Frequency {
	if m.Calm() {
		return Frequency{PerYear: 1, Length: Year, Exposure: Year}
	}
	drawn := m.lengths / m.count
	f := Frequency{Length: drawn, RateError: 1 / math.Sqrt(m.count)}
	f.LengthError = math.Sqrt(max(0, m.squares/m.count-float64(drawn*drawn)) / m.count)
	if m.Alone() {
		m.byArithmetic(&f)
	} else {
		f.PerYear = float64(m.count / (m.table.calendar.now / Year) * m.table.likelihood(m.Sort))
	}
	f.Exposure = m.exposures/m.count + (f.Length - drawn) + m.table.Recovery.Seconds()
	for _, r := range []*Risk{m.First, m.Second} {
		if r != nil {
			f.Exposure = float64(r.Load*f.Exposure) + r.Restore
		}
	}
	return f
}

// byArithmetic uses the rate and the mean repair of a risk, which are known exactly. Draws only
// tell how they are divided among its modes.
func (m *Mode) byArithmetic(f *Frequency) {
	r := m.First
	share := m.count / float64(r.drawn)
	f.PerYear = float64(r.PerYear * share * (1 - float64(r.skipped)/float64(max(1, r.due))))
	f.RateError = float64(f.RateError * math.Sqrt(1-share))
	if m.pattern != nil {
		f.PerYear = f.PerYear * m.pattern.chance / r.shock.chance
	}
	if m.Class != nil && m.Class.Cases != nil {
		f.PerYear = float64(f.PerYear * m.Class.Share())
	} else if m.Class != nil {
		f.PerYear = f.PerYear * float64(m.Class.Targets()) / float64(r.Targets)
	}
	if m.Along != nil || r.Mend == nil || r.repairs == 0 {
		return
	}
	lacking := float64(r.Mend.Mean()/1e9*float64(r.drawn)) - r.repairs
	switch {
	case r.LongTail && m.Band == r.longest: // draws from a long tail fall short of their mean
		f.Length = max(f.Length/2, f.Length+lacking/m.count)
	case !r.LongTail && m.example.Incidents[0].isOneLength():
		f.Length = float64(f.Length * (1 + lacking/r.repairs))
		f.LengthError = float64(f.LengthError * math.Sqrt(max(0, 1-m.lengths/r.repairs)))
	}
}

// Ways returns about in how many ways chance can choose the targets of an incident, apart from those
// that are alike, and how many of these differ in the parts that they hit.
func (m *Mode) Ways() (targets, parts float64) {
	targets, parts = 1, 1
	hit := make(map[*Risk]float64)
	for _, in := range m.example.Incidents {
		r := in.Risk
		for _, b := range in.Blows {
			switch draws := slices.ContainsFunc(b.Fault.Target.Groups, experiments.Selector.Draws); {
			case b.Fault != r.Fault && draws && !IsRescue(b.Fault):
				targets, parts = targets*unknownChoices, parts*unknownChoices
			case b.Fault != r.Fault:
			case draws:
				targets *= r.Choices
			case m.Class == nil && r.Target.Each:
				machines, groups, classes := r.count(m.part, r.Parts != nil && r.Parts[b.Turn] == m.part)
				targets, parts = targets*min(groups, max(1, machines-hit[r])/(hit[r]+1)), parts*classes
				hit[r]++
			}
		}
		if m.Class == nil && r.shock != nil {
			ofShock, ofParts := in.shockWays()
			targets, parts = targets*ofShock, parts*ofParts
		}
	}
	if risks := float64(len(m.table.Risks)); m.Many && m.repeats < m.size()+m.table.calendar.width-1 { // any risk may be among them
		targets, parts = targets*risks*risks, parts*risks*risks
	}
	return max(1, targets), parts
}

// shockWays is Ways for the blows of a shock. Within each part, they fall on any choice of its targets.
func (in Incident) shockWays() (targets, parts float64) {
	targets, parts = 1, 1
	r, hit := in.Risk, make(map[Part]float64)
	for _, b := range in.ownBlows() {
		var part Part
		if r.Parts != nil {
			part = r.Parts[b.Turn]
		}
		machines, groups, classes := r.count(part, r.Parts != nil)
		targets, parts = targets*min(groups, (machines-hit[part])/(hit[part]+1)), parts*classes
		hit[part]++
	}
	return targets, min(parts, targets)
}

// count counts the targets of a risk, their groups and their parts: all, or only those of one part.
func (r *Risk) count(part Part, only bool) (targets, groups, parts float64) {
	for _, c := range r.Classes {
		if only && c.Part != part {
			continue
		}
		if targets, groups = targets+float64(c.Targets()), groups+float64(len(c.Groups)); c.Rank != Follower {
			parts++
		}
	}
	return targets, groups, parts
}

// HitsTwice tells whether its incidents hit a system more than once, so that they may well take more
// than that can spare.
func (m *Mode) HitsTwice() bool { return m.inPart > 0 || 2*m.dependent > m.count }

// unknownChoices stands for those of a follower: one machine of a usual group.
const unknownChoices = 5

// Remote tells whether a mode is so rare that the calendar would most likely lack it at the real rates.
func (m *Mode) Remote() bool {
	const unlikely = 0.1 // expected incidents
	var due, perYear float64
	for _, r := range m.table.Risks {
		due, perYear = due+float64(r.due), perYear+r.PerYear
	}
	return m.Meeting() && m.Frequency().PerYear*due < unlikely*perYear
}

// Regular tells whether each year has about the same number of its incidents.
func (m *Mode) Regular() bool {
	return m.Alone() && m.Along == nil && m.pattern == nil && m.First.Periodic() && m.First.longest == 0
}

// Replication returns the number of the world of its trial n.
func (m *Mode) Replication(n int) uint64 {
	const spareBits = 24 // so that adding n cannot overflow
	return uint64(m.table.key("year.replication", m.ID()))>>spareBits + uint64(n)
}

// Hour returns the time of the calendar at which its trial n begins. Steps of the golden ratio
// spread any number of trials evenly over the day.
func (m *Mode) Hour(n int, d Draft) float64 {
	if m.Meeting() || m.Alone() && m.First.Planned() {
		return d.Incidents[0].From
	}
	draws := m.table.key("year.hour", m.ID()).At(0, 0)
	_, share := math.Modf(float64(draws.Float64()) + float64(float64(n)*math.Phi))
	return float64(share * m.table.Day.Seconds())
}
