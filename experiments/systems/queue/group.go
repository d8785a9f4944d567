package queue

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/queue"
)

func (o *options) replicated() bool { return o.Machines() > 1 }

// silence returns how long followers wait for their leader at least.
func (o *options) silence() time.Duration {
	if o.poll > 0 {
		return min(o.poll, cmp.Or(o.election, o.poll))
	}
	return cmp.Or(o.election, protocol.ElectionDefault)
}

// ballot is the least time that a candidate has for its election.
const ballot = time.Second

// Advice warns of a group whose round trips and disks are too slow for its time-outs, and of workers that are unlike real ones.
func (o *options) Advice(s *experiments.Scenario) string {
	return strings.TrimSpace(o.slowVotes(s) + " " + cmp.Or(o.idleWorkers(s), o.bypassedBalancer(s)))
}

func (o *options) slowVotes(s *experiments.Scenario) string {
	if !o.replicated() {
		return ""
	}
	// A candidate writes its vote before it asks, and each voter before it answers.
	vote := o.longestTrip(s) + 2*min(shared.Mean(o.disk), param.Day)
	if vote < min(o.silence(), max(ballot, o.silence()/10)) {
		return ""
	}
	key := "election"
	if o.silence() == o.poll {
		key = "poll"
	}
	return fmt.Sprintf("a vote needs a round trip and two disk syncs, which take %v on average, but %s is %v. The group may fail to keep a leader. Set %[2]s to about twenty times that.",
		vote.Round(time.Millisecond), key, o.silence())
}

// idleWorkers warns if the default prefetch keeps workers of a managed queue idle. Real ones poll
// as often as they like.
func (o *options) idleWorkers(s *experiments.Scenario) string {
	const usual = 10
	for _, c := range o.calls {
		mayWait := len(s.Faults) > 0 && !o.Unlimited && !o.CountRefusals
		if s.System(c.Name).Product != "" && shared.IsProduct(s, o) && mayWait {
			return fmt.Sprintf("the queue calls %q directly, so messages wait while it refuses them. Real workers would fail, and use up the delivery limit: put a service between the two.", c.Name)
		}
		for _, key := range []string{"threads", "cores"} {
			if n := s.Resolved.Get("systems").Get(c.Name).Get(key); n != nil && o.managed && o.perMachine && o.Prefetch == usual {
				if room, _ := strconv.Atoi(n.Text); room > usual {
					return fmt.Sprintf("each machine of %q has %d %s, but gets only %d messages at a time. Set prefetch to the number that a real worker takes.", c.Name, room, key, usual)
				}
			}
		}
	}
	return ""
}

// longestTrip returns the mean round trip between the farthest machines.
func (o *options) longestTrip(s *experiments.Scenario) time.Duration {
	return shared.LongestTrip(o.Replicas, func(from, to string) time.Duration { return min(s.Topology.MeanLatency(from, to), time.Hour) })
}

// Port returns the machines, of which only the leader serves.
func (b built) Port() ask.Port {
	port := b.Servers.Port()
	port.Led, port.GivesUp = b.options.replicated(), b.options.reconnect.GivesUp()
	return port
}

// replicas returns those of a group that are up.
func (b built) replicas() (up []*protocol.Replica) {
	for _, id := range b.All {
		if r, ok := b.World.Cluster.Node(id).Protocol().(*protocol.Replica); ok {
			up = append(up, r)
		}
	}
	return up
}

func (b built) majority(replicas []*protocol.Replica) bool { return 2*len(replicas) > len(b.All) }

// serving returns the queue of the only machine, or of the leader that a majority follows; nil if
// there is none. Another leader may be out of date.
func (b built) serving() *protocol.Queue {
	if q, ok := b.World.Cluster.Node(b.All[0]).Protocol().(*protocol.Queue); ok {
		return q
	}
	for _, leader := range b.replicas() {
		astray := func(r *protocol.Replica) bool {
			return r.Status().Leader != leader.ID || r.Status().Term != leader.Status().Term
		}
		if leader.Queue() != nil && b.majority(slices.DeleteFunc(b.replicas(), astray)) {
			return leader.Queue()
		}
	}
	return nil
}

// failover returns how long after a change the group may still change its leader. A leader that is
// cut off steps down, the others notice that, and then they vote.
func (b built) failover() time.Duration {
	o, rounds := b.options, time.Duration(2)
	if b.serving() == nil && b.majority(b.replicas()) {
		rounds = 30 // votes may be split
	}
	noticed := o.silence()
	if o.poll > 0 {
		noticed = 2*o.poll + 2*time.Second
	}
	return o.silence() + noticed + rounds*(2*max(ballot, o.silence()/10)+4*min(shared.Mean(o.disk), param.Day))
}
