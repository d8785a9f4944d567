package experiments

import (
	"slices"

	"nines/nodes"
	"nines/sim"
)

// A shock is a fault with Schedule.Hits. It has one schedule, and each occurrence strikes each
// target with that probability (the binomial failure rate model; Vesely, 1977).

// shock does the harm of occurrence n, until end. Followers come only if it has struck something.
func (j *injector) shock(n uint64) (end func()) {
	var ends []func()
	if j.fault.Target.Components {
		ends = j.shockComponents(n)
	} else {
		ends = j.shockUnits(n)
	}
	if ends == nil {
		return j.spareAll()
	}
	j.follow(n)
	return func() {
		for _, end := range ends {
			end()
		}
	}
}

// isStruck draws whether occurrence n strikes a target. Each target has a draw of its own, so a larger
// system or a higher probability only adds to those that are struck.
func (j *injector) isStruck(n, entity uint64) bool {
	draws := j.draws.target.At(sim.Cause(n), entity)
	return draws.Float64() < *j.fault.Hits
}

// shockUnits gives each machine or site that is struck an episode, as each() would. So a partition
// also separates them from each other.
func (j *injector) shockUnits(n uint64) (ends []func()) {
	w := j.world
	for _, u := range w.units(j.fault, j.ticket(n)) {
		if j.isStruck(n, w.entity(u)) {
			ends = append(ends, j.harm(j.withTenants(j.aimAt(u, n))))
		}
	}
	return ends
}

// shockComponents strikes them in one episode.
func (j *injector) shockComponents(n uint64) (ends []func()) {
	all := j.world.chosen(j.fault.Target.Groups[0], nil)
	j.struck = slices.DeleteFunc(all, func(c Component) bool { return !j.isStruck(n, sim.HashString(c.String())) })
	if len(j.struck) == 0 {
		return nil
	}
	return []func(){j.harm(j.withTenants(j.ownersOfStruck()))}
}

// spareAll records an occurrence that strikes nothing. It still has an episode, or else a measure
// during the fault would leave out the lucky runs.
func (j *injector) spareAll() (end func()) {
	w, e := j.world, j.world.Engine
	j.checkEpisodes()
	groups := 1
	if j.fault.Kind.Groups {
		groups = max(2, len(j.fault.Target.Groups))
	}
	episode := &Episode{
		Fault: j.of, As: j.fault, Targets: make([][]nodes.ID, groups), From: e.Now(), To: sim.Never,
		Missed: true, effect: Missed().Effect, cause: e.Cause(),
	}
	w.Episodes = append(w.Episodes, episode)
	return func() { episode.To = e.Now() }
}
