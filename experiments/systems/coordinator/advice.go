package coordinator

import (
	"cmp"
	"fmt"
	"time"

	"nines/experiments"
	"nines/nodes/consensus/host"
)

// timing is that of timing: zookeeper.
func (o *options) timing() host.Connected {
	return host.Connected{Tick: o.server.Tick, SyncLimit: cmp.Or(o.syncLimit, 5)}
}

// Advice warns of time-outs that are too short for a client or for the distances.
func (o *options) Advice(s *experiments.Scenario) string {
	if o.asked > 0 && o.grant(o.asked) != o.asked {
		return fmt.Sprintf("a primary requests a session timeout of %v, but is granted %v. The limits are ZooKeeper's minSessionTimeout and maxSessionTimeout.", o.asked, o.grant(o.asked))
	}
	trip, t := s.LongestTrip(o.Replicas, o.Replicas), o.timing()
	const far = "a round trip between the farthest servers takes %v on average, but "
	if o.server.Connected {
		// An answer to a heartbeat can be half a tick and a round trip away. A candidate
		// waits for half a tick, or a second.
		if trip+t.Tick/2 < t.Tick*time.Duration(t.SyncLimit) && trip < max(time.Second, t.Tick/2) {
			return ""
		}
		return fmt.Sprintf(far+"tick is %v and sync-limit is %d. The servers may fail to keep a leader. Set tick to a few round trips.", trip, t.Tick, t.SyncLimit)
	}
	if advice := o.Options.Advice(s); advice != "" {
		return advice + " Or set timing: zookeeper."
	}
	if trip >= t.Tick {
		return fmt.Sprintf(far+"tick is %v. A follower refuses its clients if the leader does not respond within a tick. Set tick to a few round trips.", trip, t.Tick)
	}
	return ""
}

// Advice warns of jobs that are shorter than a worker can make them.
func (o *workerOptions) Advice(*experiments.Scenario) string {
	if o.worker.Job.Mean() >= float64(time.Millisecond) {
		return ""
	}
	return "a job takes at least 1ms, although the key job is set to less."
}

func differences() []experiments.Difference {
	all := []experiments.Difference{
		{
			Product: "ZooKeeper", ID: "silent-leader", Direction: "optimistic",
			When: "hit(crash|pause:leader) > 0 and machines > 1 and key(timing) != zookeeper and key(election) < 1s",
			Text: "ZooKeeper replaces an unresponsive leader after tickTime × syncLimit (10s in its sample configuration), and " +
				"disconnects all clients. The model defaults to Raft's 150 to 300ms. Set `timing: zookeeper`.",
		},
		{
			Product: "ZooKeeper", ID: "loading-time", Direction: "optimistic",
			When: "events(snapshot-installed) > 0",
			Text: "ZooKeeper uses Zab, in which a new leader first brings a majority up to date, within initLimit. The model uses Raft, " +
				"and loads data instantly. With a large data set, real elections take seconds longer.",
		},
	}
	for _, text := range []string{
		"Connections use TCP, which retransmits lost packets. In the model a lost request or response closes the client's connection, " +
			"and a follower gets lost entries after the next heartbeat.",
		"A client can have many requests in flight; in the model it has one. Workloads have no session and no open connection, so they " +
			"notice that a server has failed only when they send it a request.",
		"ZooKeeper has observers and a read-only mode. In the model all servers vote, and a server without a leader serves no requests.",
		"ZooKeeper's sync contacts only the leader, which does not check that it is still the leader. In the model, `reads: sync` and " +
			"reconnections go through the log, which is slower but linearizable.",
		"A client can close its session, which releases its locks at once. In the model a session ends only by expiring.",
		"ZooKeeper clamps a session timeout to between 2 and 20 ticks. With `kind: coordinator` a value outside that range is an error; " +
			"`kind: zookeeper` clamps it.",
		"Conditional writes, transactions and access control lists are not modelled. The faults `join` and `leave` change the membership as in Raft.",
	} {
		all = append(all, experiments.Difference{Product: "ZooKeeper", Text: text})
	}
	return all
}
