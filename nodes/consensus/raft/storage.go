package raft

import "slices"

// HardState is what a server keeps on its disk besides the log.
type HardState struct {
	Term   uint64
	Vote   ID     // in that term
	Commit uint64 // may lag; it lets a restarted server apply entries before it hears a leader
}

// Snapshot replaces the log up to a position (§5.1).
type Snapshot struct {
	Position
	Config Config // in force there
	Data   []byte // of the state machine
}

// Update is a change to the disk. Its zero fields change nothing.
type Update struct {
	HardState
	Snapshot *Snapshot
	Entries  []Entry // replace all entries from the index of the first one
}

// Empty tells whether there is nothing to write.
func (u Update) Empty() bool {
	return u.HardState == HardState{} && u.Snapshot == nil && len(u.Entries) == 0
}

// Stable is what survives a crash: the result of all updates.
type Stable struct {
	HardState
	Snapshot Snapshot
	Entries  []Entry // after the snapshot
}

// Bootstrap returns the disk of a server that has never run, in a group that began with
// these voters. Servers that join later start from it too.
func Bootstrap(voters Set) Stable { return Stable{Snapshot: Snapshot{Config: Config{Voters: voters}}} }

// Apply makes a change.
func (s *Stable) Apply(u Update) {
	if u.HardState != (HardState{}) {
		s.HardState = u.HardState
	}
	if u.Snapshot != nil {
		// Later entries stay only if they continue the snapshot.
		end := slices.IndexFunc(s.Entries, func(e Entry) bool { return e.Position == u.Snapshot.Position })
		if end < 0 {
			end = len(s.Entries) - 1 // none stays
		}
		s.Snapshot, s.Entries = *u.Snapshot, s.Entries[end+1:]
	}
	if len(u.Entries) > 0 {
		kept := s.Entries[:u.Entries[0].Index-s.Snapshot.Index-1]
		if len(kept)+len(u.Entries) > cap(kept) {
			kept = slices.Grow(kept, len(kept)+len(u.Entries)) // append alone copies long logs too often
		}
		s.Entries = append(kept, u.Entries...)
	}
}

// Stable returns what the server's disk has once all updates are saved. The caller must not change it.
func (n *Node) Stable() Stable {
	l := &n.log
	return Stable{n.Status().HardState, *l.snapshot, l.entries[l.snapshot.Index-l.base.Index:]}
}

// Compact takes a snapshot of the state machine, which has applied the log up to index.
// The entries since the previous snapshot stay in memory, so that a follower that is
// slightly behind needs no snapshot.
func (n *Node) Compact(index uint64, data []byte) {
	l := &n.log
	if index <= l.snapshot.Index {
		return
	}
	config, _ := l.configAt(index)
	l.entries = l.entries[l.snapshot.Index-l.base.Index:]
	l.base = l.snapshot.Position
	l.snapshot = &Snapshot{l.at(index), config, data}
	n.out.Save.Snapshot = l.snapshot
}
