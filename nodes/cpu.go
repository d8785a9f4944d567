package nodes

import (
	"cmp"
	"fmt"
	"time"

	"nines/network"
	"nines/sim"
	"nines/sim/deque"
	"nines/sim/dist"
)

// processor is a node's CPU: cores that serve one queue, first come, first
// served.
type processor struct {
	node     *Node
	spec     CPU
	key      sim.Key // of the draws of service times
	queue    deque.Deque[job]
	cores    []core
	idle     []uint32       // the idle cores
	messages int64          // jobs in the queue or on a core that are messages
	queued   int64          // messages in the queue
	parked   int64          // how many cores are parked
	served   network.Packet // the message that is being received
	worked   time.Duration  // by all cores, to the end of the jobs that they have begun
	quota    *quota         // nil: all cores are whole
	tickets  uint64         // that Jobs have got
}

// job is a message that is to be received or a piece of work.
type job struct {
	packet network.Packet
	done   func() // nil for a message
	demand time.Duration
	cause  sim.Cause
	number uint64 // on a shared machine
	ticket uint64 // of a Job; 0: it cannot be stopped
}

// core is what one core is busy with.
type core struct {
	job
	busy    bool
	parked  bool          // a pause has left the core of a shared machine to the other tenants
	ends    sim.Time      // while it runs
	left    time.Duration // while the node is paused
	handle  sim.Handle
	metered bool // it runs under a quota, and left is its work as of quota.at
}

func newProcessor(n *Node, spec CPU) *processor {
	spec.Cores = cmp.Or(spec.Cores, 1)
	spec.Handling = cmp.Or(spec.Handling, HandlingDefault)
	c := &processor{node: n, spec: spec, cores: make([]core, spec.Cores)}
	c.key = n.cluster.engine.Key("service", n.hash)
	if spec.Fraction > 0 {
		c.quota = newQuota(n, float64(spec.Cores-1)+spec.Fraction)
	}
	for i := range c.cores {
		c.idle = append(c.idle, uint32(len(c.cores)-1-i))
	}
	return c
}

// takes tells whether messages go through the CPU: they take time, or others
// that did are still there.
func (c *processor) takes(slow float64) bool {
	return c.spec.Service != nil || c.spec.Kinds != nil || slow > 1 && c.spec.Handling != NoHandling || c.messages > 0
}

// message queues a message, whose service time is drawn now.
func (c *processor) message(p *network.Packet) {
	if c.full() {
		c.node.counts.Refused++
		c.node.tell(Refused, p)
		return
	}
	c.messages++
	c.submit(job{packet: *p, demand: c.service(c.node.cluster.network.Kind(p.Message))})
	c.node.redirect()
}

// full tells whether one more message would have to wait and may not.
func (c *processor) full() bool {
	if c.spec.Queue == 0 || c.free() {
		return false
	}
	return c.queued >= max(0, c.spec.Queue)
}

// service draws how long a message of a kind keeps a core busy.
func (c *processor) service(kind string) time.Duration {
	d, ok := c.spec.Kinds[kind]
	if !ok {
		d = c.spec.Service
	}
	if d == nil {
		return 0
	}
	s := c.node.cluster.engine.Draw(c.key ^ sim.Key(sim.HashString(kind)))
	return dist.Delay(d, &s)
}

func (c *processor) work(d time.Duration, done func()) {
	if d < 0 || done == nil {
		panic(fmt.Sprintf("nodes: %s wants to work for %v and then do nothing", c.node.name, d))
	}
	c.submit(job{done: done, demand: d})
}

// submit lets a job begin on an idle core, or queues it.
func (c *processor) submit(j job) {
	j.cause = c.node.cluster.engine.Cause()
	if m := c.sharedMachine(); m != nil {
		m.jobs++
		j.number = m.jobs
	}
	if c.free() {
		c.begin(j)
		return
	}
	if j.done == nil {
		c.queued++
	}
	c.queue.Push(j)
}

// begin puts a job on an idle core.
func (c *processor) begin(j job) {
	last := len(c.idle) - 1
	i := c.idle[last]
	c.idle = c.idle[:last]
	k := &c.cores[i]
	k.job, k.busy, k.left = j, true, c.slowed(&j)
	c.worked += k.left
	if m := c.sharedMachine(); m != nil {
		m.busy++
	}
	c.run(i)
}

