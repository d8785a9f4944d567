package trial

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// placeLeaders leaves them where the year would have, or where a stress wants them. There is no load yet,
// unless an autoscaler needs it.
func (w *watch) placeLeaders(spec *Spec) {
	s, began := w.stage, w.now()
	switch {
	case spec.Stress != nil && spec.Stress.Placement != modes.Placement{}:
		w.forceLeaders(spec.Stress.Placement, spec.Incidents[0].Blows[0])
	case s.distant || slices.ContainsFunc(spec.Incidents, func(in modes.Incident) bool { return slices.Contains(s.uneven, in.Risk.Name) }):
		w.moveLeaders()
	}
	if w.now() == began {
		return
	}
	w.awaitLeaders(experiments.Endless, nil)
	if w.factor > 0 { // these failovers stand for ones long ago, so no connection may remember them
		w.during(w.renewPools)
	}
}

// forceLeaders causes failovers until each sole leader is in its place. A system that does not
// elect one there would hardly do so in the year.
func (w *watch) forceLeaders(p modes.Placement, b experiments.Blow) {
	const triesPerMachine = 2
	hit := w.world.Targets(b, 0)
	wanted := func(id nodes.ID) bool {
		if p.Site != "" {
			return w.world.Cluster.Node(id).Site() == p.Site
		}
		return len(hit) > 0 && slices.Contains(hit[0], id) == p.Hit
	}
	for _, i := range w.stage.led {
		members := w.world.Systems[i].Instance.Members()
		for range triesPerMachine * len(members) {
			if leaders := w.leading(members); len(leaders) == 1 && !wanted(leaders[0]) && slices.ContainsFunc(members, wanted) {
				w.unseat(leaders, experiments.Endless)
			}
		}
	}
}

// moveLeaders lets earlier incidents happen. Their number is so large that the rarest comes a few
// times. It does not depend on whom they hit, so a place that is seldom hit leads for longer, as in the year.
func (w *watch) moveLeaders() {
	const (
		failoversEach = 4 // are enough for a system to forget its first leader
		drawnMax      = 1000
		fewTimes      = 3 // and up to two more, so that the number is not always even
	)
	s, all, rarest := w.stage, 0.0, math.Inf(1)
	for _, m := range s.leaderRisks {
		all, rarest = all+s.perYear(m), min(rarest, s.perYear(m))
	}
	draws := w.world.Engine.Key("year.earlier", sim.NoEntity).At(0, 0)
	count := dist.Saturate(float64(min(all/rarest, drawnMax) * (fewTimes + float64(2*float64(draws.Float64())))))
	for n, played := int64(0), 0; n < count && w.err == nil; n++ {
		at, i := float64(draws.Float64()*all), 0
		for ; i < len(s.leaderRisks)-1 && at >= s.perYear(s.leaderRisks[i]); i++ {
			at -= s.perYear(s.leaderRisks[i])
		}
		m := s.leaderRisks[i]
		if w.replay(s.Draw(s.Risks[m.risk], m.turn, 0, &draws), earlierNumber(&draws)) {
			played++
			if played == failoversEach*len(s.led) {
				count = min(count, n+1+int64(draws.Below(uint64(n+2))))
			}
		}
	}
}

// earlierNumber draws that of a blow, which differs from those of the trial's own.
func earlierNumber(draws *sim.Stream) uint64 { return draws.Uint64()>>32 | 1<<32 }

// replay lets those blows of an incident fall that may depose a leader. It returns whether one has fallen.
func (w *watch) replay(in modes.Incident, number uint64) (played bool) {
	for i, b := range in.Blows {
		c, k := change{number: number + uint64(i), Blow: b}, b.Fault.Kind
		if modes.IsRescue(b.Fault) || !canUnseat(b.Fault) {
			continue
		}
		if k.Downs && !k.Groups && !k.Path {
			hit := slices.DeleteFunc(slices.Concat(w.world.Targets(b, c.number)...), func(id nodes.ID) bool { return !slices.Contains(w.stage.candidates, id) })
			if len(w.leading(hit)) > 0 {
				w.unseat(hit, b.For)
				played = true
			}
			continue
		}
		var end func()
		w.as(c, func() { end = w.world.Strike(b, c.number) })
		if end != nil {
			w.awaitLeaders(b.For, nil)
			w.as(c, end)
			w.awaitLeaders(experiments.Endless, nil)
			played = true
		}
	}
	return played
}

// unseat takes some candidates down until others lead, or for at most some time. They keep their
// disks, and other processes on their machines run on, so that nothing but the leaders changes.
func (w *watch) unseat(down []nodes.ID, most time.Duration) {
	began, leaders := w.now(), len(w.leading(w.stage.candidates))
	replaced := func() bool { return len(w.leading(w.stage.candidates)) >= leaders }
	w.each(down, func(m *experiments.Machine) {
		if len(m.Node.Tenants()) > 1 {
			m.Kill()
		} else {
			m.Crash()
		}
	})
	w.awaitLeaders(most, replaced)
	w.each(down, (*experiments.Machine).Restart)
	w.advance(w.now().Sub(began) / 2) // they rejoin
	w.awaitLeaders(experiments.Endless, replaced)
}

// each does something to some machines, in one event.
func (w *watch) each(ids []nodes.ID, do func(*experiments.Machine)) {
	w.during(func() {
		for _, id := range ids {
			do(w.world.Machine(id))
		}
	})
}

// awaitLeaders lets the systems with leaders react to a change, for at most some time, or until
// they are done, if that is given.
func (w *watch) awaitLeaders(most time.Duration, done func() bool) {
	const election = time.Minute // outlasts the usual ones, for a system that cannot tell its own
	changed := w.now()
	for w.err == nil && w.stage.led != nil {
		until, outlooks := changed, w.world.Outlooks(changed)
		for _, i := range w.stage.led {
			if outlooks[i].Until == sim.Never {
				outlooks[i].Until = changed.Add(max(w.stage.Watch, election))
			}
			until = max(until, outlooks[i].Until)
		}
		wait := min(until, changed.Add(most)).Sub(w.now())
		if wait <= 0 || done != nil && done() {
			return
		}
		w.advance(min(wait, max(time.Second, w.now().Sub(changed)/steady.LookPart)))
	}
}
