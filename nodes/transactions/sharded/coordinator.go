package sharded

import (
	"maps"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/sim"
)

// coordinator runs the statements of transactions on the shards, and decides their outcomes. While
// it serves, each of its transactions that may still commit at a shard is in running or in open, or
// is committed by its only shard without it. Recovery relies on that when it aborts all others.
type coordinator struct {
	replica
	leaders []int // of each shard: the machine that is asked next

	logged map[id]decision // durable: transactions that committed, until their end is logged

	running map[id]*transaction // not decided yet
	open    map[id]*decision    // committed, and not acknowledged by all shards
	rounds  *nodes.Timer        // of recovery
}

// transaction is one that has no decision yet.
type transaction struct {
	id         id
	request    nodes.Request
	operation  ask.Operation
	isolation  Isolation
	statements []ask.Statement
	step       int // the statements before it are done
	began      sim.Time
	deadline   sim.Time
	writes     bool

	parts   []*part
	awaited int         // answers of shards
	pause   nodes.Alarm // until the next statement is due

	prepared sim.Time // when the vote began, in true time
	at       stamp    // the latest of the votes
	deciding bool     // the decision is being logged, here or by the only shard
}

// part is what a coordinator knows of a transaction at one shard.
type part struct {
	shard  int64
	locked int64    // statements that lock, and were sent there
	reads  []uint64 // keys that it has read there without a lock
	call   *call    // the latest
	voting bool     // it was asked to prepare
	gone   bool     // it has dropped the transaction by itself
}

func newCoordinator(r replica) host.Machine {
	c := &coordinator{replica: r, leaders: make([]int, len(r.Shards)), logged: make(map[id]decision)}
	c.rounds = c.env.NewTimer("recovery", c.recover)
	return c
}

// Lead takes up the decisions of the log, or gives up what has none.
func (c *coordinator) Lead(leads bool) {
	c.serving, c.lazy = leads, nil
	if c.Ledger.Led != nil {
		c.Ledger.Led(c.number, c.env.ID(), leads)
	}
	if !leads {
		c.rounds.Stop()
		for _, id := range slices.SortedFunc(maps.Keys(c.running), compareIDs) {
			if t := c.running[id]; !t.deciding {
				c.within(t.request.Cause(), func() { c.abort(t, Unavailable) })
			}
		}
		return
	}
	c.running, c.open = make(map[id]*transaction), make(map[id]*decision)
	for _, id := range slices.SortedFunc(maps.Keys(c.logged), compareIDs) {
		c.open[id] = &decision{at: c.logged[id].at, shards: slices.Clone(c.logged[id].shards)}
	}
	c.rounds.Reset(c.env.Phase("recovery", c.Recovery))
}

// Receive begins a transaction, or passes a probe on.
func (c *coordinator) Receive(r nodes.Request) {
	if !c.serving {
		c.refuse(r)
		return
	}
	switch m := r.Message.(type) {
	case ask.Request:
		now := c.env.Monotonic()
		t := &transaction{
			id: id{c.tick(), m.ID, c.number}, request: r, operation: m.Operation, isolation: c.isolationOf(&m.Operation),
			statements: c.Statements(&m.Operation), began: now, deadline: now.Add(m.Remaining),
		}
		c.running[t.id] = t
		c.proceed(t)
	case probe:
		c.chase(m)
	}
}

// proceed does the next statement when it is due.
func (c *coordinator) proceed(t *transaction) {
	if t.step == len(t.statements) {
		c.prepare(t)
		return
	}
	s, now := &t.statements[t.step], c.env.Monotonic()
	switch due := t.began.Add(s.At); {
	case now >= t.deadline:
		c.abort(t, Timeout)
	case now < due:
		t.pause = c.env.After(min(due, t.deadline).Sub(now), func() { c.proceed(t) })
	case t.rollsBack():
		c.abort(t, RolledBack)
	case s.Action == ask.Commit:
		c.prepare(t)
	default:
		c.execute(t)
	}
}

// execute sends one statement that locks, or all plain reads that are due, to their shards.
func (c *coordinator) execute(t *transaction) {
	s, end := t.statements[t.step], t.step+1
	isDueRead := func(next *ask.Statement) bool { return next.Action == ask.Get && next.At <= s.At }
	for s.Action == ask.Get && end < len(t.statements) && isDueRead(&t.statements[end]) {
		end++
	}
	if s.Action == ask.Adjust {
		s.Action, s.Amount = ask.Put, t.seen(s.Key)+s.Amount
	}
	steps := make(map[int64][]int)
	for i := t.step; i < end; i++ {
		shard := c.shardOf(t.statements[i].Key)
		steps[shard] = append(steps[shard], i)
	}
	t.awaited, t.writes = len(steps), t.writes || s.Action.Writes()
	for _, shard := range slices.Sorted(maps.Keys(steps)) {
		p := t.part(shard)
		m := statement{id: t.id, isolation: t.isolation, locked: p.locked, step: int64(t.step), action: s.Action, amount: s.Amount, left: c.left(t)}
		for _, i := range steps[shard] {
			m.keys = append(m.keys, t.statements[i].Key)
		}
		if s.Action == ask.Get {
			p.reads = append(p.reads, m.keys...)
		} else {
			p.locked++
		}
		p.call = c.call(shard, m, c.patience(m.left), func(answer nodes.Message, reached bool) {
			if r, ok := answer.(result); ok {
				c.executed(t, p, steps[shard], end, r)
			} else {
				c.abort(t, silence(reached))
			}
		})
	}
}

// executed takes the result of some statements. Those before end were sent together.
func (c *coordinator) executed(t *transaction, p *part, steps []int, end int, r result) {
	if c.witness(r.clock); r.failure != NoCause {
		p.gone = true
		c.abort(t, r.failure)
		return
	}
	for n, i := range steps {
		s := &t.statements[i]
		if s.Number = r.rows[n].number; s.Action.Reads() {
			s.List, s.Own = r.rows[n].list, r.rows[n].own
		}
		if t.operation.Verb == ask.Transact {
			c.env.Log("%v: %v gives %d", t.id, s, s.Number)
		}
	}
	if t.awaited--; t.awaited == 0 {
		t.step = end
		c.proceed(t)
	}
}

func (c *coordinator) left(t *transaction) time.Duration { return t.deadline.Sub(c.env.Monotonic()) }

// silence returns why a transaction aborts that got no answer from a shard.
func silence(reached bool) Cause {
	if reached {
		return Timeout
	}
	return Unavailable
}

func (t *transaction) part(shard int64) *part {
	if i := slices.IndexFunc(t.parts, func(p *part) bool { return p.shard == shard }); i >= 0 {
		return t.parts[i]
	}
	t.parts = append(t.parts, &part{shard: shard})
	return t.parts[len(t.parts)-1]
}

// KeptCauses names the transactions that wait; see sim.Keeper.
func (c *coordinator) KeptCauses(keep func(sim.Cause)) {
	for _, id := range slices.SortedFunc(maps.Keys(c.running), compareIDs) {
		keep(c.running[id].request.Cause())
	}
}
