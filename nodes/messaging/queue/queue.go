package queue

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
)

// What a queue can be asked for.
var (
	// Publish adds a message whose content is Arg. It is answered OK when the
	// message is on the disk; in a group, on those of a majority.
	Publish = &ask.Verb{Name: "publish", Mutates: true, Noun: "publication of NEW", Does: "publishes NEW"}
	// Receive returns the next message, or ask.Nil if none waits. Old is the last
	// message that the client received; it is acknowledged.
	Receive = &ask.Verb{Name: "receive", Mutates: true, Returns: true, Noun: "receipt of the next message (done: OLD)", Does: "asks for the next message (done: OLD)"}
	// Acknowledge says that the message Old has been handled. The answer is OK, too, if
	// the queue no longer has it. It is Fail if the message stays, by Options.Late or Poison.
	Acknowledge = &ask.Verb{Name: "acknowledge", Mutates: true, Noun: "acknowledgement of OLD", Does: "acknowledges OLD"}

	// Verbs lists them.
	Verbs = []*ask.Verb{Publish, Receive, Acknowledge}
)

// What a queue tells its users.
var (
	Redelivered  = &nodes.Event{Name: "redelivered", Unit: "redeliveries", Frequent: true, Doc: "messages were delivered again because nobody had acknowledged them"}
	DeadLettered = &nodes.Event{Name: "dead-lettered", Unit: "dead letters", Frequent: true, Doc: "messages were moved to the dead-letter queue after too many deliveries"}
	Dropped      = &nodes.Event{Name: "dropped", Unit: "dropped messages", Frequent: true, Doc: "messages were deleted after too many deliveries"}
	unanswered   = &nodes.Event{Name: "worker-gone", Unit: "unanswered deliveries", Frequent: true, Doc: "deliveries failed because the queue detected that their worker was down or unreachable (see `worker-timeout`); an expired visibility timeout does not count"}
	expired      = &nodes.Event{Name: "aged-out", Unit: "expired messages", Frequent: true, Doc: "messages were deleted because they were older than the retention period"}

	// Events lists them. A group also tells of Elected, and of the snapshots of package host.
	Events = []*nodes.Event{Redelivered, DeadLettered, Dropped, expired, unanswered}
)

// Options describe a queue. The zero value keeps messages until clients receive and
// acknowledge them.
type Options struct {
	// Visibility is how long a message is hidden after its delivery. If nobody has
	// acknowledged it by then, it is delivered again. 0 is VisibilityDefault.
	Visibility time.Duration

	// Deliveries is how often a message is delivered at most. If nobody has acknowledged
	// it then, it becomes a dead letter. 0 is DeliveriesDefault.
	Deliveries int64

	// Late says what an acknowledgement does that comes after the visibility time-out.
	Late Late

	// Poison is the share of messages, from 0 to 1, that are never acknowledged: a worker
	// does the work of each delivery, and then fails.
	Poison float64

	// Requeue is how soon a pushed message comes back when its delivery has failed, at most
	// at the visibility time-out. nil: at the visibility time-out.
	Requeue *time.Duration

	// CountRefusals treats a delivery that the workers refuse as one that has failed, so a
	// message can become a dead letter although no worker ever had it.
	CountRefusals bool

	Drop       bool // delete a message instead of making it a dead letter
	AtMostOnce bool // forget a message before it is delivered, not when it is acknowledged
	Unsynced   bool // confirm before the disk has synced, or a majority has: a crash loses messages

	// Dial makes the caller that pushes messages to the workers, for one incarnation of
	// the machine. Each message becomes an operation with Verb. nil: workers ask for
	// messages themselves.
	Dial func(*nodes.Env) *ask.Caller
	Verb *ask.Verb
	// Endpoint is that of the workers which gets the messages; nil: their first.
	Endpoint *ask.Endpoint

	// Prefetch is how many messages may be with the workers at a time, also after their
	// visibility time-out; 0 is PrefetchDefault.
	Prefetch int64

	Ledger *Ledger // nil keeps none

	Unlimited bool          // there is no delivery limit, whatever Deliveries says
	Ordered   bool          // a message waits until all older ones with its key have left the queue
	Retention time.Duration // an older message is deleted; 0: none is

	// WorkerTimeout is after how long a silent worker counts as gone, at most Visibility. Its
	// deliveries then fail, and do not count towards the limit. 0: after Visibility, and they count.
	// Deliveries to Consumers always count.
	WorkerTimeout time.Duration

	// Consumers lets the queue choose the machine for each message; nil: the caller of Dial does.
	Consumers *Consumers
}

// Late is a rule for acknowledgements that come after the visibility time-out.
type Late uint8

// The rules for late acknowledgements.
const (
	DeletesUnlessTaken Late = iota // as in Azure Queue Storage, and all that standard queues of SQS promise
	NeverDeletes                   // as in FIFO queues of SQS
	AlwaysDeletes                  // even if another worker has the message
)

// deletes tells whether an acknowledgement deletes its message.
func (l Late) deletes(late, taken bool) bool {
	return l == AlwaysDeletes || !taken && (!late || l == DeletesUnlessTaken)
}

// The defaults of Options: the visibility of Amazon SQS, and the delivery limit of
// RabbitMQ's quorum queues.
const (
	VisibilityDefault = 30 * time.Second
	DeliveriesDefault = 20
	PrefetchDefault   = 10
)

// DeliveriesMax is the most that Options.Deliveries may be, because each delivery has
// an identity of its own. Where more are possible, they have the identities of earlier ones.
const DeliveriesMax = 1000

// Validate returns what is wrong with the options, or nil.
func (o Options) Validate() error {
	switch {
	case o.Visibility < 0:
		return fmt.Errorf("a visibility timeout of %v: must not be negative", o.Visibility)
	case o.Deliveries < 0 || o.Deliveries > DeliveriesMax:
		return fmt.Errorf("%d deliveries: want 1 to %d", o.Deliveries, DeliveriesMax)
	case o.Prefetch < 0:
		return fmt.Errorf("a prefetch of %d: must not be negative", o.Prefetch)
	case !(o.Poison >= 0 && o.Poison <= 1):
		return fmt.Errorf("a share of poison messages of %v: want 0 to 1", o.Poison)
	case o.Requeue != nil && *o.Requeue < 0:
		return fmt.Errorf("a requeue after %v: must not be negative", *o.Requeue)
	case min(o.Retention, o.WorkerTimeout) < 0:
		return fmt.Errorf("a retention of %v and a worker timeout of %v: neither may be negative", o.Retention, o.WorkerTimeout)
	case o.Late > AlwaysDeletes:
		return fmt.Errorf("there is no rule %d for late acknowledgements", o.Late)
	case (o.Dial == nil) != (o.Verb == nil):
		return fmt.Errorf("workers need both: how they are called, and what they are asked for")
	}
	return nil
}
