package quorum

import (
	"sort"

	"nines/experiments"
	"nines/experiments/systems/convergence"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/quorum"
	"nines/sim"
	"nines/workloads/history"
)

// built is a store that has been built. It observes its members.
type built struct {
	experiments.Servers
	ring   *protocol.Ring
	ledger *convergence.Ledger
	writes writes
}

// writes is what became of the writes of a run.
type writes struct {
	stamped   map[ask.Value]protocol.Entry
	winners   map[uint64][]winner       // by key, in order of time
	survivors map[uint64]protocol.Entry // has every written key; Account fills in the entries
}

// winner is an entry that beat all that had been stored before.
type winner struct {
	protocol.Entry
	stored sim.Time
}

func newWrites() writes {
	return writes{make(map[ask.Value]protocol.Entry), make(map[uint64][]winner), make(map[uint64]protocol.Entry)}
}

// Stamped notes the time that a write was given.
func (b *built) Stamped(e protocol.Entry) {
	b.writes.stamped[e.Value], b.writes.survivors[e.Key] = e, protocol.Entry{}
}

// Stored notes the new value of a copy.
func (b *built) Stored(owner nodes.ID, e protocol.Entry) {
	b.ledger.Holds(owner, e.Key, uint64(e.Value))
	if all := b.writes.winners[e.Key]; all == nil || e.Beats(all[len(all)-1].Entry) {
		b.writes.winners[e.Key] = append(all, winner{e, b.World.Engine.Now()})
	}
}

// Recovered notes what a machine has found on its disk.
func (b *built) Recovered(machine nodes.ID, m *protocol.Member) {
	states := make(map[uint64]uint64)
	for key := range b.writes.survivors {
		states[key] = uint64(m.Owned(key).Value)
	}
	b.ledger.Recovered(machine, states)
}

// Account returns what the measures need.
func (b *built) Account() any {
	a := convergence.Account{Spells: b.ledger.Spells, Lost: b.writes.lost, Discarded: b.writes.discarded}
	for _, id := range b.All {
		m, up := b.World.Cluster.Node(id).Protocol().(*protocol.Member)
		if !up || b.ledger.Down(id) {
			a.Partial = true
			continue
		}
		for key, best := range b.writes.survivors {
			if e := m.Newest(key); e.Beats(best) {
				b.writes.survivors[key] = e
			}
		}
	}
	return a
}

func (w writes) lost(op *history.Op) bool { return w.stamped[op.Arg].Beats(w.survivors[op.Key]) }

// discarded tells whether a write lost to one that was stored before it was sent. It can
// still survive, if all copies of the other were destroyed.
func (w writes) discarded(op *history.Op) bool {
	all, e := w.winners[op.Key], w.stamped[op.Arg]
	before := sort.Search(len(all), func(i int) bool { return all[i].stored >= op.Invoke })
	return before > 0 && all[before-1].Beats(e) && w.survivors[op.Key] != e
}
