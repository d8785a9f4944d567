package host

import (
	"nines/nodes/consensus/raft"
	"nines/nodes/view"
)

// Show tells the role and the term. The core and the state machine may add to that, or correct it.
func (m *Member) Show(v *view.View) {
	if m.core == nil {
		return
	}
	switch s := &m.status; {
	case s.Role == raft.Leader:
		v.Role = "leader"
	case s.Role == raft.Candidate:
		v.Role = "candidate"
	case s.Role == raft.PreCandidate:
		v.Role = "pre-candidate"
	case s.Config.Voters.Has(m.ID):
		v.Role = "follower"
	case s.Config.Learners.Has(m.ID):
		v.Role = "learner"
	default:
		v.Role, v.Copy = "spare", false
	}
	v.Number("term {}", int64(m.status.Term))
	v.Version = [3]int64{int64(m.applied.Index)} // all members apply the same entries
	v.Ask(m.core)
	v.Ask(m.machine)
}

// Show tells the value that committed entries have left under the key.
func (s *replicatedMap) Show(v *view.View) {
	c := s.cells[v.Key]
	v.Hold(c.value, c.list...)
	v.Copy = v.Copy || v.Value != ""
}
