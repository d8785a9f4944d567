package steer

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/nodes"
	"nines/sim/words"
)

// machines returns those of a world that have some names.
func machines(w *experiments.World, names []string) (found []*nodes.Node) {
	for _, n := range w.Cluster.All() {
		if slices.Contains(names, w.MachineName(n.ID())) || slices.Contains(names, n.Name()) {
			found = append(found, n)
		}
	}
	return found
}

// selectors returns what a fault calls some machines. Each must be in one of the worlds.
func (d *actionWriter) selectors(names []string) (selectors []string, err error) {
	if len(names) == 0 {
		return nil, errors.New("no machine is selected")
	}
	for _, name := range names {
		selector := ""
		for _, w := range d.worlds {
			for _, n := range machines(w, []string{name}) {
				if w.Scenario.Knows(w.SelectorOf(n.ID())) {
					selector = w.SelectorOf(n.ID())
				}
			}
		}
		if selector == "" {
			return nil, fmt.Errorf("%q is not a machine that a fault can target", name)
		}
		selectors = words.Once(selectors, selector)
	}
	return selectors, nil
}

// anyMachine tells whether something holds for one of some machines, in any world.
func (d *actionWriter) anyMachine(names []string, holds func(*nodes.Node) bool) bool {
	return slices.ContainsFunc(d.worlds, func(w *experiments.World) bool { return slices.ContainsFunc(machines(w, names), holds) })
}

func runs(n *nodes.Node) bool { return n.Up() && !n.Paused() }

// strike returns drafts for a new fault that begins now. Its name begins with a stem, and its
// target names some places.
func (d *actionWriter) strike(stem, kind string, target *document.Node, places []string, more ...document.Entry) []draft {
	entries := []document.Entry{document.NewEntry(kind, target), document.NewEntry("at", instant(d.at))}
	return d.add("faults."+d.unused(stem, 1), document.NewMap(append(entries, more...)...), func(s *experiments.Scenario) bool {
		return !slices.ContainsFunc(places, func(name string) bool { return !s.Knows(name) })
	})
}

func together(places []string) *document.Node { return document.NewText(strings.Join(places, "+")) }

// stop crashes or pauses machines.
func (d *actionWriter) stop(a Action) ([]draft, error) {
	selectors, err := d.selectors(a.Machines)
	switch {
	case err != nil:
		return nil, err
	case !d.anyMachine(a.Machines, (*nodes.Node).Up):
		return nil, fmt.Errorf("%s down already", are(a.Machines))
	case a.Do == "pause" && !d.anyMachine(a.Machines, runs):
		return nil, fmt.Errorf("%s paused already", are(a.Machines))
	}
	return d.strike(a.Do, a.Do, together(selectors), selectors), nil
}

// restart ends the faults that stop some machines. If none does, it crashes them for a moment.
func (d *actionWriter) restart(a Action) ([]draft, error) {
	selectors, err := d.selectors(a.Machines)
	if err != nil {
		return nil, err
	}
	found := d.inForce(func(w *experiments.World, p *experiments.Episode) bool {
		return p.As.Kind.Downs && slices.ContainsFunc(machines(w, a.Machines), func(n *nodes.Node) bool { return !runs(n) && p.Group(n.ID()) > 0 })
	})
	if found == nil && !d.anyMachine(a.Machines, runs) {
		return nil, fmt.Errorf("%s not stopped by a fault, so there is none to end", are(a.Machines))
	}
	if found == nil {
		return d.strike("restart", faultkind.Crash, together(selectors), selectors, document.NewEntry("for", length(momentTicks*d.tick()))), nil
	}
	for _, e := range found {
		if !within(e.world, e.Targets[0], a.Machines) {
			d.note = "Fault \"" + e.Fault + "\" ends for all machines that it affects."
		}
	}
	changes, err := d.finish(found)
	return d.alter(changes...), err
}

// fail lets a disk die for good. What takes its place is up to its system.
func (d *actionWriter) fail(a Action) ([]draft, error) {
	part := fmt.Sprint("disk", a.Disk)
	disk := a.System + "." + part
	has := func(s *experiments.Scenario) bool { return s.Components(experiments.Selector{Name: disk}) != nil }
	err := fmt.Errorf("there is no disk %q", disk)
	for _, w := range d.worlds {
		switch {
		case !has(w.Scenario):
		case shows(w, a.System, glance.Part{Name: part, State: "dead"}):
			err = fmt.Errorf("disk %s has already failed", disk)
		case shows(w, a.System, glance.Part{Name: part, State: "rebuilding"}): // a fault would change nothing
			err = fmt.Errorf("the disk %s has failed already and is being rebuilt: choose another one", disk)
		default:
			return d.add("faults."+d.unused("fail", 1), document.NewMap(entry(faultkind.Fail, disk), document.NewEntry("at", instant(d.at))), has), nil
		}
	}
	return nil, err
}

// shows tells whether a machine of a system has a part in some state.
func shows(w *experiments.World, system string, part glance.Part) bool {
	return slices.ContainsFunc(w.System(system).Members(), func(id nodes.ID) bool { return slices.Contains(glance.At(w, id, 0).Parts, part) })
}

// within tells whether all of a group are among some machines, or are processes on them.
func within(w *experiments.World, group []nodes.ID, names []string) bool {
	meant := machines(w, names)
	return !slices.ContainsFunc(group, func(id nodes.ID) bool {
		return !slices.ContainsFunc(meant, func(n *nodes.Node) bool { return n.Host() == w.Cluster.Node(id).Host() })
	})
}

// are begins a sentence about some machines.
func are(names []string) string {
	if len(names) == 1 {
		return names[0] + " is"
	}
	return "these machines are"
}
