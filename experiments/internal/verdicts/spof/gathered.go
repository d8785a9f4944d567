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
	"nines/sim"
)

// Gathered says that a loss comes after earlier ones, which have been repaired, but have left all
// pods of some deployments on its target.
type Gathered struct {
	Deployments []string `json:"deployments"`
	After       []string `json:"after"` // the nodes and sites that were away, one after another

	layout modes.Layout
	away   time.Duration // each of them, and as long again until the next
}

// listGatherings adds the losses of the nodes and sites on which pods can gather.
func (s *Study) listGatherings(w *experiments.World) {
	for _, g := range placement.Survey(w, nil).Gatherings(s.stage.Knows) {
		l := &Loss{Target: g.On, Gathered: &Gathered{g.Deployments, g.After, g.Layout, g.Away}}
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

// GatheredOutages returns the losses of gathered pods that take a load down until they are replaced.
func (r *Result) GatheredOutages() []*Loss {
	return slices.DeleteFunc(slices.Clone(r.Losses), func(l *Loss) bool { return l.Gathered == nil || l.Outages() == nil })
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
