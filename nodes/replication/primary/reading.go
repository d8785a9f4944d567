package primary

import (
	"cmp"
	"fmt"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/replication/register"
)

// read answers a client, or lets it wait until this primary knows what its
// predecessors have left.
func (m *Member) read(r pendingRead) {
	at := cmp.Or(r.level.At(), m.options.Reads.At())
	anywhere := at > AtPrimary || at == 0 && m.options.ReadAny || m.readsAsStandby(r.request)
	switch {
	case m.TakesOver() && anywhere && m.readable(r, at): // it is still a backup to its readers
		r.request.Reply(m.env, m.found(r))
	case m.role == isPrimary && (at == AtBackup || at == AtBackupFirst && m.answering(2*m.options.Interval+m.patience(), false) > 0):
		r.request.Reply(m.env, register.Result{Outcome: register.Failed, Reason: "not a backup"})
	case m.TakesOver():
		m.refuse(r.request)
	case m.role == isPrimary && m.mayServe() && m.commit < m.opening && !m.seesLocal(r) && !m.inherits():
		m.reads = append(m.reads, r)
	case m.role == isPrimary:
		m.answer(r)
	case at == AtPrimaryFirst && m.hint() != ask.Hint{} && m.env.Monotonic() < m.lastBeat.Add(m.options.Interval+m.patience()):
		m.refuse(r.request)
	case anywhere && m.readable(r, at):
		if !m.wasRead && (at != 0 || m.seesLocal(r)) {
			m.wasRead = true
			m.env.Tell(BackupReads, 0)
		}
		r.request.Reply(m.env, m.found(r))
	default:
		m.refuse(r.request)
	}
}

// answer tells a client the value, if the primary may still do so.
func (m *Member) answer(r pendingRead) {
	if !m.mayServe() {
		m.refuse(r.request)
		return
	}
	m.acts()
	r.request.Reply(m.env, m.found(r))
}

// readable tells whether a backup has something to show. One that always lags is never informed, so a
// read that names its place takes whatever it has.
func (m *Member) readable(r pendingRead, at Level) bool {
	return m.informed || at != 0 && m.applied > 0 || m.seesLocal(r) && m.durable > 0
}

func (m *Member) seesLocal(r pendingRead) bool {
	sees := cmp.Or(r.level.Sees(), m.options.Reads.Sees())
	return sees == SeesLocal || sees == SeesReceived && m.role != isPrimary
}

// inherits tells whether a new primary shows all of its log at once, as it did when it was a backup.
func (m *Member) inherits() bool { return m.options.Reads.Sees() == SeesReceived }

// found answers a read from the state that it may see. The state that is ahead of the
// acknowledgements is brought up to date only when a read needs it.
func (m *Member) found(r pendingRead) nodes.Message {
	if m.applied == m.durable || !m.seesLocal(r) {
		return m.state.found(r)
	}
	if m.localApplied == 0 {
		m.local = newState(m.options.Deduplicate)
	}
	m.localApplied = m.local.advance(&m.entries, m.localApplied, m.durable)
	return m.local.found(r)
}

// found tells a client what it may see of a key: a list, if something was appended.
func (s *state) found(r pendingRead) nodes.Message {
	if s.damage != 0 && s.lacks(r.first(), r.many) {
		return gone
	}
	if r.many != nil {
		return s.foundMany(r.many)
	}
	if list := s.lists[r.key]; list != nil {
		return ask.Answer{Outcome: ask.OK, List: list}
	}
	return register.Result{Outcome: register.Done, Value: s.value(r.key)}
}

// foundMany tells a client the values of several keys. A longer list is none.
func (s *state) foundMany(keys []uint64) nodes.Message {
	a := ask.Answer{Outcome: ask.OK, List: make([]ask.Value, len(keys))}
	for i, key := range keys {
		switch list := s.list(key); len(list) {
		case 0:
		case 1:
			a.List[i] = list[0]
		default:
			return ask.Answer{Outcome: ask.Fail, Reason: fmt.Sprintf("key %d has a list", key)}
		}
	}
	return a
}

// refuse says for certain that nothing was done, so that clients may go on to
// another member.
func (m *Member) refuse(r nodes.Request) {
	reason := "not the primary"
	switch {
	case m.TakesOver(), m.role == isPrimary && m.successor != nil:
		reason = ask.TakingOver
	case m.role == isPrimary:
		reason = "no lease"
	}
	r.Reply(m.env, register.Result{Outcome: register.Failed, Reason: reason, Hint: m.hint()})
}

// hint names the primary that a backup follows, unless it has reason to doubt that one.
func (m *Member) hint() ask.Hint {
	if m.role != isBackup || m.suspects || m.shipper == (Epoch{}) || m.shipper.Compare(m.promised) < 0 {
		return ask.Hint{}
	}
	return ask.Try(m.shipper.Owner)
}
