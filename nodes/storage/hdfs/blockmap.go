package hdfs

import (
	"maps"
	"slices"

	"nines/sim"
)

// blockMap is where a NameNode believes the replicas to be: where the image says, except for
// what the DataNodes have reported.
type blockMap struct {
	peers       []peer
	placer      placer
	differences map[blockID][]holding
	epochs      int64    // terms that it has begun
	searched    sim.Time // for dead DataNodes

	// What the next survey must look at.
	moved   []bool // DataNodes whose part of the image has come or gone
	changed bool   // any DataNode has
}

// peer is a DataNode, as a NameNode knows it.
type peer struct {
	live            bool
	session, serial uint64
	heard           sim.Time
	settles         sim.Time // until then its rack may still be returning; see move
	original        uint64   // the disks that have what the image says
	differs         map[blockID]bool
	load            int64

	// fresh says that the DataNode has sent a full report while it followed this term's epoch. From
	// then on it obeys no earlier NameNode, so its replicas cannot vanish by an order that this one
	// does not know.
	fresh         bool
	leaving, left bool
	orders        []order
	invalidated   map[blockID]uint64 // the serials of replicas that it is to delete
}

// holding is a replica at a DataNode.
type holding struct {
	node int
	replica
}

// newBlockMap returns one that knows all DataNodes, or none.
func (c *Cluster) newBlockMap(running bool) blockMap {
	m := blockMap{peers: make([]peer, len(c.stores)), placer: newPlacer(c.options.Placement, c.racks), differences: make(map[blockID][]holding), moved: c.marks()}
	for i := 0; running && i < len(m.peers); i++ {
		m.peers[i].live, m.peers[i].original, m.placer.nodes[i].free = true, c.allDisks(), c.stores[i].free()
	}
	return m
}

func (c *Cluster) allDisks() uint64 { return 1<<len(c.stores[0].volumes) - 1 }

// hear takes a heartbeat or a report. Only one that comes in turn gets orders. Reports may overtake
// each other, so only a higher serial counts. Changes are applied only within the session that the
// NameNode knows. Otherwise it asks for a full report.
func (n *nameNode) hear(r blockReport, inTurn bool) {
	p := &n.peers[r.node]
	if n.loading || r.serial <= p.serial { // a later one has told it all
		return
	}
	var answer commands
	if n.Leader() {
		answer.epoch = n.term.log.epoch
	}
	p.serial, p.heard, p.load, n.placer.nodes[r.node].free = r.serial, n.env.Monotonic(), r.load, r.free
	known := p.live && p.session == r.session
	if r.full {
		n.register(r, answer.epoch)
	} else if known {
		n.learn(r.node, r.changes)
	}
	unregistered, serves := !known && !r.full, n.Leader() && !n.starting
	answer.register = unregistered || n.Leader() && !p.fresh
	if n.Leader() && len(r.changes) > 0 {
		n.term.seals = slices.DeleteFunc(n.term.seals, n.term.trySeal)
	}
	if inTurn && !answer.register && serves {
		answer.deletions, answer.orders = n.term.handOut(p, r.copying)
	}
	n.env.Reply(answer)
}

// register takes a full report in the place of all that was known of a DataNode.
func (n *nameNode) register(r blockReport, epoch uint64) {
	p := &n.peers[r.node]
	n.forget(r.node, r.original)
	for _, change := range r.changes {
		n.record(r.node, change)
	}
	returns := !p.live
	if p.live, p.session, p.fresh = true, r.session, r.follows == epoch; returns {
		n.open(r.node)
	}
	if returns && n.codedShare > 0 { // any copy is as good as another, so only stripes need to wait
		p.settles = n.env.Monotonic().Add(n.options.returnTime())
	}
	maps.DeleteFunc(p.invalidated, func(id blockID, serial uint64) bool {
		return !slices.ContainsFunc(n.replicas(id), func(h holding) bool { return h.node == r.node && h.serial == serial })
	})
}

// open lets the placer know whether a DataNode takes replicas.
func (n *nameNode) open(node int) {
	p, c := &n.peers[node], &n.placer.nodes[node]
	if open := p.live && !p.leaving; open != c.open {
		c.open = open
		n.placer.count()
	}
}

