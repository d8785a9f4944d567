package sharded

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// decision is that a transaction has committed. An abort leaves none: that is presumed abort.
type decision struct {
	at       stamp
	shards   []int64  // that must still acknowledge it
	prepared sim.Time // as in transaction; 0 after a recovery
}

// prepare begins the first phase. A transaction that has locked nothing is over, because no
// shard remembers it.
func (c *coordinator) prepare(t *transaction) {
	if !slices.ContainsFunc(t.parts, func(p *part) bool { return p.locked > 0 }) {
		c.committed(t)
		return
	}
	t.awaited, t.prepared, t.deciding = len(t.parts), c.Ledger.now(), len(t.parts) == 1
	for _, p := range t.parts {
		m := prepare{id: t.id, locked: p.locked, value: t.operation.Arg, writes: t.writes, alone: t.deciding}
		if t.isolation == Serializable && t.writes {
			m.reads = p.reads
		}
		p.voting = true
		p.call = c.call(p.shard, m, c.patience(c.left(t)), func(answer nodes.Message, reached bool) {
			switch v, ok := answer.(vote); {
			case ok && !v.unsure:
				c.count(t, p, v)
			case m.alone && reached:
				c.answer(t, t.answer(ask.Unknown, "no answer from the shard"))
			default:
				c.abort(t, silence(reached))
			}
		})
	}
}

// count takes a vote. When all have said yes, the commit is forced to the log before anybody hears
// of it. That record is the commit point. Once deciding is set, the coordinator must not abort by
// itself, because the record may become durable even if its leader steps down. The stamp of the
// commit is the latest of the votes, so it is no earlier than any shard has prepared.
func (c *coordinator) count(t *transaction, p *part, v vote) {
	c.witness(v.clock)
	t.at, p.gone = max(t.at, v.clock), v.readOnly || v.failure != NoCause
	if v.failure != NoCause {
		c.abort(t, v.failure)
		return
	}
	if t.awaited--; t.awaited > 0 {
		return
	}
	d := &decision{at: t.at, prepared: t.prepared}
	for _, p := range t.parts {
		if !p.gone {
			d.shards = append(d.shards, p.shard)
		}
	}
	if t.deciding || d.shards == nil {
		c.committed(t)
		return
	}
	t.deciding = true
	c.Ledger.stamped(t.id, d.at)
	c.force(d.record(t.id), func(ok bool) {
		if ok {
			c.announce(t, d)
		} else {
			c.answer(t, t.answer(ask.Unknown, "leadership lost"))
		}
	})
}

// announce begins the second phase. The client need not wait for it. The decision must be durable.
func (c *coordinator) announce(t *transaction, d *decision) {
	c.open[t.id] = d
	c.Ledger.decided(t.id, t.prepared)
	c.committed(t)
	for _, shard := range d.shards {
		c.tell(t.id, shard)
	}
}

// tell sends a commit once. If that fails, recovery sends it again.
func (c *coordinator) tell(t id, shard int64) {
	c.call(shard, commit{t, c.open[t].at}, c.Timeout, func(answer nodes.Message, _ bool) {
		if answer != nil {
			c.acknowledged(t, shard)
		}
	})
}

// acknowledged notes that a shard has the commit on its disk. When all have, nobody can ask for
// the decision any more, and the coordinator forgets it.
func (c *coordinator) acknowledged(t id, shard int64) {
	d := c.open[t]
	if d == nil || !c.serving {
		return
	}
	if d.shards = slices.DeleteFunc(d.shards, func(s int64) bool { return s == shard }); len(d.shards) == 0 {
		delete(c.open, t)
		c.logLazily(t.encode([]byte{endRecord}))
		c.Ledger.forgotten(t, d.prepared, c.logged[t].shards)
	}
}

func (c *coordinator) committed(t *transaction) {
	c.Ledger.ended(t.id, NoCause)
	if t.operation.Verb == ask.Transact {
		c.env.Log("%v commits", t.id)
	}
	c.answer(t, t.answer(ask.OK, ""))
}

// abort ends a transaction without a record, and tells the shards that may hold its locks. The
// caller must know that no commit can be logged for it: deciding is not set, or the only shard has
// voted no or was never reached.
func (c *coordinator) abort(t *transaction, why Cause) {
	t.pause.Stop()
	for _, p := range t.parts {
		p.call.alarm.Stop()
		if !p.gone && (p.locked > 0 || p.voting) {
			c.send(p.shard, abort{t.id})
		}
	}
	c.Ledger.ended(t.id, why)
	if t.operation.Verb == ask.Transact {
		c.env.Log("%v aborts: %v", t.id, why)
	}
	a := t.answer(ask.Fail, why.String())
	if why == RolledBack { // the store has done what it was asked for
		a.Outcome, a.Mismatch, a.Reason = ask.OK, true, ""
	} else {
		c.env.Tell(Aborted, 1)
	}
	c.answer(t, a)
}

func (c *coordinator) answer(t *transaction, a ask.Answer) {
	delete(c.running, t.id)
	t.request.Reply(c.env, a)
}
