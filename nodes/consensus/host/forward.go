package host

import (
	"math"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/raft"
)

// forwarding has the proposals of a group with Options.Forward. A member cannot know where
// the leader will put its proposal, so it recognizes the entry by a ticket.
type forwarding struct {
	lastTicket uint64
	tickets    map[uint64]ticket
}

type ticket struct {
	expiry nodes.Alarm
	done   func(ask.Answer)
}

// ticketed begins the data of an entry that has a ticket before its identity.
const ticketed = math.MaxUint64

var timedOut = ask.Answer{Outcome: ask.Unknown, Reason: "request timed out"}

// startForwarding draws where the numbers of tickets and reads begin. Entries and replies
// that are meant for another member, or for an earlier incarnation, must not match them.
func (m *Member) startForwarding() {
	first := uint64(m.Env.Phase("numbers of requests", 1<<62))
	m.lastTicket, m.lastRead, m.tickets = first, first, make(map[uint64]ticket)
}

// forward proposes a command on any member. The proposal outlives a change of the leader,
// because the next one may commit it. Nobody tells of a proposal that was lost, so it waits
// as long as the etcd server lets a request wait.
func (m *Member) forward(id ask.ID, command []byte, done func(ask.Answer)) {
	m.lastTicket++
	number := m.lastTicket
	_, ok := m.core.Propose(append(Encode(nil, ticketed, number, uint64(id)), command...))
	switch {
	case done == nil:
	case ok:
		m.tickets[number] = ticket{m.Env.After(5*time.Second+2*m.Options.MinTimeout, func() { m.redeem(number, timedOut) }), done}
	default:
		done(m.Refusal())
	}
	if ok {
		m.batch()
	}
}

// redeem answers the proposal with a ticket, if it waits here. Each proposal is answered once, by
// its entry or by its time-out. A time-out is an unknown outcome, because the entry may still be
// committed.
func (m *Member) redeem(number uint64, answer ask.Answer) {
	if t, ok := m.tickets[number]; ok {
		delete(m.tickets, number)
		t.expiry.Stop()
		t.done(answer)
	}
}

// cutTicket returns the ticket of an entry, or 0, and the rest of its data.
func cutTicket(e raft.Entry) (number uint64, rest Decoder) {
	d := Decoder(e.Data)
	if e.Config.Voters != 0 || d.Number() != ticketed {
		return 0, e.Data
	}
	number = d.Number()
	return number, d
}
