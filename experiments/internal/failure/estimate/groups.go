package estimate

// The groups of a class can differ completely: of three nodes, one may run the only database.

// Period is some time of trials and the downtime in it, in seconds.
type Period struct{ Seconds, Downtime float64 }

// Plus returns the sum.
func (p Period) Plus(other Period) Period {
	return Period{p.Seconds + other.Seconds, p.Downtime + other.Downtime}
}

// ErrorRate returns the share of the requests that failed, or 0 for an empty period.
func (p Period) ErrorRate() float64 {
	if p.Seconds == 0 {
		return 0
	}
	return p.Downtime / p.Seconds
}

// byGroup adds up a period of the samples for each group of targets.
func (l *Line) byGroup(period func(point) Period) []Period {
	shares, _ := l.Groups()
	groups := make([]Period, len(shares))
	for _, p := range l.points {
		groups[p.group] = groups[p.group].Plus(period(p))
	}
	return groups
}

func (p point) steadyState() Period { return Period{p.Steady, p.Lasting} }

// WholeFaults returns for each group of targets the duration of its faults, and all downtime that they caused.
func (l *Line) WholeFaults() []Period {
	return l.byGroup(func(p point) Period { return Period{p.length, p.Seconds} })
}

// UntilRepair returns for each group of targets the steady state that only a repair ends. It leaves out
// the faults that ended while the systems were still waiting to react.
func (l *Line) UntilRepair() []Period {
	return l.byGroup(func(p point) Period {
		if !p.Linear {
			return Period{}
		}
		return p.steadyState()
	})
}

// ErrorRate returns the steady-state error rate of an average incident. Unlike Share, it does not depend on
// which groups happened to draw the longest faults.
func (l *Line) ErrorRate() float64 {
	steady, faults := l.byGroup(point.steadyState), l.WholeFaults()
	return l.mean(func(p *point) float64 {
		if steady[p.group].Seconds == 0 { // assume that it is like the others, unless it did better
			return min(l.Share, faults[p.group].ErrorRate())
		}
		return steady[p.group].ErrorRate()
	})
}
