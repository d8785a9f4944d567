package hdfs

import (
	"maps"
	"slices"

	"nines/nodes/storage/erasure"
	"nines/sim"
)

// refresh brings up to date which DataNodes leave, and which are avoided.
func (t *term) refresh() (live int64) {
	var load int64
	for i := range t.peers {
		p := &t.peers[i]
		if leaves := t.leaving[i] > 0; leaves != p.leaving {
			p.leaving, p.left, t.moved[i], t.changed = leaves, false, true, true
		}
		if t.placer.nodes[i].open = p.live && !p.leaving; p.live {
			live, load = live+1, load+p.load+1
		}
	}
	for i := range t.peers {
		overloaded := (t.peers[i].load+1)*live > 2*load
		// To leave a copyset for a moment's load would add a set for good.
		t.placer.nodes[i].avoided = t.stale(i) || overloaded && t.placer.rule != Copysets
	}
	t.placer.count()
	return live
}

// round orders copies of the next blocks in the queues, the most urgent first.
func (t *term) round() {
	const roundsMax = 2400 // then it begins from the front, even if it has not reached the end
	budget := t.options.Work * t.refresh()
	if t.starting {
		return
	}
	t.survey()
	for t.recent.Len() > 0 && t.recent.First().until <= t.env.Monotonic() {
		id := t.recent.Pop().id
		delete(t.isRecent, id)
		t.touched = append(t.touched, id)
	}
	touched := t.touched
	t.touched = nil
	for _, id := range touched {
		t.review(id)
	}
	for level := range t.queues {
		for q := &t.queues[level]; budget > 0 && q.ahead.Len() > 0; {
			next := q.ahead.Pop()
			if t.needs[next.id].ticket != next.number {
				continue
			}
			if budget--; t.schedule(next.id, urgency(level)) {
				t.needs[next.id] = need{urgency: urgency(level)}
			} else {
				q.passed.Push(next)
			}
		}
	}
	if t.rounds++; budget > 0 || t.rounds == roundsMax {
		t.rewind()
	}
	t.tell()
	t.sample(t)
}

func (t *term) rewind() {
	t.rounds = 0
	for level := range t.queues {
		q := &t.queues[level]
		for q.ahead.Len() > 0 {
			q.passed.Push(q.ahead.Pop())
		}
		q.ahead, q.passed = q.passed, q.ahead
	}
}

// schedule orders replicas of a block, and tells whether all that it lacks is ordered now.
func (t *term) schedule(id blockID, level urgency) bool {
	b, _ := t.names.describe(id)
	c := t.classify(b)
	lacking := c.lacks(t.pending[id])
	if level == misplaced && t.pending[id] == nil {
		return t.move(b, c)
	}
	if len(lacking) == 0 {
		return true
	}
	draws := t.env.Draw("repair")
	sources := slices.DeleteFunc(slices.Concat(c.live, c.leaving), func(h holding) bool { return !slices.Contains(lacking, h.piece) })
	if len(sources) == 0 {
		return t.rebuild(b, c, lacking, &draws) == len(lacking)
	}
	source, found := t.source(sources, level, &draws)
	if !found {
		return false
	}
	pieces := slices.DeleteFunc(slices.Clone(lacking), func(piece uint8) bool { return piece != source.piece })
	return t.order(source.node, order{block: b, targets: t.targets(b, c, source.node, pieces, &draws)}) == len(lacking)
}

// lacks returns a piece for each replica that a block neither has nor waits for.
func (c replicaStates) lacks(pending []pendingReplica) (pieces []uint8) {
	var have erasure.Set
	for _, h := range c.live {
		have.Add(int(h.piece))
	}
	for _, p := range pending {
		have.Add(int(p.piece))
	}
	if c.scheme.pieces == 1 {
		return make([]uint8, max(0, c.scheme.copies-len(c.live)-len(pending)))
	}
	for piece := range c.scheme.pieces {
		if !have.Has(piece) {
			pieces = append(pieces, uint8(piece))
		}
	}
	return pieces
}

// source draws a holder that has few orders waiting. The last copy of a block, and a DataNode
// that leaves, may have twice as many.
func (t *term) source(holders []holding, level urgency, draws *sim.Stream) (holding, bool) {
	holders = slices.DeleteFunc(holders, func(h holding) bool {
		p, limit := &t.peers[h.node], t.options.Streams
		if level == lastCopy || p.leaving {
			limit *= 2
		}
		return int64(len(p.orders)) >= limit
	})
	if len(holders) == 0 {
		return holding{}, false
	}
	return holders[draws.Below(uint64(len(holders)))], true
}

// targets chooses DataNodes for some pieces. A bad replica is overwritten only if there is no other place.
func (t *term) targets(b block, c replicaStates, source int, pieces []uint8, draws *sim.Stream) (targets []location) {
	chosen := holdersAndTargets(c.live, source, t.pending[b.id])
	have := len(chosen)
	w := placementRequest{scheme: c.scheme, size: t.replicaSize(b), excluded: nodesOf(c.invalidated, c.bad), draws: *draws}
	chosen = t.placer.choose(&w, chosen, len(pieces))
	if c.bad != nil {
		w.excluded = nodesOf(c.invalidated)
		chosen = t.placer.choose(&w, chosen, have+len(pieces)-len(chosen))
	}
	for i, node := range chosen[have:] {
		targets = append(targets, location{node, pieces[i]})
	}
	return targets
}

