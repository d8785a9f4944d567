package nodes

import "nines/sim"

// boot makes a new incarnation, which starts with the node's next start event.
func (n *Node) boot() {
	n.starts++
	n.cluster.changes++
	n.began = n.cluster.engine.Now()
	n.env = &Env{node: n, live: true}
}

func (n *Node) startEvent() sim.Event {
	return sim.Event{Kind: n.cluster.kinds.start, Target: uint32(n.id), Arg: n.starts}
}

// start runs the protocol of an incarnation, unless the node crashed between.
func (n *Node) start(incarnation uint64) {
	if n.env == nil || n.starts != incarnation {
		return
	}
	if n.paused {
		n.hold(waiting{start: true})
		return
	}
	n.env.protocol = n.make()
	n.env.started = true
	n.tell(Started, nil)
	n.redirect()
	n.env.protocol.Start(n.env)
}

// Crash switches the node off: all that is volatile is gone, the disk keeps
// what it had promised to keep. It tells whether the node was up. All nodes on its
// machine crash with it, and each needs its own Restart.
func (n *Node) Crash() bool {
	wasUp := n.Up()
	if m := n.machine; m != nil {
		m.off = true
		defer func() { m.off = false }()
	}
	for _, t := range n.Tenants() {
		t.dropCache()
		t.halt(true)
	}
	for _, t := range n.Tenants() {
		t.reviewFlows()
	}
	return wasUp
}

// stop ends the process, and tells whether it was running.
func (n *Node) stop() bool { return n.halt(false) }

// halt is stop. off tells that the machine goes off with the process.
func (n *Node) halt(off bool) bool {
	env := n.env
	n.refuses = false
	if env == nil {
		return false
	}
	if !n.paused {
		n.fellSilent = n.cluster.engine.Now()
	}
	n.Resume() // or the disk would stay as it is
	n.tell(Crashed, nil)
	// The node is inert first: whatever still runs while the rest is torn
	// down, such as a deferred function of a process, reaches nobody.
	env.live = false
	n.env, n.direct, n.recovering = nil, false, false
	for _, d := range n.drives {
		if d != n.disk || n.cache == nil { // the operating system goes on writing
			d.Crash()
		}
	}
	n.dropBacklog()
	if n.cpu != nil {
		n.cpu.drop()
	}
	env.dropAlarms()
	env.dropConns(off)
	n.dropTimers()
	for _, p := range env.processes {
		p.sim.Kill()
	}
	if h, ok := env.protocol.(CrashHandler); ok {
		h.Crashed()
	}
	return true
}

// Amnesia crashes the node and takes its disks away: it restarts with empty
// ones. It tells whether the node was up.
func (n *Node) Amnesia() bool {
	wasUp := n.Crash()
	for _, d := range n.drives {
		d.Wipe()
	}
	return wasUp
}

// Restart starts a node that is down, in an event at the current time. It
// tells whether the node was down.
func (n *Node) Restart() bool {
	if n.env != nil {
		return false
	}
	n.refuses, n.flows = false, nil // the new process knows nothing of old streams
	n.boot()
	n.cluster.engine.Schedule(n.cluster.engine.Now(), n, n.startEvent())
	return true
}

// Supervise says whether the running process is started again at once if it halts. That does not
// pass on to the next incarnation, so a process that cannot start stays down.
func (n *Node) Supervise(restarts bool) {
	if n.env != nil {
		n.env.supervised = restarts
	}
}
