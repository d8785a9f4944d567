package hdfs

import (
	"bytes"
	"fmt"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// observer records what really happens. It knows true time and outlives all processes, so no
// protocol may act on it.
type observer struct {
	History
	edits          []edit // as they were first committed
	truth          *namespace
	acked          []ask.ID
	latestJournals map[nodes.ID]*journal // the latest process of each journal
	changedHolders map[blockID][]int     // DataNodes that differ from the image
	lost           map[blockID]bool
	auditing       bool
	namespaceLost  bool     // the namespace is lost
	progress       sim.Time // when a replica last changed for a repair

	lopsidedSince map[blockID]sim.Time
	drifted       bool // a stripe that is no longer lopsided was so for long

	recording *recording // nil unless somebody watches
}

// History is what has happened in a cluster.
type History struct {
	Moves   []Move
	Samples []Sample
	// WrongReads counts the blocks that clients got with other bytes than were written.
	WrongReads int64
	// Fork says how the edit log first broke its rule of one edit for each txid; empty: it has not.
	Fork string
}

// Move is a block that a client has read or written.
type Move struct {
	At    sim.Time
	Bytes int64
	Write bool
}

// Sample is what the active NameNode has counted from an instant on.
type Sample struct {
	At              sim.Time
	UnderReplicated int64
	// Whole tells that no block needs anything, and that the NameNode is right about all DataNodes.
	Whole bool
	// Rotten tells that it is not right about their bytes. It is set only with Options.Rots.
	Rotten bool
}

func (c *Cluster) startObserver() {
	c.truth, c.latestJournals, c.changedHolders, c.lost = c.newNamespace(), map[nodes.ID]*journal{}, map[blockID][]int{}, map[blockID]bool{}
	c.Samples, c.lopsidedSince = []Sample{{Whole: true}}, map[blockID]sim.Time{}
	for _, id := range c.journals() {
		c.world.Node(id).Disk().Watch(func() {
			if !c.namespaceLost && c.unformatted() > (len(c.journals())-1)/2 {
				c.namespaceLost = true
				c.tellLost(max(1, c.truth.blocks-int64(len(c.lost))))
			}
		})
	}
}

func (c *Cluster) unformatted() (count int) {
	for _, id := range c.journals() {
		if c.world.Node(id).Disk().Wipes() > 0 {
			count++
		}
	}
	return count
}

func (c *Cluster) watchJournal(j *journal) { c.latestJournals[j.env.ID()] = j }

func (c *Cluster) transferred(b block, write bool) {
	c.Moves = append(c.Moves, Move{c.engine.Now(), c.length(b), write})
}

// delivered judges a block that a client has read.
func (c *Cluster) delivered(b block, value ask.Value, data []byte) {
	if c.transferred(b, false); !bytes.Equal(data, c.content(b, value)) {
		c.WrongReads++
	}
}

// committed notes an edit that a NameNode takes for durable.
func (c *Cluster) committed(e edit) {
	switch known := uint64(len(c.edits)); {
	case e.txid == known+1:
		c.edits = append(c.edits, e)
		c.truth.apply(e)
	case e.txid > known || c.edits[e.txid-1] != e:
		c.fork("two different edits were committed under txid %d", e.txid)
	}
}

func (c *Cluster) acknowledged(e edit) { c.acked = append(c.acked, e.operation) }

// recovering returns the judge of the log that a NameNode begins to recover now. That log need not
// have later edits, which may be those of a successor. If it lacks others, its next edit is a fork.
func (c *Cluster) recovering() func([]segment) {
	known := uint64(len(c.edits))
	return func(log []segment) {
		next := uint64(1)
		for _, s := range log {
			for _, e := range s.edits {
				if e.txid != next {
					c.fork("the recovered log has a hole at txid %d", next)
				}
				c.committed(e)
				next = e.txid + 1
			}
		}
		if next <= known {
			c.fork("the recovered log ends before txid %d, which was committed", next)
		}
	}
}

func (c *Cluster) fork(format string, txid uint64) {
	if c.Fork == "" {
		c.Fork = fmt.Sprintf("at %v ", c.engine.Now()) + fmt.Sprintf(format, txid)
	}
}

// note notes that a DataNode has changed a replica.
func (c *Cluster) note(r replica, node int) {
	holders := slices.DeleteFunc(c.changedHolders[r.block], func(other int) bool { return other == node })
	if c.changedHolders[r.block] = holders; r.state != gone {
		c.changedHolders[r.block] = append(holders, node)
	} else if len(holders) == 0 && c.holders(r.block) == nil {
		delete(c.changedHolders, r.block)
	}
	b, status := c.truth.describe(r.block)
	if status != current {
		return
	}
	mayBeLost := r.state != sound && !c.auditing && !c.lost[b.id]
	if c.progress = c.engine.Now(); mayBeLost && c.examine(b).lost {
		c.lose(b.id)
		c.tellLost(1)
	} else if c.lost[b.id] && !c.examine(b).lost { // a copy was under way
		delete(c.lost, b.id)
	}
}

// erased looks for lost blocks, once for all disks that are erased at this instant.
func (c *Cluster) erased() {
	if c.auditing {
		return
	}
	c.auditing = true
	c.engine.At(c.engine.Now(), func() {
		before := len(c.lost)
		for b := range c.suspects() {
			if c.examine(b).lost {
				c.lose(b.id)
			}
		}
		if c.auditing = false; len(c.lost) > before {
			c.tellLost(int64(len(c.lost) - before))
		}
	})
}

func (c *Cluster) tellLost(blocks int64) {
	if c.options.Lost != nil {
		c.options.Lost(blocks)
	}
}

// sample notes what an active NameNode counts.
func (c *Cluster) sample(t *term) {
	s := Sample{At: c.engine.Now(), UnderReplicated: int64(len(t.needs)) - t.lacking, Whole: len(t.needs) == 0 && !t.changed && !c.hasStaleView(t)}
	if last := c.Samples[len(c.Samples)-1]; last.UnderReplicated != s.UnderReplicated || last.Whole != s.Whole {
		if s.Whole && c.options.Rots {
			a := c.Audit()
			s.Rotten = a.Unnoticed+a.Missing > 0
		}
		c.Samples = append(c.Samples, s)
	}
}

// hasStaleView tells whether a NameNode counts on a DataNode that is down, or has news for it.
func (c *Cluster) hasStaleView(t *term) bool {
	link := slices.Index(c.machines.NameNodes, t.env.ID())
	for i, id := range c.machines.DataNodes {
		d, up := c.world.Node(id).Protocol().(*dataNode)
		away := !up || c.world.Node(id).Paused() || t.silent(i)
		hasNews := !away && (d.links[link].session != t.peers[i].session || d.seen != d.store.condition)
		if t.peers[i].live && (away || hasNews) {
			return true
		}
	}
	return false
}
