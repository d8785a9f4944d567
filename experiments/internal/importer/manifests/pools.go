package manifests

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
)

const (
	// nodesGuessed is the least size of a pool that the manifests do not count: a node for each of the usual zones.
	nodesGuessed = 3
	// nodesMax bounds the cost of a run, because each deployment keeps room for its pods on each node.
	nodesMax    = 20
	podsPerNode = 110 // the kubelet's default
)

// findPools puts the systems whose manifests speak of nodes on shared ones. The others keep a machine for each pod.
func (c *cluster) findPools(systems []*system) {
	for _, s := range systems {
		s.nodes = s.selection()
		keepsApart := s.most() > 1 && s.lead().Kind != "DaemonSet" && s.separation(isHost) != unseparated
		s.sharesNodes = s.nodes.hosts != "" || s.nodes.terms != "" || keepsApart
		s.followClaims()
	}
	for _, s := range systems {
		s.followAffinity(systems)
	}
	guests := map[selection][]*system{}
	for _, s := range systems {
		key := selection{terms: s.nodes.terms, hosts: s.nodes.hosts}
		if key.hosts == "" {
			key.terms += fmt.Sprint(s.ZoneNames)
		}
		if s.sharesNodes {
			guests[key] = append(guests[key], s)
		}
	}
	for _, all := range guests {
		c.sharePool(all)
	}
}

// confine puts all pods on the node of something that only one node can have.
func (s *system) confine(holder string) {
	if s.sharesNodes = true; s.nodes.size() != 1 {
		s.nodes = selection{name: holder + "-node", terms: s.Namespace, hosts: "of/" + holder}
	}
}

// followClaims confines replicas that mount the same volume, unless several nodes can attach it.
func (s *system) followClaims() {
	if s.most() < 2 {
		return
	}
	for _, name := range s.lead().claims() {
		claim := s.cluster.find("PersistentVolumeClaim", s.Namespace, name)
		switch {
		case slices.ContainsFunc(s.members, func(o *object) bool { return !slices.Contains(o.claims(), name) }):
		case claim == nil:
			why := "the claim " + name + " is not in the files; if it is ReadWriteOnce, all pods that share it are on one node"
			s.DoubtRedundancy("claim-"+name, why)
		case !slices.ContainsFunc(claim.AccessModes, func(mode string) bool { return strings.HasSuffix(mode, "Many") }):
			s.note("its pods share a ReadWriteOnce claim, so they are on one node, and the volume is taken to stay there")
			s.confine(name)
		}
	}
}

func (o *object) claims() (names []string) {
	for _, v := range o.pod().Volumes {
		// A StatefulSet's template replaces the volume of its name.
		isOwn := slices.ContainsFunc(o.Spec.Controller.VolumeClaimTemplates, func(t claimTemplate) bool { return t.Metadata.Name == string(v.Name) })
		if name := v.PersistentVolumeClaim.Value.ClaimName; name != "" && !isOwn {
			names = append(names, name)
		}
	}
	return names
}

// followAffinity moves a system to the nodes of the pods that it must run beside.
func (s *system) followAffinity(systems []*system) {
	affinity := s.lead().pod().Affinity.PodAffinity.Value
	s.noteIf(affinity.Preferred != nil, noKey+"preferred podAffinity")
	for _, term := range affinity.Required {
		targets := slices.DeleteFunc(slices.Clone(systems), func(other *system) bool {
			return !fits(s.Namespace, other.Namespace) || !term.LabelSelector.Value.matches(other.lead().labels())
		})
		if !isHost(term.TopologyKey) || len(targets) == 0 {
			s.note(noKey + "podAffinity by zone, or to pods that are not in the manifests")
			continue
		}
		target := targets[0]
		// Pods that follow their like all join the first of them.
		gathers := slices.Contains(targets, s) || len(targets) == 1 && target.most() == 1
		if gathers && s.most() > 1 {
			s.note("podAffinity keeps its pods on one node, and they are taken to stay there")
			target.confine(target.Name)
		}
		if s.nodes.size() != 1 {
			s.nodes, s.sharesNodes, target.sharesNodes = target.nodes, true, true
		}
	}
}

// sharePool makes the pool of systems with one selection.
func (c *cluster) sharePool(guests []*system) {
	nodes := guests[0].nodes
	pool := &workload.Pool{Name: nodes.name, Machines: nodes.size(), Zones: c.nodesByZone(nodes)}
	if pool.Machines == 0 {
		pool.Machines, pool.Guess = int64(nodesNeeded(guests)), "the manifests do not say how many nodes there are"
	}
	for _, s := range guests {
		if pool.Machines > nodesMax {
			s.note(fmt.Sprintf("it may run on more than %d nodes, so each pod gets a machine of its own", nodesMax))
			continue
		}
		s.Pool = pool
		pool.Spread = pool.Spread || s.separation(isHost) != unseparated
		s.noteIf(pool.Machines == 1 && s.Machines > 1, "all its pods are on one node, and fail together")
		if s.separation(isHost) == exclusive && s.Machines > pool.Machines {
			s.note("no two of its pods share a node, so it has only as many as there are nodes")
			s.Machines = pool.Machines
		}
	}
}

// nodesNeeded leaves no pod pending, even during a rollout or while one node is away.
func nodesNeeded(guests []*system) count {
	needed, pods := count(nodesGuessed), count(0)
	for _, s := range guests {
		needed, pods = max(needed, count(len(s.ZoneNames))), pods+s.most()
		if s.Product != "" || s.lead().Kind == "DaemonSet" {
			needed = max(needed, s.most())
		} else if s.cannotGather() {
			needed = max(needed, s.most()+1)
		}
	}
	return max(needed, pods/podsPerNode+2)
}

// cannotGather tells that a hard rule keeps the pods from all being on one node.
func (s *system) cannotGather() bool {
	return s.most() > 1 && max(s.separation(isHost), s.separation(isZone)) >= balanced
}

// antiAffinity writes the rule of the scheduler on shared nodes.
func (s *system) antiAffinity(deploy *keys) {
	if s.Pool == nil || !s.cannotGather() {
		return
	}
	hasSpareNode := int64(s.most()) < s.Pool.Machines
	switch {
	case s.separation(isZone) == exclusive && s.most() <= nodesGuessed:
		deploy.text("anti-affinity", "zone", "")
	case s.separation(isHost) == exclusive:
		deploy.text("anti-affinity", "node", "")
	case hasSpareNode:
		deploy.text("anti-affinity", "node", "")
		s.guess("deploy.anti-affinity", "the nearest to a required spread")
	}
}
