package sharded

import (
	"embed"
	"slices"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/consensus/host"
	protocol "nines/nodes/transactions/sharded"
)

//go:embed lessons references remedies.yaml
var files embed.FS

var noCoordinator = &nodes.Event{Name: "coordinator-down", Noun: "period without a coordinator",
	Doc: "a coordinator is down, paused or without a leader, so its in-doubt transactions keep their locks. A coordinator that is only isolated by a network partition does not count"}

// Kind is the store with transactions over shards.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "sharded",
		Doc: "A sharded database with distributed transactions. Keys are divided among shards, and a coordinator commits " +
			"each transaction across them with two-phase commit. Use it to study isolation levels, lock contention and blocking after " +
			"a coordinator failure.\n\n" +
			"Each shard and each coordinator is one machine or a Raft group. " +
			"A client sends its transaction to any coordinator, which runs the statements. Two-phase " +
			"commit uses presumed abort, and a single-shard transaction commits in one phase. " +
			"An aborted transaction counts as a failed request, and runs again only if the caller retries. A standalone read or write waits out a conflict, and aborts only if that wait times out.\n\n" +
			"Faults can target a shard (`db.shard2`), its leader (`db.shard2.leader`) or one replica (`db.shard2.1`), and likewise a coordinator (`db.coordinator1`).",
		Differences: differences(),
		Verbs:       protocol.Verbs,
		Keeps:       210,
		Usual:       []string{"atomic-commit(%s)", "abort-rate(%s)", "in-doubt(%s, p100)"},
		Events:      []*nodes.Event{protocol.Aborted, protocol.Deadlocked, noCoordinator, host.Compacted, host.Installed},
		Measures:    append(slices.Concat(rules(), ofTransactions(), ofCommits()), lost()),
		Files:       files,
		Exceptions: []experiments.Exception{{Law: experiments.Effect, Case: "connections.active", Reason: "This kind rejects " +
			"`connections.active` (a limit on concurrent queries), because the key `service` (the service time) models the capacity of the shards."}},
		New: func() experiments.Options { return new(options) },
	}
}

func differences() []experiments.Difference {
	return []experiments.Difference{
		{Product: "PostgreSQL", Text: "PostgreSQL's REPEATABLE READ corresponds to `isolation: snapshot`. Its " +
			"SERIALIZABLE level aborts a transaction only if there are two adjacent read-write conflicts. In the model one " +
			"conflict is enough to abort a transaction that writes, so aborts are more frequent."},
		{Product: "PostgreSQL", Text: "PostgreSQL has predicates, inserts and indexes, so phantom reads are " +
			"possible. In the model statements name their keys, and every key exists from the start."},
		{Product: "PostgreSQL", Text: "PostgreSQL checks for a deadlock after 1 s, and aborts the transaction that runs the " +
			"check. In the model `deadlock-timeout` is 100ms by default, and the youngest transaction is aborted, as in Citus."},
		{Product: "Citus", Text: "Citus has no cross-shard snapshot, and its reads do not wait for prepared transactions, so " +
			"a sum across shards can be wrong until recovery runs. In the model, at every isolation level, a read waits for a prepared " +
			"transaction that may have committed. Citus runs recovery every minute: set `recovery: 60s`."},
		{Product: "CockroachDB", Text: "CockroachDB stores the commit decision in a shard, so other nodes can finish a " +
			"transaction whose gateway node has failed. The closest setting is `coordinator-replicas: 3`. On a conflict, CockroachDB " +
			"moves the transaction to a later timestamp and retries automatically. In the model the transaction aborts."},
		{Product: "Spanner", Text: "Spanner waits out its clock uncertainty (commit wait), and its transactions take read locks. The model has no " +
			"commit wait, so `strict-serializable` holds only while the clocks agree. The other isolation levels do not depend on clocks."},
		{Product: "Spanner", Text: "Spanner splits and moves shards under load, and its clients send each statement " +
			"separately. In the model shards are fixed, and a coordinator receives the whole transaction in one request."},
	}
}
