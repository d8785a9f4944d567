package sharded

import (
	"maps"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
)

// round is what a coordinator knew when it asked the shards. Their answers take time, and a
// transaction that ends meanwhile must not be taken for one that was never decided.
type round struct {
	term          uint64
	began         stamp
	running, open []id // oldest first
}

// recover asks each shard which transactions of this coordinator it has. That mends a crash of
// either side and a lost message alike.
func (c *coordinator) recover() {
	c.rounds.Reset(c.Recovery)
	c.flush()
	r := &round{c.term(), c.tick(), slices.SortedFunc(maps.Keys(c.running), compareIDs), slices.SortedFunc(maps.Keys(c.open), compareIDs)}
	for shard := range int64(len(c.Shards)) {
		c.call(shard, poll{c.number}, c.Timeout, func(answer nodes.Message, _ bool) {
			if p, ok := answer.(pending); ok {
				c.witness(p.clock)
				c.resolve(r, shard, p.ids)
			}
		})
	}
}

// resolve commits what the log says, and aborts what it does not know.
//
// An open transaction had all its votes before the round began, so a shard that does not list it
// has committed it or has no part in it. A transaction is an orphan only if it began before the
// round, and was then neither running nor open. Orphans are aborted only after a quorum has
// confirmed that this machine still leads in the same term.
func (c *coordinator) resolve(r *round, shard int64, pending []id) {
	for _, t := range r.open {
		switch {
		case c.open[t] == nil || !c.serving:
		case hasID(pending, t):
			c.tell(t, shard)
		default:
			c.acknowledged(t, shard)
		}
	}
	orphans := slices.DeleteFunc(slices.Clone(pending), func(t id) bool {
		return t.begun > r.began || hasID(r.running, t) || hasID(r.open, t)
	})
	if len(orphans) == 0 {
		return
	}
	c.member.Read(func(leads bool) { // or they may be those of a later leader
		if !leads || c.term() != r.term {
			return
		}
		for _, t := range orphans {
			c.send(shard, abort{t})
		}
	})
}

func hasID(sorted []id, t id) bool {
	_, found := slices.BinarySearchFunc(sorted, t, compareIDs)
	return found
}

// The records of a coordinator.
const (
	decisionRecord = iota // forced
	endRecord
)

func (d decision) record(t id) []byte {
	return encodeList(host.Encode(t.encode([]byte{decisionRecord}), uint64(d.at)), d.shards)
}

// Apply changes the durable state by some records.
func (c *coordinator) Apply(_ uint64, records []byte) ask.Answer {
	for d := host.Decoder(records); len(d) > 0; {
		if kind, t := d.Number(), decodeID(&d); kind == decisionRecord {
			c.logged[t] = decision{at: stamp(d.Number()), shards: decodeList[int64](&d)}
			c.witness(c.logged[t].at)
		} else {
			delete(c.logged, t)
		}
	}
	return ask.Answer{Outcome: ask.OK}
}

// Snapshot returns the records of the decisions that have no end.
func (c *coordinator) Snapshot() (records []byte) {
	for _, t := range slices.SortedFunc(maps.Keys(c.logged), compareIDs) {
		records = append(records, c.logged[t].record(t)...)
	}
	return records
}

// Restore replaces the durable state.
func (c *coordinator) Restore(snapshot []byte) {
	clear(c.logged)
	c.Apply(0, snapshot)
}
