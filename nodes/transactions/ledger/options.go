package ledger

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/internal/replicated"
	"nines/sim"
	"nines/sim/dist"
)

func verb(name, noun, does string) *ask.Verb {
	return &ask.Verb{Name: name, Mutates: true, Noun: noun + " NEW of KEY", Does: does + " KEY, as NEW"}
}

var (
	// Verbs are pairs of an operation and its undo. The pairs differ only in their names.
	Verbs = []*ask.Verb{
		verb("reserve", "reservation", "reserves one of"), verb("release", "release", "releases one of"),
		verb("charge", "charge", "charges"), verb("refund", "refund", "refunds"),
		verb("book", "booking", "books one of"), verb("cancel", "cancellation", "cancels one of"),
	}

	// Prepare, Commit and Abort are what a coordinator of two-phase commit asks for.
	Prepare = verb("prepare", "preparation", "prepares one of")
	Commit  = verb("commit", "commit", "commits one of")
	Abort   = verb("abort", "abort", "aborts one of")

	allVerbs = append(slices.Clip(Verbs), Prepare, Commit, Abort)
)

// Undoes tells whether a verb is the second of a pair.
func Undoes(v *ask.Verb) bool { return slices.Index(Verbs, v)%2 == 1 }

// Replays is what a ledger tells its users.
var Replays = &nodes.Event{Name: "replayed", Unit: "replayed answers", Frequent: true, Doc: "requests arrived with a known idempotency key, and received the stored response"}

// Options describe a ledger. The zero value has no limit and no keys, and takes no time.
type Options struct {
	Stock    *int64            // units that each key has; nil: no limit
	Service  dist.Distribution // how long an operation or an undo takes before its effect; any number overlap
	Errors   float64           // share of the attempts, from 0 to 1, that fail without an effect
	Declines float64           // share of the operations that are declined, alike in all their attempts
	Luck     sim.Key           // chooses those; the same for all machines
	Keys     *Keys             // nil: each request is a new one
	Undo     Undo

	// Spacing is how far the identities of orders are apart. An operation belongs to the nearest
	// order at or below it, and the first order is 1. 0 is 1.
	Spacing uint64

	Group host.Options // the timers of Raft, if there are several machines
	Books *Books       // nil keeps none
}

// Keys says how idempotency keys are made and kept.
type Keys struct {
	Retention time.Duration // from the first answer on, by the clock of the leader
	Scope     Scope
	Unchecked bool // replay an answer even if the key comes with another request
}

// Scope is what callers make one key for.
type Scope uint8

const (
	PerRequest Scope = iota // all its attempts have the same key
	PerAttempt              // too narrow: a retry looks new
	PerUser                 // too wide: the next order looks like a retry
)

// Undo is a rule for compensations.
type Undo uint8

const (
	Blind   Undo = iota // gives a unit back, whatever the order holds
	Matched             // gives back only what the order holds
	Fenced              // also turns away what comes later for the order
)

// New returns one incarnation of a machine. Its group are the Env.Members. It needs a disk.
func New(o *Options) nodes.Protocol {
	return &replicated.Member{Group: o.Group, State: func(m *host.Member) host.Machine {
		return &server{accounts: newAccounts(o), member: m, env: m.Env, lockQueues: make(map[uint64]*lockQueue)}
	}}
}

// Port returns the machines of a ledger for those who ask it.
func Port(c *nodes.Cluster, machines []nodes.ID) ask.Port { return replicated.Port(c, machines) }

// Order returns the order that an operation is done for.
func (o *Options) Order(id ask.ID) ask.ID {
	id = id.Operation()
	return id - (id-1)%ask.ID(max(o.Spacing, 1))
}
