package glance

// Words returns the roles, the states of parts and the notes of the shipped kinds, for a
// translation. In a note, {} stands for a number. A kind of a user may have others.
func Words() []string {
	return []string{
		// Roles.
		"client", "server", "balancer", "replica", "coordinator", "primary", "backup", "candidate", "pre-candidate",
		"leader", "follower", "learner", "spare", "acceptor", "proposer", "operator", "arbiter", "health checker", "archive", "delayed",
		"controller", "kubelet", "cache", "NameNode", "standby", "DataNode", "JournalNode", "broker", "consumer", "device",
		"master", "worker", "storage", "shard", "ledger", "orchestrator", "keeper", "clerk", "monitor",

		// States of parts, besides "spare".
		"ok", "dead", "rebuilding",

		// Notes.
		"recovering", "tombstone", "no lease", "suspicious", "breaker open", "half-open", "out of rotation", "shutting down",
		"degraded", "data lost", "safe mode", "expired", "locked", "sold out",
		"epoch {}", "term {}", "round {}", "token {}", "leads {}", "{} queued", "{} healthy", "{}% rebuilt", "{} to repair",
		"{} missing", "{} siblings", "{} prepared", "{} undecided",
		"{} hint", "{} hints", "{} request", "{} requests", "{} block", "{} blocks", "file: {} block", "file: {} blocks",
		"{} key", "{} keys", "{} open saga", "{} open sagas", "{} partition", "{} partitions", "{} job", "{} jobs",
		"{} task", "{} tasks", "{} piece", "{} pieces", "{} file", "{} files",
	}
}
