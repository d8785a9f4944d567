package tickets

import (
	"encoding/binary"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Take asks for a ticket. No two clients may get the same one.
var Take = &ask.Verb{Name: "take", Mutates: true, Returns: true, Noun: "request for a ticket", Does: "takes a ticket"}

// Expired is told by the keeper.
var Expired = &nodes.Event{Name: "expired", Noun: "expired lease", Doc: "a lease expired, and the lock was granted again"}

// A clerk sends acquire and gets a grant. Then it sends store, which also releases the lock.
type (
	acquire struct{}
	grant   struct{ token, last uint64 }
	store   grant
)

// Member is the keeper or a clerk. It implements nodes.Protocol.
type Member struct {
	Lease   time.Duration // how long a clerk may hold the lock; positive
	Fencing bool          // the keeper refuses a clerk whose lock has been given again

	grant          // the keeper's latest token, and the last ticket
	until sim.Time // the lock is held until then; 0: it is free
}

// Start reads the keeper's numbers back. A clerk may still hold the lock from before a crash.
func (m *Member) Start(env *nodes.Env) {
	env.Recover(func(record []byte) {
		m.grant, m.until = grant{binary.BigEndian.Uint64(record), binary.BigEndian.Uint64(record[8:])}, env.Monotonic().Add(m.Lease)
	}, nil)
}

// Receive serves a client or a clerk.
func (m *Member) Receive(env *nodes.Env, _ nodes.ID, message nodes.Message) {
	switch s, stores := message.(store); {
	case env.ID() != env.Members()[0]:
		m.serve(env, env.Request())
	case stores && m.Fencing && s.token != m.token: // the line that mends the bug
		env.Reply(ask.Answer{Outcome: ask.Fail, Reason: "the lease ran out"})
	case stores:
		m.last, m.until = s.last, 0
		m.keep(env, env.Request(), ask.Answer{Outcome: ask.OK, Result: ask.Value(s.last)})
	case env.Monotonic() < m.until:
		env.Reply(ask.Answer{Outcome: ask.Fail, Reason: "locked"})
	default:
		if m.until != 0 {
			env.Tell(Expired, 0)
		}
		m.token, m.until = m.token+1, env.Monotonic().Add(m.Lease)
		m.keep(env, env.Request(), m.grant)
	}
}

// keep answers when the keeper's numbers are on its disk.
func (m *Member) keep(env *nodes.Env, r nodes.Request, answer nodes.Message) {
	env.Keep(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, m.token), m.last), func() { r.Reply(env, answer) })
}

// serve is a clerk's work for one client.
func (m *Member) serve(env *nodes.Env, client nodes.Request) {
	keeper, wait := env.Members()[0], max(1, client.Message.(ask.Request).Remaining)
	var hear func(nodes.Message, bool)
	hear = func(answer nodes.Message, ok bool) {
		if g, granted := answer.(grant); granted {
			env.Call(keeper, store{g.token, g.last + 1}, wait, hear)
		} else if ok {
			client.Reply(env, answer)
		}
	}
	env.Call(keeper, acquire{}, wait, hear)
}
