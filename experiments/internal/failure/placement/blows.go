package placement

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes/operations/deployment"
)

// blow does to the pods what a blow would.
func (r *replay) blow(b experiments.Blow, h hit) {
	nodes, k := r.nodesOf(h, r.pods), b.Fault.Kind
	switch harm := b.Fault.Harm.(type) {
	case release:
		for _, service := range h.released {
			r.releaseVersion(service, harm.Released())
		}
	case maintenance:
		r.drain(nodes, harm.Takes(), b.For)
	default:
		if nodes != nil && (k.Downs || k.Cuts) {
			r.silence(nodes, b.For)
		}
	}
}

// releaseVersion rolls a service out. After a few rollouts its pods are spread, and a further one only
// draws their nodes anew. So ever more of these are left out, and daily ones cost little until the
// next fault. Chance chooses which, because a pod may alternate between two nodes.
func (r *replay) releaseVersion(service int, v deployment.Version) {
	const spreadAfter = 3 // rollouts
	if staysPartial := v.Defect != deployment.NoDefect || v.Fails() && r.services[service].RollsBack; staysPartial {
		return
	}
	r.rollouts[service]++
	if r.present != unsettled && r.draws.Below(uint64(r.rollouts[service])) >= spreadAfter {
		return
	}
	r.rollOut(service)
	r.settle()
}

func (r *replay) reopen(nodes ...int) {
	r.open(nodes...)
	clear(r.rollouts)
	r.scheduleAll()
	for service, stalled := range r.stalled {
		if stalled {
			r.rollOut(service)
		}
	}
	r.settle()
}

// about returns the seconds of a wait and up to one more, within a limit. Controllers act at their
// own phases, so the order of the deployments or nodes must not decide which comes first.
func (r *replay) about(wait, limit time.Duration) float64 {
	return min(wait.Seconds()+r.draws.Float64(), limit.Seconds())
}

// silence takes some nodes away. Their pods cannot terminate until they are back.
func (r *replay) silence(nodes []int, length time.Duration) {
	r.close(nodes...)
	r.settle()
	terminating := make([][]int, len(r.services))
	for i := range r.services {
		if wait := r.services[i].Eviction; wait < length {
			r.after(r.about(wait, length), func() { terminating[i] = r.evict(i, nodes, 0) })
		}
	}
	r.after(length.Seconds(), func() {
		for service, pods := range terminating {
			r.release(service, pods)
		}
		r.reopen(nodes...)
	})
}

// drain is the maintenance of one node.
type drain struct {
	node    int
	takes   time.Duration
	emptied bool
}

func (r *replay) drain(nodes []int, takes, length time.Duration) {
	r.close(nodes...)
	for _, n := range nodes {
		d := &drain{node: n, takes: takes}
		r.drains = append(r.drains, d)
		r.after(length.Seconds(), func() { r.endDrain(d) })
	}
	r.settle()
}

func (r *replay) endDrain(d *drain) {
	if i := slices.Index(r.drains, d); i >= 0 {
		r.drains = slices.Delete(r.drains, i, i+1)
		r.reopen(d.node)
	}
}

// continueDrains evicts what the budgets allow.
func (r *replay) continueDrains() {
	for _, d := range r.drains {
		if d.emptied {
			continue
		}
		var waits time.Duration // for replacements, before the last pod may go
		for i := range r.services {
			s := &r.services[i]
			evicted := r.evict(i, []int{d.node}, s.Budget)
			r.release(i, evicted)
			r.schedule(i, r.pods[i])
			atOnce := max(1, int64(len(s.Pods))-s.Budget)
			waits = max(waits, time.Duration(int64(len(evicted)-1)/atOnce)*s.Start)
		}
		if d.emptied = r.shared[d.node].Empty(); d.emptied {
			r.after(r.about(waits+d.takes, experiments.Endless), func() { r.endDrain(d) })
		}
	}
}
