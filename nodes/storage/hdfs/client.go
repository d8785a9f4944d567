package hdfs

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Verbs are what a file system can be asked for. Each key is a file.
var Verbs = []*ask.Verb{ask.Read, ask.Write, ask.Delete}

// client remembers which NameNode to ask. Like Hadoop's, it remembers a failed DataNode only
// for one operation.
type client struct {
	*Cluster
	env       *nodes.Env
	nameNodes []ask.Machine
	current   int
	where     whereabouts
}

// Dial makes a client; it is an ask.Port.Dialer. The client begins with a NameNode at its own
// site, or else with the first.
func (c *Cluster) Dial(env *nodes.Env, p ask.Port, h ask.Habits) ask.Client {
	near := slices.IndexFunc(p.Machines, func(m ask.Machine) bool { return m.Site == h.Site })
	rack, inside := c.rackOf[h.Site]
	if !inside {
		rack = -1
	}
	node := -1
	for _, tenant := range c.world.Node(env.ID()).Tenants() {
		if i, found := slices.BinarySearch(c.machines.DataNodes, tenant.ID()); found {
			node = i
		}
	}
	return &client{Cluster: c, env: env, nameNodes: p.Machines, current: max(0, near), where: whereabouts{rack, node}}
}

func (c *client) Next(sim.Time, *ask.Attempt, ask.Heard, nodes.Message) ask.Step {
	return ask.Step{To: c.nameNodes[c.current].ID}
}

// operation is one read, write or deletion of a file.
type operation struct {
	task
	client *client
	asked  ask.Operation
	done   func(ask.Answer)

	at int // the NameNode that it asks
	// uncertain says that it has asked for the edit with which it takes effect. From then on a
	// failure must be reported as an unknown outcome.
	uncertain bool
	number    uint64
	retries   int64 // of a read
	extra     extra // of a Session
}

func (c *client) Conduct(asked ask.Operation, done func(ask.Answer)) (stop func()) {
	o := &operation{task: task{Cluster: c.Cluster, env: c.env}, client: c, asked: asked, done: done, at: c.current}
	switch asked.Verb {
	case ask.Read:
		o.read(0)
	case ask.Write:
		o.ask(request{step: creating}, 0, func(r response) {
			o.number = r.number
			o.write(0, r)
		})
	default:
		o.uncertain = true
		o.ask(request{step: removing}, 0, func(response) { o.done(ask.Answer{Outcome: ask.OK}) })
	}
	return o.stop
}

func (o *operation) fail(reason string) {
	if o.uncertain {
		o.done(ask.Answer{Reason: reason})
	} else {
		o.done(ask.Answer{Outcome: ask.Fail, Reason: reason})
	}
}

func (o *operation) after(d time.Duration, f func()) {
	o.env.After(d, func() {
		if !o.stopped {
			f()
		}
	})
}

// ask asks the NameNodes in turn until one serves, after so many tries that have failed.
func (o *operation) ask(r request, tries int64, done func(response)) {
	const triesMax = 15
	c := o.client
	r.operation, r.key, r.value, r.number, r.from, r.excluded = o.asked.ID, o.asked.Key, o.asked.Arg, o.number, c.where, slices.Clone(o.failed)
	message := nodes.Message(r)
	if o.extra.count > 0 {
		message = blockRequest{r, o.extra}
	}
	o.env.Call(c.nameNodes[o.at].ID, message, min(connectTimeout, o.options.Timeout), func(m nodes.Message, ok bool) {
		answer, _ := m.(response)
		if !ok {
			answer.refusal = "no NameNode"
		}
		away := !ok || answer.refusal == standingBy
		asked := o.at
		if away {
			o.at = (o.at + 1) % len(c.nameNodes)
		}
		if !away || c.current == asked { // also if the operation has been given up
			c.current = o.at
		}
		switch {
		case o.stopped:
		case answer.refusal == "":
			done(answer)
		case !away && answer.refusal != inSafeMode || tries == triesMax:
			o.fail(answer.refusal)
		default:
			o.after(o.backOff(tries), func() { o.ask(r, tries+1, done) })
		}
	})
}

// backOff is Hadoop's sleep between failovers: none, and then 1 s, 2 s, 4 s up to 15 s, each
// from half as long to half as long again.
func (o *operation) backOff(tries int64) time.Duration {
	if tries == 0 {
		return 0
	}
	base, draws := min(500*time.Millisecond<<tries, 15*time.Second), o.env.Draw("failover")
	return base/2 + time.Duration(draws.Below(uint64(base)))
}

