package log

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/sim"
	"nines/sim/dist"
)

// What a log tells its users.
var (
	elected   = &nodes.Event{Name: "new-leader", Noun: "change of leader", Frequent: true, Unit: "changes of leader", Doc: "topic partitions got a new leader"}
	unclean   = &nodes.Event{Name: "unclean-election", Noun: "unclean election", Doc: "a topic partition got a leader that may lack committed records"}
	shrunk    = &nodes.Event{Name: "out-of-sync", Unit: "removed replicas", Frequent: true, Doc: "replicas were removed from an in-sync set"}
	fenced    = &nodes.Event{Name: "fenced", Noun: "fenced broker", Doc: "the controller fenced a broker whose session had expired"}
	truncated = &nodes.Event{Name: "truncated", Unit: "truncated records", Frequent: true, Doc: "followers deleted records that their leader does not have"}
	assigned  = &nodes.Event{Name: "rebalance", Doc: "topic partitions were assigned or reassigned to the consumers of a group"}
	evicted   = &nodes.Event{Name: "poll-timeout", Noun: "poll timeout", Doc: "a consumer left its group, because handling the records of one poll took longer than `poll-interval`"}
	forgotten = &nodes.Event{Name: "metadata-lost", Noun: "loss of metadata", Fatal: true, Doc: "the controllers lost metadata that they had already sent to the brokers"}
	reset     = &nodes.Event{Name: "offset-expired", Unit: "expired offsets", Frequent: true, Doc: "consumers jumped ahead, because their next records had expired"}

	// Events lists them.
	Events = []*nodes.Event{elected, unclean, shrunk, fenced, truncated, assigned, evicted, forgotten, reset}
)

// Options describe a cluster with one topic. All its machines and producers share them.
// No time but Linger and a group's InitialDelay may be 0.
type Options struct {
	Brokers, Controllers []nodes.ID // they may be filled in after the machines were added

	// Replicas has the places in Brokers of each partition's replicas, the preferred leader first.
	// If there are groups, the last partition is not of the topic, and keeps their offsets.
	Replicas [][]int64

	MinInSync int64         // with fewer replicas in sync nothing is committed
	LagTime   time.Duration // a follower that has not caught up for so long is out of sync
	Session   time.Duration // a broker that is silent for so long is fenced
	Heartbeat time.Duration // of brokers
	Unclean   bool          // any replica may lead if no better one is up
	Eligible  bool          // eligible leader replicas and the last known leader
	Retention time.Duration // consumers get no older record
	Sync      bool          // a replica counts a record only when its disk has it
	WriteBack time.Duration // the period of the page cache
	Quorum    host.Options  // the timing of the controllers

	Acks            Acks
	Idempotent      bool  // needs AcksAll
	Retries         int64 // of a record
	InFlight        int64 // requests of a producer for one partition
	Linger          time.Duration
	RequestTimeout  time.Duration
	DeliveryTimeout time.Duration

	Groups []Group
	Ledger *Ledger
}

// Acks says who must have a record before its publication is confirmed.
type Acks uint8

// The values of Kafka's setting acks.
const (
	AcksAll    Acks = iota // all replicas that are in sync
	AcksLeader             // the leader
	AcksNone               // nobody: it is confirmed when it is sent
)

// Group describes consumers that share the partitions, and together handle each record.
type Group struct {
	Commit         Commit
	CommitInterval time.Duration // of CommitAuto
	PollRecords    int64         // that one poll returns at most
	PollInterval   time.Duration // a consumer that needs longer for them leaves the group
	Session        time.Duration // a consumer that is silent for so long is removed
	Heartbeat      time.Duration
	InitialDelay   time.Duration // an empty group waits so long for further consumers

	Service dist.Distribution // the consumer's own work for a record; nil: none

	// Dial makes the caller of one incarnation of a consumer; nil: it calls nobody. Each record
	// becomes an operation with Verb, whose identity is so far Beside that of the record.
	Dial   func(*nodes.Env) *ask.Caller
	Verb   *ask.Verb
	Beside uint64
	// Endpoint is that of the called service which gets the records; nil: its first.
	Endpoint *ask.Endpoint

	Skip    bool          // a record whose call has failed is given up; otherwise it is polled again
	Backoff time.Duration // before it is

	Latest bool // a consumer whose offset is gone goes on at the end, not at the oldest record
}

// Commit says when a consumer commits its offsets.
type Commit uint8

// The rules for commits.
const (
	CommitAuto   Commit = iota // at the first poll after each interval, without waiting
	CommitAfter                // after the records of each poll, and it waits for the answer
	CommitBefore               // before them, and it waits
)

// Settings that are fixed.
const (
	fetchWait       = 500 * time.Millisecond // a fetch waits so long at the leader for a record
	batchMax        = 10_000                 // records in a message
	metadataAge     = 5 * time.Minute        // a client then asks again, even if all seems well
	keepAlivePeriod = 250 * time.Millisecond
	patience        = time.Second // for an answer that needs no waiting
)

// backoff returns the pause after so many failures in a row: from 100 ms, doubling, to a second.
func backoff(failures int64) time.Duration {
	return min(50*time.Millisecond<<min(failures, 5), time.Second)
}

// fetchTimeout doubles with each silence, so that a thin link is given time.
func (o *Options) fetchTimeout(silences int64) time.Duration {
	return fetchWait + min(patience<<min(silences, 16), max(o.RequestTimeout, patience))
}

// Partitions returns how many the topic has. It is also the number of the one with the offsets.
func (o *Options) Partitions() int64 { return int64(len(o.Replicas) - min(len(o.Groups), 1)) }

// partitionOf returns the partition of a key, from 0.
func (o *Options) partitionOf(key uint64) int64 {
	hashes := sim.Key(0).At(0, key)
	return int64(hashes.Below(uint64(o.Partitions())))
}

func (o *Options) minInSync(partition int64) int64 {
	return min(o.MinInSync, int64(len(o.Replicas[partition])))
}

// machine returns the broker of a replica.
func (o *Options) machine(partition, replica int64) nodes.ID {
	return o.Brokers[o.Replicas[partition][replica]]
}
