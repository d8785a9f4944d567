package raft

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
)

func transferKind() *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: "transfer", Labels: experiments.FaultLabels{Occurrence: "leader transfer", Target: "new leader"},
		Traits:  faultkind.Traits{Story: faultkind.Does("is asked to become the leader", "are asked to become the leader")},
		Example: "{transfer: B, at: 10s, for: 1s}", Target: "machines of a consensus group, or of a store with a primary",
		Doc: "The leader transfers its leadership to one of the target machines. While the fault lasts, any later leader outside the " +
			"targets does the same. In a system of kind `primary` this is a planned switchover, which loses no acknowledged write; target the system " +
			"or its leader to switch over to any standby. If the target is a site with members of a consensus group, the fault applies only to " +
			"consensus groups.",
		New: func() param.Grouped { return &transfer{func(p *host.Plan, s raft.Set) { p.Leaders = s }} },
	}
}

// transfer is the action that other systems with a leader obey too.
type transfer struct{ action }

// TargetsAreCandidates marks a fault that harms none of its targets.
func (transfer) TargetsAreCandidates() {}

// CheckTarget accepts a name if the lead of any system can move there.
func (t transfer) CheckTarget(s *experiments.Scenario, name string) error {
	refusal := t.action.CheckTarget(s, name)
	for _, system := range s.Systems {
		if o, ok := system.Options.(shared.SwitchableOptions); ok && isMeant(s, []experiments.Selector{{Name: name}}, system.Name) {
			if err := o.AcceptTransfer(); refusal != nil {
				refusal = err
			}
		}
	}
	return refusal
}

func (t transfer) Strike(w *experiments.World, f *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	all := t.action.Strike(w, f, targets)
	for _, built := range w.Systems {
		system, ok := built.Instance.(shared.Switchable)
		if !ok || !isMeant(w.Scenario, f.Target.Groups, built.Name) {
			continue
		}
		if one := system.Transfer(f, targets[0]); !one.Missed {
			endOthers := all.End
			all.Missed, all.End = false, func() {
				endOthers()
				one.End()
			}
		}
	}
	return all
}

// isMeant tells whether one of some selectors names a machine of a system, and none of a consensus group.
func isMeant(s *experiments.Scenario, selectors []experiments.Selector, system string) bool {
	return slices.ContainsFunc(selectors, func(one experiments.Selector) bool {
		if one.Any != nil {
			return isMeant(s, one.Any, system)
		}
		return namesMachineOf(s, one.Name, system) && groupsNamed(s, one.Name) == nil
	})
}
