package cache

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim/dist"
)

// SizeDefault is how many keys a cache holds if its options do not say.
const SizeDefault = 10_000

// Options describe one machine of a cache. Only Dial must be given. The zero value
// of the others keeps the 10,000 keys that were read last, until they are written.
type Options struct {
	// Dial makes what one incarnation of the machine asks the store with. If that is nil, there is no store.
	Dial func(*nodes.Env) *ask.Caller

	Size int64 // keys in memory; 0 is SizeDefault

	// TTL is the time to live: how long a value may be served, from the moment when
	// the store was asked for it. 0: until the key is written or evicted.
	TTL time.Duration

	// Jitter shortens each time to live at random, by up to so much, so that values
	// which came together do not expire together. It must be less than TTL.
	Jitter time.Duration

	// Update keeps what a client writes, once the store has it. Otherwise a write
	// takes the key out of memory, and the next read asks the store.
	Update bool

	// SingleFlight has all who miss a key wait for one request to the store, which
	// outlasts the deadline of the first of them.
	SingleFlight bool

	// StaleIfError is how long after its time to live a value may still be served
	// when the store does not answer; 0: it may not.
	StaleIfError time.Duration

	// StaleWhileRevalidate is how long after its time to live a value is still served at
	// once, while one request in the background fetches it again; 0: it is not. That
	// request outlasts the deadline of the read that caused it.
	StaleWhileRevalidate time.Duration

	// Purge is how long after a write the machine tells each of its peers to forget the
	// key; nil: it does not tell them.
	Purge dist.Distribution

	// Unleased keeps every answer of the store, however late it comes: a read that
	// was overtaken by a write puts the old value back.
	Unleased bool

	// Told hears of each read when it comes, and whether the memory can answer it. It
	// must not act on the world; it may be nil.
	Told func(hit bool)

	// Held hears by how many the keys in memory become more, or fewer. It is like Told.
	Held func(more int64)
}

// The events that a cache reports.
var (
	Revalidating = &nodes.Event{Name: "stale-while-revalidate", Unit: "stale responses during a refresh", Frequent: true, Doc: "expired values were served while the cache fetched them again"}
	Purged       = &nodes.Event{Name: "purged", Unit: "purged keys", Frequent: true, Doc: "cache machines were told to invalidate keys that had been written through other machines"}
	Stale        = &nodes.Event{Name: "stale-if-error", Unit: "stale responses after an error", Frequent: true, Doc: "expired values were served because the store was unavailable"}
)

// Validate returns what is wrong with the options, or nil.
func (o Options) Validate() error {
	switch {
	case o.Dial == nil:
		return fmt.Errorf("there is no store behind it")
	case o.Size < 0:
		return fmt.Errorf("a size of %d: must not be negative", o.Size)
	case o.TTL < 0 || o.StaleIfError < 0 || o.StaleWhileRevalidate < 0:
		return fmt.Errorf("a time to live of %v, and %v after it: must not be negative", o.TTL, min(o.StaleIfError, o.StaleWhileRevalidate))
	case o.Jitter < 0 || o.Jitter > 0 && o.Jitter >= o.TTL:
		return fmt.Errorf("a jitter of %v: must be less than the time to live, %v", o.Jitter, o.TTL)
	}
	return nil
}