// Worked returns for how long a core of the node has been busy so far, on average. Over elapsed
// time that is the utilisation. A job that a crash has ended counts in full.
func (n *Node) Worked() time.Duration {
	if n.cpu == nil {
		return 0
	}
	worked := n.cpu.worked
	for i := range n.cpu.cores {
		if k := &n.cpu.cores[i]; k.busy {
			worked -= n.cpu.undone(k)
		}
	}
	if n.cpu.quota != nil {
		return scale(worked, 1/(float64(len(n.cpu.cores)-1)+n.cpu.spec.Fraction))
	}
	return worked / time.Duration(len(n.cpu.cores))
}

// slowed is how long a job takes at the node's present speed.
func (c *processor) slowed(j *job) time.Duration {
	slow := c.node.slow
	if slow == 1 {
		return j.demand
	}
	if j.done == nil && j.demand == 0 {
		return scale(max(0, c.spec.Handling), max(0, slow-1))
	}
	return scale(j.demand, slow)
}

// scale returns factor·d, saturating; the product is rounded once, alike on
// every machine.
func scale(d time.Duration, factor float64) time.Duration {
	return time.Duration(dist.Saturate(float64(float64(d) * factor)))
}

// run has a core go on with its job for what is left of it.
func (c *processor) run(i uint32) {
	n, k := c.node, &c.cores[i]
	if n.paused {
		return
	}
	if c.quota != nil {
		c.meter(k, true)
		return
	}
	e := n.cluster.engine
	k.ends = e.Now().Add(k.left)
	k.handle = e.ScheduleAs(k.cause, k.ends, c, sim.Event{Kind: n.cluster.kinds.cpu, Target: uint32(n.id), Arg: uint64(i)})
}

// Handle ends the job of a core: the next one begins, then its effect comes.
func (c *processor) Handle(_ *sim.Engine, ev sim.Event) {
	j := c.cores[ev.Arg].job
	if c.quota != nil {
		c.meter(&c.cores[ev.Arg], false)
	}
	c.leave(uint32(ev.Arg))
	c.proceed()
	if j.done != nil {
		j.done()
		return
	}
	c.messages--
	c.node.redirect()
	c.served = j.packet
	c.node.env.receive(&c.served)
	c.served.Message = nil
}

// next takes the job that has waited longest.
func (c *processor) next() job {
	j := c.queue.Pop()
	if j.done == nil {
		c.queued--
	}
	return j
}

// leave makes a busy core idle.
func (c *processor) leave(i uint32) {
	if m := c.sharedMachine(); c.cores[i].parked {
		c.parked--
	} else if m != nil {
		m.busy--
	}
	c.cores[i] = core{}
	c.idle = append(c.idle, i)
}

// interrupt stops a core before its job is done.
func (c *processor) interrupt(k *core) {
	if c.quota != nil {
		c.meter(k, false)
		return
	}
	e := c.node.cluster.engine
	e.Cancel(k.handle)
	k.left = k.ends.Sub(e.Now())
}

// pause stops all cores where they are.
func (c *processor) pause() {
	for i := range c.cores {
		if k := &c.cores[i]; k.busy && !k.parked {
			c.interrupt(k)
			if m := c.sharedMachine(); m != nil {
				k.parked = true
				c.parked++
				m.busy--
			}
		}
	}
	c.proceed()
}

func (c *processor) resume() {
	for i := range c.cores {
		if c.cores[i].busy && !c.cores[i].parked {
			c.run(uint32(i))
		}
	}
	c.proceed()
}

// drop forgets all jobs, for the node crashed.
func (c *processor) drop() {
	c.node.counts.Discarded += uint64(c.messages)
	for i := range c.cores {
		if k := &c.cores[i]; k.busy {
			c.interrupt(k)
			c.discard(&k.job)
			c.leave(uint32(i))
		}
	}
	for c.queue.Len() > 0 {
		j := c.next()
		c.discard(&j)
	}
	c.messages = 0
	c.proceed()
}

// discard tells of a message that was waiting for the CPU, or had it.
func (c *processor) discard(j *job) {
	if j.done == nil {
		c.node.tell(Discarded, &j.packet)
	}
}
