package queue

import (
	"embed"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/nodes/disk"
	protocol "nines/nodes/messaging/queue"
	"nines/sim"
	"nines/sim/dist"
)

//go:embed lessons products references remedies.yaml
var files embed.FS

// Kind is a message queue on one machine, or replicated over several.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "queue",
		Doc: "A message queue, like RabbitMQ or Amazon SQS. The queue acknowledges a published message once it is on disk. " +
			"If `calls` names a system, the queue pushes messages to that system in order of arrival. Otherwise clients fetch them with the `receive` operation. " +
			"A message that its consumer does not acknowledge within the visibility timeout is redelivered.\n\n" +
			"The visibility timeout does not cancel the worker's job, or the calls that the job makes. " +
			"With several machines, the queue is replicated by Raft: the leader serves all clients, and acknowledges a message once a majority has it on disk. " +
			"A new leader redelivers the messages that were in flight.",
		Differences: differences(),
		Verbs:       protocol.Verbs,
		Model:       &model,
		Keeps:       430,
		Usual:       []string{"lost(%s)", "repeated(%s)", "sojourn(%s, p99)"},
		Events:      slices.Concat(protocol.Events, []*nodes.Event{protocol.Elected, host.Compacted, host.Installed}),
		Measures:    measuresOfQueues(),
		Files:       files,
		New:         func() experiments.Options { return new(options) },
	}
}

func differences() []experiments.Difference {
	return []experiments.Difference{
		{Product: "RabbitMQ", Text: "RabbitMQ's defaults differ: it drops a message at the delivery limit, requeues immediately, and takes longer to detect a failed leader. " +
			"Use `kind: rabbitmq` to get its defaults and settings."},
		{Product: "RabbitMQ", Text: "Any RabbitMQ node accepts a published message, and holds it while there is no leader. In the model, clients must find the leader. " +
			"Unless `poll` (RabbitMQ's failure detector interval) is set, a leader that loses its majority steps down."},
		{Product: "RabbitMQ", Text: "A quorum queue redelivers requeued messages in the order in which they were returned, and some versions put them at the back of the queue. " +
			"In the model, they keep their original position. " +
			"The exception is a message that is refused while no other consumer is up: it is hidden for a second, so newer messages overtake it."},
		{Product: "Amazon SQS", Text: "SQS's defaults differ: it is replicated, has no delivery limit, and deletes messages after four days. Use `kind: sqs` to get its defaults and settings."},
		{Product: "Amazon SQS", Text: "A standard queue may or may not delete a message when given an old receipt handle. To model the two extremes, set `late-acknowledgement` to `unless-taken` (delete it unless it was redelivered) or `deletes`."},
	}
}

// options are the parameters of a queue. Those that the protocol knows go straight into
// its options.
type options struct {
	experiments.Placement
	protocol.Options
	calls             []param.Named[call]
	deadLetters, sync bool
	disk              dist.Distribution
	election          time.Duration // 0: the default, which stays out of the scenarios of one machine
	managed           bool
	poll              time.Duration
	perMachine        bool // of the workers, the prefetch is
	dispatch          dispatch
	heartbeats        bool
	reconnect         shared.Reconnect
	scenario          *experiments.Scenario
}

