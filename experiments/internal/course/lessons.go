package course

// Path is where a newcomer begins: the lessons behind the lab's door "Learn", in order. The manual names the same.
var Path = []string{"cap", "base", "consistency", "cap-year"}

// Lessons are the shipped scenarios that have a question and a tour. Units give their order.
var Lessons = []string{
	"cap", "base", "consistency", "cap-year", "pacelc", "sessions", "edge", "flash-sale",
	"three-tier", "balancers", "heartbeat",
	"failover", "split-brain", "raft", "two-phase", "shop", "breaker", "raid", "hdfs", "erasure", "locality",
}

// Unit is the shipped scenarios on one subject. The lab and the manual begin it with its first lesson,
// which has a tour if any has.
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
	{"Transactions and messages", []string{"two-phase", "sharding", "isolation", "idempotency", "queue", "backlog", "lost-log", "shop"}},
	{"Overload", []string{"breaker", "drowning", "metastable", "dynamodb-2015", "cache", "rate-limit", "degrade", "slow-clients"}},
	{"Running it", []string{"probes", "release", "autoscale", "connections", "pool", "alert", "restore"}},
	{"Disks and storage", []string{"raid", "disk-seek", "parity-disk", "durability", "scale-up-or-out", "hdfs", "erasure", "namenode", "lent-storage"}},
	{"Batch jobs", []string{"locality", "word-count", "stragglers"}},
}
