package register

import (
	"nines/nodes"
	"nines/nodes/disk"
)

// Observer sees the writes of all members. It must not act on them.
type Observer interface {
	Stamped(value uint64, v Version)    // a write has got its version, and is about to be sent
	Stored(key uint64, v Version)       // a replica has taken it
	Acknowledged(key uint64, v Version) // it has its quorum
}

// Survey returns the version of each key that a replica has, or would find on its disk, for whoever
// judges a run. damaged tells that the disk cannot be read to the end.
func Survey(n *nodes.Node) (version func(key uint64) Version, damaged bool) {
	m, up := n.Recovered().(*Member)
	if !up {
		m = New(Options{})
		damaged = n.Disk().Survey(m.replay) == disk.Damaged
	}
	values := m.values
	return func(key uint64) Version { return values[key].version }, damaged
}
