package shared

import (
	"slices"

	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
)

// Versions finds the writes that vanish from a store in which the newest version of a key wins. The
// next write of the key would hide such a loss, so it takes stock before that. A nil Versions finds none.
type Versions[V comparable] struct {
	Beats func(a, b V) bool
	// Survey returns what tells whether some machine has a version or a newer one. damaged tells
	// that a disk may have more.
	Survey func() (has func(key uint64, v V) bool, damaged bool)
	// Exposed tells that a crash can lose what was acknowledged. A fault of a disk sets it.
	Exposed bool

	due          bool // something may have vanished since the last stocktaking
	machines     []*nodes.Node
	acknowledged []version[V] // and not vanished
	vanished     map[version[V]]bool
}

type version[V comparable] struct {
	key uint64
	v   V
}

// Watch follows the faults of the machines that keep the versions.
func (s *Versions[V]) Watch(c *nodes.Cluster, machines []nodes.ID) {
	s.vanished = make(map[version[V]]bool)
	expose := func() { s.Exposed, s.due = true, true }
	for _, id := range machines {
		s.machines = append(s.machines, c.Node(id))
		c.Node(id).Disk().Watch(expose)
		c.Node(id).Disk().WatchDamage(expose)
	}
	c.Watch(func(i nodes.Incident) {
		restarts := i.What == nodes.Crashed || i.What == nodes.Started
		if s.Exposed && restarts && slices.Contains(s.machines, i.Node) {
			s.due = true
		}
	})
}

// Acknowledged notes a version that the store must keep. Replicas may each tell of it, mostly in a row.
func (s *Versions[V]) Acknowledged(key uint64, v V) {
	if s != nil && !slices.Contains(s.acknowledged[max(0, len(s.acknowledged)-4):], version[V]{key, v}) {
		s.acknowledged = append(s.acknowledged, version[V]{key, v})
	}
}

// Stored notes that a machine has taken a version. One that had vanished was still on its way, and
// is back with those that it had replaced.
func (s *Versions[V]) Stored(key uint64, v V) {
	if s == nil || !s.vanished[version[V]{key, v}] {
		return
	}
	for old := range s.vanished {
		if old.key == key && !s.Beats(old.v, v) {
			delete(s.vanished, old)
			s.acknowledged = append(s.acknowledged, old)
		}
	}
}

// TakeStock must be called before each new write is sent to the replicas.
func (s *Versions[V]) TakeStock() {
	if s == nil || !s.due {
		return
	}
	has, damaged := s.Survey()
	// What a damaged disk has is known once its machine has read it.
	s.due = damaged && slices.ContainsFunc(s.machines, func(n *nodes.Node) bool { return n.Up() && n.Recovered() == nil })
	s.acknowledged = slices.DeleteFunc(s.acknowledged, func(a version[V]) bool {
		if damaged || has(a.key, a.v) {
			return false
		}
		s.vanished[a] = true
		return true
	})
}

// Closed returns what survives of a version when the run is over. One that was not confirmed may
// never have been stored.
func (s *Versions[V]) Closed() func(key uint64, v V, confirmed bool) contract.Effects {
	if s == nil {
		return nil
	}
	has, damaged := s.Survey()
	vanished := s.vanished
	return func(key uint64, v V, confirmed bool) contract.Effects {
		if vanished[version[V]{key, v}] {
			return contract.Effects{}
		}
		kept := has(key, v)
		return contract.Once(kept && confirmed, kept || damaged)
	}
}
