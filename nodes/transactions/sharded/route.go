package sharded

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// roundPause is how long a call rests when all machines of a shard have refused it.
const roundPause = 50 * time.Millisecond

// call is a message on its way to the leader of a shard.
type call struct {
	*coordinator
	shard   int64
	message nodes.Message
	until   sim.Time
	turns   int
	alarm   nodes.Alarm

	// done gets the answer, or nil. Then reached tells whether the shard may have got the message.
	done func(answer nodes.Message, reached bool)
}

// call sends a message to a shard. It goes to another machine only after a refusal, so it is
// handled at most once.
func (c *coordinator) call(shard int64, m nodes.Message, wait time.Duration, done func(answer nodes.Message, reached bool)) *call {
	k := &call{coordinator: c, shard: shard, message: m, until: c.env.Monotonic().Add(wait), done: done}
	k.try()
	return k
}

// send sends a message that has no answer to the machine of a shard that led last.
func (c *coordinator) send(shard int64, m nodes.Message) {
	c.env.Send(c.Shards[shard][c.leaders[shard]], m)
}

func (k *call) try() {
	group, at, left := k.Shards[k.shard], k.leaders[k.shard], max(k.until.Sub(k.env.Monotonic()), 1)
	patience := left
	if len(group) > 1 {
		patience = min(left, k.Group.MinTimeout)
	}
	k.alarm = k.env.CallPatiently(group[at], k.message, patience, left, func(m nodes.Message, ok bool) {
		refusal, refused := m.(ask.Answer)
		if ok && !refused {
			k.leaders[k.shard] = at
			k.done(m, true)
			return
		}
		if hint, named := refusal.Hint.Machine(); named {
			k.leaders[k.shard] = slices.Index(group, hint)
		} else if k.leaders[k.shard] == at { // later calls try another machine, while this one may still wait
			k.leaders[k.shard] = (at + 1) % len(group)
		}
		switch {
		case m != nil:
			k.again(refused || len(group) > 1)
		case !k.alarm.IsSet():
			k.done(nil, true)
		}
	})
}

// again goes on after a refusal, if there is hope and time.
func (k *call) again(hopeful bool) {
	k.turns++
	left := k.until.Sub(k.env.Monotonic())
	switch rests := k.turns%len(k.Shards[k.shard]) == 0; {
	case !hopeful, left <= 0, rests && left <= roundPause:
		k.done(nil, false)
	case rests:
		k.alarm = k.env.After(roundPause, k.try)
	default:
		k.try()
	}
}
