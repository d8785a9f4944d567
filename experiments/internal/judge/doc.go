// Package judge evaluates what a run has shown. Commands differ in which runs they make, but all
// evaluate a run here, so that their verdicts agree. The package only observes: it schedules no
// events and draws no random numbers, so it cannot change a run's digest.
//
// # The fate of work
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
// # Guarantees
//
// A kind declares its guarantees separately from the measures that it displays: see [Promises]. A
// kind that stores data guarantees [NoLoss], and most count their losses by implementing [Keeper].
//
// # Evidence
//
// An expectation is [Met] only if it holds even in the worst case for everything that the runs could
// not observe. [Within] evaluates a range of values, and [Evidence] an invariant. A run to which a
// measure does not apply is excluded. A run in which the value is unknown still counts.
//
// A scenario that selects an architecture which its model lacks gets no verdict: see [NotJudged].
// An imported scenario that may lack calls can fail, but cannot pass: see [NoAllClear].
//
// # Steady state
//
// [Look] asks every system what can still change without a new fault, and [Settle] runs the
// simulation until nothing can. [Equals] groups the machines whose failures have the same effect.
//
// # Glossary
//
//   - job: a message, record or order that a system has accepted, and processes after it responds.
//   - part: a call whose outcome is not visible in the response to the user.
//   - detached call: one that the caller does not wait for (wait: false).
//   - never rule: an invariant, that is, an expectation that one run can refute, such as lost(db) = 0.
//   - gathering run: a long run that aggregates its measures as it goes, instead of keeping every operation.
package judge
