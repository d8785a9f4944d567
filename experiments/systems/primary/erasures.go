package primary

import (
	"maps"
	"slices"

	"nines/experiments"
	"nines/experiments/measures"
	"nines/nodes"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
)

// erasures records when replicas lose all their data. It only observes.
type erasures struct {
	emptySince map[nodes.ID]sim.Time // erased, and without data from a primary since

	// Since a primary last had all the data, or else the latest ones. Erasing an empty replica does not count.
	recent []erasure
}

func (e *erasures) isEmpty(id nodes.ID) bool {
	_, isEmpty := e.emptySince[id]
	return isEmpty
}

type erasure struct {
	at      sim.Time
	replica nodes.ID
}

// slowCause is an episode that erased a replica only some time after it began: a memory leak, or a pause
// after which a supervisor kills the process.
type slowCause struct {
	*experiments.Episode
	erased sim.Time
}

// is tells whether the episode is a certain strike of a fault.
func (c slowCause) is(fault string, at measures.Strike) bool {
	return c.Fault == fault && c.From == at.From
}

// watchDisks reports each replica or backup machine that gets an empty disk.
func (s *store) watchDisks() {
	s.erasures.emptySince = make(map[nodes.ID]sim.Time)
	for _, id := range slices.Concat(s.All, s.keepers) {
		d := s.World.Cluster.Node(id).Disk()
		wipes := d.Wipes()
		d.Watch(func() {
			if d.Wipes() > wipes {
				wipes = d.Wipes()
				s.noteErasure(id)
			}
		})
	}
}

// noteCrash reports a replica that kept its data only in memory.
func (s *store) noteCrash(id nodes.ID) {
	if s.options.Persistence == protocol.Volatile && slices.Contains(s.All, id) {
		s.noteErasure(id)
	}
}

func (s *store) noteErasure(id nodes.ID) {
	e, now := &s.erasures, s.World.Engine.Now()
	if slices.Contains(s.keepers, id) {
		s.backupErasures = append(s.backupErasures, now)
		return
	}
	s.noteFurtherDamage()
	if e.isEmpty(id) {
		return
	}
	if e.recent != nil && e.recent[0].at < s.soundAt {
		e.recent = nil
	}
	e.emptySince[id], e.recent = now, append(e.recent, erasure{now, id})
	s.terms.erase(erasure{now, id})
	if s.areAllReplicasEmpty() {
		s.noteLossOfLog()
	}
}

// slowCauses returns the episodes that may have led to an erasure, unless one began with it. These are the
// ones in effect that stop the replica, or else all in effect on it, or else the last that hit it.
func (e erasure) slowCauses(episodes []*experiments.Episode) []slowCause {
	var stopping, inEffect, last []slowCause
	for _, p := range episodes {
		switch cause := (slowCause{p, e.at}); {
		case p.From > e.at || p.Group(e.replica) == 0:
		case p.To >= e.at && p.As != nil && p.As.Kind.Downs:
			if p.From == e.at {
				return nil
			}
			stopping = append(stopping, cause)
		case p.To >= e.at:
			inEffect = append(inEffect, cause)
		default:
			last = []slowCause{cause}
		}
	}
	switch {
	case stopping != nil:
		return stopping
	case inEffect != nil:
		return inEffect
	}
	return last
}

// noteRefills must be called only while there is a primary.
func (s *store) noteRefills() {
	maps.DeleteFunc(s.erasures.emptySince, func(id nodes.ID, _ sim.Time) bool {
		m := s.member(id)
		return m != nil && m.Last().Index > 0
	})
}
