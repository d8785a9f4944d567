package log

import (
	"slices"

	"nines/nodes"
)

// replica is one broker's copy of a partition. Unless it leads, it fetches from the leader.
type replica struct {
	*broker
	partition int64
	place     int64 // in the assignment
	state     state // as the broker last heard

	log       records
	watermark int64   // all before it is committed; a follower hears of it one fetch late
	leader    *leader // nil unless it leads

	pending  nodes.Alarm // a fetch, or the pause before one
	failures int64
}

func (r *replica) end() int64 { return int64(len(r.log)) }

// learn takes up the role that the controller has given it. Within an epoch the leader stays the
// same. A new epoch stops the open fetch, so no answer of a former leader is appended.
func (r *replica) learn(s state) {
	before := r.state
	if r.state = s; s.epoch == before.epoch {
		if r.leader != nil {
			r.leader.changed(s.version != before.version)
		}
		return
	}
	r.pending.Stop()
	if l := r.leader; l != nil {
		r.leader = nil
		l.resign()
	}
	r.failures = 0
	if s.leader == r.place {
		r.lead()
	} else if s.leader != nobody {
		r.follow()
	}
}

// follow asks for what comes after its log. That also tells the leader what it has. So the request
// waits until the log is stored.
func (r *replica) follow() {
	epoch := r.state.epoch
	r.store(func() {
		if r.state.epoch == epoch {
			m := fetch{partition: r.partition, from: r.log.position(r.end()), replica: r.place, epoch: epoch, incarnation: r.incarnation}
			timeout := r.fetchTimeout(r.failures)
			r.pending = r.env.CallPatiently(r.machine(r.partition, r.state.leader), m, timeout, timeout, r.fetched)
		}
	})
}

func (r *replica) fetched(answer nodes.Message, ok bool) {
	m, _ := answer.(fetched)
	switch {
	case !ok || m.problem == notLeader:
		r.failures++
		r.pending = r.env.After(backoff(r.failures-1), r.follow)
		return
	case m.problem == diverged:
		r.truncate(min(m.from.offset, r.log.endOf(m.from.epoch).offset))
	default:
		r.log = append(r.log, m.records...)
		r.watermark = min(m.watermark, r.end())
		if len(m.records) > 0 {
			r.write(r, m.from.offset)
		}
	}
	r.failures = 0
	r.follow()
}

// truncate drops the records from an offset on. A follower does so only where its leader's epochs
// show that the logs diverge. Its own watermark would be the wrong place, because that lags behind
// what is committed. The log is clipped so that later appends do not overwrite records which
// messages still share.
func (r *replica) truncate(offset int64) {
	if r.partition < r.Partitions() && offset < r.end() {
		r.env.Tell(truncated, r.end()-offset)
	}
	r.log, r.watermark = slices.Clip(r.log[:offset]), min(r.watermark, offset)
	r.write(r, offset)
}
