package quorum

import (
	"cmp"
	"slices"
	"sort"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/experiments/systems/convergence"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/replication/quorum"
	"nines/sim"
	"nines/workloads/history"
)

// built is a store that has been built. It observes its members.
type built struct {
	experiments.Servers
	ring    *protocol.Ring
	ledger  *convergence.Ledger
	writes  writes
	options *options
	audit   shared.Audit

	versions *shared.Versions[protocol.Entry] // nil without histories
	latest   map[nodes.ID]*protocol.Member    // the last incarnation of each machine that has read its disk
}

// writes is what became of the writes of a run.
type writes struct {
	stamped   map[ask.Value]protocol.Entry
	winners   map[uint64][]winner       // by key, in order of time
	survivors map[uint64]protocol.Entry // has every written key; survey fills in the entries
	purged    map[uint64]protocol.Entry // by key: the newest tombstone that a machine has purged
	zombies   map[ask.Value]bool

	acknowledged map[ask.Value]bool
	unseen       map[ask.Value]bool // has every replaced write; true if the first to replace it was already acknowledged
}

// account is what a run leaves for the measures.
type account struct {
	convergence.Account
	zombies int64
	writes  writes
	kept    func(key uint64, e protocol.Entry, confirmed bool) contract.Effects

	invariants experiments.Quantity
}

// winner is an entry that beat all that had been stored before.
type winner struct {
	protocol.Entry
	stored sim.Time
}

func newWrites() writes {
	return writes{
		stamped: make(map[ask.Value]protocol.Entry), winners: make(map[uint64][]winner), survivors: make(map[uint64]protocol.Entry),
		purged: make(map[uint64]protocol.Entry), zombies: make(map[ask.Value]bool), acknowledged: make(map[ask.Value]bool), unseen: make(map[ask.Value]bool),
	}
}

// Stamped notes the time that a write was given.
func (b *built) Stamped(e protocol.Entry) {
	b.versions.TakeStock()
	b.writes.stamped[e.Value], b.writes.survivors[e.Key] = e, protocol.Entry{}
}

// Acknowledged notes that a write has met its level.
func (b *built) Acknowledged(e protocol.Entry) {
	b.writes.acknowledged[e.Value] = true
	b.versions.Acknowledged(e.Key, e)
}

// Stored notes the new value of a copy.
func (b *built) Stored(owner nodes.ID, old, e protocol.Entry) {
	b.replace(old, e)
	b.ledger.Holds(owner, e.Key, uint64(e.Visible()))
	b.findZombie(e.Key)
}

// replace notes that an entry has taken the place of another at some owner.
func (b *built) replace(old, e protocol.Entry) {
	if _, replaced := b.writes.unseen[old.Value]; !replaced {
		b.writes.unseen[old.Value] = b.writes.acknowledged[e.Value]
	}
	b.versions.Stored(e.Key, e)
	if all := b.writes.winners[e.Key]; all == nil || e.Beats(all[len(all)-1].Entry) {
		b.writes.winners[e.Key] = append(all, winner{e, b.World.Engine.Now()})
	}
}

// Recovered notes what a machine has found on its disk.
func (b *built) Recovered(machine nodes.ID, m *protocol.Member) {
	before := b.latest[machine]
	b.latest[machine] = m
	states := make(map[uint64]uint64)
	for key := range b.writes.survivors {
		e := m.Owned(key)
		states[key] = uint64(e.Visible())
		// A write can reach the disk just before a crash, so that Stored was never called.
		if before != nil && e.Beats(before.Owned(key)) {
			b.replace(before.Owned(key), e)
		}
	}
	b.ledger.Recovered(machine, states)
	for key := range b.writes.purged {
		b.findZombie(key)
	}
}

// Purged notes that a machine has forgotten a delete.
func (b *built) Purged(e protocol.Entry) {
	if e.Beats(b.writes.purged[e.Key]) {
		b.writes.purged[e.Key] = e
	}
	b.findZombie(e.Key)
}

