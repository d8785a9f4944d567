package primary

import (
	"nines/nodes"
	protocol "nines/nodes/replication/primary"
	"nines/nodes/view"
)

// Record lets the members remember their heartbeats, and begins to count their mistakes.
func (s *store) Record() {
	s.counted = make(map[nodes.ID]int64)
	for _, id := range s.voters {
		if m := s.member(id); m != nil {
			m.Record()
		}
	}
}

// boot returns the next incarnation of a member.
func (s *store) boot() nodes.Protocol {
	m := protocol.New(s.options)
	if s.counted != nil {
		m.Record()
	}
	return m
}

// countMistake leaves out what is not measured, so that the counts add up to count(mistake).
func (s *store) countMistake(id nodes.ID) {
	if now, measured := s.World.Engine.Now(), &s.World.Scenario.Window; s.counted != nil && measured.From <= now && now < measured.To {
		s.counted[id]++
	}
}

// Draw adds how often a member has suspected a running primary, if it ever has.
func (s *store) Draw(d *view.Drawing) {
	if count := s.counted[d.Node.ID()]; count > 0 {
		d.Gauges = append(d.Gauges, view.Gauge{Title: view.Label{Words: "false suspicions"}, Value: count})
	}
}
