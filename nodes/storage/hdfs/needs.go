package hdfs

import (
	"cmp"
	"maps"
	"slices"

	"nines/sim"
	"nines/sim/deque"
)

// urgency is the queue in which a block waits for repair.
type urgency uint8

const (
	lastCopy  urgency = iota // one more failure loses it
	veryFew                  // less than a third of its redundancy is left
	tooFew                   // some is missing
	misplaced                // it has enough replicas, on too few racks
	missing                  // it cannot be read, so nothing can be done
	healthy
)

// repairs is what an active NameNode knows of blocks that need something.
type repairs struct {
	needs   map[blockID]need
	queues  [missing]queue
	tickets uint64
	lacking int64 // of the needs: those that are missing
	rounds  int64 // since the queues last began from the front

	pending  map[blockID][]pendingReplica
	recent   deque.Deque[recentBlock]
	isRecent map[blockID]bool // the young ones
	touched  []blockID        // to be reviewed in the next round
	busy     bool             // it has told that a repair is going on
}

type need struct {
	urgency urgency
	ticket  uint64 // of its valid entry in a queue; 0: it waits for its orders
}

// queue has a bookmark: blocks that could not be helped wait until all others have had a turn.
type queue struct{ ahead, passed deque.Deque[ticket] }

type ticket struct {
	id     blockID
	number uint64
}

// pendingReplica is a replica that was ordered.
type pendingReplica struct {
	location
	since sim.Time
}

// recentBlock is a block that was just sealed, so that reports of it may be under way.
type recentBlock struct {
	id    blockID
	until sim.Time
}

func newRepairs() repairs {
	return repairs{needs: make(map[blockID]need), pending: make(map[blockID][]pendingReplica), isRecent: make(map[blockID]bool)}
}

func (t *term) sealed(id blockID) {
	t.isRecent[id] = true
	t.recent.Push(recentBlock{id, t.env.Monotonic().Add(t.options.Heartbeat)})
}

// unusual lists the blocks that may be otherwise than the image says.
func (t *term) unusual() []blockID {
	return slices.Concat(t.touched, t.names.changed(), slices.Sorted(maps.Keys(t.differences)), slices.Sorted(maps.Keys(t.needs)))
}

// survey reviews the blocks that DataNodes may have taken away, or brought back.
func (t *term) survey() {
	if !t.changed || t.starting {
		return
	}
	unusual := t.unusual()
	t.touched = nil
	for id := range t.affected(t.moved, unusual) {
		t.review(id)
	}
	clear(t.moved)
	t.changed = false
	t.tell()
}

// review decides what a block needs: more replicas, fewer, or nothing.
func (t *term) review(id blockID) {
	if t.starting || t.isRecent[id] {
		return
	}
	b, status := t.names.describe(id)
	level, lopsided := healthy, false
	switch status {
	case unsealed:
		return
	case garbage:
		for _, h := range t.replicas(id) {
			t.invalidate(h)
		}
	case current:
		c := t.classify(b)
		if c.staying() < c.scheme.width() && c.invalidated != nil { // they are needed after all
			for _, h := range c.invalidated {
				delete(t.peers[h.node].invalidated, id)
			}
			c = t.classify(b)
		}
		t.clearArrived(id, c)
		level = t.placer.urgency(c)
		t.prune(c, level >= misplaced && level != missing)
		lopsided = level == healthy && t.placer.lopsided(c)
	}
	t.watchBalance(id, lopsided)
	t.enqueue(id, level)
}

func (p *placer) urgency(c replicaStates) urgency {
	s, staying := c.scheme, c.scheme.tally(c.live)
	switch {
	case !s.decodes(c.readable()):
		return missing
	case staying.count >= s.width() && p.racksOf(nodesOf(c.live)) >= p.racksWanted(s):
		return healthy
	case staying.count >= s.width():
		return misplaced
	case !s.survives(staying, 1):
		return lastCopy
	case s.pieces == 1 && 3*staying.count < s.copies, s.pieces > 1 && !s.survives(staying, s.tolerance()/3+1):
		return veryFew
	}
	return tooFew
}