func (o *options) Params() []param.Param {
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "1",
			Doc: "the machines that store the messages. Several machines form a Raft group, which is available while a majority is up. The first machine is the initial leader"},
		{Name: "managed", Label: "managed queue", Value: param.Bool(&o.managed),
			Doc: "true: the queue is a managed service that spans several zones. " +
				"Faults that target sites or random machines do not affect it, and `nines spof` fails it only as a whole. " +
				"A fault that names the queue models an outage of the managed service; default: false"},
		{Name: "calls", Value: param.Systems(&o.calls),
			Doc: "the system that consumes the messages, and the policies for calls to it. A successful response acknowledges the message. Default: none, so clients fetch the messages themselves"},
		{Name: "prefetch", Label: "prefetch limit", Idle: o.pulled, Value: param.Int(&o.Prefetch, 1, prefetchMax), Default: "10",
			Doc: "maximum number of messages that the consumers process at once. " +
				"The limit is a total across all machines of the called system, unless `prefetch-per-machine` is true. " +
				"A job counts until it finishes, even after the visibility timeout. Throughput is at most prefetch / (round trip + service time)"},
		{Name: "prefetch-per-machine", Idle: o.pulled, Value: param.Bool(&o.perMachine),
			Doc: "true: `prefetch` applies to each consumer machine. Behind a load balancer, it is multiplied by the number of machines; " +
				"false: `prefetch` is divided equally among the consumers; default: false"},
		o.dispatchParam(),
		{Name: "visibility", Label: "visibility timeout", Idle: o.pulledOnce, Value: param.Duration(&o.Visibility, time.Millisecond, param.Day), Default: "30s",
			Doc: "visibility timeout: how long a delivered message is hidden from other consumers. If it is not acknowledged by then, it is redelivered"},
		{Name: "deliveries", Label: "delivery limit", Idle: o.once, Value: param.Or(param.Int(&o.Deliveries, 1, protocol.DeliveriesMax), "unlimited", &o.Unlimited), Default: "20", Doc: "delivery limit: the queue gives up on a message after this many unacknowledged deliveries. A worker that fails every message therefore receives each message this many times"},
		{Name: "late-acknowledgement", Idle: o.once, Value: param.Choice(&o.Late, "unless-taken refused deletes", protocol.DeletesUnlessTaken, protocol.NeverDeletes, protocol.AlwaysDeletes), Default: "unless-taken",
			Doc: "what happens when a consumer acknowledges a message after the visibility timeout; unless-taken: the message is deleted, unless it has been redelivered; " +
				"refused: it is never deleted, as in SQS FIFO queues; deletes: it is always deleted"},
		{Name: "requeue", Label: "redelivery delay", Idle: o.noRequeue, Value: param.Maybe(&o.Requeue, func(d *time.Duration) param.Value { return param.Duration(d, 0, param.Day) }),
			Doc: "delay before a message is redelivered after its consumer failed or the connection broke. The message goes ahead of all newer ones. " +
				"Use `0s` for RabbitMQ's basic.reject; default: at the visibility timeout"},
		{Name: "count-refusals", Label: "counting of refusals", Idle: o.pulled, Value: param.Bool(&o.CountRefusals), Default: "false",
			Doc: "true: a delivery that is rejected unprocessed (connection refused, full queue, rate limit) counts towards the delivery limit like a failed one, " +
				"as when Lambda throttles a function behind SQS; false: it does not count, and the message is tried again after a second, " +
				"or at once if its consumer is down and another is up"},
		{Name: "worker-timeout", Idle: o.noWorkerTimeout, Value: param.OrOff(param.Duration(&o.WorkerTimeout, time.Second, param.Day)),
			Doc: "how long the queue takes to detect that a worker has crashed, paused or become unreachable, capped at `visibility`. The worker's deliveries then fail. " +
				"They count towards the delivery limit only if the worker is a direct consumer (see `dispatch`); default: they fail after `visibility`, and always count"},
		o.heartbeatsParam(),
		{Name: "ordered", Label: "ordered delivery", Idle: o.once, Value: param.Bool(&o.Ordered),
			Doc: "true: a message is delivered only after all older messages with the same key have left the queue, as in an SQS message group. " +
				"Give the workload several keys, or only one message is processed at a time; default: false"},
		{Name: "retention", Label: "retention time", Idle: o.unread, Value: param.OrOff(param.Duration(&o.Options.Retention, time.Millisecond, 3650*param.Day)),
			Doc: "how long messages are kept. An older message is deleted, and counts as lost, as soon as no visibility timeout hides it. Dead letters are kept; default: no limit"},
		{Name: "poison", Label: "share of poison messages", Idle: o.pulledOnce, Value: param.Share(&o.Poison), Default: "0%",
			Doc: "share of poison messages, which fail on every delivery. The worker does the whole job each time, but does not acknowledge the message. " +
				"The policies in `calls` do not see this as a failure"},
		{Name: "dead-letters", Label: "dead-letter queue", Idle: o.neverGivesUp, Value: param.Bool(&o.deadLetters), Default: "true", Doc: "true: messages that reach the delivery limit are kept in a dead-letter queue; false: they are deleted"},
		{Name: "guarantee", Label: "delivery guarantee", Value: param.Choice(&o.AtMostOnce, "at-least-once at-most-once", false, true), Default: "at-least-once",
			Doc: "the delivery guarantee; at-least-once: a message is deleted when its consumer acknowledges it, so it can be handled twice; " +
				"at-most-once: a message is deleted before it is delivered, so it can be lost"},
		{Name: "sync", Label: "sync before ack", Value: param.Bool(&o.sync), Default: "true", Doc: "true: acknowledge a published message only after it is synced to disk, on a majority of the machines if there are several; " +
			"false: acknowledge it without waiting for the disk, so a crash can lose it"},
		{Name: "disk", Label: "disk sync time", Value: param.Times(&o.disk), Default: "100us", Doc: "how long one disk sync (fsync) takes. The queue syncs before it acknowledges a published message, and again before it delivers the message. " +
			"Each write takes another 20us, unless this is 0s"},
		{Name: "election", Label: "election timeout", Idle: o.noElection, Value: param.Duration(&o.election, 10*time.Millisecond, param.Day),
			Doc: "election timeout of a replicated queue: how long followers wait for an unresponsive leader. The election then takes another 200ms. " +
				"Followers notice immediately if the leader's process is killed. The heartbeat interval is a tenth of this timeout; default: 1s, or no timeout if `poll` is set"},
		{Name: "poll", Label: "leader poll interval", Idle: o.alone, Value: param.OrOff(param.Duration(&o.poll, 10*time.Millisecond, param.Day)),
			Doc: "how often each follower checks whether the leader is unresponsive, like RabbitMQ's failure detector. " +
				"If so, the follower waits one more such interval, plus up to 1s, and then starts an election. " +
				"It waits only 100 to 600ms if the leader's process is killed, or if `election` expires before the check; default: only `election` applies"},
		o.ConnectionsParam(),
		o.reconnect.Param(),
	}
}

