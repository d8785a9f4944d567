package hdfs

import (
	"slices"
	"time"

	"nines/nodes/storage/erasure"
	"nines/sim"
)

// Planner makes the decisions of a NameNode about one block, without machines or messages: where
// its replicas go, how urgent its repair is, and which surplus is deleted. It calls the code that
// the NameNode runs, so a model that follows one block need not repeat a rule.
type Planner struct {
	// These describe the block, which is the first of the first file.
	Coded        bool
	Width, Data  int64 // its replicas or fragments, and how many hold all its bytes
	Needed       int64 // DataNodes, for a write; a block shorter than a stripe needs those of a full one
	Bytes        int64 // of its file
	ReplicaBytes int64
	Blocks       int64 // of all files

	// A DataNode is declared dead by the first search after it has been silent for DeadAfter.
	DeadAfter, SearchEvery time.Duration

	scheme *scheme
	placer placer
	held   []holding // is reused by each call
}

// Replica is a copy or a fragment of a block. DataNodes are counted from 0, rack by rack.
type Replica struct {
	DataNode int //nines:allow quantity it is an index
	Piece    uint8
}

// NewPlanner returns a planner for a cluster whose racks have so many DataNodes. All are live.
func NewPlanner(o Options, racks []int) *Planner {
	// Any number of tries gives the same distribution. With more, a large cluster is rarely searched.
	const dataNodesPerTry = 16
	g := o.geometry()
	spans, end := make([]span, len(racks)), 0
	for rack, size := range racks {
		spans[rack] = span{end, end + size}
		end += size
	}
	s := g.schemeOfBlock(block{})
	blocks, _, _, _ := o.Size()
	p := &Planner{
		Coded: s.pieces > 1, Width: int64(s.width()), Data: int64(s.data), Needed: int64(max(s.needed, s.writers)),
		Bytes: g.length(block{}), ReplicaBytes: g.replicaSize(block{}), Blocks: blocks,
		DeadAfter: o.deadAfter(), SearchEvery: o.scanEvery(),
		scheme: s, placer: newPlacer(o.Placement, spans),
	}
	p.placer.tries += end / dataNodesPerTry
	for node := range p.placer.nodes {
		p.placer.nodes[node].open = true
	}
	p.placer.count()
	return p
}

// SetLive says whether the NameNode takes some DataNodes for alive. The others get no replicas.
func (p *Planner) SetLive(dataNodes []int, live bool) {
	for _, node := range dataNodes {
		p.placer.nodes[node].open = live
	}
	p.placer.count()
}

// Place returns the replicas of a new block.
func (p *Planner) Place(draws *sim.Stream) (replicas []Replica) {
	w := placementRequest{scheme: p.scheme, fresh: true, draws: sim.Key(draws.Uint64()).At(0, 0)}
	for i, node := range p.placer.choose(&w, nil, p.scheme.width()) {
		replicas = append(replicas, Replica{node, uint8(i / p.scheme.copies)})
	}
	return replicas
}

func (p *Planner) states(replicas []Replica) replicaStates {
	p.held = slices.Grow(p.held[:0], len(replicas))[:len(replicas)]
	for i, r := range replicas {
		p.held[i].node, p.held[i].piece = r.DataNode, r.Piece
	}
	return replicaStates{scheme: p.scheme, live: p.held}
}

// Lacks returns how many replicas a block needs besides these.
func (p *Planner) Lacks(replicas []Replica) int { return p.scheme.width() - p.states(replicas).kept() }

// Decodes tells whether the block can be computed from some replicas.
func (p *Planner) Decodes(replicas []Replica) bool {
	return p.scheme.decodes(p.states(replicas).readable())
}

// Serves tells whether a client can read the block from some replicas.
func (p *Planner) Serves(replicas []Replica) bool {
	return p.scheme.serves(p.states(replicas).readable())
}

// Queue returns the queue in which a block with some live replicas waits for repair, where 0 is
// served first. A block does not wait if it is healthy, or beyond repair.
func (p *Planner) Queue(live []Replica) (queue int, waits bool) {
	level := p.placer.urgency(p.states(live))
	return int(level), level < missing
}

// Order returns the replicas that the NameNode orders for a block that waits for repair, besides
// those that are pending, and how many replicas their making reads.
func (p *Planner) Order(live, pending []Replica, draws *sim.Stream) (targets []Replica, reads int) {
	c := p.states(live)
	var ordered []pendingReplica
	for _, r := range pending {
		ordered = append(ordered, pendingReplica{location: location{r.DataNode, r.Piece}})
	}
	pieces, sources := c.lacks(ordered), c.live
	moves := len(pending) == 0 && p.placer.urgency(c) == misplaced
	if moves {
		sources = p.placer.crowded(c)
	}
	source := sources[draws.Below(uint64(len(sources)))]
	if moves {
		pieces = []uint8{source.piece}
	}
	chosen := holdersAndTargets(c.live, source.node, ordered)
	w := placementRequest{scheme: p.scheme, draws: sim.Key(draws.Uint64()).At(0, 0)}
	for i, node := range p.placer.choose(&w, chosen, len(pieces))[len(chosen):] {
		targets = append(targets, Replica{node, pieces[i]})
	}
	switch {
	case len(targets) == 0 || moves && p.placer.inRack(chosen, targets[0].DataNode) > 0:
		return nil, 0
	case moves || !p.Coded:
		return targets, 1
	}
	var lost erasure.Set
	for _, target := range targets {
		lost.Add(int(target.Piece))
	}
	return targets, min(p.scheme.data, p.scheme.repairSources(lost, c.readable().pieces).Len())
}

// Surplus returns which of the live replicas the NameNode deletes next, or -1 if it keeps all. heard
// tells whether a DataNode sends heartbeats, and used returns its bytes.
func (p *Planner) Surplus(live []Replica, heard func(dataNode int) bool, used func(dataNode int) int64) int {
	c := p.states(live)
	if len(live) == c.kept() {
		return -1
	}
	for _, r := range live {
		p.placer.nodes[r.DataNode].free = unlimited - used(r.DataNode)
	}
	h := p.placer.surplus(p.scheme, c.live, heard)
	return slices.Index(live, Replica{h.node, h.piece})
}
