package bulkhead

import (
	"cmp"
	"fmt"
	"iter"
	"time"

	"nines/sim"
	"nines/sim/deque"
)

// Options describe a bulkhead. The zero value is resilience4j's: 25 permits and
// no waiting.
type Options struct {
	// Permits is how many calls may be under way; 0 is 25.
	Permits int64

	// Queue is how many may wait; 0 is none.
	Queue int64

	// MaxWait is how long they may; 0 is for ever.
	MaxWait time.Duration

	// LastFirst admits who came last. Under overload the newest are still in
	// time, where first come, first served makes everybody late; the oldest
	// wait for ever, or to be shed.
	LastFirst bool
}

// QueueMax is the longest queue there can be: it keeps a mistyped one from
// eating the memory.
const QueueMax = 1 << 24

func (o Options) check() {
	if o.Permits < 0 || o.Queue < 0 || o.Queue > QueueMax {
		panic(fmt.Sprintf("bulkhead: %d permits and room for %d: neither may be negative, nor the room exceed %d", o.Permits, o.Queue, QueueMax))
	}
	if o.MaxWait < 0 {
		panic(fmt.Sprintf("bulkhead: at most %v of waiting: must not be negative", o.MaxWait))
	}
}

// Verdict is what becomes of a call.
type Verdict uint8

const (
	Admitted Verdict = iota // it may be made, and must Leave when it is over
	Queued                  // Next will return it
	Refused                 // all permits are taken, and all places in the queue
	Shed                    // it waited too long
)

// String returns "admitted", "queued", "refused" or "shed".
func (v Verdict) String() string { return [...]string{"admitted", "queued", "refused", "shed"}[v] }

// Bulkhead admits calls, which are whatever its user takes for one. Make it with New.
type Bulkhead[T any] struct {
	options Options
	running int64
	queue   deque.Deque[waiter[T]]
}

// waiter is a call in the queue.
type waiter[T any] struct {
	call  T
	since sim.Time
}

// New returns an empty bulkhead.
func New[T any](o Options) *Bulkhead[T] {
	o.Permits = cmp.Or(o.Permits, 25)
	o.check()
	return &Bulkhead[T]{options: o}
}

// Enter asks for a call: the answer is Admitted, Queued or Refused.
func (b *Bulkhead[T]) Enter(now sim.Time, call T) Verdict {
	switch {
	case b.running < b.options.Permits && b.queue.Len() == 0:
		b.running++
		return Admitted
	case b.queue.Len() < b.options.Queue:
		b.queue.Push(waiter[T]{call, now})
		return Queued
	}
	return Refused
}

// Leave gives a permit back. Next says who has it then.
func (b *Bulkhead[T]) Leave() {
	if b.running == 0 {
		panic(fmt.Sprintf("bulkhead: Leave with 0 of %d permits taken: one Leave for each admitted call", b.options.Permits))
	}
	b.running--
}

// Next takes one call out of the queue if there is news of it: Shed if it has
// waited too long, Admitted if there is a permit. Ask until there is none.
func (b *Bulkhead[T]) Next(now sim.Time) (call T, v Verdict, ok bool) {
	switch {
	case b.queue.Len() == 0:
		return call, Queued, false
	case now >= b.Deadline():
		return b.queue.Pop().call, Shed, true
	case b.running < b.options.Permits:
		b.running++
		return b.turn(), Admitted, true
	}
	return call, Queued, false
}

// turn takes out of the queue whose turn it is.
func (b *Bulkhead[T]) turn() T {
	if b.options.LastFirst {
		return b.queue.PopLast().call
	}
	return b.queue.Pop().call
}

// Queue returns the calls that wait, the oldest first.
func (b *Bulkhead[T]) Queue() iter.Seq[T] {
	return func(yield func(T) bool) {
		for w := range b.queue.All() {
			if !yield(w.call) {
				return
			}
		}
	}
}

// Deadline returns when the oldest of the queue has waited too long, or
// sim.Never.
func (b *Bulkhead[T]) Deadline() sim.Time {
	if b.queue.Len() == 0 || b.options.MaxWait == 0 {
		return sim.Never
	}
	return b.queue.First().since.Add(b.options.MaxWait)
}

// Waiting returns how many calls are in the queue.
func (b *Bulkhead[T]) Waiting() int64 { return b.queue.Len() }

// Withdraw takes the oldest call that is such out of the queue, and tells whether there was one.
func (b *Bulkhead[T]) Withdraw(such func(T) bool) bool {
	return b.queue.Remove(func(w *waiter[T]) bool { return such(w.call) })
}

// Running returns how many calls hold a permit.
func (b *Bulkhead[T]) Running() int64 { return b.running }

// Options returns those of the bulkhead, defaults filled in.
func (b *Bulkhead[T]) Options() Options { return b.options }
