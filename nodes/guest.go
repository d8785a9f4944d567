package nodes

import (
	"slices"
	"time"
)

// machine is what nodes share that run on one host. A node that is alone has none.
type machine struct {
	tenants []*Node // the host first
	cores   int64   // as many as the largest tenant asks for
	busy    int64
	jobs    uint64 // that have been submitted: the oldest gets the next free core
	off     bool   // it is crashing, so the cores that come free go to nobody
}

// join puts a new node on the machine of a host.
func (n *Node) join(host *Node) {
	if host.machine == nil {
		host.machine = new(machine)
		host.machine.add(host)
	}
	n.machine, n.clock = host.machine, host.clock
	if n.slow = host.slow; n.slow != 1 && n.cpu == nil {
		n.cpu = newProcessor(n, CPU{})
	}
	n.machine.add(n)
	n.cluster.network.Join(n.id, host.id)
}

func (m *machine) add(n *Node) {
	m.tenants, m.cores = append(m.tenants, n), max(m.cores, 1)
	if n.sharesCores() {
		m.cores = max(m.cores, n.cpu.spec.Cores)
		m.busy += n.cpu.spec.Cores - int64(len(n.cpu.idle))
	}
}

func (n *Node) sharesCores() bool { return n.cpu != nil && !n.cpu.spec.Reserved }

// sharedMachine returns the one for whose cores the processor competes, or nil.
func (c *processor) sharedMachine() *machine {
	if c.spec.Reserved {
		return nil
	}
	return c.node.machine
}

// Tenants returns all nodes on the node's machine, the host first. The list must not be changed.
func (n *Node) Tenants() []*Node {
	if n.machine == nil {
		return []*Node{n}
	}
	return slices.Clip(n.machine.tenants)
}

// Host returns the first node on the node's machine, which may be the node itself.
func (n *Node) Host() *Node {
	if n.machine == nil {
		return n
	}
	return n.machine.tenants[0]
}

// TenantsWorked is Worked for the cores that the tenants of a host share. It is 0 for any other node.
func (n *Node) TenantsWorked() (worked time.Duration) {
	if n.machine == nil || n.Host() != n {
		return 0
	}
	for _, tenant := range n.machine.tenants {
		worked += tenant.WorkedOnHost()
	}
	return worked
}

// WorkedOnHost returns the node's part of its host's TenantsWorked.
func (n *Node) WorkedOnHost() time.Duration {
	if n.machine == nil || !n.sharesCores() || n.cpu.quota != nil { // Worked is relative to a quota
		return 0
	}
	return scale(n.Worked(), float64(n.cpu.spec.Cores)/float64(n.machine.cores))
}

// dispatch gives the free cores to the jobs that have waited longest.
func (m *machine) dispatch() {
	if m.off {
		return
	}
	for _, n := range m.tenants {
		if n.sharesCores() && !n.paused {
			n.cpu.unpark()
		}
	}
	for m.busy < m.cores {
		var oldest *processor
		for _, n := range m.tenants {
			c := n.cpu
			runnable := n.sharesCores() && !n.paused && len(c.idle) > 0 && c.queue.Len() > 0
			if runnable && (oldest == nil || c.queue.First().number < oldest.queue.First().number) {
				oldest = c
			}
		}
		if oldest == nil {
			return
		}
		oldest.begin(oldest.next())
	}
}

// unpark lets the jobs that a pause has interrupted go on, as far as there are cores.
func (c *processor) unpark() {
	m := c.sharedMachine()
	for i := 0; c.parked > 0 && m.busy < m.cores; i++ {
		if k := &c.cores[i]; k.parked {
			k.parked = false
			c.parked--
			m.busy++
			c.run(uint32(i))
		}
	}
}

// free tells whether a job of the node could begin now.
func (c *processor) free() bool {
	m := c.sharedMachine()
	return len(c.idle) > 0 && (m == nil || m.busy < m.cores)
}

// proceed lets waiting jobs have the cores that have become free.
func (c *processor) proceed() {
	if m := c.sharedMachine(); m != nil {
		m.dispatch()
	} else if c.queue.Len() > 0 && len(c.idle) > 0 {
		c.begin(c.next())
	}
}
