package monitor

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// operator is the person on call. Nothing but a page brings them to work. Once there, they find
// the faults that are really in force, and end them one after the other.
type operator struct {
	*operatorOptions
	*instance
	faults  []*experiments.Episode // that they could end, oldest first
	scanned int                    // episodes of the world
	task    *task                  // nil: they are idle
	acts    int64

	assigned map[*experiments.Episode]bool // whether they err; nil: all episodes are theirs, and chance decides
}

// task is the work on one episode.
type task struct {
	episode *experiments.Episode
	errs    bool // the next act is a mistake
	due     sim.Time
	alarm   sim.Handle

	wrong   *experiments.Machine // is stopped
	mistake *experiments.Occurrence
}

// inForce returns the episodes that the operator could end now.
func (o *operator) inForce() []*experiments.Episode {
	w := o.World
	for ; o.assigned == nil && o.scanned < len(w.Episodes); o.scanned++ {
		if p := w.Episodes[o.scanned]; !p.Missed && o.can(p.Fault, p.As) {
			o.faults = append(o.faults, p)
		}
	}
	o.faults = slices.DeleteFunc(o.faults, func(p *experiments.Episode) bool { return !w.InForce(p) })
	return o.faults
}

// busy tells whether there is a task. It drops one whose fault has ended by itself.
func (o *operator) busy() bool {
	if t := o.task; t != nil && t.wrong == nil && !o.World.InForce(t.episode) {
		o.World.Engine.Cancel(t.alarm)
		o.task = nil
	}
	return o.task != nil
}

// look takes up the latest fault, unless the operator is busy. away tells that they must come first.
func (o *operator) look(away bool) {
	faults := o.inForce()
	if o.busy() || len(faults) == 0 {
		return
	}
	p := faults[len(faults)-1]
	o.task = &task{episode: p, errs: o.assigned[p]}
	if draws := o.World.DrawsOf(p, "operator.mistake"); o.assigned == nil {
		o.task.errs = draws.Float64() < o.chance()
	}
	wait := o.work("first")
	if away {
		wait += o.draw(o.response, "response")
	}
	o.await(wait)
}

// draw returns a time of the task. It is the same whenever the page has come.
func (o *operator) draw(d dist.Distribution, purpose string) time.Duration {
	draws := o.World.DrawsOf(o.task.episode, "operator."+purpose)
	return min(dist.Delay(d, &draws), experiments.Endless/8)
}

// work returns how long one try takes.
func (o *operator) work(try string) time.Duration {
	d := o.draw(o.fix, "fix."+try)
	if o.approval != nil {
		d += o.draw(o.approval.time, "approval."+try)
	}
	return d
}

func (o *operator) await(d time.Duration) {
	e, t := o.World.Engine, o.task
	t.due = e.Now().Add(d)
	t.alarm = e.Schedule(t.due, experiments.Calling(o.act), sim.Event{Kind: e.Kind("operator acts")})
}

// act makes the mistake, undoes it, or ends the fault.
func (o *operator) act() {
	w, t := o.World, o.task
	switch {
	case t.wrong != nil:
		o.note("starts %s again", t.wrong.Node.Name())
		t.wrong.Restart()
		w.Over(t.mistake)
		t.wrong = nil
		o.await(o.work("second"))
		return
	case !w.InForce(t.episode):
	case t.errs:
		o.err(t)
		return
	default:
		o.note("ends fault %q", t.episode.Fault)
		w.Undo(t.episode)
		w.Occur(o.name, fix, 0)
	}
	if o.task = nil; slices.ContainsFunc(o.states, func(s state) bool { return s.open > 0 }) {
		o.look(false)
	}
}

// err stops a healthy machine. If there is none, the try has only taken time.
func (o *operator) err(t *task) {
	w, victims := o.World, o.victims(t.episode)
	if t.errs = false; len(victims) == 0 {
		o.await(o.work("second"))
		return
	}
	draws := w.DrawsOf(t.episode, "operator.victim")
	id := victims[draws.Below(uint64(len(victims)))]
	t.wrong, t.mistake = w.Machine(id), w.Begin(o.name, wrongStop)
	t.mistake.Local, t.mistake.Machine = true, id
	o.note("stops %s by mistake", t.wrong.Node.Name())
	t.wrong.Kill()
	o.await(o.draw(o.undo, "undo"))
}

// victims returns the running machines that an episode has spared: those of the systems that it
// has hit, or else those of all systems but the monitors.
func (o *operator) victims(p *experiments.Episode) []nodes.ID {
	var near, all []nodes.ID
	w := o.World
	for _, system := range w.Systems {
		if _, watches := system.Instance.(*instance); watches {
			continue
		}
		members := slices.Clone(system.Instance.Members())
		if e, ok := system.Instance.(experiments.Elastic); ok {
			for i, id := range members {
				members[i] = e.Holder(id)
			}
		}
		struck := func(id nodes.ID) bool { return p.Group(id) == 1 }
		hit := slices.ContainsFunc(members, struck)
		members = slices.DeleteFunc(members, func(id nodes.ID) bool { return struck(id) || !w.Cluster.Node(id).Up() })
		if all = append(all, members...); hit {
			near = append(near, members...)
		}
	}
	if near != nil {
		return near
	}
	return all
}

func (o *operator) note(format, name string) {
	o.acts++
	o.actions = append(o.actions, experiments.Moment{At: o.World.Engine.Now(), Text: "the operator " + fmt.Sprintf(format, name)})
}