// holdersAndTargets lists the DataNodes that have a replica or will get one, the source first.
func holdersAndTargets(live []holding, source int, pending []pendingReplica) []int {
	chosen := nodesOf(live)
	i := slices.Index(chosen, source)
	if i > 0 {
		chosen[0], chosen[i] = chosen[i], chosen[0]
	}
	for _, p := range pending {
		chosen = append(chosen, p.node)
	}
	return chosen
}

// rebuild lets the first target compute the lost pieces of a block, and returns how many.
func (t *term) rebuild(b block, c replicaStates, lacking []uint8, draws *sim.Stream) int {
	targets := t.targets(b, c, -1, lacking, draws)
	if len(targets) == 0 || int64(len(t.peers[targets[0].node].orders)) >= 2*t.options.Streams {
		return 0
	}
	worker := targets[0].node
	return t.order(worker, order{b, t.rank(slices.Concat(c.live, c.leaving), c.scheme, whereabouts{t.stores[worker].rack, worker}, draws), targets})
}

// move copies a replica from a crowded rack to one that has none. The surplus is deleted then.
//
// Hadoop does not look for such blocks when a rack returns, so its first DataNode is not filled with
// pieces that the others are about to report. To the same end, a move waits for those others.
func (t *term) move(b block, c replicaStates) bool {
	holders, draws := nodesOf(c.live), t.env.Draw("repair")
	source, found := t.source(t.placer.crowded(c), misplaced, &draws)
	if !found {
		return false
	}
	targets := t.targets(b, c, source.node, []uint8{source.piece}, &draws)
	if len(targets) == 0 || t.placer.inRack(holders, targets[0].node) > 0 {
		return false
	}
	return t.env.Monotonic() >= t.peers[targets[0].node].settles && t.order(source.node, order{block: b, targets: targets}) > 0
}

// crowded returns the replicas that share their rack with another. The source of a piece decides
// which rack loses one, so pieces come only from the racks that have the most.
func (p *placer) crowded(c replicaStates) []holding {
	holders, crowd := nodesOf(c.live), 2
	if c.scheme.pieces > 1 {
		for _, node := range holders {
			crowd = max(crowd, p.inRack(holders, node))
		}
	}
	return slices.DeleteFunc(slices.Clone(c.live), func(h holding) bool { return p.inRack(holders, h.node) < crowd })
}

// order keeps an order for the next heartbeat of a DataNode, and returns how many replicas it makes.
func (t *term) order(worker int, o order) int {
	for _, target := range o.targets {
		t.pending[o.id] = append(t.pending[o.id], pendingReplica{target, t.env.Monotonic()})
		t.placer.nodes[target.node].free -= t.replicaSize(o.block)
	}
	if o.targets != nil {
		t.peers[worker].orders = append(t.peers[worker].orders, o)
	}
	return len(o.targets)
}

// handOut returns the commands for a DataNode that is making so many copies. A deletion is
// repeated until a report shows that it is done.
func (t *term) handOut(p *peer, copying int64) (deletions []replica, orders []order) {
	if len(p.invalidated) > 0 {
		for _, id := range slices.Sorted(maps.Keys(p.invalidated))[:min(len(p.invalidated), deletionsMax)] {
			deletions = append(deletions, replica{block: id, serial: p.invalidated[id]})
		}
	}
	for len(p.orders) > 0 && copying+int64(len(orders)) < t.options.Streams {
		o := p.orders[0]
		if p.orders = p.orders[1:]; t.pending[o.id] != nil {
			orders = append(orders, o)
		}
	}
	return deletions, orders
}

// expireOrders gives up the replicas that have not come in time.
func (t *term) expireOrders() {
	now := t.env.Monotonic()
	for _, id := range slices.Sorted(maps.Keys(t.pending)) {
		if ordered := t.pending[id]; now.Sub(ordered[len(ordered)-1].since) > t.options.CopyTimeout {
			delete(t.pending, id)
			t.review(id)
		}
	}
}

// tidy drops the files whose writers are gone, and lets DataNodes go that are no longer needed.
func (t *term) tidy() {
	if t.starting {
		return
	}
	for _, number := range slices.Sorted(maps.Keys(t.names.open)) {
		if t.env.Monotonic().Sub(t.names.open[number].touched) > leaseLimit {
			t.log.append(edit{change: fileAbandoned, number: number}, t.apply)
		}
	}
	if !slices.ContainsFunc(t.peers, func(p peer) bool { return p.leaving && !p.left }) {
		return
	}
	t.survey()
	needed := make(map[int]bool)
	for _, id := range slices.Concat(slices.Sorted(maps.Keys(t.needs)), slices.Sorted(maps.Keys(t.isRecent))) {
		for _, h := range t.replicas(id) {
			needed[h.node] = true
		}
	}
	for i := range t.peers {
		p := &t.peers[i]
		waitsToLeave := p.leaving && !p.left && p.live
		if waitsToLeave && !needed[i] && !t.writesTo(p) {
			p.left = true
			t.env.Tell(Decommissioned, 0)
		}
	}
}

// writesTo tells whether a DataNode has a block that is not sealed yet.
func (t *term) writesTo(p *peer) bool {
	return slices.ContainsFunc(slices.Sorted(maps.Keys(p.differs)), func(id blockID) bool {
		_, status := t.names.describe(id)
		return status == unsealed
	})
}
