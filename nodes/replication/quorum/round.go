package quorum

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
)

// round is one phase of a read with RepairBlocking: its queries, or its repair. It asks only
// as many machines as the level needs, and keeps the others spare.
type round struct {
	*operation
	content func(owner nodes.ID) nodes.Message
	finish  func(met bool) // called once

	spare    []route    // not asked yet, the best first
	expected []nodes.ID // owners that have answered or still may
	answers  []sighting
	calls    int64 // under way
	retry    nodes.Alarm
	over     bool
}

// readFew does a read with RepairBlocking.
func (op *operation) readFew(routes []route) {
	op.rank(routes)
	began := op.env.Monotonic()
	r := &round{operation: op, content: op.message, spare: slices.Clone(routes)}
	r.finish = func(met bool) {
		if !met {
			op.answer(ask.Answer{Outcome: ask.Fail, Reason: "too few replicas answered"})
			return
		}
		op.reads.add(began, op.env.Monotonic())
		op.repairFew(r.answers, routes)
	}
	r.start(op.readPatience())
}

// repairFew answers a read when as many machines as its level needs have the newest entry.
// A later read at a level that overlaps cannot return an older one.
func (op *operation) repairFew(answers []sighting, routes []route) {
	for _, s := range answers {
		if s.entry.Beats(op.entry) {
			op.entry = s.entry
		}
	}
	r := &round{operation: op}
	for _, s := range answers {
		if op.entry.Beats(s.entry) {
			r.spare = append(r.spare, s.route)
		} else {
			r.answers, r.expected = append(r.answers, s), append(r.expected, s.owner)
		}
	}
	r.finish = func(met bool) {
		if met {
			op.answer(ask.Answer{Outcome: ask.OK, Result: op.entry.Visible()})
		} else {
			op.answer(ask.Answer{Outcome: ask.Fail, Reason: "read repair got no answer"})
		}
	}
	if r.spare == nil {
		r.finish(true)
		return
	}
	for _, other := range routes {
		if !slices.ContainsFunc(answers, func(s sighting) bool { return s.owner == other.owner }) {
			r.spare = append(r.spare, other)
		}
	}
	r.content = func(owner nodes.ID) nodes.Message {
		op.env.Tell(repaired, 1)
		return store{owner, []Entry{op.entry}}
	}
	r.start(op.repairPatience())
}

// start asks enough machines, and one more if the level is not met within a time.
func (r *round) start(patience time.Duration) {
	r.fill()
	if len(r.spare) == 0 || r.options.Speculation.Off {
		return
	}
	r.retry = r.env.After(patience, func() {
		if r.askNext(r.answered()) {
			r.env.Tell(speculated, 1)
		}
	})
}

// fill asks machines until their answers would meet the level.
func (r *round) fill() {
	for !r.enough(r.level, r.expected, r.owners) && r.askNext(r.expected) {
	}
}

// askNext asks the best spare machine whose answer would add to those of some owners. It
// returns false if there is none.
func (r *round) askNext(have []nodes.ID) bool {
	i := slices.IndexFunc(r.spare, func(next route) bool {
		site := r.ring.sites[next.owner]
		return r.level != EachQuorum || r.ring.countAt(site, have) <= r.ring.countAt(site, r.owners)/2
	})
	if i < 0 {
		return false
	}
	next, sent := r.spare[i], r.env.Monotonic()
	r.spare, r.expected = slices.Delete(r.spare, i, i+1), append(r.expected, next.owner)
	r.calls++
	message := r.content(next.owner)
	r.call(next.machine, message, func(reply nodes.Message, ok bool) {
		r.calls--
		if _, reads := message.(query); reads {
			took := r.env.Monotonic().Sub(sent)
			if !ok {
				took = r.options.Timeout // a refusal is quick, but no better than silence
			}
			r.peer(next.machine).pace.add(took, r.env.Monotonic())
		}
		if !r.over {
			r.ended(next, reply, ok)
		}
	})
	return true
}

// ended takes the outcome of a call. The round ends once: when the answers meet the level, or no
// call is left. An owner counts at most once, because its stand-in is asked only after its own call
// has failed.
func (r *round) ended(asked route, reply nodes.Message, ok bool) {
	if ok {
		v, _ := reply.(report)
		r.answers = append(r.answers, sighting{asked, v.entry})
	} else {
		r.expected = slices.DeleteFunc(r.expected, func(id nodes.ID) bool { return id == asked.owner })
		if next, found := r.standIn(asked.owner); found {
			r.spare = append(r.spare, next)
		}
		if !r.options.Speculation.Off {
			r.fill()
		}
	}
	if met := r.enough(r.level, r.answered(), r.owners); met || r.calls == 0 {
		r.over = true
		r.retry.Stop()
		r.finish(met)
	}
}

func (r *round) answered() (owners []nodes.ID) {
	for _, s := range r.answers {
		owners = append(owners, s.owner)
	}
	return owners
}