// prefetchMax keeps a mistyped number from eating the memory.
const prefetchMax = 1_000_000

// call is how the workers are asked.
type call struct {
	policies.Policies
	verb string // empty: the usual one
}

func (c *call) Params() []param.Param {
	return append([]param.Param{
		{Name: "do", Label: "operation", Value: param.Text(&c.verb), Doc: "the operation or endpoint that the queue calls for each message; default: write; if the system has no `write`, its first operation"},
	}, c.Policies.Params()...)
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	o.scenario = s
	switch {
	case o.Machines() > int64(raft.MaxID):
		return "machines", fmt.Errorf("a queue has at most %d machines, not %d: each keeps all messages, so 3 or 5 are usual", raft.MaxID, o.Machines())
	case len(o.calls) > 1:
		return "calls", fmt.Errorf("a queue delivers to one system, not %d: use a queue for each", len(o.calls))
	case len(o.calls) == 0:
		return "", nil
	}
	c, path := &o.calls[0], "calls."+o.calls[0].Name+"."
	c.Options.NoteBackground()
	if param, err := c.Options.Check(s, c.Name, 1); err != nil {
		return path + param, err
	}
	switch err := shared.CheckJob(s, c.Name, c.Options.verb); {
	case err != nil:
		return path + "do", err
	case c.Options.Settings().Fallback:
		return path + "fallback", fmt.Errorf("a fallback would acknowledge messages that nobody has handled")
	}
	return "", nil
}

