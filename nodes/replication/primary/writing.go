package primary

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/replication/register"
)

// change takes what a client wants to have done into the log, if this is the primary.
// What comes of it is known when the log is acknowledged up to there: then all that was
// before it is done, and whoever is the primary finds the same.
func (m *Member) change(r nodes.Request, e entry) {
	if m.role != isPrimary || !m.open || m.successor != nil || !m.mayServe() {
		m.refuse(r)
		return
	}
	if m.state.damage != 0 && m.commit >= m.opening && m.state.lacks(e.key, e.more) {
		r.Reply(m.env, gone)
		return
	}
	if m.options.Refuse && !m.enoughInSync() {
		r.Reply(m.env, register.Result{Outcome: register.Failed, Reason: "too few backups are in sync"})
		return
	}
	if m.options.MinBackups > 0 && m.answering(m.options.MaxLag, false) < m.options.MinBackups {
		r.Reply(m.env, register.Result{Outcome: register.Failed, Reason: "too few backups answer"})
		return
	}
	m.writes = append(m.writes, pendingWrite{m.last().Index + 1, r})
	e.epoch = m.epoch
	m.enter(e)
}

// do takes what registers cannot do. The log decides whether the value that a
// comparison finds is the expected one.
func (m *Member) do(r nodes.Request, o *ask.Operation) {
	e := entry{key: o.Key, more: o.More, value: uint64(o.Arg), id: uint64(o.ID)}
	switch o.Verb {
	case ask.Read:
		m.read(pendingRead{key: o.Key, level: LevelOf(o), request: r})
		return
	case ask.ReadMany:
		m.read(pendingRead{many: append([]uint64{o.Key}, o.More...), level: LevelOf(o), request: r})
		return
	case ask.CompareAndSet:
		e.change, e.old = comparesAndSets, uint64(o.Old)
	case ask.Append:
		e.change = appends
	}
	if e.change == comparesAndSets && m.options.Defects.EarlyComparison && m.role == isPrimary {
		if !m.state.holds(e.key, e.old) {
			r.Reply(m.env, mismatch)
			return
		}
		e.change = writes
	}
	m.change(r, e)
}

// mismatch answers a comparison that found another value.
var mismatch = ask.Answer{Outcome: ask.OK, Mismatch: true}
