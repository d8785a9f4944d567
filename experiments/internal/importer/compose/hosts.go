package compose

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
)

// replicasMax is the most that a workload gets.
const replicasMax = 1000

// isSwarm tells whether the files place a service, which docker compose up would ignore.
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
	equals      map[string]string // what the constraints with == ask for, by attribute
}

// takes errs towards sharing a single host. Several must be known to meet each constraint.
func (h *hosts) takes(s Service) bool {
	if h.pool.Machines > 1 {
		return !slices.ContainsFunc(s.Placement.Constraints, func(c string) bool { return !h.constraints[c] || !isKnown(c) })
	}
	return !slices.ContainsFunc(s.Placement.Constraints, h.contradicts)
}

func (h *hosts) contradicts(constraint string) bool {
	if !isKnown(constraint) {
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
		if attribute, value, isEqual := strings.Cut(c, "=="); isEqual && isKnown(c) {
			h.equals[attribute] = value
		}
	}
}

// pools returns the hosts of each service by its name. There are only as many as the placements call for.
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
				pool.Guess = "the fewest nodes that the placement allows"
			}
			i, all = len(all), append(all, &hosts{pool, map[string]bool{}, map[string]string{}})
		}
		all[i].add(s)
		pools[s.Name] = all[i].pool
	}
	if len(all) == 1 {
		all[0].pool.Name = "host"
	}
	return pools
}

// machinesOn returns how many replicas run on a pool, and why that is a guess.
func (s Service) machinesOn(pool *workload.Pool) (machines int64, guess string) {
	switch {
	case s.Placement.Global:
		return pool.Machines, "one on each node"
	case s.unknownReplicas:
		return 1, "the number of replicas is an unset variable"
	case s.Replicas > replicasMax:
		return replicasMax, "nines takes no more replicas"
	case s.Placement.PerNodeMax > 0 && pool.Machines == 1:
		return min(s.Replicas, s.Placement.PerNodeMax), ""
	}
	return s.Replicas, ""
}
