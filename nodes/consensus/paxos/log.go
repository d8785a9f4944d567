package paxos

import (
	"fmt"
	"slices"

	"nines/nodes/consensus/raft"
	"nines/nodes/internal/grow"
)

// ID names a server. The servers of a group are numbered from 1.
type ID = raft.ID

// Ballot numbers an attempt to lead. It has a round and the server that tries, so two
// servers never use the same ballot. 0 is lower than all ballots.
type Ballot uint64

const perRound = Ballot(raft.MaxID + 1)

// NewBallot returns a server's ballot in a round.
func NewBallot(round uint64, owner ID) Ballot { return Ballot(round)*perRound + Ballot(owner) }

// Round returns the ballot without its server.
func (b Ballot) Round() uint64 { return uint64(b / perRound) }

// Owner returns the only server that may propose in the ballot.
func (b Ballot) Owner() ID { return ID(b % perRound) }

// String prints the ballot of server 3 in round 2 as "2.3".
func (b Ballot) String() string { return fmt.Sprintf("%d.%d", b.Round(), b.Owner()) }

// Proposal is a value for a slot, in a ballot.
type Proposal struct {
	Slot   uint64 // from 1
	Ballot Ballot
	Value  []byte // a command; empty: a no-op
}

// Snapshot replaces the chosen slots up to one.
type Snapshot struct {
	Slot uint64
	Data []byte // of the state machine
}

// Stable is what a server keeps on its disk, or a change to that.
type Stable struct {
	Promised Ballot
	Chosen   uint64 // may lag; it lets a restarted server apply slots before it hears a leader
	Snapshot *Snapshot
	Accepted []Proposal // oldest first; a later one replaces an earlier one of its slot
}

// Apply makes a change. A change with a snapshot replaces everything.
func (s *Stable) Apply(change Stable) {
	if change.Snapshot != nil {
		*s = Stable{Snapshot: change.Snapshot}
	}
	s.Promised, s.Chosen, s.Accepted = change.Promised, change.Chosen, append(s.Accepted, change.Accepted...)
}

// log has the latest proposal that a server has accepted for each slot. Unlike Raft's log
// it may have gaps, which have the ballot 0.
type log struct {
	snapshot *Snapshot // the latest; it ends at base or later
	base     uint64    // the slot before slots[0]
	slots    []Proposal
}

func (l *log) last() uint64 { return l.base + uint64(len(l.slots)) }

// at returns the proposal of a slot. It requires base < slot <= last().
func (l *log) at(slot uint64) *Proposal { return &l.slots[slot-l.base-1] }

func (l *log) put(p Proposal) {
	for l.last() < p.Slot {
		l.slots = append(grow.Doubled(l.slots), Proposal{})
	}
	*l.at(p.Slot) = p
}

// between returns a copy of the proposals from first to last, both included. It leaves out gaps.
// Unless the range is empty, it requires base < first and last <= last().
func (l *log) between(first, last uint64) []Proposal {
	if first > last {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(l.slots[first-l.base-1:last-l.base]), func(p Proposal) bool { return p.Ballot == 0 })
}

// discard forgets the slots up to one. The snapshot must cover them, or report could not tell a
// candidate that they are taken.
func (l *log) discard(slot uint64) {
	l.slots, l.base = l.slots[min(slot, l.last())-l.base:], slot
}

// Compact takes a snapshot of the state machine, which has applied the slots up to one.
// The slots since the previous snapshot stay in memory, so that a server that is slightly
// behind needs no snapshot.
func (n *Node) Compact(slot uint64, data []byte) {
	if slot > n.log.snapshot.Slot {
		n.log.discard(n.log.snapshot.Slot)
		n.log.snapshot = &Snapshot{slot, data}
		n.unsaved.Snapshot = n.log.snapshot
	}
}

// install takes another server's snapshot, if it is news. The later slots stay, because
// the server may have told a leader that it has accepted them.
func (n *Node) install(s *Snapshot) {
	if s == nil || s.Slot <= n.chosen {
		return
	}
	n.log.discard(s.Slot)
	n.log.snapshot, n.unsaved.Snapshot, n.out.Restore = s, s, s
	n.chosen, n.applied = s.Slot, s.Slot
}

// takeUnsaved returns what the disk lacks.
func (n *Node) takeUnsaved() *Stable {
	if n.unsaved.Promised == n.promised && n.unsaved.Snapshot == nil && len(n.unsaved.Accepted) == 0 {
		return nil
	}
	change := n.unsaved
	n.unsaved = Stable{Promised: n.promised}
	change.Promised, change.Chosen = n.promised, n.chosen
	if change.Snapshot != nil {
		change.Accepted = n.log.between(change.Snapshot.Slot+1, n.log.last())
	}
	return &change
}
