package hdfs

import (
	"iter"
	"maps"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Audit is the true state of a cluster, whatever its NameNodes believe.
type Audit struct {
	Blocks  int64
	Lost    int64 // blocks of which no disks have enough good replicas
	Missing int64 // blocks that cannot be read from the working disks of machines that are up; it includes Lost
	Corrupt int64 // blocks that have a corrupt replica
	Gone    int64 // blocks that were lost, and whose files were replaced or deleted afterwards
	Thin    int64 // blocks that are not missing and have too few good replicas, for whatever reason
	// Short counts the blocks that are not missing, and have too few good replicas or racks
	// although there are DataNodes for more. Unnoticed is those of them that would not be short
	// if their replicas were as good as their DataNodes believe.
	Short, Unnoticed int64
	// LostWrites counts the writes and deletions that were acknowledged and are not in the log.
	LostWrites int64
	// Drifted tells that a stripe which needed no repair has at some time depended on a single
	// rack, although there were enough racks and DataNodes to survive the loss of any.
	Drifted bool
}

// finding is the true state of one block.
type finding struct {
	lost, missing, corrupt bool
	serving, believed      []holding // good and reachable, on DataNodes that stay; the same with hidden rot
}

// Audit looks at all disks.
func (c *Cluster) Audit() (a Audit) {
	a.Blocks, a.Drifted = c.truth.blocks, c.hasDrifted()
	places := make(map[int64]*vacancies)
	for b := range c.suspects() {
		f, s, size := c.examine(b), c.schemeOfBlock(b), c.replicaSize(b)
		a.Lost, a.Missing, a.Corrupt = a.Lost+one(f.lost), a.Missing+one(f.missing), a.Corrupt+one(f.corrupt)
		if f.missing {
			continue
		}
		if places[size] == nil {
			places[size] = c.vacancies(size)
		}
		a.Thin += one(s.tally(f.serving).count < s.width())
		if places[size].short(s, f.serving) {
			a.Short, a.Unnoticed = a.Short+1, a.Unnoticed+one(!places[size].short(s, f.believed))
		}
	}
	for _, id := range slices.Sorted(maps.Keys(c.lost)) {
		_, status := c.truth.describe(id)
		a.Gone += one(status == garbage)
	}
	if a.LostWrites = c.lostWrites(); c.namespaceLost {
		a.Lost, a.Missing = a.Blocks, a.Blocks
	}
	return a
}

// vacancies are the DataNodes that could take a replica of some size.
type vacancies struct {
	placer
	total  int
	byRack []int
}

func (c *Cluster) vacancies(size int64) *vacancies {
	v := &vacancies{placer: newPlacer(c.options.Placement, c.racks), byRack: make([]int, len(c.racks))}
	for i := range v.nodes {
		s := &c.stores[i]
		for disk := range s.volumes {
			v.nodes[i].open = v.nodes[i].open || s.room(disk) >= size && c.inService(i)
		}
		if v.nodes[i].open {
			v.total, v.byRack[s.rack] = v.total+1, v.byRack[s.rack]+1
		}
	}
	v.count()
	return v
}

// inService tells whether a DataNode is up, and is not being decommissioned.
func (c *Cluster) inService(node int) bool {
	return c.world.Node(c.machines.DataNodes[node]).Up() && c.leaving[node] == 0
}

// short tells whether a block could have more replicas or racks than it has, and should.
func (v *vacancies) short(s *scheme, replicas []holding) bool {
	holders, p, possible := nodesOf(replicas), v.placer, v.total
	for i, node := range holders { // they need no room
		if n := v.nodes[node]; !n.open {
			if possible++; v.byRack[n.rack] == 0 && v.inRack(holders[:i], node) == 0 {
				p.open++
			}
		}
	}
	return s.tally(replicas).count < min(s.width(), possible) || p.racksOf(holders) < p.racksWanted(s)
}

func one(counts bool) int64 {
	if counts {
		return 1
	}
	return 0
}

// suspects lists the blocks to which anything may have happened.
func (c *Cluster) suspects() iter.Seq[block] {
	marked := c.marks()
	for i := range c.stores {
		marked[i] = c.carried > 0 || c.stores[i].condition != condition{} || !c.inService(i)
	}
	return func(yield func(block) bool) {
		for id := range c.affected(marked, append(slices.Sorted(maps.Keys(c.changedHolders)), c.truth.changed()...)) {
			if b, status := c.truth.describe(id); status == current && !yield(b) {
				return
			}
		}
	}
}

func (c *Cluster) examine(b block) (f finding) {
	holders := slices.Clone(c.changedHolders[b.id])
	for _, node := range c.holders(b.id) {
		if !slices.Contains(holders, int(node)) {
			holders = append(holders, int(node))
		}
	}
	var good, reachable []holding
	for _, node := range holders {
		s := &c.stores[node]
		h := holding{node, s.find(b.id)}
		if h.state == gone || h.stamp != b.stamp {
			continue
		}
		up := c.world.Node(c.machines.DataNodes[node]).Up() && !s.volumes[h.disk].Dead()
		stays := up && c.leaving[node] == 0
		if h.state == sound && stays {
			f.believed = append(f.believed, h)
		}
		if h.state == corrupt || !s.intact(b.id) {
			f.corrupt = true
			continue
		}
		if good = append(good, h); up {
			reachable = append(reachable, h)
		}
		if stays {
			f.serving = append(f.serving, h)
		}
	}
	s := c.schemeOfBlock(b)
	f.lost, f.missing = !s.decodes(s.tally(good)), !s.serves(s.tally(reachable))
	return f
}

// intact tells whether the real bytes of a replica match their checksum.
func (s *store) intact(id blockID) bool {
	x, real := s.extents[id]
	if !real {
		return s.cluster.carried == 0
	}
	data := make([]byte, x.length)
	return s.volumes[x.disk].Peek(x.offset, data) == nil && checksum(data) == x.checksum
}

// lostWrites recovers the log from all journals, as the next NameNode would.
func (c *Cluster) lostWrites() (lost int64) {
	var journals [][]segment
	for _, id := range c.journals() {
		if j := c.latestJournals[id]; j != nil && c.world.Node(id).Disk().Wipes() == 0 {
			journals = append(journals, j.segments)
		}
	}
	names, counted := c.replay(recoverLog(journals)), make(map[ask.ID]bool)
	for _, operation := range c.acked {
		lost, counted[operation] = lost+one(!names.done[operation] && !counted[operation]), true
	}
	return lost
}

// active returns the term of a NameNode that runs and believes that it is active; nil if none does.
func (c *Cluster) active() (latest *term) {
	for _, id := range c.machines.NameNodes {
		node := c.world.Node(id)
		n, up := node.Protocol().(*nameNode)
		isActive := up && n.Leader() && !node.Paused()
		if isActive && (latest == nil || n.term.log.epoch > latest.log.epoch) {
			latest = n.term
		}
	}
	return latest
}

// silent tells whether a DataNode has missed a heartbeat.
func (n *nameNode) silent(node int) bool {
	return n.env.Monotonic().Sub(n.peers[node].heard) > 2*n.options.Heartbeat+time.Second
}

// Prospect is what can still happen in a cluster while no fault begins or ends.
type Prospect struct {
	Until   sim.Time // it has done by then what it can
	Backlog int64    // blocks that need repair
	Serving bool     // a NameNode is active, and not in safe mode
}

// Prospect looks ahead. changed is when a fault last began or ended, elected is when the
// coordinator has settled, and restart is how long a NameNode stays down after an exit.
func (c *Cluster) Prospect(changed, elected sim.Time, restart time.Duration) (p Prospect) {
	o, now, t := &c.options, c.engine.Now(), c.active()
	beat := 4*o.Heartbeat + time.Second // a report, a round, an order and its report
	p.Until, p.Serving = changed.Add(min(connectTimeout, o.Timeout)+beat), t != nil && !t.starting
	if f := &o.Failover; c.machines.Controllers != nil {
		// The next edit may find no majority, and a roll is one.
		trouble := o.Roll + journalTimeout + restart + o.Startup
		failover := f.HealthInterval + f.HealthTimeout + reachTimeout + stepDownTimeout + sshTimeout + f.Takeover + connectTimeout
		p.Until = max(p.Until, elected.Add(max(trouble, failover)+beat))
	}
	if !p.Serving {
		p.Until = p.Until.Add(o.Startup + max(o.SafeMode.Extension, o.SafeMode.Longest) + beat)
		return p
	}
	for i := range t.peers {
		if t.peers[i].live && t.silent(i) {
			p.Until = max(p.Until, now.Add(o.deadAfter()+o.scanEvery()+beat-t.env.Monotonic().Sub(t.peers[i].heard)))
		}
	}
	if p.Backlog = int64(len(t.needs)) - t.lacking; p.Backlog == 0 && !t.changed {
		return p
	}
	last := max(changed, c.progress, c.Samples[len(c.Samples)-1].At)
	for i := range t.peers {
		if t.peers[i].settles > 0 {
			last = max(last, now.Add(t.peers[i].settles.Sub(t.env.Monotonic())))
		}
	}
	switch {
	case slices.ContainsFunc(c.machines.DataNodes, c.copies):
		p.Until = max(p.Until, now.Add(beat))
	case len(t.pending) > 0:
		p.Until = max(p.Until, min(now, last.Add(4*o.CopyTimeout)).Add(beat))
	case p.Backlog > 0 || t.changed: // each block gets a turn
		p.Until = max(p.Until, last.Add(beat+o.Heartbeat*time.Duration(p.Backlog/o.Work)))
	}
	return p
}

func (c *Cluster) copies(id nodes.ID) bool {
	d, up := c.world.Node(id).Protocol().(*dataNode)
	return up && d.copying > 0 && !c.world.Node(id).Paused()
}
