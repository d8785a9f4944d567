package host

import (
	"nines/nodes"
	"nines/nodes/consensus/raft"
	"nines/nodes/internal/logrow"
	"nines/nodes/view"
)

// Draw adds the core's log and election timer, and the shapes of the state machine. A group of
// one replicates nothing, so its log is left out unless that is all there is to see.
func (m *Member) Draw(d *view.Drawing) {
	if m == nil || m.core == nil {
		return
	}
	if _, plain := m.machine.(*replicatedMap); plain || len(m.Env.Members()) > 1 {
		d.Ask(m.core)
	}
	d.Ask(m.machine)
}

// Draw adds the log and the election timer.
func (d *driver) Draw(to *view.Drawing) { d.draw(to, d.election) }

// Draw adds the log, and the timer that stands in for the election timer.
func (c *connected) Draw(to *view.Drawing) { c.driver.draw(to, c.timer) }

func (d *driver) draw(to *view.Drawing, election *nodes.Timer) {
	s, entries := d.Status(), d.Entries()
	log := logrow.Log{First: int64(s.Last) + 1 - int64(len(entries)), Last: int64(s.Last), Commit: int64(s.Commit)}
	log.Term = func(index int64) int64 { return int64(entries[index-log.First].Term) }
	to.Rows = append(to.Rows, log.Row(logrow.Words{Certain: "committed", Uncertain: "not committed", Mark: "commit index"}))
	if s.Role != raft.Leader && s.Config.Voters.Has(d.member.ID) && election.Armed() {
		left, whole := election.Left()
		to.Gauges = append(to.Gauges, view.Countdown("election timeout", left, whole))
	}
}
