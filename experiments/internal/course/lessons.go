package course

// Lessons are the shipped scenarios of the course, in order. Each one has a question and a tour.
var Lessons = []string{
	"cap", "base", "consistency", "cap-year", "pacelc", "sessions", "edge", "flash-sale",
	"three-tier", "balancers", "heartbeat",
	"failover", "split-brain", "raft", "two-phase", "shop", "breaker", "raid", "hdfs", "erasure", "locality",
}

// Unit is the shipped scenarios on one subject. Each builds on those before it.
type Unit struct {
	Title   string
	Lessons []string
}

// Units have all shipped scenarios, as docs/teaching/course.md lists them.
var Units = []Unit{
	{"Redundancy", []string{"three-tier", "balancers", "heartbeat", "failover", "regions", "boutique"}},
	{"CAP and BASE", []string{"cap", "base", "consistency", "cap-year", "pacelc", "sessions", "edge", "flash-sale"}},
	{"Leaders and consensus", []string{
		"split-brain", "github-2018", "lock", "election", "replicas", "repair-or-replicate", "correlated", "raft", "leases", "pre-vote", "paxos", "quorum-in-the-world", "hunt",
	}},
	{"Transactions and messages", []string{"sharding", "isolation", "two-phase", "idempotency", "queue", "backlog", "lost-log", "shop"}},
	{"Overload", []string{"drowning", "breaker", "metastable", "dynamodb-2015", "cache", "rate-limit", "degrade", "slow-clients"}},
	{"Running it", []string{"probes", "release", "autoscale", "connections", "pool", "alert", "restore"}},
	{"Disks and storage", []string{"disk-seek", "raid", "parity-disk", "durability", "scale-up-or-out", "hdfs", "erasure", "namenode", "lent-storage"}},
	{"Batch jobs", []string{"word-count", "locality", "stragglers"}},
}
