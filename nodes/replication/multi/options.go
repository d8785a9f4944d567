package multi

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
)

// The verbs of the store, besides ask.Read, ask.Write and ask.Delete.
var (
	// Get returns the values of a key as a list.
	Get = &ask.Verb{Name: "get", Returns: true, Noun: "get of KEY", Does: "gets the values of KEY"}
	// Put stores a value. Its answer lists the values that the key has then.
	Put = &ask.Verb{Name: "put", Mutates: true, Noun: "put of NEW at KEY", Does: "puts NEW at KEY"}
	// Increment adds 1 to a counter.
	Increment = &ask.Verb{Name: "increment", Mutates: true, Noun: "increment of KEY", Does: "increments KEY"}
	// Decrement subtracts 1 from a counter.
	Decrement = &ask.Verb{Name: "decrement", Mutates: true, Noun: "decrement of KEY", Does: "decrements KEY"}
	// Total returns the value of a counter.
	Total = &ask.Verb{Name: "total", Returns: true, Number: true, Noun: "total of KEY", Does: "reads the total of KEY"}
	// Add makes a key an element of the set.
	Add = &ask.Verb{Name: "add", Mutates: true, Noun: "addition of KEY", Does: "adds KEY to the set"}
	// Remove takes a key out of the set.
	Remove = &ask.Verb{Name: "remove", Mutates: true, Noun: "removal of KEY", Does: "removes KEY"}
	// Contains returns 1 if a key is in the set, and otherwise 0.
	Contains = &ask.Verb{Name: "contains", Returns: true, Number: true, Noun: "look-up of KEY", Does: "looks for KEY in the set"}
	// Buy returns how many items the client got: 1, or 0 if the key is sold out.
	Buy = &ask.Verb{Name: "buy", Mutates: true, Returns: true, Number: true, Noun: "order of KEY", Does: "orders an item of KEY"}
)

// Data is the type of what a store holds.
type Data uint8

// The types of data.
const (
	LWW       Data = iota // an LWW-map: the last write or delete of a key wins, by the primaries' clocks
	Siblings              // all concurrent values, told apart by dotted version vectors
	GCounter              // a counter that only grows
	PNCounter             // one such counter for increments and one for decrements
	ORSet                 // observed-remove set of keys: an add wins over a concurrent remove
	Stock                 // a GCounter of sales, which stop at a limit
)

// Verbs returns what clients can ask for. The usual update comes first.
func (d Data) Verbs() []*ask.Verb {
	return [...][]*ask.Verb{
		LWW: {ask.Write, ask.Read, ask.Delete}, Siblings: {Put, Get},
		GCounter: {Increment, Total}, PNCounter: {Increment, Decrement, Total},
		ORSet: {Add, Remove, Contains}, Stock: {Buy},
	}[d]
}

// Counts tells whether a key is a counter.
func (d Data) Counts() bool { return d == GCounter || d == PNCounter || d == Stock }

// Options are the settings of a primary.
type Options struct {
	Data Data
	// FullState sends all keys to all peers in each Interval. Otherwise a delta is sent at
	// once, and again in each Interval until it is acknowledged.
	FullState bool
	Interval  time.Duration // default: 1s
	Timeout   time.Duration // for the acknowledgement of deltas; default: 1s
	// Deduplicate gives a GCounter or PNCounter an entry for each operation, not for each
	// actor. Then a retry counts once, even at another primary, but the state keeps growing.
	Deduplicate bool

	// Stock is how many items of each key are for sale. With Escrow it is this primary's
	// share, which it keeps on its disk. Pass 0 once it has Recovered: a primary that loses
	// its disk does not know what it has sold, and must not get its share again.
	Stock  int64
	Escrow bool

	Bug      Bug
	Observer Observer // may be nil
}

// Observer is told what a primary does. It must not change what it is given.
type Observer interface {
	// Accepted tells of an update before it is stored. saw are the updates that its primary
	// knew, or for Siblings its client.
	Accepted(id Dot, op ask.Operation, v Version, saw Updates)
	// Stored tells the state of a key after a merge.
	Stored(primary nodes.ID, key uint64, s State)
	// Recovered tells what a primary has found on its disk.
	Recovered(primary nodes.ID, states map[uint64]State)
}

type unobserved struct{}

func (unobserved) Accepted(Dot, ask.Operation, Version, Updates) {}
func (unobserved) Stored(nodes.ID, uint64, State)                {}
func (unobserved) Recovered(nodes.ID, map[uint64]State)          {}