// findZombie notes the newest value of a key's running owners, if a purged tombstone had
// deleted it.
func (b *built) findZombie(key uint64) {
	tombstone, ok := b.writes.purged[key]
	if !ok {
		return
	}
	var newest protocol.Entry
	for _, id := range b.ring.Owners(key) {
		if m, up := b.member(id); up && m.Owned(key).Beats(newest) {
			newest = m.Owned(key)
		}
	}
	if newest.Visible() != ask.Nil && tombstone.Beats(newest) {
		b.writes.zombies[newest.Value] = true
	}
}

func zombies() *experiments.Measure {
	return &experiments.Measure{
		Name: "zombies", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "values", Whole: true,
		Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
			return experiments.Quantity{Unit: experiments.Count, Num: o.Account(args["system"]).(account).zombies}
		},
		Clause:  "VALUE deleted values came back in SYSTEM",
		Label:   "deleted values that came back in SYSTEM",
		Title:   "deleted values that came back",
		Example: "zombies(store)",
		Doc: "How many deleted values came back because their tombstones were purged too early. A value has come back if a running " +
			"replica holds it and no running replica holds anything newer. It counts even if no client reads it, or if its deletion was not " +
			"acknowledged.",
	}
}

// member returns a machine's member, if it runs and has read its disk.
func (b *built) member(id nodes.ID) (m *protocol.Member, up bool) {
	m, up = b.World.Cluster.Node(id).Protocol().(*protocol.Member)
	return m, up && !b.ledger.Down(id)
}

// Account returns what the measures need.
func (b *built) Account() any {
	a := convergence.Account{Spells: b.ledger.Spells, Discarded: b.writes.discarded}
	a.Partial = slices.ContainsFunc(b.All, b.ledger.Down)
	return account{a, int64(len(b.writes.zombies)), b.writes, b.versions.Closed(), b.audit.Verdict()}
}

// entry returns what a write or a delete sent to the owners.
func (w writes) entry(op *history.Op) protocol.Entry {
	return w.stamped[cmp.Or(op.Arg, ask.Value(op.ID))]
}

// survey finds the newest entry of each key. A member shows only what is durable, so the last
// incarnation of a machine tells what is on an intact disk.
func (b *built) survey() (has func(uint64, protocol.Entry) bool, damaged bool) {
	var members []*protocol.Member
	for _, id := range b.All {
		health := shared.Health(b.World.Cluster.Node(id))
		if damaged = damaged || health == disk.Damaged; health == disk.Intact && b.latest[id] != nil {
			members = append(members, b.latest[id])
		}
	}
	w := b.writes
	for key := range w.survivors {
		var best protocol.Entry
		for _, m := range members {
			if e := m.Newest(key); e.Beats(best) {
				best = e
			}
		}
		w.survivors[key] = best
	}
	return func(key uint64, e protocol.Entry) bool { return !e.Beats(w.survivors[key]) || !e.Beats(w.purged[key]) }, damaged
}

// Surviving tells what the store has left of a write.
func (a account) Surviving(write *history.Op) (left contract.Effects) {
	if e := a.writes.entry(write); e.Value != ask.Nil {
		left = a.kept(e.Key, e, write.Outcome == ask.OK || a.writes.acknowledged[e.Value])
		left.Place = int64(e.Time)
	}
	return left
}

// discarded tells whether a write lost to an earlier one, or to a later one that was
// acknowledged by owners that did not have it. It can still survive, if all copies of the
// other were destroyed.
func (w writes) discarded(op *history.Op) bool {
	all, e := w.winners[op.Key], w.entry(op)
	i := sort.Search(len(all), func(i int) bool { return all[i].Beats(e) })
	if i == len(all) || w.survivors[op.Key] == e {
		return false
	}
	return all[i].stored < op.Invoke || all[i].stored > op.Return && w.unseen[e.Value]
}
