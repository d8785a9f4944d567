package coordinator

// Defect is a deliberate bug, which checks should find.
type Defect uint8

const (
	NoDefect Defect = iota

	// In servers.

	KeptClocks  // a new leader does not give sessions their full time-out
	AnyServer   // a server answers a client that has seen a newer copy
	LateNotices // a reply may overtake the notice of the change that it shows

	// In recipes.

	UntilExpired // a holder goes on while it is disconnected
	TrustedWatch // a candidate takes the lock when its watch fires, and does not look again
	UnmarkedNode // a candidate cannot recognize its node if the reply to Create is lost
	Herd         // all candidates watch the holder
	BlindRelease // a release deletes the first node, whoever owns it
	LateWatch    // a member reads the group, and sets its watch in a second call
	OwnerByName  // a candidate takes a node of its machine for its own, even one of an earlier session
)
