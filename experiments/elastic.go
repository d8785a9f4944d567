package experiments

import (
	"slices"
	"time"

	"nines/nodes"
)

// Elastic is a system whose processes move between machines. Its members are the machines on
// which they began. A fault that chooses among members hits the machines that hold their
// processes now. A fault of a whole site or system also hits the spares there.
type Elastic interface {
	// Holder returns the machine that stands for a member now. No two members have the same.
	Holder(member nodes.ID) nodes.ID
	// Spares returns the machines that are no members.
	Spares() []nodes.ID
}

// holders replaces members of elastic systems by the machines that stand for them. Where
// machines are meant, a shared node stands for itself.
func (w *World) holders(members []nodes.ID, machines bool) []nodes.ID {
	all := slices.Clone(members)
	for i, id := range all {
		if machines && w.sharedNodes[id] {
			continue
		}
		if m, placed := w.places[id]; placed && w.Scenario.hasSystem(m.system) {
			if e, ok := w.System(m.system).(Elastic); ok {
				all[i] = e.Holder(id)
			}
		}
	}
	return all
}

// reached returns the machines that a fault hits when one part of its selector has chosen some members.
func (w *World) reached(s Selector, members []nodes.ID, kind *FaultKind) []nodes.ID {
	meant, whole := w.wholePlace(s)
	if !whole {
		return w.holders(members, kind.hitsMachines())
	}
	return append(members, w.spares(meant)...)
}

// wholePlace returns the system or site of a selector, if that means all of it.
func (w *World) wholePlace(s Selector) (meant place, whole bool) {
	meant, known := w.Scenario.place(s.Name)
	return meant, s.plain() && known && meant.machine == 0 && meant.role == ""
}

// sparesOf returns those that a selector means.
func (w *World) sparesOf(s Selector) []nodes.ID {
	if meant, whole := w.wholePlace(s); whole {
		return w.spares(meant)
	}
	return nil
}

// spares returns those that lie within a place.
func (w *World) spares(p place) (all []nodes.ID) {
	for _, system := range w.Systems {
		if e, ok := system.Instance.(Elastic); ok {
			for _, id := range e.Spares() {
				if w.lies(p, system.Name, id) {
					all = append(all, id)
				}
			}
		}
	}
	return all
}

// Arbiter notes that a machine stands for a service that is replicated over all sites, such as the
// control plane of a cluster. In a partition it is on the side with the most machines.
func (w *World) Arbiter(id nodes.ID) { w.arbiters = append(w.arbiters, id) }

// side puts the arbiters into the largest group, unless more machines are in no group. Of equal
// groups the last one wins.
func (w *World) side(groups [][]nodes.ID, taken map[nodes.ID]bool) {
	if len(w.arbiters) == 0 {
		return
	}
	isGuest := func(id nodes.ID) bool { return w.isOnSharedNode(id) && !w.sharedNodes[id] }
	members := slices.DeleteFunc(w.holders(w.named(""), true), isGuest) // a shared node counts once
	largest, most := -1, len(without(slices.Clone(members), taken))
	for i, group := range groups {
		size := 0
		for _, id := range members {
			if slices.Contains(group, id) {
				size++
			}
		}
		if size >= most {
			largest, most = i, size
		}
	}
	if largest >= 0 {
		groups[largest] = append(groups[largest], w.arbiters...)
	}
}

// Drifting is an Elastic system whose processes stay where a fault has driven them.
type Drifting interface {
	// Drifts tells whether they can end up at other sites.
	Drifts() bool
	// Rehearse moves the processes of some machines at once, before the world has begun to run.
	// These were silent for a time, or with 0 their processes were placed anew.
	Rehearse(machines []nodes.ID, silent time.Duration)
}

// Rehearse leaves the processes of all Drifting systems as a blow would have. The world must not
// have begun to run.
func (w *World) Rehearse(b Blow, number uint64) {
	k, silent := b.Fault.Kind, b.For
	switch {
	case k.Moves:
		silent = 0
	case b.Fault.Target.Components || silent == 0 || !k.Cuts && !(k.Downs && k.Machinewide):
		return
	}
	affected := w.Affected(b, number)
	for _, built := range w.Systems {
		if d, ok := built.Instance.(Drifting); ok && d.Drifts() {
			d.Rehearse(affected, silent)
		}
	}
}

// Affected returns the targets of a blow. Of a partition, these are the sides without the control plane.
func (w *World) Affected(b Blow, number uint64) []nodes.ID {
	all := w.Targets(b, number)
	groups := slices.DeleteFunc(slices.Clone(all), func(group []nodes.ID) bool { return len(w.arbiters) > 0 && slices.Contains(group, w.arbiters[0]) })
	if b.Fault.Kind.Cuts && len(groups) == len(all) { // the controllers are on no side, and hear everybody
		return nil
	}
	return slices.Concat(groups...)
}
