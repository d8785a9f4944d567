// Package fates follows each operation to its final outcome. It only observes: it schedules no events
// and draws no random numbers, so it cannot change a run's digest.
//
// An operation does not end with its response, because it may leave asynchronous work behind. [Work]
// observes every call, and asks each [Holder], such as a queue, for the state of its jobs. The [Fate]
// of an operation is the worst outcome in its call tree:
//
//	users ─▶ web ─┬▶ ads     a fallback responded   degraded
//	              └▶ jobs    acknowledged
//	                  └┄▶ worker, which is down     waiting    so the operation is waiting
//
// A fallback for a call that changes no data is degraded; one that discards a write is lost. Work
// that is missing behind an optional call is degraded. A failed call that nobody waited for is lost.
// Unfinished work counts in the measure sojourn with its age so far.
//
// # Glossary
//
//   - job: a message, record or order that a system has accepted, and processes after it responds.
//   - part: a call whose outcome is not visible in the response to the user.
//   - detached call: one that the caller does not wait for (wait: false).
//   - gathering run: a long run that aggregates its measures as it goes, instead of keeping every operation.
package fates
