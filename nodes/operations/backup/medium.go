package backup

import (
	"encoding/binary"

	"nines/nodes"
	"nines/nodes/replication/primary"
	"nines/sim"
)

// item is a copy that a machine keeps.
type item struct {
	data       primary.Copy
	since      sim.Time // by the machine's clock
	isLog      bool     // and not a snapshot
	unreadable bool
}

// medium holds the copies of one machine through all its incarnations. They would be too large
// for a simulated disk, so the disk has only their numbers. A copy whose number the disk has
// lost cannot be reached.
type medium struct {
	items []item
	boots uint64
	taken uint64 // snapshots; it addresses their draws
}

// keep calls done when an item will survive a crash. Nobody may offer the item before that.
func (m *medium) keep(env *nodes.Env, it item, done func(item)) {
	m.items = append(m.items, it)
	record := make([]byte, 512) // a sector, so that a full disk refuses it
	binary.LittleEndian.PutUint64(record, uint64(len(m.items)-1))
	env.Keep(record, func() { done(it) })
}

// recover hands over the items that have survived, in order. Then it calls ready, and
// tells it whether the machine has never run before.
func (m *medium) recover(env *nodes.Env, take func(item), ready func(first bool)) {
	m.boots++
	env.Recover(func(record []byte) { take(m.items[binary.LittleEndian.Uint64(record)]) }, func() { ready(m.boots == 1) })
}
