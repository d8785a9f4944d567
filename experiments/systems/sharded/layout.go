package sharded

import (
	"slices"

	"nines/experiments"
	"nines/experiments/param"
)

// The roles of the machines.
const (
	shard       = "shard"
	coordinator = "coordinator"
)

// coordinatorsMost is how many coordinators there are by default. Each polls all shards.
const coordinatorsMost = 5

// layout has the site of each machine of each group.
type layout struct {
	shardGroups, coordinatorGroups [][]string
	coordinatorPlaces              []experiments.Site
}

// Place spreads the replicas of shards and coordinators.
func (o *options) Place(sites []experiments.Site, zones []experiments.Zone) {
	occupied := slices.DeleteFunc(slices.Clone(sites), func(s experiments.Site) bool { return s.Machines == 0 })
	shards, coordinators := o.shards, o.coordinators
	if shards == nil {
		shards = occupied
	}
	if len(occupied) == 0 {
		occupied = shards
	}
	if coordinators == nil && len(occupied) > 0 {
		even := slices.Clone(occupied)
		for i := range even {
			even[i].Machines = 1
		}
		coordinators = param.Spread(min(int64(len(even)), coordinatorsMost), even, zones)
	}
	r := ring{sites, occupied, make(map[string]string)}
	for _, z := range zones {
		for _, site := range z.Sites {
			r.zones[site] = z.Name
		}
	}
	o.shardGroups, o.Replicas = r.groups(shards, o.replicas)
	o.coordinatorGroups, o.coordinatorPlaces = r.groups(coordinators, o.coordinatorReplicas)
}

// ring are the sites in their order, of which the last is followed by the first.
type ring struct {
	all      []experiments.Site
	occupied []experiments.Site // those that take replicas
	zones    map[string]string  // by site
}

// groups returns a group for each of some homes, and how many machines that makes at each site.
func (r ring) groups(homes []experiments.Site, size int64) (groups [][]string, places []experiments.Site) {
	counts := make(map[string]int64)
	for _, home := range homes {
		group := r.group(home.Name, size)
		for _, site := range group {
			counts[site] += home.Machines
		}
		groups = append(groups, slices.Repeat([][]string{group}, int(home.Machines))...)
	}
	places = []experiments.Site{}
	for _, site := range r.all {
		if counts[site.Name] > 0 {
			places = append(places, experiments.Site{Name: site.Name, Machines: counts[site.Name]})
		}
	}
	return groups, places
}

// group goes round the ring from a site. Each replica goes to the zone that has the fewest, and there to the site.
func (r ring) group(home string, size int64) []string {
	group := []string{home}
	after := slices.IndexFunc(r.occupied, func(s experiments.Site) bool { return s.Name == home }) + 1
	round := slices.Concat(r.occupied[after:], r.occupied[:after])
	crowding := func(s experiments.Site) (n int) {
		for _, other := range group {
			if other == s.Name {
				n++
			}
			if r.zones[other] == r.zones[s.Name] {
				n += replicasMax
			}
		}
		return n
	}
	for int64(len(group)) < size && len(round) > 0 {
		group = append(group, slices.MinFunc(round, func(a, b experiments.Site) int { return crowding(a) - crowding(b) }).Name)
	}
	return group
}

// Roles returns the shards and the coordinators.
func (o *options) Roles() []experiments.Role {
	return []experiments.Role{
		{Name: shard, Groups: o.shardGroups},
		{Name: coordinator, Groups: o.coordinatorGroups, Places: append([]experiments.Site{}, o.coordinatorPlaces...), Asked: true},
	}
}
