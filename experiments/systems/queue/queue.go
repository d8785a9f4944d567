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
		Doc: "A message queue. A message is confirmed when it is on the disk. Several machines are a Raft group: its leader serves, and confirms a message when a majority has it on disk. " +
			"A new leader delivers again what was under way. If the parameter \"calls\" names a system, the queue delivers the messages to it, in order of arrival. " +
			"Otherwise clients fetch them with the operation \"receive\". A message that is not acknowledged in time is delivered again. " +
			"The visibility time-out does not end a worker's job, nor the calls that the worker makes for it.",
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
		{Product: "RabbitMQ", Text: "The defaults differ: it drops a message at the delivery limit, requeues at once, and takes longer to miss a leader. kind: rabbitmq has its defaults and settings."},
		{Product: "RabbitMQ", Text: "Any of its nodes takes a publication, and holds it while there is no leader. Here clients look for the leader, and without poll a leader that has no majority steps down."},
		{Product: "RabbitMQ", Text: "A quorum queue delivers returned messages in the order of their return, and some versions put them at the end of the queue. Here they keep their first place. But a message that a dead worker refuses is hidden for a second, and younger ones pass it."},
		{Product: "Amazon SQS", Text: "The defaults differ: it is replicated, has no delivery limit, and deletes messages after four days. kind: sqs has its defaults and settings."},
		{Product: "Amazon SQS", Text: "A standard queue may or may not delete a message for an old receipt handle. The values unless-taken and deletes of late-acknowledgement are the two extremes."},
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
			Doc: "the machines that keep the messages. Several are a Raft group, which serves while a majority is up; the first leads at the start"},
		{Name: "managed", Value: param.Bool(&o.managed),
			Doc: "true: a provider runs the queue over several zones. Faults of sites and of random machines spare it, and spof takes it out only as a whole. A fault that names it is an outage of the service; default: false"},
		{Name: "calls", Value: param.Systems(&o.calls),
			Doc: "the system that handles the messages, and the policies around each call. If the system answers ok, the message is acknowledged. Default: no system; clients fetch the messages themselves"},
		{Name: "prefetch", Idle: o.pulled, Value: param.Int(&o.Prefetch, 1, prefetchMax), Default: "10",
			Doc: "how many messages the called system may have at the same time, on all its machines together unless prefetch-per-machine is true; a job keeps its place until it ends, even after the visibility time-out. The throughput is at most prefetch / (round trip + service time)"},
		{Name: "prefetch-per-machine", Idle: o.pulled, Value: param.Bool(&o.perMachine),
			Doc: "true: prefetch is that of each consumer, or is multiplied by the machines behind a balancer; false: consumers have equal shares of it; default: false"},
		o.dispatchParam(),
		{Name: "visibility", Idle: o.pulledOnce, Value: param.Duration(&o.Visibility, time.Millisecond, param.Day), Default: "30s",
			Doc: "visibility time-out: how long a delivered message is hidden; if it is not acknowledged by then, it is delivered again"},
		{Name: "deliveries", Idle: o.once, Value: param.Or(param.Int(&o.Deliveries, 1, protocol.DeliveriesMax), "unlimited", &o.Unlimited), Default: "20", Doc: "delivery limit: the queue gives up on a message after this many deliveries without an acknowledgement. A worker that takes messages and fails them gets each one that often"},
		{Name: "late-acknowledgement", Idle: o.once, Value: param.Choice(&o.Late, "unless-taken refused deletes", protocol.DeletesUnlessTaken, protocol.NeverDeletes, protocol.AlwaysDeletes), Default: "unless-taken",
			Doc: "what an acknowledgement does after the visibility time-out; unless-taken: it deletes the message unless another delivery has taken it; refused: it never does, as in FIFO queues of SQS; deletes: it always does"},
		{Name: "requeue", Idle: o.noRequeue, Value: param.Maybe(&o.Requeue, func(d *time.Duration) param.Value { return param.Duration(d, 0, param.Day) }),
			Doc: "how soon a message comes back, ahead of all younger ones, when the called system has failed at it or the connection broke; 0s is a basic.reject of RabbitMQ; default: at the visibility time-out"},
		{Name: "count-refusals", Idle: o.pulled, Value: param.Bool(&o.CountRefusals), Default: "false",
			Doc: "true: a delivery that the called system refuses counts towards the delivery limit like a failed one, as when Lambda throttles a function behind SQS; false: it does not count, and the message is tried again after a second"},
		{Name: "worker-timeout", Idle: o.noWorkerTimeout, Value: param.OrOff(param.Duration(&o.WorkerTimeout, time.Second, param.Day)),
			Doc: "after how long a worker that has crashed, is paused or cut off counts as gone, at most visibility. Its deliveries then fail. Those of a consumer count towards the delivery limit, and others do not; default: after visibility, and they count"},
		o.heartbeatsParam(),
		{Name: "ordered", Idle: o.once, Value: param.Bool(&o.Ordered),
			Doc: "true: a message waits until all older ones with its key have left the queue, as in a message group of SQS. Give the load several keys; default: false"},
		{Name: "retention", Idle: o.unread, Value: param.OrOff(param.Duration(&o.Options.Retention, time.Millisecond, 3650*param.Day)),
			Doc: "a message that is older is deleted and lost, as soon as it is not hidden. Dead letters stay; default: no limit"},
		{Name: "poison", Idle: o.pulledOnce, Value: param.Share(&o.Poison), Default: "0%",
			Doc: "share of the messages that fail at every delivery. Each delivery costs the worker's whole work, and is then not acknowledged. The policies in calls do not see this failure"},
		{Name: "dead-letters", Idle: o.neverGivesUp, Value: param.Bool(&o.deadLetters), Default: "true", Doc: "keep the messages that the queue has given up on, so that people can look at them; false: delete them"},
		{Name: "guarantee", Value: param.Choice(&o.AtMostOnce, "at-least-once at-most-once", false, true), Default: "at-least-once",
			Doc: "at-least-once: delete a message when it is acknowledged; it can then be handled twice. at-most-once: delete a message before it is delivered; it can then be lost"},
		{Name: "sync", Value: param.Bool(&o.sync), Default: "true", Doc: "confirm a message when the disk has synced it; in a group, when those of a majority have; false: confirm it at once, and a crash can lose it"},
		{Name: "disk", Value: param.Times(&o.disk), Default: "100us", Doc: "how long one sync of the disk takes; the queue syncs before it confirms a message, and again before it delivers it; a write takes 20us more, unless this is 0s"},
		{Name: "election", Idle: o.noElection, Value: param.Duration(&o.election, 10*time.Millisecond, param.Day),
			Doc: "how long the followers of a group wait for a silent leader before they elect another, which takes 200ms more. They notice at once if its process is killed. Heartbeats are a tenth of it apart; default: 1s, or with poll no limit"},
		{Name: "poll", Idle: o.alone, Value: param.OrOff(param.Duration(&o.poll, 10*time.Millisecond, param.Day)),
			Doc: "how often each follower looks whether the leader is silent, as in RabbitMQ. It then waits as long again, and up to 1s more, before it campaigns. If the leader is killed, or election passes before that look, it waits 100 to 600ms; default: only election counts"},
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
		{Name: "do", Value: param.Text(&c.verb), Doc: "the operation or endpoint that the queue asks for with each message; default: write; if the system has no write, the first of its operations"},
	}, c.Policies.Params()...)
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	o.scenario = s
	switch {
	case o.Machines() > int64(raft.MaxID):
		return "machines", fmt.Errorf("a queue has at most %d machines, not %d: each keeps all messages, so 3 or 5 are usual", raft.MaxID, o.Machines())
	case len(o.calls) > 1:
		return "calls", fmt.Errorf("a message is handled by one system, and here are %d: use a queue for each", len(o.calls))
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

// RunByProvider tells whether the queue is managed.
func (o *options) RunByProvider() bool { return o.managed }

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
