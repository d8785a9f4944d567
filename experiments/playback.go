package experiments

import (
	"nines/experiments/internal/scenarios/playback"
	"nines/nodes"
	"nines/sim"
)

// player plays the recorded outages of one target of a fault with Schedule.Replay: a machine or site,
// or else the one component in struck.
type player struct {
	*injector
	outages []playback.Outage
}

// replay gives each target of a fault the history of a machine of its log.
func (w *World) replay(f *Fault) {
	for _, p := range w.players(f) {
		p.next()
	}
}

func (w *World) players(f *Fault) (all []*player) {
	if f.Replay.ByName {
		for _, m := range f.Replay.Machines {
			for _, j := range w.injectorsNamed(f, m.Name) {
				all = append(all, &player{j, m.Outages})
			}
		}
		return all
	}
	targets := w.injectors(f)
	drawn := f.Replay.Draw(len(targets), func(i int) sim.Stream { return targets[i].draws.life.At(0, 0) })
	for i, j := range targets {
		all = append(all, &player{j, drawn[i]})
	}
	return all
}

// injectors returns one for each target of each() or each-site().
func (w *World) injectors(f *Fault) (all []*injector) {
	if f.Target.Components {
		for _, c := range w.chosen(f.Target.Groups[0], nil) {
			all = append(all, w.injectorOfComponent(f, c))
		}
		return all
	}
	for _, u := range w.units(f, func(nodes.ID) uint64 { return 0 }) {
		all = append(all, w.injector(f, &u))
	}
	return all
}

// injectorsNamed returns one for each target that a name means. The decoder has checked that it is one.
func (w *World) injectorsNamed(f *Fault, name string) (all []*injector) {
	switch {
	case f.Target.Components:
		for _, c := range w.Scenario.componentsOf(name) {
			all = append(all, w.injectorOfComponent(f, c))
		}
	case f.Target.Sites != nil:
		all = append(all, w.injector(f, &unit{site: name}))
	default:
		for _, id := range w.named(name) {
			all = append(all, w.injector(f, &unit{machine: id}))
		}
	}
	return all
}

func (w *World) injectorOfComponent(f *Fault, c Component) *injector {
	j := w.injectorAt(f, sim.HashString(c.String()))
	j.struck = []Component{c}
	return j
}

// next schedules the next outage, if it begins within the run.
func (p *player) next() {
	if p.count == uint64(len(p.outages)) {
		return
	}
	if at := sim.Start.Add(p.outages[p.count].Down); at < p.world.Scenario.Window.End() {
		p.world.Engine.ScheduleAs(sim.NewCause(p.source, p.count), at, p, sim.Event{Kind: p.begin, Arg: p.count})
	}
}

// Handle begins an outage. Its end schedules the next one, so that the two never overlap.
func (p *player) Handle(e *sim.Engine, ev sim.Event) {
	n := ev.Arg
	var end func()
	if p.only != nil {
		end = p.strike(n, 0)
	} else {
		end = p.harm(p.withTenants(p.ownersOfStruck()))
	}
	p.follow(n)
	p.count++
	over := func() {
		end()
		p.next()
	}
	e.Schedule(sim.Start.Add(p.outages[n].Up), Calling(over), sim.Event{Kind: p.end, Arg: n})
}
