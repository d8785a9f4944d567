package multi

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
)

// siblingsMax bounds the size of a key, as Riak's max_siblings does.
const siblingsMax = 100

// Primary is one machine of the store.
type Primary struct {
	env     *nodes.Env
	options Options
	actor   uint64
	peers   []*peer

	entries map[uint64]*entry // by key
	shown   []*entry          // those of which something is stored
	whole   changeList        // what was stored when a peer last needed all
	unsent  []*entry          // those that have changed since
	pending []pendingChange
	arrears []arrears
	serial  uint64 // of the last that was added to either
	share   int64

	pieces []byte // of the record that is being recovered
}

// entry is what a primary has of one key. Clients and peers see only what is stored, so a
// crash takes nothing back.
type entry struct {
	heard    *delta // the last one that was found to be in stored
	stored   State
	latest   State // with what is still on its way to the disk
	key      uint64
	accepted int64 // updates by this actor
	sold     int64 // items of the share
	shown    bool
	unsent   bool
}

func (p *Primary) entry(key uint64) *entry {
	e := p.entries[key]
	if e == nil {
		e = &entry{key: key}
		p.entries[key] = e
	}
	return e
}

// New returns a primary for one incarnation of a machine. The machine needs a disk.
func New(o Options) *Primary {
	o.Interval, o.Timeout = cmp.Or(o.Interval, time.Second), cmp.Or(o.Timeout, time.Second)
	if o.Observer == nil {
		o.Observer = unobserved{}
	}
	return &Primary{options: o, entries: make(map[uint64]*entry)}
}

// Start reads the disk and starts to talk to the peers.
func (p *Primary) Start(env *nodes.Env) {
	p.env = env
	p.actor = uint64(env.Phase("actor", math.MaxInt64)) // 63 random bits for each incarnation
	for id := range env.Peers() {
		p.peers = append(p.peers, &peer{id: id, needsAll: true})
	}
	env.Recover(p.replay, func() {
		if p.options.Escrow && p.options.Stock > 0 {
			p.share = p.options.Stock
			p.write(record{share: p.share}, p.recovered)
		} else {
			p.recovered()
		}
	})
	if p.options.Bug != BareOperations {
		env.Every("anti-entropy", p.options.Interval, p.antiEntropy)
	}
}

func (p *Primary) recovered() {
	states := make(map[uint64]State, len(p.shown))
	for _, e := range p.shown {
		states[e.key] = e.stored
	}
	p.options.Observer.Recovered(p.env.ID(), states)
}

// Receive handles one message.
func (p *Primary) Receive(_ *nodes.Env, from nodes.ID, message nodes.Message) {
	switch m := message.(type) {
	case ask.Request:
		p.serve(m.Operation, State{})
	case request:
		p.serve(m.Operation, m.context)
	case changes:
		p.absorb(from, m)
	default:
		panic(fmt.Sprintf("multi: unknown message %T from %d", message, from))
	}
}

func (p *Primary) serve(op ask.Operation, context State) {
	switch {
	case !slices.Contains(p.options.Data.Verbs(), op.Verb):
		p.env.Reply(ask.Answer{Outcome: ask.Fail, Reason: "wrong type of data"})
	case !op.Verb.Mutates:
		p.env.Reply(p.answer(op))
	case op.Verb == Buy && p.soldOut(op.Key):
		p.env.Reply(ask.Answer{Outcome: ask.OK})
	default:
		p.accept(op, context)
	}
}

func (p *Primary) soldOut(key uint64) bool {
	if p.options.Escrow {
		return p.entry(key).sold >= p.share
	}
	return p.entry(key).latest.Total() >= p.options.Stock
}

func (p *Primary) answer(op ask.Operation) nodes.Message {
	var s State
	if e := p.entries[op.Key]; e != nil {
		s = e.stored
	}
	if p.options.Data == Siblings {
		return response{s.answer(op.Verb), s.context()}
	}
	return s.answer(op.Verb)
}

// accept stores an update. Then it answers the client and tells the peers.
func (p *Primary) accept(op ask.Operation, context State) {
	e := p.entry(op.Key)
	o, s, id := &p.options, e.latest, Dot{p.actor, e.accepted + 1}
	u, saw := update{Version{Dot: id, Value: op.Arg}, id, op.Verb, context}, s.Updates
	switch {
	case o.Data == LWW:
		u.Time = p.env.Now()
	case o.Data == Siblings:
		saw = context.Updates
	case o.Deduplicate:
		u.Actor = uint64(op.ID.Operation())
	}
	u = o.Bug.accept(s, u, uint64(p.env.ID()), op.Client)
	r, client := record{key: op.Key, delta: o.delta(s, u)}, p.env.Request()
	if len(r.delta.Versions) > siblingsMax {
		p.env.Reply(ask.Answer{Outcome: ask.Fail, Reason: "too many siblings"})
		return
	}
	if o.Escrow {
		r.share = -1
		e.sold++
	}
	e.accepted++
	o.Observer.Accepted(id, op, u.Version, saw)
	p.keep(e, r, func() {
		client.Reply(p.env, p.answer(op))
		p.push(op.Key, o.Bug.send(r.delta, u))
	})
}

func (p *Primary) merge(s, delta State) State {
	return p.options.Bug.merged(p.options.Data.Merge(s, delta))
}

// keep merges a change, and calls done when it is on the disk.
func (p *Primary) keep(e *entry, r record, done func()) {
	e.latest = p.merge(e.latest, r.delta)
	p.write(r, func() {
		p.show(e, p.merge(e.stored, r.delta))
		done()
	})
}

func (p *Primary) show(e *entry, s State) {
	p.store(e, s)
	p.options.Observer.Stored(p.env.ID(), e.key, s)
}

func (p *Primary) store(e *entry, s State) {
	if !e.shown {
		p.shown = append(p.shown, e)
	}
	if !e.unsent {
		p.unsent = append(p.unsent, e)
	}
	e.stored, e.shown, e.unsent = s, true, true
}

// A record may be too long for the log, so it is written in pieces. Each starts with these flags.
const (
	firstPiece byte = 1 << iota
	lastPiece
)

func (p *Primary) write(r record, done func()) {
	const room = disk.RecordMax - 1
	b, flags := r.encode(), firstPiece
	for ; len(b) > room; b, flags = b[room:], 0 {
		p.env.Keep(append([]byte{flags}, b[:room]...), func() {})
	}
	p.env.Keep(append([]byte{flags | lastPiece}, b...), done)
}

func (p *Primary) replay(piece []byte) {
	if piece[0]&firstPiece != 0 {
		p.pieces = p.pieces[:0]
	}
	if p.pieces = append(p.pieces, piece[1:]...); piece[0]&lastPiece == 0 {
		return
	}
	r := decode(p.pieces)
	if r.share > 0 {
		p.share = r.share
		return
	}
	e := p.entry(r.key)
	p.store(e, p.merge(e.stored, r.delta))
	e.latest = e.stored
	e.sold -= r.share
}
