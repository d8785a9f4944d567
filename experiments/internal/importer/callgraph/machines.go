package callgraph

import (
	"cmp"
	"fmt"
	"slices"

	"nines/sim/words"
)

// life is the time in which an instance was seen.
type life struct {
	from, to   int64
	zone, host string
}

// countMachines counts the hosts of the instances that run while the usual request comes. Others may have replaced them,
// and those on one host fail together. In doubt the number is too low, which hides no single point of failure.
func (in *inference) countMachines(s *System) {
	lives, instants := livesOf(s)
	var starts, ends []int64
	for _, l := range lives {
		starts, ends = append(starts, l.from), append(ends, l.to)
	}
	if len(lives) == 0 {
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
	for instance, l := range lives {
		if host := cmp.Or(l.host, instance); l.from <= usual && usual <= l.to {
			hosts[host] = max(hosts[host], l.zone)
		}
	}
	if len(hosts) > 1 && s.anonymous {
		s.Machines, s.Instances, s.Doubt = 1, int64(count), "its instances may be different programs"
		in.note("%s is the default name of a service, so its %d instances may be different programs. They count as one machine. Give each program a service.name.", s.Name, count)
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
	} else if len(lives) > count {
		s.Doubt = fmt.Sprintf("%d instances were seen, but not all at a time", len(lives))
	}
	if count > 1 && len(hosts) == 1 {
		in.note("All instances of %s name one host, whose crash would stop them all.", s.Name)
	}
}

// livesOf also returns when the requests of these instances began.
func livesOf(s *System) (lives map[string]*life, instants []int64) {
	lives = map[string]*life{}
	for _, e := range s.Endpoints {
		for _, v := range e.visits {
			p := v.process
			if p == nil || p.Instance == "" {
				continue
			}
			if lives[p.Instance] == nil {
				lives[p.Instance] = &life{from: v.start}
			}
			l := lives[p.Instance]
			*l, instants = life{min(l.from, v.start), max(l.to, v.start, v.end), max(l.zone, p.Zone), max(l.host, p.Host)}, append(instants, v.start)
		}
	}
	return lives, instants
}