// forget drops what a DataNode has reported, and notes which of its disks have the image.
func (n *nameNode) forget(node int, original uint64) {
	p := &n.peers[node]
	n.moved[node], n.changed, p.original = n.moved[node] || p.original != original, true, original
	for _, id := range slices.Sorted(maps.Keys(p.differs)) {
		if n.erase(node, id); n.term != nil {
			n.term.touched = append(n.term.touched, id)
		}
	}
}

func (n *nameNode) erase(node int, id blockID) {
	delete(n.peers[node].differs, id)
	if n.differences[id] = slices.DeleteFunc(n.differences[id], func(h holding) bool { return h.node == node }); len(n.differences[id]) == 0 {
		delete(n.differences, id)
	}
}

func (n *nameNode) record(node int, r replica) {
	p := &n.peers[node]
	n.erase(node, r.block)
	if serial, invalidated := p.invalidated[r.block]; invalidated && (r.state == gone || r.serial != serial) {
		delete(p.invalidated, r.block)
	}
	if r.state == gone && !slices.Contains(n.holders(r.block), uint16(node)) {
		return
	}
	if p.differs == nil {
		p.differs = make(map[blockID]bool)
	}
	p.differs[r.block], n.differences[r.block] = true, append(n.differences[r.block], holding{node, r})
}

// learn takes the changes of a DataNode.
func (n *nameNode) learn(node int, changes []replica) {
	for _, r := range changes {
		n.record(node, r)
	}
	if n.Leader() && len(changes) > 0 {
		for _, r := range changes {
			n.term.review(r.block)
		}
		n.term.tell()
	}
}

// replicas returns those of a block on live DataNodes.
func (n *nameNode) replicas(id blockID) (all []holding) {
	differences := n.differences[id]
	for place, holder := range n.holders(id) {
		node := int(holder)
		r := n.original(id, place, node)
		if n.peers[node].original>>r.disk&1 != 0 && (differences == nil || !n.peers[node].differs[id]) {
			all = append(all, holding{node, r})
		}
	}
	for _, h := range differences {
		if h.state != gone {
			all = append(all, h)
		}
	}
	return all
}

// searchDead drops the DataNodes that have been silent for too long.
func (n *nameNode) searchDead() {
	now, last := n.env.Monotonic(), n.searched
	if n.searched = now; now.Sub(last) > 2*n.options.scanEvery() { // it has stood still itself, so all seem silent
		return
	}
	if n.starting && n.term != nil {
		return
	}
	for i := range n.peers {
		if p := &n.peers[i]; p.live && now.Sub(p.heard) > n.options.deadAfter() {
			n.forget(i, 0)
			p.live, p.orders, p.invalidated = false, nil, nil
			if n.open(i); n.Leader() {
				n.env.Tell(Dead, 0)
			}
		}
	}
	if n.Leader() {
		n.term.survey()
	}
}

func (n *nameNode) stale(node int) bool {
	return n.options.Stale > 0 && n.env.Monotonic().Sub(n.peers[node].heard) > n.options.Stale
}

// replicaStates sorts the replicas of a block. Each replica is in exactly one list. One that is to
// be deleted does not count as live, so two reviews cannot each delete a different last copy.
type replicaStates struct {
	scheme      *scheme
	live        []holding // good ones that stay
	leaving     []holding // good ones on DataNodes that leave
	invalidated []holding // good ones that are to be deleted
	bad         []holding // corrupt, or with an old stamp
}

func (n *nameNode) classify(b block) (c replicaStates) {
	c.scheme = n.schemeOfBlock(b)
	for _, h := range n.replicas(b.id) {
		p := &n.peers[h.node]
		switch _, invalidated := p.invalidated[b.id]; {
		case h.state == corrupt || h.stamp != b.stamp:
			c.bad = append(c.bad, h)
		case invalidated:
			c.invalidated = append(c.invalidated, h)
		case p.leaving:
			c.leaving = append(c.leaving, h)
		default:
			c.live = append(c.live, h)
		}
	}
	return c
}

// staying counts the replicas that will be there.
func (c replicaStates) staying() int { return c.scheme.tally(c.live).count }

// readable sums up the replicas that can be read.
func (c replicaStates) readable() tally { return c.scheme.tally(c.live, c.leaving) }

func nodesOf(lists ...[]holding) (nodes []int) {
	for _, list := range lists {
		for _, h := range list {
			nodes = append(nodes, h.node)
		}
	}
	return nodes
}
