package quorum

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"github.com/google/btree"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// What members tell of themselves.
var (
	hinted    = &nodes.Event{Name: "hinted", Unit: "stored hints", Frequent: true, Doc: "writes were stored as hints for replicas that did not respond"}
	handedOff = &nodes.Event{Name: "handed-off", Unit: "delivered hints", Frequent: true, Doc: "hints were delivered"}
	repaired  = &nodes.Event{Name: "read-repair", Unit: "read repairs", Frequent: true, Doc: "reads sent newer values to stale replicas"}
	exchanged = &nodes.Event{Name: "exchanged", Unit: "exchanged values", Frequent: true, Doc: "anti-entropy sent values to other machines"}
	unhinted  = &nodes.Event{Name: "unhinted", Unit: "dropped hints", Frequent: true, Doc: "hints were not kept, because the hint window or the grace period had passed"}
	purged    = &nodes.Event{Name: "tombstone-purged", Unit: "purged tombstones", Frequent: true, Doc: "tombstones were dropped after their grace period"}

	speculated = &nodes.Event{Name: "speculative-retry", Unit: "speculative retries", Frequent: true, Doc: "reads queried one more replica, because the first ones were slow"}

	// Events lists them.
	Events = []*nodes.Event{hinted, handedOff, unhinted, repaired, exchanged, purged, speculated}
)

// The calls between members. If owner is not the receiver, they are about its hints.
type (
	query struct { // answered by a report
		owner nodes.ID
		key   uint64
	}
	report struct{ entry Entry }
	store  struct { // answered by stored, when these entries or newer ones are on the disk
		owner   nodes.ID
		entries []Entry
	}
	stored struct{}
	ping   struct{} // answered by pong
	pong   struct{}
)

// The frequent messages fold what reflection would, only faster.

func (m query) Fold(d *sim.Digest)  { d.Word(uint64(m.owner)); d.Word(m.key) }
func (m report) Fold(d *sim.Digest) { m.entry.fold(d) }
func (stored) Fold(*sim.Digest)     {}

func (m store) Fold(d *sim.Digest) {
	d.Word(uint64(m.owner))
	d.Word(uint64(len(m.entries)))
	for i := range m.entries {
		m.entries[i].fold(d)
	}
}

// Member is one machine of the store. It answers an ask.Request for a read, a write or
// a delete.
type Member struct {
	env     *nodes.Env
	ring    *Ring
	options Options

	entries  map[uint64]Entry    // of the keys that it owns
	hints    *btree.BTreeG[hint] // by owner and key
	keys     [leaves][]uint64    // of the entries, by their leaf in the Merkle trees
	peers    map[nodes.ID]*peer
	free     *call
	finished []*operation // to be used again

	tombstones *btree.BTreeG[Entry] // among the entries, the oldest first
	stamped    sim.Time             // of the last write that it coordinated
	reads      latencies            // only with RepairBlocking
}

// peer is what a member knows of another.
type peer struct {
	heard      uint64 // messages from it so far
	suspected  bool
	since      sim.Time // when the suspicion began, by the monotonic clock
	handingOff bool     // hints are on their way to it
	tree       tree     // of the keys that both own
	pace       pace     // only with RepairBlocking
}

// New returns a member for one incarnation of a machine. A machine that is not on the
// ring only coordinates.
func New(ring *Ring, o Options) *Member {
	o.Timeout, o.Probe = cmp.Or(o.Timeout, 400*time.Millisecond), cmp.Or(o.Probe, time.Second)
	o.HintWindow, o.Grace = cmp.Or(o.HintWindow, 3*time.Hour), cmp.Or(o.Grace, 10*24*time.Hour)
	if o.Observer == nil {
		o.Observer = unobserved{}
	}
	return &Member{
		ring: ring, options: o, entries: make(map[uint64]Entry), hints: btree.NewG(8, hint.less), peers: make(map[nodes.ID]*peer),
		tombstones: btree.NewG(8, Entry.older), stamped: math.MinInt64,
	}
}

// Start reads the disk and starts the background work.
func (m *Member) Start(env *nodes.Env) {
	m.env = env
	env.Recover(func(b []byte) { m.apply(decode(b)) }, func() { m.options.Observer.Recovered(env.ID(), m) })
	env.Every("probe", m.options.Probe, func() {
		for id := range env.Peers() {
			m.probe(id)
			m.handOff(id)
		}
		m.purge()
	})
	m.startAntiEntropy()
}

// Receive handles one message.
func (m *Member) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	m.hear(from)
	switch v := message.(type) {
	case ask.Request:
		m.coordinate(v.Operation)
	case query:
		env.Reply(report{m.lookUp(v)})
	case store:
		request := env.Request()
		m.keep(v.owner, v.entries, func() { request.Reply(env, stored{}) })
	case ping:
		env.Reply(pong{})
	case compare:
		m.compare(from, v)
	case exchange:
		m.exchange(from, v)
	default:
		panic(fmt.Sprintf("quorum: unknown message %T from %d", message, from))
	}
}

func (m *Member) peer(id nodes.ID) *peer {
	p := m.peers[id]
	if p == nil {
		p = new(peer)
		m.peers[id] = p
	}
	return p
}

// call asks a machine, and suspects it if nothing at all comes from it in time.
func (m *Member) call(to nodes.ID, message nodes.Message, done func(reply nodes.Message, ok bool)) {
	c := m.free
	if c == nil {
		c = &call{member: m}
		c.ended = c.end
	}
	m.free = c.next
	c.to, c.peer, c.done = to, m.peer(to), done
	c.heard = c.peer.heard
	m.env.Call(to, message, m.options.Timeout, c.ended)
}

// call is one that is under way. Its memory is used again.
type call struct {
	member      *Member
	next        *call // of the free ones
	to          nodes.ID
	peer        *peer
	heard       uint64                             // of the peer, before the call
	done, ended func(reply nodes.Message, ok bool) // the latter is the method end, bound once
}

func (c *call) end(reply nodes.Message, ok bool) {
	m, p := c.member, c.peer
	if ok {
		p.hear()
	} else if p.heard == c.heard && !p.suspected && c.to != m.env.ID() {
		p.suspected, p.since = true, m.env.Monotonic()
		m.probe(c.to) // at once, because only one message may have been lost
	}
	done := c.done
	c.done, c.next, m.free = nil, m.free, c
	done(reply, ok)
}

func (m *Member) hear(from nodes.ID) {
	if p := m.peers[from]; p != nil {
		p.hear()
	}
}

func (p *peer) hear() {
	p.heard++
	p.suspected = false
}

// probe finds out whether a suspect is back.
func (m *Member) probe(id nodes.ID) {
	if m.peer(id).suspected {
		m.call(id, ping{}, ignore)
	}
}

func ignore(nodes.Message, bool) {}
