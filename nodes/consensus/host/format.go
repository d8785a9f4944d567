package host

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/raft"
)

// This file is for cores with Options.OwnFormat, such as that of package paxos.

// Recovered returns the updates that earlier incarnations gave to Keep, oldest first.
// Call it once, in Options.Core.
func (m *Member) Recovered() (updates [][]byte) {
	updates, m.recovered = m.recovered, nil
	return updates
}

// Load gives the state machine the snapshot that the core has found among those updates.
func (m *Member) Load(s *raft.Snapshot) { m.load(s) }

// Keep is Save for an update in the core's own format, which may be empty. whole says that it
// replaces all earlier updates, so that the disk can discard them. done is called when this update
// and all earlier ones are durable. The core must hold back until then every message that relies on
// them.
func (m *Member) Keep(update []byte, whole bool, done func()) {
	if len(update) > 0 {
		m.written++
		m.store(update, whole)
	}
	m.waiters.Push(waiter{m.written, done})
}

// Serve hands the state machine a request that the core has held back.
func (m *Member) Serve(r nodes.Request) { m.machine.Receive(r) }

// Identity returns the id that Member.Propose has put into the data of an entry.
func Identity(data []byte) ask.ID {
	id, _ := unwrap(raft.Entry{Data: data})
	return id
}
