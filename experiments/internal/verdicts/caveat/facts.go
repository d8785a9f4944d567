package caveat

// The facts that a run notes with World.NoteFact, and that belong to no one kind. Each decides whether
// the run has met one of the differences from real products that product.Commons lists.
const (
	// RejectionsFact is 1 if the rejections of a bulkhead alone would have opened a breaker that ignores them.
	RejectionsFact = "ignored-rejections"
	// HandshakeFact is the greatest nodes.Cluster.HandshakeBackoff of the caller's machines, in whole seconds.
	HandshakeFact = "handshake-backoff"
	// CheckedRerouteFact is 1 for a system whose DNS record its health checks have changed.
	CheckedRerouteFact = "checked-reroute"
)
