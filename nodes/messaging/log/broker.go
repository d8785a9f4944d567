package log

import (
	"fmt"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/sim"
)

// broker is one incarnation of a machine that keeps replicas.
type broker struct {
	*Options
	env         *nodes.Env
	number      int64
	incarnation sim.Time
	cache       *nodes.PageCache
	buffer      []byte

	metadata   *metadata // nil until the controller has admitted this incarnation
	controller int64     // the one that it believes to be active
	beat       *nodes.Timer

	replicas    []*replica // by partition; nil where it has none
	connections map[connection]*inbound
}

// connection is that of one producer for one partition.
type connection struct {
	partition int64
	producer  uint64
}

// inbound puts the requests of a connection in order, because the network does not.
type inbound struct {
	last  int64           // the number of the latest that was served
	open  []int64         // the numbers of those that were served and not answered
	early []nodes.Request // that wait for the one before them
}

// NewBroker returns one incarnation of a broker. Its machine needs a disk.
func NewBroker(o *Options) nodes.Protocol {
	return &broker{Options: o, replicas: make([]*replica, len(o.Replicas)), connections: make(map[connection]*inbound)}
}

// Start reads the logs back, and registers.
func (b *broker) Start(env *nodes.Env) {
	b.env, b.number, b.incarnation = env, int64(slices.Index(b.Brokers, env.ID())), env.Monotonic()+1
	for p, replicas := range b.Replicas {
		if i := slices.Index(replicas, b.number); i >= 0 {
			b.replicas[p] = &replica{broker: b, partition: int64(p), place: int64(i)}
		}
	}
	env.RecoverCached(b.WriteBack, b.replay, func(c *nodes.PageCache) {
		b.cache, b.beat = c, env.NewTimer("heartbeat", b.heartbeat)
		b.heartbeat()
		env.Every("in-sync", max(b.LagTime/2, 1), func() {
			for _, r := range b.replicas {
				if r != nil && r.leader != nil {
					r.leader.shrink()
				}
			}
		})
	})
}

// Leader tells whether it believes that it leads some partition of the topic.
func (b *broker) Leader() bool {
	return slices.ContainsFunc(b.replicas[:b.Partitions()], func(r *replica) bool { return r != nil && r.leader != nil })
}

// Leads tells whether it believes that it leads a partition.
func (b *broker) Leads(partition int64) bool { return b.leaderOf(partition) != nil }

func (b *broker) leaderOf(partition int64) *leader {
	if r := b.replicas[partition]; r != nil {
		return r.leader
	}
	return nil
}

// heartbeat comes more often while the broker is not admitted, or has not found the controller.
func (b *broker) heartbeat() {
	m := brokerHeartbeat{broker: b.number, incarnation: b.incarnation}
	if b.metadata != nil {
		m.version = b.metadata.version
	}
	sent := b.env.Monotonic()
	b.askController(m, func(answered bool) {
		wait := b.Heartbeat - b.env.Monotonic().Sub(sent)
		if !answered || b.metadata == nil {
			wait = min(wait, backoff(int64(b.env.Monotonic().Sub(b.incarnation)/time.Second)))
		} else if m.version == 0 {
			wait = b.env.Phase("heartbeat", b.Heartbeat)
		}
		b.beat.Reset(max(wait, 0))
	})
}

// askController learns from the answer, or turns to another controller.
func (b *broker) askController(m nodes.Message, done func(answered bool)) {
	asked := b.controller
	b.env.Call(b.Controllers[asked], m, b.Heartbeat, func(answer nodes.Message, _ bool) {
		news, answered := answer.(*metadata)
		refusal, _ := answer.(ask.Answer)
		if hint, named := refusal.Hint.Machine(); named {
			b.controller = int64(slices.Index(b.Controllers, hint))
		} else if answered {
			b.learn(news)
		} else if b.controller == asked {
			b.controller = (asked + 1) % int64(len(b.Controllers))
		}
		done(answered)
	})
}

