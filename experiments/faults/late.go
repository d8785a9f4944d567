package faults

import (
	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
)

const lateMessageName = "late-message"

func lateMessageFault() *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: lateMessageName, Groups: true, Passable: true, OneMessage: true, Least: 2, Most: 2, Rest: true,
		Target:  "a list of two groups, the senders and the receivers, each a selector or a workload; if you name only one group, all other machines are the receivers. " + oneByOne,
		Labels:  experiments.FaultLabels{Occurrence: "message delay", Target: "delayed links"},
		Example: "{late-message: [A, B], at: 10s, for: 2s}",
		Doc: "The next message from the first group to the second is held back, and arrives when the fault ends. Later " +
			"messages overtake it, except on a TCP-like link with `session: true`, where they wait behind it.",
		New: func() param.Grouped { return new(lateMessage) },
	}
}

type lateMessage struct{ kind string }

func (l *lateMessage) Params() []param.Param {
	return []param.Param{
		{Name: "message", Label: "delayed message kind", Value: param.Text(&l.kind), Doc: "the kind of the message, as nines trace prints it, such as vote-reply; default: any kind"},
	}
}

func (l *lateMessage) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	if len(targets[0]) == 0 || len(targets[1]) == 0 {
		return experiments.Missed()
	}
	held := w.Network.HoldNext(targets[0], targets[1], l.kind)
	return experiments.Strike{
		End:    held.Heal,
		Effect: func() string { return describe(held.Effect()) },
		// Only a run knows the kinds of its messages. A misspelt one thus shows as a fault that never struck.
		Waiting: func() bool { return held.Effect().Held == 0 },
	}
}
