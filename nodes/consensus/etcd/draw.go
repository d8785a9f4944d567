package etcd

import (
	"time"

	"nines/nodes/internal/logrow"
	"nines/nodes/view"
)

// Draw adds the log and the election timer. Entries appear when they are handed to the disk,
// because the library keeps them to itself until then.
func (c *core) Draw(d *view.Drawing) {
	first, _ := c.log.FirstIndex()
	last, _ := c.log.LastIndex()
	log := logrow.Log{First: int64(first), Last: int64(last), Commit: int64(min(c.status().Commit, last))}
	log.Term = func(index int64) int64 {
		term, err := c.log.Term(uint64(index))
		must(err)
		return int64(term)
	}
	d.Rows = append(d.Rows, log.Row(logrow.Words{Certain: "committed", Uncertain: "not committed", Mark: "commit index"}))
	if c.leads() || !c.config.Voters.Has(c.member.ID) {
		return
	}
	// The library counts ticks. The time-out is drawn at the first of them.
	tick, ticks := c.member.Options.Heartbeat, max(c.jitter.timeout, c.jitter.shortest)
	next, _ := c.ticker.Left()
	more := max(0, int64(ticks)-1-privateField(c.node, "electionElapsed").Int())
	d.Gauges = append(d.Gauges, view.Countdown("election timeout", next+time.Duration(more)*tick, time.Duration(ticks)*tick))
}
