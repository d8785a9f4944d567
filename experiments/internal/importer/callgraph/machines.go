package callgraph

import (
	"cmp"
	"fmt"
	"slices"

	"nines/sim/words"
)

// This file counts the machines of a service. A visit is one traced request or message that a service handled.
// System.Doubt tells the user why the count may be too low.

// sighting is the period in which an instance handled traced requests, and where it ran.
type sighting struct {
	from, to   int64
	zone, host string
}

// countMachines sets the machines, instances and zones of a service. It counts the instances that were active at a
// typical moment (the median over all requests), so that pods replaced in a rollout do not count twice. Instances
// on one host fail together, so they count as one machine. In doubt it undercounts, which cannot hide a single
// point of failure.
func (in *inference) countMachines(s *System) {
	sightings, instants := sightingsOf(s)
	var starts, ends []int64
	for _, l := range sightings {
		starts, ends = append(starts, l.from), append(ends, l.to)
	}
	if len(sightings) == 0 {
		return
	}
	slices.Sort(starts)
	slices.Sort(ends)
	running := func(at int64) int {
		begun, _ := slices.BinarySearch(starts, at+1)
		ended, _ := slices.BinarySearch(ends, at)
		return begun - ended
	}
	counts := make([]int, len(instants))
	for i, at := range instants {
		counts[i] = running(at)
	}
	count := median(counts)
	slices.Sort(instants)
	usual, hosts := instants[slices.IndexFunc(instants, func(at int64) bool { return running(at) == count })], map[string]string{}
	for instance, l := range sightings {
		if host := cmp.Or(l.host, instance); l.from <= usual && usual <= l.to {
			hosts[host] = max(hosts[host], l.zone)
		}
	}
	if len(hosts) > 1 && s.hasDefaultName { // such as unknown_service
		s.Machines, s.Instances, s.Doubt = 1, int64(count), "its instances may be different programs"
		in.note("%q is the default name of a service, so its %d instances may be different programs. They count as one machine. Give each program a service.name.", s.Name, count)
		return
	}
	zones := map[string]int64{}
	for _, zone := range hosts {
		zones[zone]++
	}
	if s.Machines, s.Instances = int64(len(hosts)), int64(count); zones[""] == 0 {
		s.Zones = zones
	}
	if count > len(hosts) {
		s.Doubt = fmt.Sprintf("its %d instances name %s", count, words.Count(len(hosts), "host"))
	} else if len(sightings) > count {
		s.Doubt = fmt.Sprintf("%d instances were seen, but not all at the same time", len(sightings))
	}
	if count > 1 && len(hosts) == 1 {
		in.note("All instances of %q report the same host, whose crash would stop them all.", s.Name)
	}
}

// sightingsOf returns the sighting of each instance of s, and the start times of the requests that they handled.
func sightingsOf(s *System) (sightings map[string]*sighting, instants []int64) {
	sightings = map[string]*sighting{}
	for _, e := range s.Endpoints {
		for _, v := range e.visits {
			p := v.process
			if p == nil || p.Instance == "" {
				continue
			}
			if sightings[p.Instance] == nil {
				sightings[p.Instance] = &sighting{from: v.start}
			}
			l := sightings[p.Instance]
			*l = sighting{min(l.from, v.start), max(l.to, v.start, v.end), max(l.zone, p.Zone), max(l.host, p.Host)}
			instants = append(instants, v.start)
		}
	}
	return sightings, instants
}
