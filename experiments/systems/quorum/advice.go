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
		return "repair is not blocking, so each read queries all replicas at once"
	case o.Fanout() == 1 && o.Hints != protocol.HintsSloppy:
		return "a key has only one replica"
	}
	return ""
}

// Advice warns of time-outs that are too short for the distances, and of a sloppy quorum without substitutes.
func (o *options) Advice(s *experiments.Scenario) string {
	trip := s.LongestTrip(o.Asked(), o.Replicas)
	if trip < o.Timeout {
		return cmp.Or(o.impatient(s, trip), o.withoutSubstitutes())
	}
	return fmt.Sprintf("a round trip to the farthest replica takes %v on average, but replica-timeout is %v. Coordinators will mark that "+
		"replica as down. Set replica-timeout to a few round trips.", trip, o.Timeout)
}

func (o *options) withoutSubstitutes() string {
	if o.Hints != protocol.HintsSloppy || o.Machines() == 1 || o.Machines() > o.Fanout() {
		return ""
	}
	return "every machine holds every key, so a sloppy quorum has no substitute replica, and acts like hints: coordinator. Add a machine, or lower copies."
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
		return fmt.Sprintf("a round trip to the farthest replica takes %v on average, but workload %q tries another machine after %v, a "+
			"third of its deadline. Requests can fail when a read needs that replica. Set the workload's key patience above the round trip.", trip, l.Name, patience.Round(time.Millisecond))
	}
	return ""
}

func differences() []experiments.Difference {
	const cassandra, dynamo = "Cassandra", "Dynamo"
	return []experiments.Difference{
		{Product: cassandra, Text: "Read repair has been blocking since Cassandra 4. The model's default is `repair: async`, which " +
			"queries and repairs all replicas, even with `read: one`. To match Cassandra, set `repair: blocking`."},
		{Product: cassandra, Text: "With read_repair NONE, Cassandra queries only as many replicas as the consistency level needs. With " +
			"`repair: off`, the model queries all replicas and uses the first responses."},
		{Product: cassandra, Text: "Cassandra reads the value from one replica and digests from the others, and reads again if they " +
			"differ. In the model each replica that is queried sends its value, so a read that triggers a repair takes one round trip less."},
		{Product: cassandra, Text: "A speculative retry queries at most one more replica, and none at EACH_QUORUM. In the model it works " +
			"at every consistency level, and a read also tries another replica for each one that refuses or times out."},
		{Product: cassandra, Text: "The dynamic snitch avoids a slow replica for up to 10 minutes. In the model, a coordinator with " +
			"`repair: blocking` tries that replica again after 10s."},
		{Product: cassandra, Text: "Cassandra detects failed machines by gossip within seconds, and has timeouts of 5s for reads and 2s " +
			"for writes. In the model, a coordinator marks a replica as down after one `replica-timeout` (400ms by default)."},
		{
			Product: cassandra, ID: "periodic-sync", Direction: "optimistic",
			When: "hit(crash) > 0 and hit(crash) >= sum(copies) max sum(copies-at) and sum(copies) + sum(copies-at) > 0 or hit(crash) >= machines min 3 and sum(copies) + sum(copies-at) = 0",
			Text: "By default the commit log is synced every 10s, so a power failure can lose acknowledged writes. The model syncs every " +
				"write first, like commitlog_sync: batch.",
		},
		{Product: cassandra, Text: "Token-aware drivers send each request to a replica of its key. In the model each user sticks to one " +
			"coordinator, so reads at level `one` tend to go to the same replica each time."},
		{Product: cassandra, Text: "Cassandra purges tombstones during compaction, some time after gc_grace_seconds. The model purges " +
			"them at most one housekeeping interval (`probe`) after `tombstone-grace`."},
		{Product: cassandra, Text: "Lightweight transactions, counters, range reads, and machines that join or leave the ring are not modelled."},
		{
			Product: cassandra, ID: "bootstrap", Direction: "pessimistic",
			When: "shortest(amnesia) >= 0s",
			Text: "A replacement node streams its data before it serves. In the model it serves at once, so more reads are stale.",
		},
		{Product: dynamo, Text: "Dynamo tracks concurrent writes with version vectors, and the application merges them. In the model the " +
			"latest timestamp wins. To keep concurrent versions, use the multi-primary kind `multi`."},
		{Product: dynamo, Text: "Dynamo uses sloppy quorums and anti-entropy. In the model both are off by default: set `hints: sloppy` and `anti-entropy`."},
	}
}
