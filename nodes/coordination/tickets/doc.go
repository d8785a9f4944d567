// Package tickets hands out numbered tickets under a lock with a lease. It has a well-known bug,
// and one line that mends it. The lesson "hunt" finds the bug.
//
// The first machine, the keeper, has the lock and the number of the last ticket. All others are
// clerks. A clerk takes the lock, learns the last number, stores the next one, and gives it to
// its client. The lock runs out after a while, so that a dead clerk does not stop everybody.
//
//	clerk 1   acquire: last is 7 ── stands still ─────────────── store 8 ▶ ticket 8
//	keeper    ├──────── lease ────────┤
//	clerk 2                              acquire: last is 7, store 8 ▶ ticket 8
//
// A clerk that stands still does not know that its lease is over. Looking at the clock before it
// stores would not help, because it may stand still just after that. The keeper has to refuse.
//
//	boot := func() nodes.Protocol { return &tickets.Member{Lease: time.Second, Fencing: true} }
//
// # Glossary
//
//   - lease: a lock that ends by itself after a fixed time
//   - fencing token: a number that grows each time the lock is given; a write with an old one is refused
//
// # Source
//
// M. Kleppmann, "How to do distributed locking", 2016.
package tickets
