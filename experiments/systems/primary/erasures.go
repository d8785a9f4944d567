package primary

import (
	"maps"
	"slices"

	"nines/experiments"
	"nines/nodes"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
)

// erasures records when replicas lose all their data. It only observes.
type erasures struct {
	empty map[nodes.ID]bool // erased, and without data from a primary since

	// Of the erasures since a primary last had all the data. Erasing an empty replica does not count.
	first, last sim.Time
	firstOn     nodes.ID
}

// watchDisks reports each replica that gets an empty disk.
func (s *store) watchDisks() {
	s.erasures.empty = make(map[nodes.ID]bool)
	for _, id := range s.All {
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
	if e.empty[id] {
		return
	}
	if e.first < s.soundAt {
		e.first, e.firstOn = now, id
	}
	e.empty[id], e.last = true, now
}

// earlierCauses returns the episodes that may have led to the first erasure, if none began with it: a memory
// leak, or a pause after which a supervisor kills the process.
func (e *erasures) earlierCauses(episodes []*experiments.Episode) (causes []*experiments.Episode) {
	var latest []*experiments.Episode
	for _, p := range episodes {
		switch {
		case p.From > e.first || p.Group(e.firstOn) == 0:
		case p.From == e.first:
			return nil
		case p.To >= e.first:
			causes = append(causes, p)
		default:
			latest = []*experiments.Episode{p}
		}
	}
	if causes == nil {
		return latest
	}
	return causes
}

// noteRefills must be called only while there is a primary.
func (s *store) noteRefills() {
	maps.DeleteFunc(s.erasures.empty, func(id nodes.ID, _ bool) bool {
		m := s.member(id)
		return m != nil && m.Last().Index > 0
	})
}
