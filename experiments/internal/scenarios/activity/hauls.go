package activity

import (
	"cmp"
	"maps"
	"slices"

	"nines/experiments"
	"nines/nodes"
)

// This file records hauls: bulk transfers between machines. A place is a machine, or a group of machines
// that is drawn as one. Observation.Homes gives the host and site of each node. In a Series, Of computes
// the samples, and Most is their expected maximum number.

// Heuristic limits that keep the figure "routes" legible.
const (
	placesMax     = 36 // with more machines, each site is drawn as one place
	siteGroupsMax = 20 // with more sites, neighbouring sites share a place
)

// HaulSeries returns the series that records a measure's bulk transfers in the first run.
func HaulSeries(e experiments.Expression) experiments.Series {
	return experiments.Series{Name: e.Text + " by route", Expression: e, Of: hauls, Most: placesMax * (placesMax + placeSamples), First: true}
}

// hauls sums the bytes of a run by sender, receiver and reach, and encodes the sums as samples. It
// returns nil if no bytes were transferred.
func hauls(e experiments.Expression, o *experiments.Observation) []experiments.Sample {
	all := e.Measure.Hauls(o, e.Args)
	involved := make(map[nodes.ID]bool)
	for _, h := range all {
		if h.Bytes > 0 {
			involved[o.Homes[h.From].Host], involved[o.Homes[h.To].Host] = true, true
		}
	}
	if len(involved) == 0 {
		return nil
	}
	sites := bySite(o, slices.Sorted(maps.Keys(involved)))
	places, placeOf := fold(o, sites, len(involved))
	bytes := make([][placesMax][reaches]int64, len(places))
	for _, h := range all {
		from, to := o.Homes[h.From], o.Homes[h.To]
		bytes[placeOf[from.Host]][placeOf[to.Host]][reach(from, to)] += max(h.Bytes, 0)
	}
	var t sampleWriter
	// Each sample is a tag that gives its type, and two numbers.
	t.put(tagTotals, int64(len(involved)), int64(len(sites)))
	for from, place := range places {
		t.place(place.Name, place.Site)
		for to := range places {
			for reach, n := range bytes[from][to] {
				if n > 0 {
					t.put(tagHaul+int64(reach), int64(to), n)
				}
			}
		}
	}
	return t
}

// reach classifies how far a transfer went. It uses machines and not places, so that merging machines
// into one place does not change the total of any reach.
func reach(from, to experiments.Home) int {
	switch {
	case from.Host == to.Host:
		return sameMachine
	case from.Site == to.Site:
		return sameSite
	}
	return otherSite
}

// bySite groups machines by their sites, in the order of the scenario.
func bySite(o *experiments.Observation, hosts []nodes.ID) (sites [][]nodes.ID) {
	at := make(map[string][]nodes.ID)
	for _, host := range hosts {
		at[o.Homes[host].Site] = append(at[o.Homes[host].Site], host)
	}
	// Clients may be at a site that the scenario does not list.
	for _, site := range append(o.Scenario.SiteNames(), slices.Sorted(maps.Keys(at))...) {
		if at[site] != nil {
			sites = append(sites, at[site])
			at[site] = nil // a site may be in both lists
		}
	}
	return sites
}

// fold assigns machines to the places that are drawn: one place per machine if they fit, otherwise one
// per site or group of sites. placeOf maps each machine to its index in places.
func fold(o *experiments.Observation, sites [][]nodes.ID, machines int) (places []Place, placeOf map[nodes.ID]int) {
	placeOf = make(map[nodes.ID]int)
	if machines <= placesMax {
		for i, host := range slices.Concat(sites...) {
			places = append(places, Place{Name: o.Machines[host], Site: o.Homes[host].Site})
			placeOf[host] = i
		}
		return places, placeOf
	}
	sitesPerPlace := (len(sites) + siteGroupsMax - 1) / siteGroupsMax
	for group := range slices.Chunk(sites, sitesPerPlace) {
		hosts := slices.Concat(group...)
		for _, host := range hosts {
			placeOf[host] = len(places)
		}
		site := o.Homes[hosts[0]].Site
		name := cmp.Or(site, "all")
		if len(group) > 1 {
			name += " to " + o.Homes[hosts[len(hosts)-1]].Site
		}
		places = append(places, Place{Name: name, Site: site})
	}
	return places, placeOf
}
