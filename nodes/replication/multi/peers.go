package multi

import (
	"fmt"
	"maps"
	"slices"

	"nines/nodes"
	"nines/sim"
)

// change is a state or a delta of one key.
type change struct {
	key   uint64
	delta State
}

// The messages between primaries. They name the sender's actor.
type (
	changes struct {
		actor uint64
		all   []change
	}
	merged struct{ actor uint64 } // the changes are on the disk
)

// String sums up the message for a trace.
func (m changes) String() string {
	if len(m.all) == 1 {
		return fmt.Sprintf("key %d, %d bytes", m.all[0].key, m.Size())
	}
	return fmt.Sprintf("%d keys, %d bytes", len(m.all), m.Size())
}

// Fold folds the message into the digest of a run.
func (m changes) Fold(d *sim.Digest) {
	d.Word(m.actor)
	for _, c := range m.all {
		d.Word(c.key)
		d.Word(c.delta.Hash())
	}
}

// peer is what a primary knows of another.
type peer struct {
	id       nodes.ID
	actor    uint64           // the last that was heard from
	owed     map[uint64]State // deltas for the next round, merged by key
	needsAll bool             // one of the two has restarted, so the peer may lack anything
}

func (q *peer) heard(actor uint64) {
	if actor != q.actor {
		q.actor, q.needsAll = actor, true
	}
}

func (p *Primary) owe(q *peer, c change) {
	q.owed[c.key] = p.options.Data.Merge(q.owed[c.key], c.delta)
}

// push sends the delta of a new update.
func (p *Primary) push(c change) {
	m := changes{p.actor, []change{c}}
	for _, q := range p.peers {
		if p.options.Bug == BareOperations {
			p.env.Send(q.id, m)
		} else if !p.options.FullState {
			p.call(q, m, false)
		}
	}
}

// antiEntropy sends each peer what it may lack. After a start it sends even an empty
// state, so that the peer learns of the new actor and sends its own.
func (p *Primary) antiEntropy() {
	for _, q := range p.peers {
		switch {
		case p.options.FullState:
			p.env.Send(q.id, p.message(p.stored))
		case q.needsAll:
			p.call(q, p.message(p.stored), true)
		case len(q.owed) > 0:
			p.call(q, p.message(q.owed), false)
		}
		q.needsAll = false
		clear(q.owed)
	}
}

func (p *Primary) message(states map[uint64]State) changes {
	m := changes{p.actor, make([]change, 0, len(states))}
	for _, key := range slices.Sorted(maps.Keys(states)) {
		m.all = append(m.all, change{key, states[key]})
	}
	return m
}

// call sends changes, and owes them again if they are not acknowledged.
func (p *Primary) call(q *peer, m changes, full bool) {
	p.env.Call(q.id, m, p.options.Timeout, func(reply nodes.Message, ok bool) {
		switch {
		case ok:
			q.heard(reply.(merged).actor)
		case full:
			q.needsAll = true
		default:
			for _, c := range m.all {
				p.owe(q, c)
			}
		}
	})
}

// absorb merges what a peer has sent. It passes on what is new, because the sender may
// not reach the others.
func (p *Primary) absorb(from nodes.ID, m changes) {
	p.peers[slices.IndexFunc(p.peers, func(q *peer) bool { return q.id == from })].heard(m.actor)
	sender, pending := p.env.Request(), int64(1)
	done := func() {
		if pending--; pending == 0 && sender.Called() {
			sender.Reply(p.env, merged{p.actor})
		}
	}
	for _, c := range m.all {
		c.delta = p.options.Bug.receive(p.latest[c.key], c.delta)
		if p.known(c) {
			continue
		}
		pending++
		p.keep(record{change: c}, func() {
			for _, q := range p.peers {
				if q.actor != m.actor && !p.options.FullState {
					p.owe(q, c)
				}
			}
			done()
		})
	}
	done()
}

// known tells whether a change leaves the stored state as it is. If so, it only notes the
// Updates, such as a write that has lost a conflict.
func (p *Primary) known(c change) bool {
	old := p.stored[c.key]
	if old.equal(c.delta) && slices.Equal(old.Updates, c.delta.Updates) {
		return true
	}
	s := p.options.Data.Merge(old, c.delta)
	if s.equal(old) && !slices.Equal(s.Updates, old.Updates) {
		p.latest[c.key] = p.merge(p.latest[c.key], c.delta)
		p.show(c.key, s)
	}
	return s.equal(old)
}
