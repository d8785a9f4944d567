package glance

import (
	"cmp"
	"strings"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/view"
)

// Machine is what a machine is and holds at one instant.
type Machine struct {
	Role  string // as the machine believes; while it is down or reads its disk, what it is for
	Leads bool   // it believes that it leads; two may
	Copy  bool   // the key is kept here, or should be
	Value string // under the key, as a history prints it; "" if there is none; "✓" for a file without one
	Note  string // about 14 characters, or ""
	Parts []Part
	Hints []view.Hint

	Version [3]int64 // of the copy, as view.View has it
}

// Part is a component of a machine, such as a disk of an array.
type Part = view.Part

// At looks at a machine and at its copy of a key. Call it between two calls of Engine.Run.
func At(w *experiments.World, id nodes.ID, key uint64) Machine {
	n := w.Cluster.Node(id)
	v := view.View{Node: n, Key: key, Role: w.RoleOf(id)}
	switch system := systemOf(w, n); {
	case system == nil && strings.HasPrefix(n.Name(), "load "):
		v.Role = "client"
		if desk, ok := n.Protocol().(interface{ Caller() *ask.Caller }); ok {
			v.Breakers(desk.Caller())
		}
	case system != nil && v.Role != "balancer": // which stands in front of its system, and is no member
		if options, ok := w.Scenario.System(system.Name).Options.(view.Shower); ok {
			v.First = system.Instance.Members()[0]
			options.Show(&v)
		}
		v.Ask(system.Instance)
	}
	if n.Up() && n.Recovering() {
		v.Note = "recovering"
	} else {
		leader, ok := n.Protocol().(experiments.Leader)
		v.Leads = ok && leader.Leader()
		v.Ask(n.Protocol())
	}
	if v.Role == "" && v.Leads {
		v.Role = "leader"
	}
	return Machine{cmp.Or(v.Role, "server"), v.Leads, v.Copy, v.Value, v.Note, v.Parts, v.Hints, v.Version}
}

// systemOf returns the system that the name of a machine begins with, or nil.
func systemOf(w *experiments.World, n *nodes.Node) *experiments.Built {
	name, _, _ := strings.Cut(n.Name(), ".")
	for i, built := range w.Systems {
		if built.Name == name {
			return &w.Systems[i]
		}
	}
	return nil
}
