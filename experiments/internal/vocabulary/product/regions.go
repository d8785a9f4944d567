package product

import (
	"slices"
	"time"

	"nines/experiments"
)

// countRegions returns in how many regions some sites have machines.
func countRegions(s *experiments.Scenario, sites []experiments.Site) int {
	var firsts []string // a site of each region
	for _, site := range sites {
		if site.Machines > 0 && !slices.ContainsFunc(firsts, func(first string) bool { return shareRegion(s, first, site.Name) }) {
			firsts = append(firsts, site.Name)
		}
	}
	return len(firsts)
}

// shareRegion goes by the distance of two sites if the scenario puts neither in a region.
func shareRegion(s *experiments.Scenario, a, b string) bool {
	const nearby = 2 * time.Millisecond // one way, between availability zones
	if ofA, ofB := regionOf(s, a), regionOf(s, b); ofA != "" || ofB != "" {
		return ofA == ofB
	}
	return s.Topology.MeanLatency(a, b) <= nearby
}

// regionOf returns the largest group of sites that has a site, or else its region in the latency matrix.
func regionOf(s *experiments.Scenario, site string) string {
	name, size := s.Topology.Region(site), 0
	for _, z := range s.Zones {
		if len(z.Sites) > size && slices.Contains(z.Sites, site) {
			name, size = z.Name, len(z.Sites)
		}
	}
	return name
}
