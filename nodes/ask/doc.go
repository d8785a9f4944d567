// Package ask is how anybody asks a system for anything: load groups, services,
// protocols and tests.
//
//	asker ── Operation ──►  Caller  ──────────────────►  Client  ── message ──►  machine
//	      ◄── Answer ─────  time-outs, retries, breaker   whom, and in which      of the
//	                        around each attempt           words                   system
//	                           │
//	                           ▼
//	                        Journal: what was asked, and what was answered
//
// A system offers a Port: the machines that may be asked, and the Codec that
// speaks their messages. Whoever asks needs to know no protocol. What stands around
// an operation are the same Policies for everybody:
//
//	fallback ( bulkhead ( deadline ( retry ( breaker ( time-out ( hedge ( attempt )))))))
//
// # The smallest program
//
//	port := ask.Port{Name: "db", Machines: ask.Machines(cluster, replicas), Codec: register.Codec{}, Alike: true}
//
//	func (p *shop) Start(env *nodes.Env) {
//		p.db = ask.NewCaller(env, ask.Options{Name: "db", Client: port.Dial(env, ask.Habits{}), Policies: ask.Policies{Timeout: time.Second}})
//	}
//
//	p.db.Do(ask.Operation{ID: 1, Verb: ask.Write, Key: 7, Arg: 1}, deadline, p) // p.Answered hears how it ended
//
// # How clients behave
//
// A client asks a machine at its own site and stays there as long as that serves.
// A machine that refuses, whose process is dead or that is silent for too long
// loses its client to another one, and a second later the client begins to look
// whether the first one is back. A read that has gone to several machines takes the
// first answer. When all have refused, an attempt rests before it goes round again.
//
// Where one machine leads, the others may name it in a [Hint], and the client goes there at
// once. A read that is slow there also goes to others, but its client stays if the leader answers.
//
// Where each key belongs to one machine, a client keeps to that one for the key, and
// leaves it only if it refuses or is silent for a whole attempt.
//
// Four spans of time bound this. The patience is for one machine; the time-out for
// an attempt, over as many machines as fit; the deadline for everything. And only a
// retry or a [Hedge] repeats a write that may have taken effect: within one attempt a write whose
// answer does not come is given up.
//
// # Hedges
//
// A hedge goes to another machine, but to the same leader, and to the cache machine that has the
// key. A balancer on a machine of its own chooses as for any request. Each hedge counts as an
// attempt in the amplification.
//
// # Pools
//
// Unless it has several streams, a connection closes when its attempt times out. A store's client
// chooses a machine for each request, so a pool can have its whole size in connections to each
// machine. A bulkhead is no pool: it belongs to one call, and is held over all attempts.
//
// With a [Resolver], a connection keeps the address that it was opened with. A request that may wait
// longer than TCP does is retransmitted and given up as in Linux; see [nodes.TCP].
//
// The pool follows Go's database/sql: its size is SetMaxOpenConns, and SetMaxIdleConns,
// SetConnMaxIdleTime and SetConnMaxLifetime are the keys max-idle, idle and max-age. The tests run
// both on a virtual clock. While at most one query waits, each ends at the same nanosecond in both.
//
// # Identity
//
// Each attempt of an operation has an ID of its own, of which ID.Operation is what
// they have in common, and writes a value of its own: 17, then 17.1. So a history
// can be judged from both ends. To a store the attempts are operations of their
// own. To people they are one, and a first attempt that lands late, after somebody
// else has written, is a violation; unless the store remembers identities.
//
// # Several keys
//
// A store may offer verbs that touch several keys at one instant: [ReadMany] and
// [WriteMany]. A write brings the same value to all its keys, so that whoever reads
// one of them knows which write it saw, and which other keys must have changed.
//
// # Glossary
//
//   - operation: one thing that a system is asked to do
//   - attempt: one try of it, by the policies; request: one message to one machine
//   - verb: what is asked for: read, write, publish
//   - port: what a system offers to whoever asks
//   - session: a user, or another asker, who keeps to one machine
//   - patience: how long a client waits for one machine
//   - journal: what was asked, as the asker saw it
//
// # Sources
//
// The order of the policies is that of Microsoft's standard resilience handler
// (Polly 8). Clients turn away from machines, and back, as drivers of Cassandra and
// MongoDB do. R. Fielding et al.: RFC 9110, section 9.2.2, for what may be repeated.
package ask
