package lab

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/nodes"
	"nines/sim"
)

// Moment is a course.Moment, as far as it is known before the run.
type Moment struct {
	Say     Text     `json:"say"`
	Show    []string `json:"show"`
	Variant string   `json:"variant"`
	Open    string   `json:"open"`
	Point   []string `json:"point"`
	Key     *uint64  `json:"key"`
}

// Stop is when a moment of a tour comes.
type Stop struct {
	At       Instant  `json:"at"`       // -1: it does not come
	Machines []string `json:"machines"` // that it happens to

	// Requests has the request that the stop follows in each pane, or nil for a pane without one.
	// It is empty if the stop follows none. At is then the end of the last one.
	Requests []*Request `json:"requests"`

	Writes []Writes `json:"writes"` // by pane, if the stop watches a key
}

// pointedMax is how many machines can be pointed at.
const pointedMax = 12

// stops finds the moments of a tour in the runs of the variants that they show. While these go on,
// it ends before the first moment that has not come yet.
func stops(tour []course.Moment, runs []*experiments.Observation, over bool) (all []Stop) {
	if slices.Contains(runs, nil) {
		return nil
	}
	var since sim.Time // when what the last moment is tied to began or ended
	for i, m := range tour {
		if i > 0 && !slices.Equal(m.Show, tour[i-1].Show) {
			since = 0
		}
		shown := runsOf(m.Show, runs)
		stop, known := timedStop(m, shown, &since, over)
		switch {
		case stop.At < 0:
		case m.Follow != nil:
			stop = followingStop(m, shown, stop.At.time(), over)
			known = over || stop.At >= 0
		case m.Key != nil:
			for _, seen := range shown {
				stop.Writes = append(stop.Writes, writesUntil(stop.At.time(), m, seen))
				known = known && (over || seen.End >= stop.At.time())
			}
		}
		if !known {
			return all
		}
		all = append(all, stop)
	}
	return all
}

// runsOf returns the runs of some variants, or nil if one is missing.
func runsOf(variants []string, runs []*experiments.Observation) (chosen []*experiments.Observation) {
	for _, name := range variants {
		i := slices.IndexFunc(runs, func(seen *experiments.Observation) bool { return seen.Scenario.Name == name })
		if i < 0 {
			return nil
		}
		chosen = append(chosen, runs[i])
	}
	return chosen
}

// timedStop returns the stop at the time that a moment names, and moves since to what that is tied to.
func timedStop(m course.Moment, shown []*experiments.Observation, since *sim.Time, over bool) (stop Stop, known bool) {
	var last sim.Time
	for _, seen := range shown {
		last = max(last, seen.Scenario.Window.End())
	}
	stop.At = -1
	for _, seen := range shown {
		if m.Variant != "" && m.Variant != seen.Scenario.Name {
			continue
		}
		at, machines, found := find(m, seen, *since)
		if !found && !over {
			return stop, false // the next run may have it, but this one comes first
		}
		if !found {
			continue
		}
		paused := at.Add(m.Shift)
		*since = at
		if m.At == "" {
			*since = paused // so a tour can skip early events
		}
		if paused >= 0 && paused <= last {
			stop.At = instantOf(paused)
		}
		for _, id := range machines[:min(len(machines), pointedMax)] {
			stop.Machines = append(stop.Machines, seen.Machines[id])
		}
		break
	}
	return stop, true
}

// find returns the first time, from an instant on, at which a run has what a moment is tied to.
func find(m course.Moment, seen *experiments.Observation, since sim.Time) (at sim.Time, machines []nodes.ID, found bool) {
	try := func(from, to sim.Time, hit []nodes.ID) {
		if m.End {
			from = to
		}
		if from >= since && from != sim.Never && (!found || from < at) {
			at, machines, found = from, hit, true
		}
	}
	switch isFault := slices.ContainsFunc(seen.Scenario.Faults, func(f experiments.Fault) bool { return f.Name == m.At }); {
	case m.At == "":
		since = 0
		try(0, seen.Scenario.Window.End(), nil)
	case isFault:
		for _, p := range seen.Episodes {
			if p.Fault == m.At && !p.Missed && len(p.Targets) == 1 {
				try(p.From, p.To, p.Targets[0])
			} else if p.Fault == m.At && !p.Missed { // it lies between machines
				try(p.From, p.To, nil)
			}
		}
	default:
		for _, c := range seen.Occurrences {
			if c.Event == m.At && c.Local {
				try(c.From, c.To, []nodes.ID{c.Machine})
			} else if c.Event == m.At {
				try(c.From, c.To, nil)
			}
		}
	}
	return at, machines, found
}
