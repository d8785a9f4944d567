package service

import (
	"slices"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/routing/balancer"
	"nines/sim"
)

// removed is what services tell of, besides what their machines do. It counts once, however
// many balancers agree.
var removed = &nodes.Event{Name: "removed", Noun: "removal", Doc: "a load balancer took a machine out of rotation, because of failed health checks or errors"}

// opinion is something that lasts as long as any balancer holds it.
type opinion struct {
	occurrence *experiments.Occurrence
	holders    []string
	renewed    sim.Time // a balancer last took it up
}

// hold notes that a balancer has taken up an opinion, or given it up.
func (f *farm) hold(o *opinion, event *nodes.Event, holder string, holds bool) {
	o.holders = slices.DeleteFunc(o.holders, func(h string) bool { return h == holder })
	if holds {
		o.holders, o.renewed = append(o.holders, holder), f.world.Engine.Now()
	}
	switch {
	case holds && o.occurrence == nil:
		o.occurrence = f.world.Begin(f.name, event)
		o.occurrence.Amount = 1
	case len(o.holders) == 0 && o.occurrence != nil:
		f.world.Over(o.occurrence)
		o.occurrence = nil
	}
}

// changed notes that a balancer took a machine out of its rotation, or put it
// back.
func (f *farm) changed(by string, machine nodes.ID, serving bool) {
	if f.removed[machine] == nil {
		f.removed[machine] = new(opinion)
	}
	f.rotations++
	f.hold(f.removed[machine], removed, by, !serving)
}

// panicked notes that the balancer in a caller began or ceased to ignore health.
func (f *farm) panicked(by string, panics bool) { f.hold(&f.panic, balancer.Panicking, by, panics) }
