package multi

import (
	"cmp"
	"fmt"
	"slices"

	"nines/nodes"
	"nines/sim"
)

// change is a state or a delta of one key.
type change struct {
	key   uint64
	delta *delta
	hash  uint64 // of the delta, once the change is in a list, which is then folded without a look at the deltas
}

// delta is a state on its way to the peers. All messages that carry it share it.
type delta struct {
	State
	hash   uint64
	size   int64 // in numbers
	sealed bool
}

// seal computes what each message needs to know of the delta, before the first is sent.
func (d *delta) seal() *delta {
	if !d.sealed {
		d.hash, d.size, d.sealed = d.Hash(), d.numbers(), true
	}
	return d
}

// The messages between primaries. They name the sender's actor.
type (
	changes struct {
		actor uint64
		all   changeList
	}
	merged struct{ actor uint64 } // the changes are on the disk
)

// String sums up the message for a trace.
func (m changes) String() string {
	if m.all.count() == 1 {
		return fmt.Sprintf("key %d, %d bytes", m.all[0].changes[0].key, m.Size())
	}
	return fmt.Sprintf("%d keys, %d bytes", m.all.count(), m.Size())
}

// Fold folds the message into the digest of a run.
func (m changes) Fold(d *sim.Digest) {
	sum := *d // a local one stays in a register
	sum.Word(m.actor)
	for _, r := range m.all {
		for _, c := range r.changes {
			sum.Word(c.key)
			sum.Word(c.hash)
		}
	}
	*d = sum
}

// peer is what a primary knows of another.
type peer struct {
	id       nodes.ID
	actor    uint64 // the last that was heard from
	needsAll bool   // one of the two has restarted, so the peer may lack anything
}

func (q *peer) heard(actor uint64) {
	if actor != q.actor {
		q.actor, q.needsAll = actor, true
	}
}

// push sends the delta of a new update.
func (p *Primary) push(key uint64, s State) {
	if p.options.FullState && p.options.Bug != BareOperations {
		return
	}
	m := changes{p.actor, changeList(nil).with([]change{{key: key, delta: &delta{State: s}}})}
	for i, q := range p.peers {
		if p.options.Bug == BareOperations {
			p.env.Send(q.id, m)
		} else {
			p.call(i, m, false)
		}
	}
}

// antiEntropy sends each peer what it may lack. After a start it sends even an empty
// state, so that the peer learns of the new actor and sends its own.
func (p *Primary) antiEntropy() {
	var everything changes
	if p.options.FullState || slices.ContainsFunc(p.peers, func(q *peer) bool { return q.needsAll }) {
		everything = p.everything()
	}
	owed := changesByPeer(p.options.Data, p.pending, p.arrears, len(p.peers))
	clear(p.pending)
	p.pending, p.arrears = p.pending[:0], nil
	for i, q := range p.peers {
		switch {
		case p.options.FullState:
			p.env.Send(q.id, everything)
		case q.needsAll:
			p.call(i, everything, true)
		case len(owed[i]) > 0:
			p.call(i, changes{p.actor, owed[i]}, false)
		}
		q.needsAll = false
	}
}

// everything returns the message with all that is stored. A peer that stays dead needs it in
// every round, so only the keys that have changed since the last one are looked at.
func (p *Primary) everything() changes {
	slices.SortFunc(p.unsent, func(a, b *entry) int { return cmp.Compare(a.key, b.key) })
	updates := make([]change, len(p.unsent))
	for i, e := range p.unsent {
		updates[i], e.unsent = change{key: e.key, delta: &delta{State: e.stored}}, false
	}
	p.whole, p.unsent = p.whole.with(updates), p.unsent[:0]
	return changes{p.actor, p.whole}
}

// call sends changes to the ith peer, and owes them again if they are not acknowledged.
func (p *Primary) call(i int, m changes, full bool) {
	q := p.peers[i]
	p.env.Call(q.id, m, p.options.Timeout, func(reply nodes.Message, ok bool) {
		switch {
		case ok:
			q.heard(reply.(merged).actor)
		case full:
			q.needsAll = true
		default:
			p.oweAgain(i, m.all)
		}
	})
}

// oweAgain notes changes that the ith peer has not acknowledged.
func (p *Primary) oweAgain(i int, all changeList) {
	p.serial++
	if all.count() > 1 && !slices.ContainsFunc(p.arrears, func(a arrears) bool { return a.peer == i }) {
		p.arrears = append(p.arrears, arrears{all, i, p.serial})
		return
	}
	for c := range all.each() {
		p.pending = append(p.pending, pendingChange{c, i, true, p.serial})
	}
}

// absorb merges what a peer has sent. It passes on what is new, because the sender may
// not reach the others.
func (p *Primary) absorb(from nodes.ID, m changes) {
	source := slices.IndexFunc(p.peers, func(q *peer) bool { return q.id == from })
	p.peers[source].heard(m.actor)
	sender, pending := p.env.Request(), int64(1)
	done := func() {
		if pending--; pending == 0 && sender.Called() {
			sender.Reply(p.env, merged{p.actor})
		}
	}
	for c := range m.all.each() {
		e, d := p.entry(c.key), c.delta
		if p.options.Bug != NoBug {
			d = &delta{State: p.options.Bug.receive(e.latest, d.State)}
		}
		if p.known(e, d) {
			continue
		}
		pending++
		p.keep(e, record{key: e.key, delta: d.State}, func() {
			p.passOn(change{key: e.key, delta: d}, source, m.actor)
			done()
		})
	}
	done()
}

// passOn owes a change to all peers but the one that sent it, unless that has restarted.
func (p *Primary) passOn(c change, source int, actor uint64) {
	if p.peers[source].actor != actor {
		source = nobody
	}
	if !p.options.FullState && p.options.Bug != BareOperations {
		p.serial++
		p.pending = append(p.pending, pendingChange{c, source, false, p.serial})
	}
}

// known tells whether a change leaves the stored state as it is. If so, it only notes the
// Updates, such as a write that has lost a conflict.
func (p *Primary) known(e *entry, d *delta) bool {
	if d == e.heard { // each peer passes the same delta on
		return true
	}
	if !p.options.Data.includes(&e.stored, &d.State) {
		return false
	}
	if e.heard = d; !e.stored.Updates.includes(d.Updates) {
		e.latest = p.merge(e.latest, d.State)
		p.show(e, p.options.Data.Merge(e.stored, d.State))
	}
	return true
}
