package queue

import (
	"cmp"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/nodes/internal/replicated"
	"nines/sim"
)

// Elected is told by the replica of a group that begins to serve.
var Elected = &nodes.Event{Name: "elected", Noun: "successful election", Doc: "a machine of a replicated queue became the leader, and began to serve"}

// Group describes how a queue is replicated over all members of its cluster. The zero value is usable.
type Group struct {
	// Election is how long followers wait for a silent leader before they elect another. They do not
	// wait if its process is killed, because their connections break. 0 is ElectionDefault.
	Election time.Duration

	// Snapshots is the least number of records between two snapshots; 0 is 10,000.
	Snapshots int64

	// Poison addresses the draws of Options.Poison, in which all replicas must agree.
	Poison sim.Key

	// Poll is that of [host.Connected]. With it, an Election of 0 never gives up a silent connection.
	Poll time.Duration
}

// ElectionDefault is how often Ra, the Raft library of RabbitMQ, looks for silent machines by default.
const ElectionDefault = time.Second

const (
	snapshotsDefault = 10_000
	ticks            = 5 // in Group.Election; each has two heartbeats
)

// Replica is one incarnation of a machine of a replicated queue. It implements nodes.Protocol.
type Replica struct {
	*host.Member
	options Options
	group   Group
	records records
	started sim.Time // by the monotonic clock
	workers *workers // of all terms; nil until it leads, and if workers come by themselves
	queue   *Queue   // nil unless it leads
}

// NewReplica returns a machine of a group. It panics on options that Validate refuses.
func NewReplica(o Options, g Group) *Replica {
	if err := o.Validate(); err != nil {
		panic("queue: " + err.Error())
	}
	return &Replica{options: o, group: g, records: make(records)}
}

// Start reads the disk and joins the group. The first member leads a new group.
func (r *Replica) Start(env *nodes.Env) {
	r.started = env.Monotonic()
	timing := host.Connected{Tick: cmp.Or(r.group.Election, ElectionDefault) / ticks, SyncLimit: ticks}
	if timing.Poll = r.group.Poll; timing.Poll > 0 {
		timing.Tick = r.group.Election / ticks
	}
	o := &host.Options{First: 1, Snapshots: cmp.Or(r.group.Snapshots, snapshotsDefault)}
	o.Machine = func(*host.Member) host.Machine { return server{r.records, r} }
	o.Core = func(m *host.Member, disk raft.Stable) host.Core {
		if disk.Term == 0 {
			r.options.Ledger.wiped()
		}
		return timing.Core(m, disk)
	}
	for i := range env.Members() {
		o.Voters = o.Voters.With(raft.ID(i + 1))
	}
	r.Member = host.New(o)
	r.Member.Start(env)
}

// Queue returns the queue that the replica runs while it leads, or nil.
func (r *Replica) Queue() *Queue { return r.queue }

// Crashed tells the caller, whose breaker ends with the machine.
func (r *Replica) Crashed() {
	r.depose()
	r.workers.crashed()
}

// Awaits implements nodes.Awaiting.
func (r *Replica) Awaits(peer nodes.ID) bool { return r.queue != nil && r.queue.Awaits(peer) }

// lead makes a queue of the committed records, as one machine does of its disk after a crash. Each
// term gets a new queue, so nothing that an earlier term had only in memory survives.
func (r *Replica) lead() {
	if r.workers == nil {
		r.workers = r.options.dial(r.Env, r.started)
	}
	q := New(r.options)
	q.env, q.replica, q.term = r.Env, r, r.Status().Term
	q.attach(r.workers)
	for _, serial := range r.records.serials() {
		q.replay(r.records[serial])
	}
	r.queue = q
	r.Env.Tell(Elected, 0)
	q.options.Ledger.recovered(q)
	q.push()
}

func (r *Replica) depose() {
	if q := r.queue; q != nil {
		q.deposed, r.queue = true, nil
		q.options.Ledger.stopped(q)
	}
}

// commit replicates the latest record of a queue, and calls done when a majority has it. If the
// leader steps down first, done is never called, and the record may still be committed by the next
// one. So whatever a client may rely on must happen in done.
func (r *Replica) commit(q *Queue, request nodes.Request, done func()) {
	env, cause, reign := r.Env, r.Env.Cause(), q.options.Ledger.reign()
	r.Propose(0, q.record, func(a ask.Answer) {
		if a.Outcome != ask.OK {
			if request.Called() {
				request.Reply(env, a)
			}
			return
		}
		q.options.Ledger.committed(q, reign)
		replicated.Within(env, cause, done) // one event commits the records of many causes
	})
}

// server is the state machine of a replica: its records, and the queue in front of them.
type server struct {
	records
	replica *Replica
}

// Receive serves a client, or names the leader.
func (s server) Receive(request nodes.Request) {
	r := s.replica
	if r.queue == nil {
		request.Reply(r.Env, r.Refusal())
		return
	}
	r.queue.Receive(r.Env, request.From, request.Message)
}

// Lead begins or ends the service.
func (s server) Lead(leads bool) {
	if leads {
		s.replica.lead()
	} else {
		s.replica.depose()
	}
}

// KeptCauses names those of the messages that wait, and of the calls of all terms.
func (s server) KeptCauses(keep func(sim.Cause)) {
	if r := s.replica; r.queue != nil {
		r.queue.KeptCauses(keep)
	} else {
		r.workers.keptCauses(keep)
	}
}
