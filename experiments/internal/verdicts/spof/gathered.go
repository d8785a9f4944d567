package spof

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/placement"
	"nines/experiments/internal/verdicts/caveat"
	"nines/nodes"
	"nines/sim"
)

// Gathered says that a loss comes after earlier ones, which have been repaired, but have left all
// pods of some deployments on its target, or more than its share.
type Gathered struct {
	After    []string            `json:"after"`              // the nodes and sites that were away, one after another
	Crowding *placement.Crowding `json:"crowding,omitempty"` // unless the target has all pods of a deployment

	layout modes.Layout
	away   time.Duration // each of them, and as long again until the next
}

// listGatherings adds the losses of the nodes and sites on which pods can gather.
func (s *Study) listGatherings(w *experiments.World) {
	for _, g := range placement.Survey(w, nil).Gatherings(s.stage.Knows) {
		l := &Loss{Target: g.On, AllPodsOf: g.Deployments, Gathered: &Gathered{g.After, g.Crowding, g.Layout, g.Away}}
		if g.IsZone {
			l.Sort = Site
			s.addPlace(w, l, g.On)
			continue
		}
		l.System, _, _ = strings.Cut(g.On, ".")
		l.Sort, l.peers = Machine, len(w.System(l.System).Members())
		s.losses = append(s.losses, l)
	}
}

// layout returns where the pods are before a loss; nil: where they begin.
func (l *Loss) layout() modes.Layout {
	if l.Gathered == nil {
		return nil
	}
	return l.Gathered.layout
}

// noteAllPods marks the single losses that take every pod of a deployment, where the pods are now.
// One that no load reaches is left out: a scheduler must often run only once.
func (s *Study) noteAllPods(w *experiments.World) {
	unreached := s.remarks.Only(caveat.Unreached).Parts()
	for _, l := range s.losses {
		if !l.Single() {
			continue
		}
		crash := s.crash(l.Target, 0)
		lost := w.Affected(experiments.Blow{Fault: &crash}, 0)
		for _, system := range w.Systems {
			if losesAllPods(w, system.Instance, lost) && !slices.Contains(unreached, system.Name) {
				l.AllPodsOf = append(l.AllPodsOf, system.Name)
			}
		}
	}
}

// losesAllPods tells whether a system runs only in some processes, and could also run elsewhere.
func losesAllPods(w *experiments.World, system experiments.Instance, lost []nodes.ID) bool {
	elastic, ok := system.(experiments.Elastic)
	if !ok {
		return false
	}
	isUp := func(id nodes.ID) bool { return w.Cluster.Node(id).Up() }
	slots := slices.Concat(system.Members(), elastic.Spares())
	left := slices.DeleteFunc(slices.Clone(slots), func(id nodes.ID) bool { return slices.Contains(lost, id) })
	return slices.ContainsFunc(slots, isUp) && len(left) > 0 && !slices.ContainsFunc(left, isUp)
}

// PodLosses returns those that take every pod of a deployment, and stop no load for good. So they
// are no single points of failure, whether the pods have gathered or there is only one.
func (r *Result) PodLosses() (found []*Loss) {
	for _, l := range r.Losses {
		if l.AllPodsOf != nil && l.Outcome.survives() {
			found = append(found, l)
		}
	}
	return found
}

// Prelude returns the changes of Scenario that let the pods gather before a loss in a plain run,
// and by how much they delay it. Most losses need none.
func (s *Study) Prelude(l *Loss) (changes []document.Entry, delay time.Duration) {
	if l.Gathered == nil {
		return nil, 0
	}
	text := func(key, value string) document.Entry { return document.NewEntry(key, document.NewText(value)) }
	for i, target := range l.Gathered.After {
		fault := document.NewMap(text("crash", target), text("at", sim.FormatDuration(s.at+delay)), text("for", sim.FormatDuration(l.Gathered.away)))
		changes = append(changes, document.NewEntry(fmt.Sprint("faults.earlier-", i+1), fault))
		delay += 2 * l.Gathered.away
	}
	return append(changes, text("faults."+FaultName+".at", sim.FormatDuration(s.at+delay))), delay
}
