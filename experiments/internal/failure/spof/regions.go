package spof

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/nodes"
)

// This file lists the failures of sites and regions (places). A Loss is the permanent failure of one
// machine, system, site or region. Its Along lists the workloads that fail with it, and its stores the
// systems that may lose data. The stage is the scenario without its faults, under a constant load.

// region is a group of sites that can be lost together.
type region struct {
	name   string
	target string // the selector of its crash
	sites  []string
}

// regionsOf returns the groups of sites that a scenario declares (Zones), and those that its latency matrix
// puts in one region. A group that has all sites is left out: no design survives the loss of its only region.
// A site that is a region by itself is left out too, because it is tried as a site.
func regionsOf(s *experiments.Scenario) (all []region) {
	for _, z := range s.Zones {
		all = append(all, region{name: z.Name, target: z.Name, sites: z.Sites})
	}
	for _, site := range s.Sites {
		name := s.Topology.Region(site.Name)
		if name == "" {
			continue
		}
		sites := slices.DeleteFunc(s.Topology.Sites(), func(other string) bool { return s.Topology.Region(other) != name })
		listed := slices.ContainsFunc(all, func(r region) bool { return slices.Equal(r.sites, sites) })
		if len(sites) > 1 && !listed {
			all = append(all, region{name: name, target: strings.Join(sites, "+"), sites: sites})
		}
	}
	return slices.DeleteFunc(all, func(r region) bool { return len(r.sites) == len(s.Sites) })
}

// listPlaces adds the losses of the sites and regions that have machines.
func (s *Study) listPlaces(w *experiments.World, sitesWithMachines []string) {
	hasMachines := func(site string) bool { return site != "" && slices.Contains(sitesWithMachines, site) }
	for _, site := range s.stage.Sites {
		if hasMachines(site.Name) {
			s.addPlace(w, &Loss{Target: site.Name, Sort: Site}, site.Name)
		}
	}
	for _, r := range regionsOf(s.stage) {
		if slices.ContainsFunc(r.sites, hasMachines) {
			s.addPlace(w, &Loss{Target: r.target, Sort: Region, Region: r.name}, r.sites...)
		}
	}
}

// addPlace adds the failure of a site, or of the sites of a region. Clients located there fail with it, so
// their requests are excluded.
func (s *Study) addPlace(w *experiments.World, l *Loss, sites ...string) {
	l.systemSize, l.stores = 1, s.storesOn(w.Cluster.All()) // failures with a small systemSize are simulated first
	elsewhere := func(id nodes.ID) bool { return !slices.Contains(sites, w.Cluster.Node(id).Site()) }
	l.takesWholeSystem = slices.ContainsFunc(w.Systems, func(b experiments.Built) bool { return !slices.ContainsFunc(b.Instance.Members(), elsewhere) })
	for _, load := range s.stage.Loads {
		if slices.Contains(sites, load.Site) {
			l.Along = append(l.Along, load.Name)
		}
	}
	if s.evaluatedLoads(l) == nil {
		l.Outcome, l.Harm.High = Unjudged, 1 // no workload is left to evaluate, so the impact may be up to 100%
	}
	s.losses = append(s.losses, l)
}
