package log

import (
	"embed"

	"nines/experiments"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/log"
	"nines/nodes/messaging/queue"
)

//go:embed lessons products references remedies.yaml
var files embed.FS

// Kind is a replicated log with one topic.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "log",
		Doc: "A replicated, partitioned log with one topic, modelled on Kafka. A record's key determines its partition. " +
			"The partition's leader appends the record, and the followers fetch it. Each consumer group handles every record, and can call another system for it.\n\n" +
			"The controllers form a Raft group, and choose the partition leaders. Committed offsets are stored in one extra partition. " +
			"Kafka's transactions are not modelled.\n\n" +
			"For a log named `events`, a fault can target `events.broker2`, `events.partition1`, `events.partition1.leader`, `events.offsets.leader` or `events.controller.leader`. " +
			"`events.leader` selects every broker that leads a partition. " +
			"For a consumer group named `billing`, `events.billing` selects all its consumers, and `events.billing2` the second one.",
		Differences: differences(),
		Verbs:       []*ask.Verb{queue.Publish},
		Keeps:       350,
		Usual:       []string{"lost(%s)", "duplicates(%s)"},
		Events:      protocol.Events,
		Measures:    append(append(harms(), ofGroups()...), drains()),
		Exceptions: []experiments.Exception{
			{Law: experiments.Symmetry, Case: "size 9, crash of a site over regions", Reason: patient},
			{Law: experiments.Symmetry, Case: "size 9, partition of a site over regions", Reason: patient},
		},
		Files: files,
		New:   func() experiments.Options { return new(options) },
	}
}

const patient = "As in Kafka, a producer waits 30 s for an unresponsive leader, and may then query other failed brokers to find the new leader. " +
	"With one topic partition, losing the leader's site therefore still fails requests after 30 s. " +
	"Once producers have found the new leader, it no longer matters which site was lost."

func differences() []experiments.Difference {
	all := []experiments.Difference{
		{
			Product: "Kafka", ID: "clean-shutdown", Direction: "pessimistic",
			When: "hit(kill:broker) = 1 and events(fenced) > 1",
			Text: "A broker that is shut down cleanly hands off its partitions first, and leadership returns to the preferred replica within 5 minutes. " +
				"In the model every stop is unclean, and a leader stays until it is fenced.",
		},
		{
			Product: "Kafka", ID: "segment-retention", Direction: "pessimistic",
			When: "events(offset-expired) > 0 or skipped-expiry",
			Text: "Kafka deletes whole segments, and checks every 5 minutes. In the model a record expires for consumers exactly at `retention`. It stays on disk, so a new follower still copies it.",
		},
		{
			Product: "Kafka", ID: "dirty-pages", Direction: "optimistic",
			When: "hit(slow-disk|stuck-disk:broker) > 0 and key(sync) != true",
			Text: "Kafka's batches and buffers are bounded in bytes, and Linux slows a writer that has too many dirty pages. " +
				"In the model a request has up to 10,000 records, and a slow disk delays nothing unless `sync` is true.",
		},
	}
	for _, text := range []string{
		"Kafka has transactions, which provide exactly-once processing and read_committed. nines does not model them, nor compaction, quotas or partition reassignment. " +
			"Each system has one topic.",
		"Kafka's default replication factor is 1, and a new consumer group starts at the latest offset. " +
			"In the model, a partition has up to 3 replicas by default, and a group starts at the first record of the run. " +
			"`kind: kafka` accepts Kafka's own settings, and defaults to `offset-reset: latest`, which acts only when a group's offset has expired or is lost.",
		"In Kafka, one connection carries all partitions between two machines, and a broker serves that connection's requests one at a time. " +
			"In the model, each partition has its own connections, and several requests can wait for their commits concurrently.",
		"Kafka runs over TCP. " +
			"nines also retransmits lost messages, except for the response to a producer: losing it breaks the connection, unless the link has `session: true` (reliable delivery). " +
			"In the model, followers and consumers give up on an unresponsive broker after 1.5 s instead of 30 s.",
		"Kafka has static membership, cooperative rebalancing, and 50 partitions for offsets. In the model, every rebalance stops the whole consumer group. " +
			"A restarted consumer joins as a new member, and must wait for its old session to expire.",
	} {
		all = append(all, experiments.Difference{Product: "Kafka", Text: text})
	}
	return all
}