// learn takes newer metadata, unless that is about another incarnation of this broker. A broker
// that hears none goes on as it was, even as a leader. After a clean election it commits nothing
// more, because its watermark waits for the new leader, which has stopped fetching from it.
func (b *broker) learn(m *metadata) {
	if m.brokers[b.number].incarnation != b.incarnation || b.metadata != nil && m.version <= b.metadata.version {
		return
	}
	b.metadata = m
	for p, r := range b.replicas {
		if r != nil {
			r.learn(m.partitions[p])
		}
	}
}

func (b *broker) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	switch m := message.(type) {
	case produce:
		b.inOrder(env.Request(), m)
	case fetch:
		if l := b.leaderOf(m.partition); l != nil {
			l.fetch(env.Request(), m)
		} else {
			env.Reply(fetched{problem: notLeader})
		}
	case keepAlive:
		in := b.connections[connection{m.partition, m.producer}]
		env.Reply(alive{in != nil && slices.Contains(in.open, m.number)})
	case *metadata:
		b.controller = int64(slices.Index(b.Controllers, from))
		b.learn(m)
	case describe:
		if b.metadata == nil {
			env.Reply(produced{notLeader})
		} else {
			env.Reply(b.metadata)
		}
	case joinGroup, leaveGroup, groupHeartbeat, commitOffsets:
		if l := b.leaderOf(b.Partitions()); l != nil {
			l.coordinate(env.Request())
		} else {
			env.Reply(groupAnswer{problem: notLeader})
		}
	default:
		panic(fmt.Sprintf("log: unknown message %T from %d", m, from))
	}
}

// inOrder serves a request after the one that it follows.
func (b *broker) inOrder(r nodes.Request, m produce) {
	in := b.connections[connection{m.partition, m.producer}]
	if in == nil {
		in = new(inbound)
		b.connections[connection{m.partition, m.producer}] = in
	}
	if m.follows > in.last {
		in.early = append(in.early, r)
		return
	}
	in.last, in.open = max(in.last, m.number), append(in.open, m.number)
	reply := func(p problem) {
		i := slices.Index(in.open, m.number)
		in.open = slices.Delete(in.open, i, i+1)
		r.Reply(b.env, produced{p})
	}
	if l := b.leaderOf(m.partition); l != nil {
		l.produce(m, reply)
	} else {
		reply(notLeader)
	}
	in.early = slices.DeleteFunc(in.early, func(r nodes.Request) bool { return r.Message.(produce).number < in.last }) // given up
	if i := slices.IndexFunc(in.early, func(r nodes.Request) bool { return r.Message.(produce).follows == in.last }); i >= 0 {
		next := in.early[i]
		in.early = slices.Delete(in.early, i, i+1)
		b.inOrder(next, next.Message.(produce))
	}
}

// chunkMax is how many records certainly fit into one of the page cache.
const chunkMax = 500

// write puts a log from an offset on into the page cache, in place of what was there.
func (b *broker) write(r *replica, from int64) {
	for {
		chunk := r.log[from:min(from+chunkMax, r.end())]
		b.buffer = host.Encode(b.buffer[:0], uint64(r.partition), uint64(from), uint64(r.watermark))
		for i := range chunk {
			c := &chunk[i]
			b.buffer = host.Encode(b.buffer, uint64(c.value), c.key, c.client, c.producer, uint64(c.sequence), uint64(c.epoch), uint64(c.at))
		}
		b.cache.Write(b.buffer)
		if from += chunkMax; from >= r.end() {
			return
		}
	}
}

func (b *broker) replay(data []byte) {
	d := host.Decoder(data)
	r := b.replicas[d.Number()]
	r.log = r.log[:min(int64(d.Number()), r.end())]
	watermark := int64(d.Number())
	for len(d) > 0 {
		r.log = append(r.log, record{ask.Value(d.Number()), d.Number(), d.Number(), d.Number(), int64(d.Number()), int64(d.Number()), sim.Time(d.Number())})
	}
	r.watermark = min(watermark, r.end())
}

// store calls done when what was written counts: at once, unless every record is synced.
func (b *broker) store(done func()) {
	if b.Sync {
		b.cache.Flush(done)
	} else {
		done()
	}
}
