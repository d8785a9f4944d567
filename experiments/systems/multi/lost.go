package multi

import (
	"slices"

	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/replication/multi"
	"nines/workloads/history"
)

// copies are those that a store has left. A primary shows only what is durable, so the audit knows
// what is on the intact disk of one that is down.
type copies struct {
	audit     *audit
	primaries []string
	damaged   bool // the disk of another one may have more
}

func (b *built) copies() copies {
	c := copies{audit: b.audit}
	for _, id := range b.All {
		switch n := b.World.Cluster.Node(id); shared.Health(n) {
		case disk.Intact:
			c.primaries = append(c.primaries, n.Name())
		case disk.Damaged:
			c.damaged = true
		}
	}
	return c
}

// anywhere tells whether some copy of a key matches.
func (c copies) anywhere(key uint64, match func(*replica) bool) bool {
	return slices.ContainsFunc(c.primaries, func(name string) bool {
		r := c.audit.replicas[ofKey[string]{key, name}]
		return r != nil && match(r)
	})
}

func (c copies) has(key uint64, v protocol.Version) bool {
	return c.anywhere(key, func(r *replica) bool { return r.Versions[0].Compare(v) >= 0 })
}

// watchVersions is for a store in which the last writer wins. Other data knows each update that it has.
func (b *built) watchVersions() {
	b.versions = &shared.Versions[protocol.Version]{
		Beats: func(v, other protocol.Version) bool { return v.Compare(other) > 0 },
		Survey: func() (func(uint64, protocol.Version) bool, bool) {
			c := b.copies()
			return c.has, c.damaged
		},
	}
	b.versions.Watch(b.World.Cluster, b.All)
}

// Surviving tells what the store has left of an update.
func (a *account) Surviving(op *history.Op) contract.Effects {
	u, confirmed := a.attempts[op.ID], op.Outcome == ask.OK
	var match func(*replica) bool
	switch {
	case soldOut(op):
		return contract.Once(true, true) // there is nothing to lose
	case a.data.Counts() && confirmed:
		match = func(r *replica) bool { return r.counted[op.ID.Operation()] }
	case u == nil: // another attempt of a deduplicated operation may have been counted
		return contract.Once(false, a.deduplicates)
	case a.data == protocol.LWW:
		left := a.kept(op.Key, u.version, confirmed)
		left.Place = int64(u.version.Time)
		return left
	case op.Verb == protocol.Remove && confirmed && !a.copies.anywhere(op.Key, u.wouldRemove):
		return contract.Once(true, true) // peers do not store a remove that changes nothing
	default:
		match = func(r *replica) bool { return r.Updates.Has(u.id) }
	}
	return contract.Once(a.copies.anywhere(op.Key, match), a.copies.damaged)
}

// wouldRemove tells whether a copy has a tag that an update has seen.
func (u *update) wouldRemove(r *replica) bool {
	return slices.ContainsFunc(r.Versions, func(tag protocol.Version) bool { return u.saw.Has(tag.Dot) })
}
