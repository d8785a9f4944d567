package quorum

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	protocol "nines/nodes/replication/quorum"
	"nines/sim"
)

const speculationForms = "off, a percentile from p1 to p99, or a time such as 10ms"

// speculation reads the parameter speculative-retry.
func speculation(text string) (protocol.Speculation, error) {
	if text == "" || text == "off" {
		return protocol.Speculation{Off: text == "off"}, nil
	}
	if digits, found := strings.CutPrefix(text, "p"); found {
		if n, err := strconv.ParseInt(digits, 10, 64); err == nil && n >= 1 && n <= 99 {
			return protocol.Speculation{Percentile: n}, nil
		}
	} else if d, err := sim.ParseDuration(text); err == nil && d >= 0 {
		return protocol.Speculation{Fixed: true, After: d}, nil
	}
	return protocol.Speculation{}, fmt.Errorf("expected %s, found %q", speculationForms, text)
}

// The reasons for which keys have no effect.

func (o *options) alone() string {
	if o.Machines() == 1 && o.Coordinators == nil {
		return "there is only one machine"
	}
	return ""
}

func (o *options) withoutChoice() string {
	if o.Machines() == 1 {
		return "there is only one replica"
	}
	return ""
}

func (o *options) withoutHints() string {
	if o.Hints == protocol.HintsOff {
		return "hints is off"
	}
	return o.alone()
}

func (o *options) withoutSpeculation() string {
	switch {
	case o.Repair != protocol.RepairBlocking:
		return "repair is not blocking, so each read asks all copies at once"
	case o.Fanout() == 1 && o.Hints != protocol.HintsSloppy:
		return "a key has only one copy"
	}
	return ""
}

// Advice warns of time-outs that are too short for the distances.
func (o *options) Advice(s *experiments.Scenario) string {
	trip := s.LongestTrip(o.Asked(), o.Replicas)
	if trip < o.Timeout {
		return o.impatient(s, trip)
	}
	return fmt.Sprintf("a round trip to the farthest replica takes %v on average, but replica-timeout is %v. Coordinators will believe that it is down. Set replica-timeout to a few round trips.", trip, o.Timeout)
}

// impatient warns of a load that leaves its coordinator before a read from the farthest replica
// is back. Its users then wander to other machines, dead ones too, and lose writes there.
func (o *options) impatient(s *experiments.Scenario, trip time.Duration) string {
	if l := levels[o.read]; l == protocol.LocalOne || l == protocol.LocalQuorum || l == protocol.One {
		return ""
	}
	for _, l := range s.Loads {
		callee, patience := s.System(l.Calls), cmp.Or(l.Deadline, time.Second)/3
		if callee == nil || callee.Options.Places() != &o.Placement || l.Patience > 0 || l.Pinned || l.Script != nil || trip < patience {
			continue
		}
		return fmt.Sprintf("a round trip to the farthest replica takes %v on average, but the load %s leaves a machine after %v, a third of its deadline. "+
			"Requests can fail when a read needs that replica. Set the load's patience above the round trip.", trip, l.Name, patience.Round(time.Millisecond))
	}
	return ""
}

func differences() []experiments.Difference {
	const cassandra, dynamo = "Cassandra", "Dynamo"
	return []experiments.Difference{
		{Product: cassandra, Text: "Its read repair is blocking since version 4. The default here is async, which asks and repairs all copies, also at read: one. Set repair: blocking."},
		{Product: cassandra, Text: "With read_repair NONE it asks only as many copies as the level needs. With repair: off a read asks all of them and takes the first answers."},
		{Product: cassandra, Text: "It reads one value and digests of the others, and reads again if they differ. Here each copy sends its value, so a read that repairs takes one round trip less."},
		{Product: cassandra, Text: "A read asks at most one more replica, and none at EACH_QUORUM. Here a speculative retry works at each level, and a read also replaces each replica that refuses or times out."},
		{Product: cassandra, Text: "Its dynamic snitch avoids a slow replica for up to 10 minutes. Here a coordinator with repair: blocking tries it again after 10s."},
		{Product: cassandra, Text: "It finds dead machines by gossip, within some seconds, and waits 5s for a read and 2s for a write. Here a coordinator gives a replica up after one replica-timeout, 400ms by default."},
		{
			Product: cassandra, ID: "periodic-sync", Direction: "optimistic",
			When: "hit(crash) > 0 and hit(crash) >= sum(copies) max sum(copies-at) and sum(copies) + sum(copies-at) > 0 or hit(crash) >= machines min 3 and sum(copies) + sum(copies-at) = 0",
			Text: "By default it syncs its commit log every 10s, so a power cut can lose acknowledged writes. Here a replica syncs before it answers, as with commitlog_sync: batch.",
		},
		{Product: cassandra, Text: "Its drivers send a request to an owner of the key. Here a user keeps to one coordinator, so reads at one tend to see the same copy each time."},
		{Product: cassandra, Text: "It purges tombstones during compaction, some time after gc_grace_seconds. Here they go within one probe after tombstone-grace."},
		{Product: cassandra, Text: "It has lightweight transactions, counters and range reads, and machines can join and leave. None of these is modelled."},
		{
			Product: cassandra, ID: "bootstrap", Direction: "pessimistic",
			When: "shortest(amnesia) >= 0s",
			Text: "A replaced node streams its data before it serves. Here it serves at once, so more reads are stale.",
		},
		{Product: dynamo, Text: "It keeps concurrent writes apart with version vectors, and the application merges them. Here the latest time wins. The kind multi keeps concurrent versions."},
		{Product: dynamo, Text: "It uses sloppy quorums and anti-entropy. Both are off by default: set hints: sloppy and anti-entropy."},
	}
}