// Fanout returns to how many requests one message leads if all goes well.
// A group replicates its publication, its delivery and its acknowledgement.
func (o *options) Fanout() int64 { return 1 + int64(len(o.calls)) + 3*max(o.Machines()-1, 0) }

// Orders names what the workers are asked for.
func (o *options) Orders(each func(system, verb string)) {
	for _, c := range o.calls {
		each(c.Name, c.Options.verb)
	}
}

// Hops returns the call of the workers.
func (o *options) Hops(s *experiments.Scenario, _ string) (all []experiments.Hop) {
	for _, c := range o.calls {
		all = append(all, experiments.Hop{Key: "calls." + c.Name, System: c.Name, Fallback: c.Options.Settings().Backup, Endpoint: shared.JobEndpoint(s, c.Name, c.Options.verb)})
	}
	return all
}

// Build adds the machines.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	settings := o.Options
	settings.Drop, settings.Unsynced = !o.deadLetters, !o.sync
	settings.Retention = o.retention()
	settings.Ledger = protocol.NewLedger(w.Engine)
	if len(o.calls) > 0 {
		c := &o.calls[0]
		settings.Prefetch, settings.Consumers = o.totalPrefetch(w.Scenario), o.consumers(w, name)
		settings.Verb, settings.Endpoint = shared.Job(w.Scenario, c.Name, c.Options.verb)
		settings.Dial = func(env *nodes.Env) *ask.Caller { return w.Caller(env, name, c.Name, c.Options.Settings()) }
	}
	boot := func() nodes.Protocol { return protocol.New(settings) }
	if o.replicated() {
		group := protocol.Group{Election: o.election, Poll: o.poll, Poison: w.Engine.Key("poison", sim.HashString(name))}
		boot = func() nodes.Protocol { return protocol.NewReplica(settings, group) }
	}
	machines := w.AddMachines(name, o.Replicas, nodes.Spec{Boot: boot, Disk: &disk.Options{Model: disk.Syncing(o.disk)}})
	w.Cluster.SetMembers(machines)
	fetched := w.Follower() != nil && slices.Contains(w.Scenario.AskedFor(name), protocol.Receive)
	return built{experiments.Servers{World: w, All: machines, Codec: ask.Plain{}}, account{Ledger: settings.Ledger, pushes: len(o.calls) > 0, ordered: o.Ordered, visibility: o.Visibility}, o, fetched}
}

// built is a queue that has been built.
type built struct {
	experiments.Servers
	account account
	options *options
	fetched bool // somebody asks for its messages; known only if the run follows its work
}

// Waiting returns how many messages have not left the queue yet.
func (b built) Waiting() (messages int64) {
	for i := range b.account.Entries {
		if b.account.Entries[i].Left == sim.Never {
			messages++
		}
	}
	return messages
}

// account is what is left of a queue when the run is over.
type account struct {
	*protocol.Ledger
	pushes, ordered bool
	visibility      time.Duration
	up              bool
	held            map[ask.Value]bool      // messages that are there, be it among the dead letters
	disks           shared.Replicas[ask.ID] // in the place of held, unless it is up
}

// Account returns what the measures of queues need.
func (b built) Account() any {
	a := b.account
	a.held = make(map[ask.Value]bool)
	q := b.serving()
	if a.up = q != nil && (len(b.All) > 1 || b.World.Cluster.Node(b.All[0]).Recovered() != nil); !a.up {
		a.disks = b.survey()
	}
	for i := range a.Entries {
		message := a.Entries[i].Message
		a.held[message] = a.up && q.Holds(message)
	}
	return a
}

// totalPrefetch returns that of all machines of the called system.
func (o *options) totalPrefetch(s *experiments.Scenario) int64 {
	if !o.perMachine {
		return o.Prefetch
	}
	return o.Prefetch * max(1, s.System(o.calls[0].Name).Options.Places().Machines())
}
