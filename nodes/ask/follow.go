package ask

// Origin tells for which work an operation is done, so that a Follower can connect the two. It is
// in no digest and no history, and no protocol may act on it.
type Origin struct {
	Holder   uint32 // a Follower's number for whoever holds the work, such as a queue; 0: none yet
	Beside   uint16 // how far the operation's identity is from that of the work
	Optional bool   // the work can do without this operation
}

// Follower hears of each call of one Caller. It must neither schedule nor draw.
// A call is detached if its asker is Nobody.
type Follower interface {
	// Began may complete the Origin of the operation.
	Began(o *Operation, detached bool)
	// Ended is called before the asker is told. fellBack says that the answer is that of a fallback.
	Ended(o *Operation, a *Answer, detached, fellBack bool)
	// Crashed says that the calls under way will never end.
	Crashed()
}

// Nobody is the Asker of a call for which nobody waits.
type Nobody struct{}

// Answered does nothing.
func (Nobody) Answered(*Caller, *Operation, *Answer) {}

func (k *call) detached() bool {
	_, is := k.asker.(Nobody)
	return is
}
