package register

import (
	"slices"
	"sync"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/register"
	"nines/workloads/history"
)

// instance is a register that has been built. In a run with histories it observes its members.
type instance struct {
	experiments.Servers
	*shared.Versions[protocol.Version]
	stamps []stamp
}

// stamp is the version that a write was given.
type stamp struct {
	value   ask.Value
	version protocol.Version
}

func beats(v, other protocol.Version) bool { return v.Compare(other) > 0 }

func (b *instance) watch(replicas []nodes.ID, unsynced bool) {
	b.Versions = &shared.Versions[protocol.Version]{Beats: beats, Exposed: unsynced}
	b.Survey = func() (has func(uint64, protocol.Version) bool, damaged bool) {
		var copies []func(uint64) protocol.Version
		for _, id := range replicas {
			version, unreadable := protocol.Survey(b.World.Cluster.Node(id))
			if damaged = damaged || unreadable; !unreadable {
				copies = append(copies, version)
			}
		}
		return func(key uint64, v protocol.Version) bool {
			return slices.ContainsFunc(copies, func(version func(uint64) protocol.Version) bool { return !beats(v, version(key)) })
		}, damaged
	}
	b.Watch(b.World.Cluster, replicas)
}

// Stamped notes the version of a write.
func (b *instance) Stamped(value uint64, v protocol.Version) {
	b.TakeStock()
	b.stamps = append(b.stamps, stamp{ask.Value(value), v})
}

// account is what a run leaves for the measure of losses.
type account struct {
	versions func() map[ask.Value][]protocol.Version // a request that arrives twice has two
	kept     func(key uint64, v protocol.Version, confirmed bool) contract.Effects
}

var _ contract.Keeper = account{}

// Account returns what the replicas have left.
func (b *instance) Account() any {
	stamps := b.stamps
	return account{sync.OnceValue(func() map[ask.Value][]protocol.Version {
		all := make(map[ask.Value][]protocol.Version, len(stamps))
		for _, s := range stamps {
			all[s.value] = append(all[s.value], s.version)
		}
		return all
	}), b.Closed()}
}

// Surviving tells what the register has left of a write.
func (a account) Surviving(write *history.Op) (left contract.Effects) {
	for _, v := range a.versions()[write.Arg] {
		if e := a.kept(write.Key, v, write.Outcome == ask.OK); e.Most > 0 {
			left = contract.Effects{Least: max(left.Least, e.Least), Most: 1, Place: max(left.Place, v.Counter)}
		}
	}
	return left
}
