package experiments

import (
	"slices"

	"nines/nodes"
	"nines/nodes/disk"
)

// Machine is what the faults in force do to one machine. Episodes may overlap:
// a machine runs again when the last one that stopped it is over, slowness
// multiplies, drifts add up, and of two faults of one sort of its disk the
// later one counts while both last.
type Machine struct {
	Node *nodes.Node
	host *Machine // has the cores and the clock; itself, unless it is a guest

	downs      int64 // crashes in force
	pauses     int64
	slow       layers[float64] // factors
	slowGuests layers[slowProcess]
	drift      int64         // of its clock without faults, in ppb
	drifts     layers[int64] // what is added to it
	disk       map[string]*layers[disk.Condition]
	processes  []Process

	supervised  bool         // by a kubelet; see Supervise
	supervision *supervision // nil unless its system has a Supervisor
}

// Process is something on a machine that its crashes end, such as a leak of
// memory.
type Process interface {
	Crashed()
	Restarted()
}

// Machine returns what befalls a machine.
func (w *World) Machine(id nodes.ID) *Machine {
	m := w.machines[id]
	if m == nil {
		m = &Machine{Node: w.Cluster.Node(id), drift: w.drifts[id], disk: make(map[string]*layers[disk.Condition])}
		w.machines[id] = m
		m.host = w.Machine(m.Node.Host().ID())
	}
	return m
}

// Up tells whether no crash is in force.
func (m *Machine) Up() bool { return m.downs == 0 }

// Kill ends the process on the machine until Restart.
func (m *Machine) Kill() { m.stop(); m.Node.Kill() }

// Crash stops the machine until Restart.
func (m *Machine) Crash() { m.stop(); m.Node.Crash() }

// Amnesia stops the machine until Restart, and takes its disk along.
func (m *Machine) Amnesia() {
	m.stop()
	m.Node.Amnesia()
	clear(m.disk) // the new disk is sound
}

func (m *Machine) stop() {
	m.downs++
	for _, p := range m.processes {
		p.Crashed()
	}
}

// Restart is the end of a crash.
func (m *Machine) Restart() {
	if m.downs--; m.downs > 0 || m.supervised {
		return
	}
	m.Node.Restart()
	if m.pauses > 0 {
		m.Node.Pause()
	}
	for _, p := range m.processes {
		p.Restarted()
	}
}

// Supervise leaves it to somebody else when the process runs: the end of a fault starts none.
// A process that is started anew is free of the kills and pauses in force.
func (m *Machine) Supervise() (start, kill func()) {
	m.supervised = true
	kill = func() {
		for _, p := range m.processes {
			p.Crashed()
		}
		m.Node.Kill()
	}
	return func() {
		kill()
		m.Node.Restart()
		for _, p := range m.processes {
			p.Restarted()
		}
	}, kill
}

// Host runs a process on the machine until end.
func (m *Machine) Host(p Process) (end func()) {
	m.processes = append(m.processes, p)
	return func() { m.processes = slices.DeleteFunc(m.processes, func(other Process) bool { return other == p }) }
}

// Pause lets the machine stand still until Resume.
func (m *Machine) Pause() {
	m.pauses++
	m.Node.Pause()
}

// Resume is the end of a pause.
func (m *Machine) Resume() {
	if m.pauses--; m.pauses == 0 {
		m.Node.Resume()
	}
}

const slowMax = 1e9 // of all episodes together

// Slow makes the machine's work take so many times longer until end.
func (m *Machine) Slow(factor float64) (end func()) {
	m = m.host
	layer := m.slow.put(factor)
	m.limp()
	return func() { m.slow.take(layer); m.limp() }
}

// slowProcess is one that is slower than its machine.
type slowProcess struct {
	node   *nodes.Node
	factor float64
}

// SlowProcess is Slow without the other processes on the machine. Its episodes must not overlap.
func (m *Machine) SlowProcess(factor float64) (end func()) {
	layer := m.host.slowGuests.put(slowProcess{m.Node, factor})
	m.host.limp()
	return func() { m.host.slowGuests.take(layer); m.host.limp() }
}

// limp slows the machine by all factors in force.
func (m *Machine) limp() {
	factor := 1.0
	for _, f := range m.slow.list {
		factor = min(float64(factor*(*f)), slowMax)
	}
	m.Node.Slow(factor)
	for _, p := range m.slowGuests.list {
		p.node.SlowProcess(min(factor*p.factor, slowMax))
	}
}

// Drift lets the machine's clock gain so much, in parts per billion, until end.
func (m *Machine) Drift(ppb int64) (end func()) {
	m = m.host
	layer := m.drifts.put(ppb)
	m.wander()
	return func() { m.drifts.take(layer); m.wander() }
}

// wander lets the clock drift as much as all faults in force say.
func (m *Machine) wander() {
	ppb := m.drift
	for _, d := range m.drifts.list {
		ppb += *d
	}
	m.Node.SetDrift(max(nodes.DriftMin, min(ppb, nodes.DriftMax)))
}

// Ail injects a lasting fault into the machine's disks, until end. sort tells
// apart the faults that replace each other. A process that has halted is started
// again at the end, as whoever mends a disk would do.
func (m *Machine) Ail(sort string, c disk.Condition) (end func()) {
	inForce := m.disk[sort]
	if inForce == nil {
		inForce = new(layers[disk.Condition])
		m.disk[sort] = inForce
	}
	layer := inForce.put(c)
	for _, d := range m.Node.Disks() {
		d.Inject(c)
	}
	return func() {
		inForce.take(layer)
		for _, d := range m.Node.Disks() {
			switch last := len(inForce.list) - 1; {
			case m.disk[sort] != inForce: // another disk by now
			case last >= 0:
				d.Inject(*inForce.list[last])
			default:
				d.Clear(c)
			}
		}
		m.Node.Supervise(true) // an error may still be on its way
		if m.Up() && !m.supervised && m.Node.Restart() && m.pauses > 0 {
			m.Node.Pause()
		}
	}
}

// layers are values that come one upon another and go in any order.
type layers[T any] struct{ list []*T }

func (l *layers[T]) put(value T) *T {
	l.list = append(l.list, &value)
	return &value
}

func (l *layers[T]) take(value *T) {
	if i := slices.Index(l.list, value); i >= 0 {
		l.list = slices.Delete(l.list, i, i+1)
	}
}
