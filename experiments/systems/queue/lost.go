package queue

import (
	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/messaging/queue"
	"nines/sim"
	"nines/workloads/history"
)

var (
	_ contract.Keeper     = account{}
	_ contract.Delivering = account{}
)

func lost() *experiments.Measure {
	m := contract.LostMeasure("messages", "A message is lost if no worker has handled or received it, and it is neither in the queue nor among the dead letters at the end of the run. "+
		"For a replicated queue, the leader's state is used.")
	m.Clause, m.Label, m.Example = "queue SYSTEM lost VALUE acknowledged messages", "acknowledged messages that SYSTEM lost", "lost(jobs)"
	m.Title = "acknowledged messages lost"
	return m
}

// survey returns what a queue that does not serve would find on its disks.
func (b built) survey() shared.Replicas[ask.ID] {
	if b.options.replicated() {
		return shared.OfGroup(b.World, b.All, protocol.Logged)
	}
	messages, health := protocol.Survey(b.World.Cluster.Node(b.All[0]).Disk())
	return shared.Replicas[ask.ID]{{Has: shared.InLog(messages, 0), Electable: health != disk.Damaged, Damaged: health == disk.Damaged}}
}

// Surviving tells whether a message was handled, or still can be.
func (a account) Surviving(op *history.Op) contract.Effects {
	switch e := a.Entry(op.Arg); {
	case op.Verb != protocol.Publish, e != nil && e.Handled != sim.Never, a.held[op.Arg]:
		return contract.Once(true, true)
	default:
		return a.disks.Has(ask.ID(op.Arg))
	}
}

// Delivered returns the message that an operation has taken out of the queue's care.
func (account) Delivered(op *history.Op) ask.Value { return op.Result }
