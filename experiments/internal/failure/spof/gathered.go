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
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/verdicts/caveat"
	"nines/nodes"
	"nines/sim"
)

// This file covers failures that take down all pods of a deployment. Pods do not move back after an
// outage, so successive outages can concentrate (gather) them on one node or site. A Loss is the
// permanent failure of one machine, system, site or region. It is Single if it is that of a machine or
// site. An Elastic system has Spares: empty slots in which pods can start.

// Gathered describes the history before a failure: earlier outages, since repaired, have moved all pods of
// some deployments to its target, or more than an even share of them.
type Gathered struct {
	After    []string            `json:"after"`              // the nodes and sites that were down, in order
	Crowding *placement.Crowding `json:"crowding,omitempty"` // nil if the target has all pods of a deployment

	layout modes.Layout  // the resulting placement of the pods
	away   time.Duration // length of each earlier outage, and of the gap after it
}

// listGatherings adds a failure for each node and site on which earlier outages can concentrate pods.
func (s *Study) listGatherings(w *experiments.World) {
	// Knows limits the search to the nodes and sites that a fault can name.
	for _, g := range placement.Survey(w, nil).Gatherings(s.stage.Knows) {
		l := &Loss{Target: g.On, AllPodsOf: g.Deployments, Gathered: &Gathered{g.After, g.Crowding, g.Layout, g.Away}}
		if g.IsZone {
			l.Sort = Site
			s.addPlace(w, l, g.On)
			continue
		}
		l.System, _, _ = strings.Cut(g.On, ".")
		l.Sort, l.systemSize = Machine, len(w.System(l.System).Members())
		s.losses = append(s.losses, l)
	}
}

// layout returns the placement of the pods before the crash, or nil for their initial placement.
func (l *Loss) layout() modes.Layout {
	if l.Gathered == nil {
		return nil
	}
	return l.Gathered.layout
}

// noteAllPods marks the machine and site failures that take down every pod of a deployment in the current
// placement. Deployments that no workload reaches are ignored: a scheduler, for example, is often a
// singleton on purpose.
func (s *Study) noteAllPods(w *experiments.World) {
	unreached := s.remarks.Only(caveat.Unreached).Parts()
	for _, l := range s.losses {
		if !l.Single() {
			continue
		}
		crash := s.crash(l.Target, 0)
		lost := w.Affected(experiments.Blow{Fault: &crash}, 0) // the processes that one occurrence of the crash would hit
		for _, system := range w.Systems {
			if losesAllPods(w, system.Instance, lost) && !slices.Contains(unreached, system.Name) {
				l.AllPodsOf = append(l.AllPodsOf, system.Name)
			}
		}
	}
}

// losesAllPods reports whether all running pods of a system are among the lost processes, while a slot
// remains in which a replacement could start.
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

// PodLosses returns the failures that take down every pod of a deployment but cause no lasting outage.
// They are not single points of failure, but deserve a warning.
func (r *Result) PodLosses() (found []*Loss) {
	for _, l := range r.Losses {
		if l.AllPodsOf != nil && l.Outcome.avoidsOutage() {
			found = append(found, l)
		}
	}
	return found
}

// Prelude returns the changes to Scenario that replay the earlier outages of l.Gathered in a plain run,
// and by how much they delay the crash. Most failures need none.
func (s *Study) Prelude(l *Loss) (changes []document.Entry, delay time.Duration) {
	if l.Gathered == nil {
		return nil, 0
	}
	text := func(key, value string) document.Entry { return document.NewEntry(key, document.NewText(value)) }
	for i, target := range l.Gathered.After {
		fault := document.NewMap(text(faultkind.Crash, target), text("at", sim.FormatDuration(s.crashAt+delay)), text("for", sim.FormatDuration(l.Gathered.away)))
		changes = append(changes, document.NewEntry(fmt.Sprint("faults.earlier-", i+1), fault))
		delay += 2 * l.Gathered.away
	}
	return append(changes, text("faults."+FaultName+".at", sim.FormatDuration(s.crashAt+delay))), delay
}
