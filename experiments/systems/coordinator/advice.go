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
		return fmt.Sprintf("a primary asks for a session of %v, but gets one of %v. The limits are ZooKeeper's minSessionTimeout and maxSessionTimeout.", o.asked, o.grant(o.asked))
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
		return fmt.Sprintf(far+"tick is %v. A follower refuses its clients if the leader does not answer within a tick. Set tick to a few round trips.", trip, t.Tick)
	}
	return ""
}

// Advice warns of jobs that are shorter than a worker can make them.
func (o *workerOptions) Advice(*experiments.Scenario) string {
	if o.worker.Job.Mean() >= float64(time.Millisecond) {
		return ""
	}
	return "a job takes at least 1ms, although job is shorter."
}

func differences() []experiments.Difference {
	all := []experiments.Difference{
		{
			Product: "ZooKeeper", ID: "silent-leader", Direction: "optimistic",
			When: "hit(crash|pause:leader) > 0 and machines > 1 and key(timing) != zookeeper and key(election) < 1s",
			Text: "It replaces a silent leader after tickTime times syncLimit, 10s in its sample configuration, and then disconnects all clients. The default here is Raft's time-out of 150 to 300ms. Set timing: zookeeper.",
		},
		{
			Product: "ZooKeeper", ID: "loading-time", Direction: "optimistic",
			When: "events(snapshot-installed) > 0",
			Text: "It orders writes with Zab, and a new leader first brings a majority up to date, within initLimit. Here Raft orders them, and loading the data takes no time. With much data, real elections take seconds longer.",
		},
	}
	for _, text := range []string{
		"Its connections are TCP, which resends what is lost. Here a lost request or reply ends a client's connection, and a follower gets lost entries after the next heartbeat.",
		"A client can have many requests under way. Here it has one. Loads have no session and no open connection: they notice a server's failure only when they ask it.",
		"It has observers and a read-only mode. Here all servers vote, and a server without a leader answers nothing.",
		"Its sync asks only the leader, which does not check that it still leads. Here reads: sync and reconnections go through the log, which is slower and linearizable.",
		"A client can close its session, which releases its locks at once. Here a session ends only by expiry.",
		"It clamps a session time-out to between 2 and 20 ticks. Here another value is an error; kind: zookeeper clamps it.",
		"It has conditional writes, transactions, access rights and reconfiguration. None of these is modelled.",
	} {
		all = append(all, experiments.Difference{Product: "ZooKeeper", Text: text})
	}
	return all
}
