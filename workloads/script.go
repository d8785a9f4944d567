package workloads

import (
	"cmp"

	"nines/nodes/ask"
	"nines/sim"
)

// script runs a load's steps.
type script struct {
	group   *Group
	step    int
	attempt int64
}

// runScript opens a desk at each site that the script names and begins it.
func (g *Group) runScript() {
	for _, step := range g.load.Script {
		if step.Site != "" && len(g.load.Port.At(step.Site).Machines) == 0 {
			panic("workloads: load " + g.load.Name + " has no machine to call at " + step.Site)
		}
		g.openDesk(g.seatOf(&step))
	}
	s := &script{group: g}
	if g.load.chained() {
		s.schedule()
		return
	}
	for i, step := range g.load.Script {
		cause := sim.NewCause(g.source, uint64(cmp.Or(step.Number, int64(i+1))-1))
		g.engine.ScheduleAs(cause, step.At, s, sim.Event{Kind: g.arrival, Arg: uint64(i)})
	}
}

// seatOf returns where the client of a step is. A user who names no site chooses among all
// machines, as those of an open load do.
func (g *Group) seatOf(step *Step) seat {
	return seat{site: cmp.Or(step.Site, g.load.Site), local: step.Site != "" || g.load.chained(), asks: step.Asks}
}

// schedule arranges for the current step to begin, if there is one: strictly
// after the end of the step before, or the two would count as concurrent.
func (s *script) schedule() {
	g := s.group
	if s.step == len(g.load.Script) {
		return
	}
	at := max(g.load.Script[s.step].At, g.engine.Now().Add(1))
	cause := sim.NewCause(g.source, uint64(g.Operations()))
	g.engine.ScheduleAs(cause, at, s, sim.Event{Kind: g.arrival, Arg: uint64(s.step)})
}

// Handle begins a step.
func (s *script) Handle(_ *sim.Engine, ev sim.Event) {
	g, step := s.group, &s.group.load.Script[ev.Arg]
	o, asker := ask.Operation{Client: ev.Arg, Verb: cmp.Or(step.Verb, ask.Read), Key: step.Key, More: step.More, Level: step.Level, Endpoint: step.Endpoint, Body: step.Body}, ask.Asker(s)
	if step.User > 0 {
		o.Client, asker = uint64(step.User-1), g
	}
	g.invoke(g.openDesk(g.seatOf(step)), o, asker)
}

// Answered goes on to the next step, or tries the same one again.
func (s *script) Answered(_ *ask.Caller, o *ask.Operation, a *ask.Answer) {
	s.group.learn(o, a)
	s.attempt++
	if a.Outcome == ask.OK || s.attempt >= s.group.load.Script[s.step].Repeat {
		s.step, s.attempt = s.step+1, 0
	}
	s.schedule()
}
