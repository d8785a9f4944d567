package sharded

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/internal/replicated"
	"nines/sim"
)

// replica is what shards and coordinators have in common: a log and a clock.
//
// Each has durable state, which only records of the log change, and the state of a leader, which
// is made from the durable one and is dropped when it steps down.
type replica struct {
	*Options
	member *host.Member
	env    *nodes.Env
	number int64 // of its shard or coordinator, from 0

	serving bool
	clock   stamp  // the latest that it has given or seen
	lazy    []byte // records that nobody waits for
}

// stamp is a reading of a hybrid logical clock: the machine's time, but later than all stamps
// that the machine has heard of.
type stamp int64

// tick returns a stamp that is later than all that this incarnation has given or witnessed, even if
// the machine's clock has gone back.
func (r *replica) tick() stamp {
	r.clock = max(r.clock+1, stamp(r.env.Now()))
	return r.clock
}

func (r *replica) witness(s stamp) { r.clock = max(r.clock, s) }

func (r *replica) term() uint64 { return r.member.Status().Term }

// logLazily logs a record without forcing it. It reaches the disk with the next one. It may be lost, so
// it must be a record that recovery can do without.
func (r *replica) logLazily(record []byte) { r.lazy = append(r.lazy, record...) }

// flush writes what was noted.
func (r *replica) flush() {
	if records := r.lazy; len(records) > 0 {
		r.lazy = nil
		r.member.Propose(0, records, nil)
	}
}

// force logs a record of a transaction, and calls done when it is durable and applied. If the
// leader steps down first, done gets false, and the record may still become durable.
func (r *replica) force(record []byte, done func(ok bool)) {
	r.Ledger.Forced++
	r.write(record, done)
}

func (r *replica) write(record []byte, done func(ok bool)) {
	records, cause := append(r.lazy, record...), r.env.Cause()
	r.lazy = nil
	r.member.Propose(0, records, func(a ask.Answer) {
		r.within(cause, func() { done(a.Outcome == ask.OK && r.serving) })
	})
}

// confirm calls done when it is certain that no other machine led when it was called.
func (r *replica) confirm(request nodes.Request, done func()) {
	r.member.Read(func(ok bool) {
		if ok && r.serving {
			r.within(request.Cause(), done)
		} else {
			r.refuse(request)
		}
	})
}

// within runs f in a cause, because one event may go on with many transactions.
func (r *replica) within(cause sim.Cause, f func()) { replicated.Within(r.env, cause, f) }

// refuse says that nothing was done, and who may lead.
func (r *replica) refuse(request nodes.Request) {
	if request.Called() {
		request.Reply(r.env, r.member.Refusal())
	}
}

// patience returns how long to wait for the other side of a transaction that has so much time left.
func (r *replica) patience(left time.Duration) time.Duration { return max(min(left, r.Timeout), 1) }
