package multi

import (
	"maps"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/convergence"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/multi"
	"nines/sim"
	"nines/workloads/history"
)

// built is a store that has been built. It observes its primaries.
type built struct {
	experiments.Servers
	ledger  *convergence.Ledger
	audit   *audit
	audited bool // a measure may need the audit
	started map[nodes.ID]bool

	stock        int64
	sales        []sale           // empty in a run that gathers its measures
	sold         map[uint64]int64 // by key; nil unless somebody watches
	deduplicates bool
	versions     *shared.Versions[protocol.Version] // nil unless it is audited, and the last writer wins
}

// Port gives each group of clients a codec of its own, because it holds their contexts.
func (b *built) Port() ask.Port {
	port := b.Servers.Port()
	port.Codec = b.audit.data.Codec()
	return port
}

// Outlook tells how many keys wait for their updates. No client waits for another primary.
func (b *built) Outlook(sim.Time) experiments.Outlook {
	return experiments.Outlook{Backlog: b.ledger.Differing()}
}

// Accepted notes an update.
func (b *built) Accepted(id protocol.Dot, op ask.Operation, v protocol.Version, saw protocol.Updates) {
	if op.Verb == protocol.Buy && b.World.Gathering() == nil {
		b.sales = append(b.sales, sale{b.World.Engine.Now(), op.Key})
	}
	if op.Verb == protocol.Buy && b.sold != nil {
		b.sold[op.Key]++
	}
	if b.audited {
		b.versions.TakeStock()
		u := &update{id: id, op: op.ID, verb: op.Verb, version: v, saw: saw}
		b.audit.updates[ofKey[protocol.Dot]{op.Key, id}], b.audit.attempts[op.ID] = u, u
	}
}

// Stored notes the new state of a copy.
func (b *built) Stored(primary nodes.ID, key uint64, s protocol.State) {
	if b.versions != nil && len(s.Versions) > 0 {
		b.versions.Stored(key, s.Versions[0])
		b.versions.Acknowledged(key, s.Versions[0])
	}
	hash := s.Hash()
	b.ledger.Holds(primary, key, hash)
	b.check(primary, key, s, hash)
}

func (b *built) check(primary nodes.ID, key uint64, s protocol.State, hash uint64) {
	if b.audited {
		b.audit.check(sighting{b.World.Cluster.Node(primary).Name(), b.World.Engine.Now()}, key, s, hash)
	}
}

// Recovered notes what a primary has found on its disk.
func (b *built) Recovered(primary nodes.ID, states map[uint64]protocol.State) {
	b.started[primary] = true
	b.audit.forget(b.World.Cluster.Node(primary).Name())
	hashes := make(map[uint64]uint64)
	for _, key := range slices.Sorted(maps.Keys(states)) {
		hashes[key] = states[key].Hash()
		b.check(primary, key, states[key], hashes[key])
	}
	b.ledger.Recovered(primary, hashes)
}

// account is what the measures need.
type account struct {
	convergence.Account
	*audit
	up           []string // primaries at the end of the run
	copies       copies
	deduplicates bool
	kept         func(key uint64, v protocol.Version, confirmed bool) contract.Effects // if the last writer wins
}

// Account returns the account.
func (b *built) Account() any {
	a := &account{audit: b.audit, deduplicates: b.deduplicates, kept: b.versions.Closed()}
	if b.audited {
		a.copies = b.copies()
	}
	for _, id := range b.All {
		if !b.ledger.Down(id) {
			a.up = append(a.up, b.World.Cluster.Node(id).Name())
		}
	}
	a.Account = convergence.Account{Spells: b.ledger.Spells, Discarded: a.discarded, Partial: len(a.up) < len(b.All)}
	return a
}

func (a *account) discarded(op *history.Op) bool {
	u := a.attempts[op.ID]
	return u != nil && u.discarded
}
