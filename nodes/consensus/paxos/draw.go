package paxos

import (
	"nines/nodes/consensus/raft"
	"nines/nodes/internal/logrow"
	"nines/nodes/view"
)

// Draw adds the slots with the rounds in which this server accepted them, and the election timer.
func (d *driver) Draw(to *view.Drawing) {
	slots := logrow.Log{First: int64(d.log.base) + 1, Last: int64(d.log.last()), Commit: int64(d.chosen), Unordered: true}
	slots.Term = func(slot int64) int64 { return int64(d.log.at(uint64(slot)).Ballot.Round()) }
	to.Rows = append(to.Rows, slots.Row(logrow.Words{Certain: "chosen", Uncertain: "only accepted", Mark: "chosen up to here"}))
	if d.role != raft.Leader && d.election.Armed() {
		left, whole := d.election.Left()
		to.Gauges = append(to.Gauges, view.Countdown("election timeout", left, whole))
	}
}
