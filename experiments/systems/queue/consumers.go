package queue

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/queue"
)

// dispatch says who chooses the machine that gets a message.
type dispatch uint8

const (
	whenNeeded dispatch = iota
	direct
	balanced
)

func (o *options) dispatchParam() param.Param {
	return param.Param{
		Name: "dispatch", Label: "dispatch mode", Idle: o.noConsumers, Value: param.Choice(&o.dispatch, "auto direct balanced", whenNeeded, direct, balanced),
		Doc: "how messages reach the machines of the called service; direct: each machine is a competing consumer with its own prefetch limit. " +
			"Messages go to the consumers in turn, bypassing any load balancer, and skipping consumers that are full or down; " +
			"balanced: messages go through the service's load balancer, as with a push subscription, so a failed machine can use up the whole prefetch limit; " +
			"auto: behaves like `direct`, but messages travel through the balancer until the first moment at which the two modes would differ. " +
			"With `count-refusals`, or a single machine without a balancer or `prefetch-per-machine`, it behaves like `balanced`; default: auto",
	}
}

func (o *options) heartbeatsParam() param.Param {
	return param.Param{
		Name: "heartbeats", Label: "consumer heartbeats", Idle: o.noHeartbeats, Value: param.Bool(&o.heartbeats),
		Doc: "true: the queue detects failed consumers by heartbeats, as RabbitMQ does. " +
			"A paused, crashed or partitioned consumer still gets messages up to its prefetch limit, and holds them for two to three times `worker-timeout`; " +
			"false: consumers poll, so an unresponsive consumer gets no more messages; default: false",
	}
}

// hasConsumers tells whether the queue may choose among the machines of its workers.
func (o *options) hasConsumers(s *experiments.Scenario) bool {
	if !o.callsService(s) || o.CountRefusals || o.dispatch == balanced {
		return false
	}
	return o.dispatch == direct || o.perMachine || o.workersAreBalanced(s)
}

func (o *options) workersAreBalanced(s *experiments.Scenario) bool {
	workers := s.System(o.calls[0].Name).Options
	fronted, ok := workers.(experiments.Balanced)
	return workers.Places().Machines() > 1 || ok && fronted.Balanced()
}

// callsService tells whether any machine of the called system can handle any message.
func (o *options) callsService(s *experiments.Scenario) bool {
	if s == nil || len(o.calls) == 0 {
		return false
	}
	_, serves := s.System(o.calls[0].Name).Options.(experiments.Serving)
	return serves
}

// consumers returns nil if the called system chooses the machines.
func (o *options) consumers(w *experiments.World, name string) *protocol.Consumers {
	if !o.hasConsumers(w.Scenario) {
		return nil
	}
	c := &o.calls[0]
	all := &protocol.Consumers{
		Contact: w.Cluster.Contact, Changes: w.Cluster.Changes, Heartbeats: o.heartbeats,
		Machines: func() []nodes.ID { return allMachines(w.System(c.Name)) },
		Dial: func(env *nodes.Env, machine nodes.ID) *ask.Caller {
			return w.MachineCaller(env, name, c.Name, machine, c.Options.Settings())
		},
	}
	if o.perMachine {
		all.Prefetch = o.Prefetch
	}
	if o.dispatch == whenNeeded && o.workersAreBalanced(w.Scenario) {
		p := c.Options.Settings()
		all.Balancer = &balancer{world: w, system: c.Name, callSteers: p.Retry != nil || p.Hedge != nil || p.Breaker != nil || p.Pool != nil}
	}
	return all
}

// watchable are workers that show what their balancers do.
type watchable interface {
	WatchJobs(func(machine nodes.ID, job ask.ID, answer *ask.Answer))
	BalancesInTurn() bool
	BalancesNeutrally(caller nodes.ID) bool
	Changes() uint64 // grows whenever that may change
}

// balancer implements protocol.Balancer for all incarnations and leaders of a queue.
type balancer struct {
	world   *experiments.World
	system  string
	workers watchable // nil until the queue starts, because they may be built after it
	watch   func(nodes.ID, ask.ID, *ask.Answer)

	neutralAt  uint64 // the workers' Changes when it was last found neutral
	callSteers bool   // a policy of the call affects which machine gets a job
	biased     bool   // a job has failed, and jobs do not go in turn, so a failing machine may get too many or too few
}

func (b *balancer) Watch(watch func(nodes.ID, ask.ID, *ask.Answer)) {
	b.watch, b.neutralAt = watch, 0
	if workers, ok := b.world.System(b.system).(watchable); ok && b.workers == nil {
		b.workers = workers
		workers.WatchJobs(b.see)
	}
}

func (b *balancer) see(machine nodes.ID, job ask.ID, answer *ask.Answer) {
	if answer != nil && answer.Outcome != ask.OK && (b.callSteers || !b.workers.BalancesInTurn()) {
		b.biased = true
	}
	b.watch(machine, job, answer)
}

// IsNeutral looks at the machines only after a change.
func (b *balancer) IsNeutral(queue nodes.ID) bool {
	if b.workers == nil || b.biased {
		return false
	}
	changes := b.workers.Changes()
	if changes != b.neutralAt && !b.workers.BalancesNeutrally(queue) {
		return false
	}
	b.neutralAt = changes
	return true
}

// allMachines returns the members of a system, and those that may join it.
func allMachines(system experiments.Instance) []nodes.ID {
	if e, ok := system.(experiments.Elastic); ok {
		return slices.Concat(system.Members(), e.Spares())
	}
	return system.Members()
}

// bypassedBalancer warns of rules of a balancer that consumers do not follow.
func (o *options) bypassedBalancer(s *experiments.Scenario) string {
	if !o.hasConsumers(s) {
		return ""
	}
	name := o.calls[0].Name
	if o.dispatch == whenNeeded && o.calls[0].Options.Settings().Pool != nil && o.workersAreBalanced(s) {
		return fmt.Sprintf("the connection pool pins messages to some machines of %q until the first fault, unlike real consumers. Set dispatch: direct, or dispatch: balanced for a push subscription.", name)
	}
	for _, key := range []string{"proxy", "eject", "forward", "prefer", "route", "balance"} {
		n := s.Resolved.Get("systems").Get(name).Get(key)
		if n != nil && n.Text != "off" && (key != "balance" || n.Text == "ip-hash") {
			return fmt.Sprintf("the machines of %q consume directly from the queue, so messages can bypass its `%s` setting. To send all messages through its balancer, set dispatch: balanced.", name, key)
		}
	}
	return ""
}
