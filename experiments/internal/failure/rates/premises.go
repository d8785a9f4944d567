package rates

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
	"nines/sim/words"
)

// Premises are the common failures that a scenario leaves out, among the systems that some loads need.
type Premises struct {
	Replicated []Replicated
	Zones      []string // that never fail
}

// Replicated is a system whose replicas fail, but never all at once.
type Replicated struct {
	System string
	Repair float64  // the mean seconds of their most frequent fault
	Shared []string // the faults that can take several of them at once
}

// PremisesOf returns the premises of the requests of some loads.
func PremisesOf(s *experiments.Scenario, loads []experiments.Load) (p Premises) {
	v := newSurvey(s)
	defer v.Engine.Close()
	needed := v.neededBy(loads)
	for _, system := range needed {
		if r, ok := v.replicated(system); ok {
			p.Replicated = append(p.Replicated, r)
		}
	}
	p.Zones = v.zonesThatNeverFail(needed)
	return p
}

// neededBy returns the systems of the design without which requests of the loads fail. Stores come first,
// because a sentence names only a few.
func (v *survey) neededBy(loads []experiments.Load) (systems []string) {
	narrowed := *v.Scenario
	narrowed.Loads = loads
	isNeeded := judge.Needed(&narrowed)
	for _, p := range v.Scenario.Systems {
		_, isMonitor := p.Options.(experiments.Watching)
		if isNeeded[p.Name] && !isMonitor && !v.providers[p.Name] && !v.Scenario.Managed(p.Name) {
			systems = append(systems, p.Name)
		}
	}
	isStore := func(system string) bool { return contract.Losses(v.Scenario.System(system)) != nil }
	stores := slices.DeleteFunc(slices.Clone(systems), func(system string) bool { return !isStore(system) })
	return append(stores, slices.DeleteFunc(systems, isStore)...)
}

// replicas returns the processes of the largest role of a system, by the machine on which they run.
// Other roles, such as an archive, stand in for none of them.
func (v *survey) replicas(system string) [][]nodes.ID {
	roles := grouping.By(v.System(system).Members(), v.RoleOf)
	if roles == nil {
		return nil
	}
	largest := slices.MaxFunc(roles, func(a, b []nodes.ID) int { return len(a) - len(b) })
	return grouping.By(largest, func(id nodes.ID) nodes.ID { return v.Cluster.Node(id).Host().ID() })
}

func (v *survey) replicated(system string) (r Replicated, ok bool) {
	replicas := v.replicas(system)
	var mostFrequent float64
	for _, f := range v.faults {
		taken := v.takenAtOnce(f, replicas)
		switch {
		case taken == 0:
			continue
		case taken >= len(replicas):
			return r, false
		case taken > 1:
			r.Shared = append(r.Shared, f.Name)
		}
		if length, _ := f.Length(); faultrate.Has(f) && length > 0 && frequency(f) > mostFrequent {
			mostFrequent, r.Repair = frequency(f), length/float64(time.Second)
		}
	}
	r.System = system
	return r, r.Repair > 0
}

// frequency is how often a schedule of a risk strikes, in a nanosecond.
func frequency(f experiments.Fault) float64 { return 1 / cmp.Or(f.Life, f.Every).Mean() }

// takenAtOnce returns how many of some replicas can be down after one occurrence of a fault.
func (v *survey) takenAtOnce(f experiments.Fault, replicas [][]nodes.ID) int {
	takesDown := isOutage(f) || isolates(f) || isShock(f) && f.Kind.Downs
	if !takesDown || f.Target.Components {
		return 0
	}
	if faultrate.Has(f) {
		return v.struckAtOnce(f, replicas)
	}
	isRescue := f.If == experiments.Failing
	if f.Follows == "" || f.Off() || isRescue {
		return 0
	}
	isTrigger := func(other experiments.Fault) bool { return other.Name == f.Follows }
	trigger, own := v.faults[slices.IndexFunc(v.faults, isTrigger)], v.struckAtOnce(f, replicas)
	if own == 0 || !faultrate.Has(trigger) {
		return 0
	}
	return own + v.takenAtOnce(trigger, replicas)
}

// struckAtOnce returns how many of some replicas one strike of a fault can hit.
func (v *survey) struckAtOnce(f experiments.Fault, replicas [][]nodes.ID) (most int) {
	var counts []int // for each site of each-site(), or each term of the target
	var all []string
	for _, one := range terms(f.Target.Groups[f.Target.Side : f.Target.Side+1]) {
		counts, all = append(counts, mostChosen(one, v.countAmong(f, replicas, one.Name))), append(all, one.Name)
	}
	for _, count := range counts {
		most += count
	}
	most = min(most, v.countAmong(f, replicas, all...))
	turns := 1
	if f.Together > 0 {
		turns = 2
	}
	switch {
	case f.Target.EachMachine() || f.Target.Rolling:
		return min(most, turns)
	case f.Target.Each:
		slices.Sort(counts)
		most = 0
		for _, count := range counts[max(0, len(counts)-turns):] {
			most += count
		}
	}
	return most
}

// countAmong returns how many of some replicas a fault may hit under any of the names.
func (v *survey) countAmong(f experiments.Fault, replicas [][]nodes.ID, names ...string) (count int) {
	isHit := map[nodes.ID]bool{}
	for _, name := range names {
		for _, id := range Candidates(v.World, f, name) {
			isHit[id] = true
		}
	}
	for _, processes := range replicas {
		if slices.ContainsFunc(processes, func(id nodes.ID) bool { return isHit[id] }) {
			count++
		}
	}
	return count
}

// mostChosen returns how many of its candidates a selector chooses at most.
func mostChosen(one experiments.Selector, candidates int) int {
	switch {
	case one.Counted():
		return min(candidates, int(one.Random))
	case one.Part == "majority":
		return min(candidates, candidates/2+1)
	case one.Part == "minority":
		return (candidates - 1) / 2
	case !one.Fixed(): // a leader
		return min(candidates, 1)
	}
	return candidates
}

// zonesThatNeverFail returns the zones of some systems if no outage takes any of them. If some do fail, the
// scenario has tried the loss of a zone, so it returns only those that have a whole system.
func (v *survey) zonesThatNeverFail(systems []string) []string {
	var inUse, withWholeSystem []string
	for _, system := range systems {
		var zones []string
		for _, processes := range v.replicas(system) {
			zones = words.Once(zones, v.zoneOf(processes[0]))
		}
		inUse = append(inUse, zones...)
		if len(zones) == 1 {
			withWholeSystem = append(withWholeSystem, zones...)
		}
	}
	if slices.ContainsFunc(inUse, v.canFail) {
		inUse = withWholeSystem
	}
	return slices.DeleteFunc(v.unratedSites(), func(zone string) bool { return v.canFail(zone) || !slices.Contains(inUse, zone) })
}

// canFail tells whether an outage or a shock is aimed at a zone, at its region, or at everything.
func (v *survey) canFail(zone string) bool {
	return slices.ContainsFunc([]string{zone, v.Scenario.Topology.Zone(zone), ""}, func(place string) bool {
		return v.ratedSites[place] || v.shockedNames[place]
	})
}

// zoneOf returns the site of a process, or the group of that site if it is a rack.
func (v *survey) zoneOf(id nodes.ID) string {
	site := v.Cluster.Node(id).Site()
	if ofPlace(v.Scenario, site) == Rack {
		return v.Scenario.Topology.Zone(site)
	}
	return site
}
