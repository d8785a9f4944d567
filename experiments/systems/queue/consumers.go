package queue

import (
	"fmt"
	"slices"
	"sync"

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
		Name: "dispatch", Idle: o.noConsumers, Value: param.Choice(&o.dispatch, "auto direct balanced", whenNeeded, direct, balanced),
		Doc: "how messages reach the machines of a service; direct: each machine is a consumer with its own prefetch. Competing consumers get messages in turn, past any balancer, and a full or dead one is skipped; " +
			"balanced: through the service's balancer, as with a push subscription, so a dead machine can use up the whole prefetch; " +
			"auto: balanced, and direct from when one of several machines is silent, slow or failing, all are down, the balancer fails, or the prefetch is used up; default: auto",
	}
}

func (o *options) heartbeatsParam() param.Param {
	return param.Param{
		Name: "heartbeats", Idle: o.noHeartbeats, Value: param.Bool(&o.heartbeats),
		Doc: "true: a frozen, crashed or cut-off consumer gets messages up to its prefetch, and keeps them for two to three times worker-timeout, as in RabbitMQ; false: consumers poll, so a silent one takes no more; default: false",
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
		Contact: w.Cluster.Contact, Heartbeats: o.heartbeats,
		Machines: func() []nodes.ID { return allMachines(w.System(c.Name)) },
		Dial: func(env *nodes.Env, machine nodes.ID) *ask.Caller {
			return w.MachineCaller(env, name, c.Name, machine, c.Options.Settings())
		},
	}
	if o.perMachine {
		all.Prefetch = o.Prefetch
	}
	if o.dispatch == whenNeeded && o.workersAreBalanced(w.Scenario) {
		all.Needed = directIsNeeded(w, c.Name)
	}
	return all
}

// shielding are workers whose balancer may avoid a failing machine, which as a consumer would go on polling.
type shielding interface{ ShieldsErrors() bool }

// directIsNeeded returns whether a balancer would no longer deal messages as a queue does: it goes on
// using a silent or slow machine, takes messages when no machine is left, and can fail although real consumers have none.
func directIsNeeded(w *experiments.World, workers string) func(queue nodes.ID) bool {
	machines := sync.OnceValue(func() []nodes.ID { return allMachines(w.System(workers)) }) // they may not be built yet
	entrances := sync.OnceValue(func() []ask.Machine { return w.Port(workers).Machines })
	return func(queue nodes.ID) bool {
		if s, ok := w.System(workers).(shielding); ok && s.ShieldsErrors() {
			return true
		}
		lags := func(id nodes.ID) bool {
			return w.Cluster.Contact(queue, id).Silent || w.Cluster.Node(id).Slowness() > 1
		}
		isHeard := func(id nodes.ID) bool { return w.Cluster.Contact(queue, id).Heard() }
		isLostBalancer := func(m ask.Machine) bool {
			return !isHeard(m.ID) && !slices.Contains(machines(), m.ID)
		}
		return slices.ContainsFunc(machines(), lags) || !slices.ContainsFunc(machines(), isHeard) || slices.ContainsFunc(entrances(), isLostBalancer)
	}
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
	for _, key := range []string{"proxy", "eject", "forward", "prefer", "route", "balance"} {
		n := s.Resolved.Get("systems").Get(name).Get(key)
		if n != nil && n.Text != "off" && (key != "balance" || n.Text == "ip-hash") {
			return fmt.Sprintf("the machines of %s are consumers, so messages can bypass its key %s. To send all through its balancer, say dispatch: balanced.", name, key)
		}
	}
	return ""
}
