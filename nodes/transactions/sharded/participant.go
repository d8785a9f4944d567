package sharded

import (
	"maps"
	"slices"

	"nines/nodes"
)

// prepare votes. A yes is forced to the log first, because from then on the shard must be able to
// commit, and must not decide alone. It must get a prepare at most once: a second one would find
// the branch no longer running, and drop it. Calls are never duplicated, and a coordinator repeats
// one only after a refusal.
func (s *shard) prepare(r nodes.Request, m prepare) {
	b := s.branches[m.id]
	if why := s.validate(b, m); why != NoCause {
		if b != nil {
			s.drop(b, why)
		}
		s.voteNo(r, m, why)
		return
	}
	if b == nil {
		b = &branch{id: m.id}
		s.branches[b.id] = b
	}
	s.witness(m.id.begun)
	if !m.writes || len(b.held) == 0 && len(m.reads) == 0 {
		s.voteReadOnly(r, b)
		return
	}
	b.idle.Stop()
	b.state, b.at, b.value = preparing, s.tick(), m.value
	b.reads = slices.DeleteFunc(slices.Concat(m.reads, b.held), func(key uint64) bool { return slices.Contains(b.keys, key) })
	s.share(b)
	s.Ledger.wrote(b, s.number, m.alone)
	if m.alone {
		s.commitOnePhase(r, b)
		return
	}
	s.force(b.record(b.id), func(ok bool) {
		if !ok {
			s.voteNo(r, m, Unavailable)
			return
		}
		b.state = prepared
		s.Ledger.prepared(b.id, s)
		r.Reply(s.env, vote{clock: b.at})
		if b.abortPending {
			s.abort(b.id)
		}
	})
}

// voteReadOnly votes "read only". If the transaction has locks, it writes nowhere, and they count only if
// this machine still leads.
func (s *shard) voteReadOnly(r nodes.Request, b *branch) {
	locked := len(b.held) > 0
	s.release(b)
	yes := func() { r.Reply(s.env, vote{readOnly: true, clock: s.clock}) }
	if locked {
		s.confirm(r, yes)
	} else {
		yes()
	}
}

// validate returns why a transaction cannot commit. Of two that conflict, the first to vote wins.
// A write by itself always does, because it cannot meet a conflict. A shard that has restarted or
// dropped the transaction has lost its locks, which shows in the count of the locking statements,
// and must vote no.
func (s *shard) validate(b *branch, m prepare) Cause {
	if !b.has(m.locked) {
		return Unavailable
	}
	stale := func(key uint64) bool {
		l := s.locks[key]
		heldByWeaker := l != nil && l.holder != nil && l.holder.isolation != Serializable
		return s.changed(key, m.id.begun) || l.promised(b) || heldByWeaker
	}
	if slices.ContainsFunc(m.reads, stale) || b != nil && slices.ContainsFunc(b.keys, func(key uint64) bool { return len(s.locks[key].readers) > 0 }) {
		return ReadConflict
	}
	return NoCause
}

func (s *shard) voteNo(r nodes.Request, m prepare, why Cause) {
	if !m.alone {
		s.Ledger.outcome(m.id, s, false)
	}
	r.Reply(s.env, vote{failure: why, clock: s.clock})
}

// commitOnePhase commits a transaction of this shard alone, in one phase.
func (s *shard) commitOnePhase(r nodes.Request, b *branch) {
	b.state = committing
	s.force(append(b.record(b.id), commit{b.id, b.at}.record()...), func(ok bool) {
		if !ok {
			r.Reply(s.env, vote{unsure: true}) // a later leader may still commit it
			return
		}
		s.release(b)
		r.Reply(s.env, vote{clock: b.at})
	})
}

// commit forces the decision to the log, because the coordinator forgets it after the
// acknowledgement. The locks are released only when the record is applied, so whoever waited for
// them finds the new versions.
func (s *shard) commit(r nodes.Request, m commit) {
	b := s.branches[m.id]
	if b == nil { // it has committed before, unless another machine leads by now
		s.confirm(r, func() { r.Reply(s.env, ack{}) })
		return
	}
	if b.state != prepared {
		return // the first commit is still being logged
	}
	b.state = committing
	s.witness(m.at)
	s.Ledger.outcome(b.id, s, true)
	s.force(m.record(), func(ok bool) {
		if !ok {
			s.refuse(r)
			return
		}
		s.release(b)
		r.Reply(s.env, ack{})
	})
}

// abort rolls a transaction back. Its record is not forced: if it is lost, the transaction is in
// doubt again, and the coordinator presumes the same. For a prepared transaction only the
// coordinator may ask for this.
func (s *shard) abort(t id) {
	switch b := s.branches[t]; {
	case b == nil:
	case b.state == running:
		s.Ledger.presumed(t)
		s.drop(b, Unavailable)
	case b.state == preparing:
		b.abortPending = true
	case b.state == prepared:
		s.logLazily(t.encode([]byte{abortRecord}))
		s.Ledger.presumed(t)
		s.Ledger.outcome(t, s, false)
		s.release(b)
	}
}

// list tells a coordinator which of its transactions are here.
func (s *shard) list(r nodes.Request, m poll) {
	ids := slices.SortedFunc(maps.Keys(s.branches), compareIDs)
	r.Reply(s.env, pending{slices.DeleteFunc(ids, func(t id) bool { return t.coordinator != m.coordinator }), s.clock})
	s.flush()
}
