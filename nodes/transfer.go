package nodes

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/network"
	"nines/nodes/disk"
)

// Stream describes many bytes that go from one node to another, and perhaps on to more. All
// streams share cards, uplinks, the core and disks max-min fairly; see network.Transfer.
//
// A stream stands still while a node on its route is paused or cut off, or a disk is stuck.
// It breaks at once if a process is killed or a disk is dead. If a machine crashes, the bytes
// stop, and the others hear of it when their patience is over.
type Stream struct {
	Route          []Stop // the sender first; the node that begins the stream is one of them
	Bytes          int64
	BytesPerSecond int64         // that it never exceeds; 0 is no limit
	Patience       time.Duration // for a stream that stands still; 0 is a minute
}

// Stop is a node on the route of a Stream.
type Stop struct {
	Node ID
	Disk int64 // that it reads or writes, of Spec.Disks, counted from 1; 0: none
}

// patienceDefault is a usual time-out of a socket.
const patienceDefault = time.Minute

// Breach says how a stream has failed.
type Breach struct {
	Stop int64 // the place in the route of the node that seems to be at fault
	Left int64 // bytes that have not arrived
}

// Flow is a Stream under way.
type Flow struct {
	env   *Env // that began it
	route []Stop
	lists []*flowList // of the nodes on the route
	bytes int64
	flow  *network.Flow
	done  func(*Breach)
	gone  int // the place of a machine that has crashed, from 1
	news  Alarm
	over  bool
}

// flowList is the streams that one process takes part in, oldest first. An overloaded node has
// many, so those that are over are removed only now and then.
type flowList struct {
	all  []*Flow
	open int64
}

// carry adds a stream to those of the node.
func (n *Node) carry(f *Flow) {
	if n.flows == nil {
		n.flows = new(flowList)
	}
	n.flows.all = append(n.flows.all, f)
	n.flows.open++
	f.lists = append(f.lists, n.flows)
}

// leave notes that one of the streams is over.
func (l *flowList) leave() {
	l.open--
	if int64(len(l.all)) > 2*l.open {
		l.all = slices.DeleteFunc(l.all, func(f *Flow) bool { return f.over })
	}
}

// Transfer sends so many bytes to another node, and tells done whether all have arrived.
// Only their time is simulated: what they mean is said in a message.
func (env *Env) Transfer(to ID, bytes int64, done func(ok bool)) *Flow {
	return env.Stream(Stream{Route: []Stop{{Node: env.ID()}, {Node: to}}, Bytes: bytes}, func(b *Breach) { done(b == nil) })
}

// Stream begins a stream. done is called once, with nil if all bytes have arrived; not at all
// if the flow is stopped or the node crashes before.
func (env *Env) Stream(s Stream, done func(*Breach)) *Flow {
	f, c := &Flow{env: env, route: slices.Clone(s.Route), bytes: s.Bytes, done: done, over: !env.live}, env.node.cluster
	if f.over {
		return f
	}
	if !slices.ContainsFunc(s.Route, func(s Stop) bool { return s.Node == env.ID() }) {
		panic("nodes: " + env.Name() + " begins a stream between others")
	}
	t := network.Transfer{Bytes: s.Bytes, BytesPerSecond: s.BytesPerSecond, Patience: cmp.Or(s.Patience, patienceDefault), Done: f.end}
	for _, stop := range s.Route {
		n := c.nodes[stop.Node]
		if stop.Disk < 0 || stop.Disk > int64(len(n.disks)) {
			panic(fmt.Sprintf("nodes: %s begins a stream over %s, which has no disk %d", env.Name(), n.name, stop.Disk))
		}
		t.Route = append(t.Route, stop.Node)
		n.carry(f)
		if stop.Disk > 0 {
			t.Through = append(t.Through, n.pipe(stop.Disk-1))
		}
	}
	f.flow = c.network.Transfer(t)
	f.review()
	return f
}

// Streams returns in how many streams the node takes part.
func (env *Env) Streams() int64 {
	if env.node.flows == nil {
		return 0
	}
	return env.node.flows.open
}

// Moved returns how many bytes have arrived so far.
func (f *Flow) Moved() int64 {
	if f.flow == nil {
		return 0
	}
	return f.bytes - f.flow.Left()
}

// Stop ends the stream without a word. Stopping twice, or stopping nil, is harmless.
func (f *Flow) Stop() {
	if f == nil {
		return
	}
	if f.news.Stop(); f.over {
		return
	}
	f.over = true
	f.flow.Stop()
	for _, l := range f.lists {
		l.leave()
	}
}

// end tells the node in an event of its own, which waits if the node is paused.
func (f *Flow) end(ok bool) {
	var breach *Breach
	if !ok {
		breach = &Breach{int64(f.culprit()), f.flow.Left()}
	}
	f.Stop()
	f.news = f.env.After(0, func() { f.done(breach) })
}

func (f *Flow) culprit() int {
	if i := slices.IndexFunc(f.route, f.broken); i >= 0 {
		return i
	}
	if f.gone > 0 {
		return f.gone - 1
	}
	if i := slices.IndexFunc(f.route, f.silent); i >= 0 {
		return i
	}
	// Of the two sides of a cut, the node that began the stream blames the far one.
	i := f.flow.Severed()
	if i > 0 && !slices.ContainsFunc(f.route[:i], func(s Stop) bool { return s.Node == f.env.ID() }) {
		return i - 1
	}
	return i
}

func (f *Flow) broken(s Stop) bool {
	n := f.env.node.cluster.nodes[s.Node]
	diskDied := n.env != nil && s.Disk > 0 && n.disks[s.Disk-1].Dead()
	return n.refuses || diskDied
}

func (f *Flow) silent(s Stop) bool {
	n := f.env.node.cluster.nodes[s.Node]
	return n.paused || s.Disk > 0 && n.disks[s.Disk-1].Speed() == 0
}

// review looks at the nodes on the route, one of which has changed.
func (f *Flow) review() {
	all := f.env.node.cluster.nodes
	if f.gone == 0 {
		f.gone = 1 + slices.IndexFunc(f.route, func(s Stop) bool { return all[s.Node].env == nil })
	}
	switch {
	case !f.env.live:
		f.Stop()
	case slices.ContainsFunc(f.route, f.broken):
		f.end(false)
	default:
		f.flow.Hold(f.gone > 0 || slices.ContainsFunc(f.route, func(s Stop) bool { return all[s.Node].paused }))
	}
}

// reviewFlows is called when the node, or one of its disks, stops or goes on.
func (n *Node) reviewFlows() {
	if n.flows == nil {
		return
	}
	for _, f := range slices.Clone(n.flows.all) {
		if !f.over {
			f.review()
		}
	}
}

// pipe returns what the streams of a disk share.
func (n *Node) pipe(index int64) *network.Pipe {
	if n.pipes == nil {
		n.pipes = make([]*network.Pipe, len(n.disks))
	}
	if d := n.disks[index]; n.pipes[index] == nil {
		n.pipes[index] = network.NewPipe(d.Speed())
		d.Watch(func() {
			n.cluster.network.Resize(n.pipes[index], d.Speed())
			n.reviewFlows()
		})
	}
	return n.pipes[index]
}

// Disks returns the disks of Spec.Disks.
func (env *Env) Disks() []*disk.Disk { return env.node.disks }

// Disks returns all disks of the node, for faults: those of Spec.Disks, and then that of
// Spec.Disk. The list must not be changed.
func (n *Node) Disks() []*disk.Disk { return n.drives }
