package check

import "nines/workloads/history"

// Rule is a promise that a store may make to its clients.
type Rule struct {
	Name string // linearizable
	Doc  string // what is promised, in a sentence or two

	// Judge looks for a violation. A search may take so many steps for each key;
	// 0 means DefaultBudget.
	Judge func(h history.History, budget int64) Verdict
}

// JudgesDeletes tells whether the rule can be decided for a key with deletes.
func (r Rule) JudgesDeletes() bool {
	return r.Name == linearizable || r.Name == sequentialRule || r.Name == readYourWrites
}

// FollowsClients tells whether one of [Rules] depends on which client sent an operation.
func (r Rule) FollowsClients() bool { return r.Name != linearizable }

// Rules returns all of them, the strictest first.
func Rules() []Rule {
	return []Rule{
		{linearizable, "Every operation appears to take effect atomically at some instant between its invocation and its response (Herlihy and Wing, 1990).", Linearizable},
		{sequentialRule, "All operations appear to take effect in one order, which keeps the order of each client. Unlike linearizable, it allows stale reads, because the order need not follow real time from one client to another (Lamport, 1979).", Sequential},
		{causal, "No read returns a value that was replaced by a write on which the read depends, through any chain of clients and keys. This is causal consistency, the model CC of Bouajjani et al. (2017). Writes that do not depend on each other may be seen in any order.", Causal},
		{readYourWrites, "After a client's write was acknowledged, that client never reads an older value (Terry et al., 1994). Writes are ordered by real time: a value is older if it was written before the other write began, even if neither depends on the other. So a causal history can violate this rule; read-your-writes-causal uses the textbook's order.", ReadYourWrites},
		{monotonicReads, "After a client has read a value, it never reads an older one (Terry et al., 1994). Writes are ordered by real time, as for read-your-writes. So a causal history can violate this rule; monotonic-reads-causal uses the textbook's order.", MonotonicReads},
		{monotonicWrites, "After a client has read a write, it also sees the earlier writes of the same writer, in their order (Terry et al., 1994).", MonotonicWrites},
		{writesFollowReads, "After a client has read a write, it also sees what the writer had read before, or something newer (Terry et al., 1994).", WritesFollowReads},
		{readYourWritesCausal, "This is read-your-writes in the textbook's order: a value is older than a write only if the write depends on it, through any chain of clients and keys. Every causal history obeys it.", readYourWritesCausally},
		{monotonicReadsCausal, "This is monotonic-reads in the textbook's order: a value is older than another only if the other's write depends on it, through any chain of clients and keys. Every causal history obeys it.", monotonicReadsCausally},
	}
}