// clearArrived forgets the orders whose replicas have arrived.
func (t *term) clearArrived(id blockID, c replicaStates) {
	if ordered, waiting := t.pending[id]; waiting {
		holders := nodesOf(c.live, c.leaving, c.invalidated)
		if t.pending[id] = slices.DeleteFunc(ordered, func(p pendingReplica) bool { return slices.Contains(holders, p.node) }); len(t.pending[id]) == 0 {
			delete(t.pending, id)
		}
	}
}

func (t *term) enqueue(id blockID, level urgency) {
	old, needy := t.needs[id]
	if needy && old.urgency == missing {
		t.lacking--
	}
	switch {
	case level == healthy:
		delete(t.needs, id)
		delete(t.pending, id)
	case level == missing:
		t.needs[id], t.lacking = need{urgency: missing}, t.lacking+1
	case !needy || old.urgency != level || old.ticket == 0:
		t.tickets++
		t.needs[id] = need{level, t.tickets}
		t.queues[level].ahead.Push(ticket{id, t.tickets})
	}
}

func (t *term) invalidate(h holding) {
	p := &t.peers[h.node]
	if p.invalidated == nil {
		p.invalidated = make(map[blockID]uint64)
	}
	p.invalidated[h.block] = h.serial
}

// prune deletes the surplus of a block, and its bad replicas if it has enough good ones. A piece
// that is there twice goes even if another is lacking, which may need its DataNode. All holders
// must have reported in this term, because an earlier NameNode may have told one of them to delete.
func (t *term) prune(c replicaStates, enough bool) {
	if !enough {
		c.bad = nil
	}
	needed := c.kept()
	if len(c.live) == needed && c.bad == nil || slices.ContainsFunc(c.live, func(h holding) bool { return !t.peers[h.node].fresh }) {
		return
	}
	for _, h := range c.bad {
		t.invalidate(h)
	}
	heard := func(node int) bool { return t.env.Monotonic().Sub(t.peers[node].heard) <= 4*t.options.Heartbeat }
	for live := c.live; len(live) > needed; {
		holders := nodesOf(live)
		h := t.placer.surplus(c.scheme, live, heard)
		t.invalidate(h)
		t.env.Tell(Removed, 1)
		if live = slices.DeleteFunc(live, func(other holding) bool { return other.node == h.node }); t.placer.racksOf(nodesOf(live)) < t.placer.racksOf(holders) {
			t.touched = append(t.touched, h.block)
		}
	}
}

// kept returns how many of the live replicas are no surplus.
func (c replicaStates) kept() int { return min(c.staying(), c.scheme.width()) }

// surplus chooses which replica goes, among those whose piece is there twice. The last one of a
// rack stays, unless the block has more racks than its rule asks for. Then a stand-in for a member
// of a copyset goes first, then a silent DataNode, and then the fullest. As in Hadoop, the balance
// over the racks plays no part.
func (p *placer) surplus(s *scheme, live []holding, heard func(node int) bool) holding {
	holders := nodesOf(live)
	twins := slices.DeleteFunc(slices.Clone(live), func(h holding) bool {
		return !slices.ContainsFunc(live, func(other holding) bool { return other.piece == h.piece && other.node != h.node })
	})
	hasSpareRack := p.onTwoRacks(s) && p.racksOf(holders) > 2
	alone := func(h holding) bool { return !hasSpareRack && p.inRack(holders, h.node) == 1 }
	standIns := p.standIns(s, holders)
	belongs := func(h holding) bool { return !slices.Contains(standIns, h.node) }
	return slices.MinFunc(twins, func(a, b holding) int {
		return cmp.Or(compareBools(alone(a), alone(b)), compareBools(belongs(a), belongs(b)),
			compareBools(heard(a.node), heard(b.node)), cmp.Compare(p.nodes[a.node].free, p.nodes[b.node].free))
	})
}

// tell lets the experiment know how many blocks need repair.
func (t *term) tell() {
	needy := int64(len(t.needs)) - t.lacking
	if busy := needy > 0; busy != t.busy {
		if t.busy = busy; busy {
			t.env.Begin(Repairing)
		} else {
			t.env.Over(Repairing)
		}
		t.sample(t)
	}
}
