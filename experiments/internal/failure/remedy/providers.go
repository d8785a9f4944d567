package remedy

import (
	"slices"

	"nines/experiments"
)

// ownSites returns those where machines can be added, each with the same weight.
func (d design) ownSites() (own []experiments.Site) {
	for _, site := range d.Sites {
		if !d.isOutside(site.Name) && !d.isOnlyOfOthers(site.Name) {
			own = append(own, experiments.Site{Name: site.Name, Machines: 1})
		}
	}
	return own
}

// isOutside tells whether a site has the size 0, while others have machines.
func (d design) isOutside(site string) bool {
	all := experiments.Placement{Replicas: d.Sites}
	return site == experiments.Internet || all.At(site) == 0 && all.Machines() > 0
}

// isOnlyOfOthers tells whether a site has clients or providers, and no machine of the design.
func (d design) isOnlyOfOthers(site string) bool {
	there := d.systemsAt(site)
	if there == nil {
		return slices.ContainsFunc(d.Loads, func(l experiments.Load) bool { return l.Site == site })
	}
	return !slices.ContainsFunc(there, func(p *experiments.Placed) bool { return !d.isProvider(p) })
}

func (d design) systemsAt(site string) (there []*experiments.Placed) {
	for i := range d.Systems {
		if p := &d.Systems[i]; p.Options.Places().At(site) > 0 {
			there = append(there, p)
		}
	}
	return there
}

// isProvider tells whether a system is somebody else's, so that no remedy may change it.
func (d design) isProvider(p *experiments.Placed) bool {
	isOutside, hasSitesToItself := true, true
	for _, site := range d.Hosts(p.Name) {
		isOutside = isOutside && d.isOutside(site.Name)
		hasSitesToItself = hasSitesToItself && len(d.systemsAt(site.Name)) == 1
	}
	return isOutside && d.Hosts(p.Name) != nil || slices.ContainsFunc(d.Faults, func(f experiments.Fault) bool {
		return isAimedAt(f, p.Name) && (f.Availability > 0 || hasSitesToItself && d.mayBeProvider(p))
	})
}

// mayBeProvider tells whether a system is a service at the end of the calls, of which the scenario
// says nothing that only its operator would know. Users ask no provider, and none is a queue's worker.
func (d design) mayBeProvider(p *experiments.Placed) bool {
	isWorker := slices.ContainsFunc(d.Systems, func(caller experiments.Placed) bool {
		return caller.Kind.Kind == "queue" && slices.Contains(caller.Uses(), p.Name)
	})
	isOperated := slices.ContainsFunc([]string{"deploy", "autoscale", "check", "proxy"}, func(key string) bool {
		return d.Resolved.Get("systems").Get(p.Name).Get(key) != nil
	})
	return p.Kind.Kind == "service" && len(p.Uses()) == 0 && !d.hasUsers(p) && !isWorker && !isOperated
}
