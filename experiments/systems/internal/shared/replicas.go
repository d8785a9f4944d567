package shared

import (
	"sync"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/disk"
)

// Replica is what one machine has left at the end of a run. W names a write.
type Replica[W any] struct {
	Has       func(W) contract.Effects
	Electable bool // the system could go on with it
	Damaged   bool // it may have more than can be read
}

// Replicas are the copies of which a system goes on with one.
type Replicas[W any] []Replica[W]

// Has tells what survives of a write: at least what all electable replicas have, and at most what any has.
func (all Replicas[W]) Has(write W) (e contract.Effects) {
	elected := false
	for _, r := range all {
		has := r.Has(write)
		e.Most = max(e.Most, has.Most, contract.Once(false, r.Damaged).Most)
		if r.Electable && !elected {
			e.Least, e.Place, elected = has.Least, has.Place, true
		} else if r.Electable {
			e.Least = min(e.Least, has.Least)
		}
	}
	if e.Least != e.Most {
		e.Place = 0
	}
	return e
}

// OfLogs returns the replicas of a Raft group. A log is read only when a measure asks for it.
func OfLogs[W any](logs []host.Log, read func(*host.Log) func(W) contract.Effects) (all Replicas[W]) {
	for _, l := range logs {
		has := sync.OnceValue(func() func(W) contract.Effects { return read(&l) })
		all = append(all, Replica[W]{func(write W) contract.Effects { return has()(write) }, l.Electable, l.Damaged})
	}
	return all
}

// OfGroup is OfLogs for a group whose logs list their writes. It is nil in a run without histories.
func OfGroup(w *experiments.World, group []nodes.ID, list func(*host.Log) []ask.ID) Replicas[ask.ID] {
	if !w.Scenario.KeepsHistories() {
		return nil
	}
	return OfLogs(host.Survey(w.Cluster, group, nil), func(l *host.Log) func(ask.ID) contract.Effects { return InLog(list(l), 0) })
}

// InLog returns what finds a write in a log. A repetition has no effect while the store remembers
// the write among so many of the latest.
func InLog[ID ~uint64](log []ID, remembers int64) func(ask.ID) contract.Effects {
	type applied struct{ times, place int32 }
	index := sync.OnceValue(func() map[ID]applied {
		all, place := make(map[ID]applied, len(log)), int32(0)
		for _, id := range log {
			if a := all[id]; a.times == 0 || int64(place-a.place) >= remembers {
				place++
				all[id] = applied{a.times + 1, place}
			}
		}
		return all
	})
	return func(id ask.ID) contract.Effects {
		a := index()[ID(id)]
		return contract.Effects{Least: int64(a.times), Most: int64(a.times), Place: int64(a.place)}
	}
}

// Health tells whether a machine still has what it has made durable. One that runs has it in memory.
func Health(n *nodes.Node) disk.Health {
	if n.Recovered() != nil {
		return disk.Intact
	}
	return n.Disk().Survey(nil)
}
