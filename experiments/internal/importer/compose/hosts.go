package compose

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
)

// replicasMax is the largest number of machines that an imported service gets.
const replicasMax = 1000

// isSwarm reports whether any service has placement rules, which only Docker Swarm applies.
func (p *Project) isSwarm() bool {
	return slices.ContainsFunc(p.Services, func(s Service) bool {
		return s.Placement.Global || s.Placement.Spread || s.Placement.PerNodeMax > 0 || s.Placement.Constraints != nil
	})
}

// nodesNeeded returns the fewest nodes on which the replicas of a service can run.
func (s Service) nodesNeeded() int64 {
	isPinned := slices.ContainsFunc(s.Placement.Constraints, func(c string) bool {
		return strings.HasPrefix(c, "node.hostname==") || strings.HasPrefix(c, "node.id==")
	})
	if isPinned || s.Placement.PerNodeMax == 0 {
		return 1
	}
	return 1 + (min(s.Replicas, replicasMax)-1)/s.Placement.PerNodeMax
}

// hosts are nodes that meet the same constraints.
type hosts struct {
	pool        *workload.Pool
	constraints map[string]bool
	equals      map[string]string // the value that each == constraint requires, by node attribute
}

// takes reports whether a service is placed on these hosts. It errs towards less redundancy: a single host is
// shared unless a constraint rules it out, but a group of hosts is used only if it is known to meet every
// constraint.
func (h *hosts) takes(s Service) bool {
	if h.pool.Machines > 1 {
		return !slices.ContainsFunc(s.Placement.Constraints, func(c string) bool { return !h.constraints[c] || !hasKnownValue(c) })
	}
	return !slices.ContainsFunc(s.Placement.Constraints, h.contradicts)
}

// contradicts reports whether a constraint conflicts with the constraints of the services already on these hosts.
func (h *hosts) contradicts(constraint string) bool {
	if !hasKnownValue(constraint) {
		return false
	}
	if attribute, value, isUnequal := strings.Cut(constraint, "!="); isUnequal {
		return h.equals[attribute] == value
	}
	attribute, value, _ := strings.Cut(constraint, "==")
	return cmp.Or(h.equals[attribute], value) != value || h.constraints[attribute+"!="+value]
}

func (h *hosts) add(s Service) {
	for _, c := range s.Placement.Constraints {
		h.constraints[c] = true
		if attribute, value, isEqual := strings.Cut(c, "=="); isEqual && hasKnownValue(c) {
			h.equals[attribute] = value
		}
	}
}

// pools assigns each service, by name, to a pool of hosts. It creates a pool only when no existing pool fits, and
// starts with the services that need the most nodes.
func (p *Project) pools() map[string]*workload.Pool {
	widestFirst := slices.Clone(p.Services)
	slices.SortStableFunc(widestFirst, func(a, b Service) int { return cmp.Compare(b.nodesNeeded(), a.nodesNeeded()) })
	var all []*hosts
	pools := map[string]*workload.Pool{}
	for _, s := range widestFirst {
		i := slices.IndexFunc(all, func(h *hosts) bool { return h.takes(s) })
		if i < 0 {
			pool := &workload.Pool{Name: s.Name + "-host", Machines: s.nodesNeeded()}
			if p.isSwarm() {
				pool.Guess = "the fewest nodes that the placement allows" // why its size is a guess
			}
			i = len(all)
			all = append(all, &hosts{pool, map[string]bool{}, map[string]string{}})
		}
		all[i].add(s)
		pools[s.Name] = all[i].pool
	}
	if len(all) == 1 {
		all[0].pool.Name = "host"
	}
	return pools
}

// machinesOn returns the number of replicas that run on a pool, and the reason if that number is a guess.
func (s Service) machinesOn(pool *workload.Pool) (machines int64, guess string) {
	switch {
	case s.Placement.Global:
		return pool.Machines, "one on each node"
	case s.unknownReplicas:
		return 1, "the number of replicas is an unset variable"
	case s.Replicas > replicasMax:
		return replicasMax, "the most replicas that an import allows"
	case s.Placement.PerNodeMax > 0 && pool.Machines == 1:
		return min(s.Replicas, s.Placement.PerNodeMax), ""
	}
	return s.Replicas, ""
}