// read reads a file from a block on. If the key has got another file meanwhile, it begins again.
func (o *operation) read(index int64) {
	o.ask(request{step: locating, index: index}, 0, func(r response) {
		switch {
		case !r.exists:
			o.done(ask.Answer{Outcome: ask.OK})
		case index > 0 && r.number != o.number:
			o.retry("the file keeps changing", func() { o.read(0) })
		default:
			o.number = r.number
			o.readBlocks(r, index)
		}
	})
}

func (o *operation) readBlocks(r response, index int64) {
	b := r.blocks[0]
	o.gather(b, func(data []byte, ok bool) {
		if !ok {
			o.retry("block missing", func() { o.read(index) })
			return
		}
		o.delivered(b.block, r.value, data)
		switch r.blocks = r.blocks[1:]; {
		case index+1 == o.schemeOf(b.key).blocks:
			o.done(ask.Answer{Outcome: ask.OK, Result: r.value})
		case len(r.blocks) == 0:
			o.read(index + 1)
		default:
			o.readBlocks(r, index+1)
		}
	})
}

// retry asks the NameNode again: at once, because the file may have been replaced, and then
// after longer and longer pauses.
func (o *operation) retry(reason string, again func()) {
	const setbacksMax, pause = 4, 3 * time.Second
	if o.retries++; o.retries > setbacksMax {
		o.fail(reason)
		return
	}
	o.after(time.Duration(o.retries-1)*pause, again)
}

// writing is the write of one block.
type writing struct {
	*operation
	block
	index  int64
	scheme *scheme
	lanes  []lane
}

// write writes a block where the NameNode has placed it, unless the operation has taken effect.
func (o *operation) write(index int64, r response) {
	if r.finished {
		o.done(ask.Answer{Outcome: ask.OK})
		return
	}
	w := &writing{operation: o, block: block{id: o.id(o.number, index), key: o.asked.Key}, index: index, scheme: o.schemeOf(o.asked.Key).at(index)}
	for i, data := range w.scheme.encode(o.content(w.block, o.asked.Arg)) {
		w.lanes = append(w.lanes, lane{piece: uint8(i), data: data})
	}
	w.take(r.targets)
	w.try()
}

// take gives new DataNodes to the lanes that lack them. These need all bytes.
func (w *writing) take(targets []int) {
	for i := range w.lanes {
		l := &w.lanes[i]
		if count := min(w.scheme.copies-len(l.nodes), len(targets)); count > 0 {
			l.nodes, l.left, targets = append(l.nodes, targets[:count]...), w.replicaSize(w.block), targets[count:]
		}
	}
}

func (w *writing) holders() (all []int) {
	for _, l := range w.lanes {
		all = append(all, l.nodes...)
	}
	return all
}

// underWay sums up the replicas that the lanes are writing.
func (w *writing) underWay() (t tally) {
	for _, l := range w.lanes {
		if len(l.nodes) > 0 {
			t.pieces.Add(int(l.piece))
			t.count += len(l.nodes)
		}
	}
	return t
}

func (w *writing) try() {
	if !w.scheme.stores(w.underWay()) {
		w.fail("too few DataNodes")
		return
	}
	w.pipelines(w.block, w.lanes, 0, false, func() {
		if slices.ContainsFunc(w.lanes, func(l lane) bool { return l.broke }) {
			w.recover()
		} else {
			w.seal()
		}
	})
}

// recover goes on under a new generation stamp. A DataNode that failed at the set-up is replaced if
// there is another. One that failed later is replaced only if half of three or more copies are
// gone, and then it must be. The replicas that the failed DataNodes keep have the old stamp, so
// nobody reads or counts them.
func (w *writing) recover() {
	const recoveriesMax = 9
	if w.stamp++; w.stamp > recoveriesMax {
		w.fail("too many pipeline failures")
		return
	}
	kept, copies := w.holders(), w.scheme.copies
	early := slices.ContainsFunc(w.lanes, func(l lane) bool { return l.broke && !l.began })
	halfGone := copies >= 3 && len(kept) > 0 && len(kept) <= copies/2
	if !early && !halfGone {
		w.try()
		return
	}
	w.ask(request{step: replacing, index: w.index, kept: kept}, 0, func(r response) {
		if r.finished {
			w.done(ask.Answer{Outcome: ask.OK})
			return
		}
		if !early && len(r.targets) == 0 {
			w.fail("no DataNode to replace a failed one")
			return
		}
		if !early {
			r.targets = r.targets[:1]
		}
		w.take(r.targets)
		w.try()
	})
}

func (w *writing) seal() {
	w.uncertain = w.index+1 == w.scheme.blocks
	w.ask(request{step: sealing, index: w.index, stamp: w.stamp}, 0, func(r response) {
		w.transferred(w.block, true)
		w.write(w.index+1, r)
	})
}
