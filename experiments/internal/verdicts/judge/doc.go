// Package judge says what a run has shown. Commands differ in which runs they make, and all of
// them judge a run here. It only observes: nothing in it schedules or draws.
//
// # The fate of work
//
// An answer is not the end of an operation. [Work] hears every call, and asks each [Holder] what
// has become of its jobs. The [Fate] of an operation is the worst in its tree:
//
//	users ─▶ web ─┬▶ ads     a fallback answered    degraded
//	              └▶ jobs    confirmed
//	                  └┄▶ worker, which is dead     waiting    so the operation is waiting
//
// A fallback degrades only a call that changes no data. Work that is missing behind an optional
// call is degraded too. A failed call that nobody waited for is lost. Work that still waits counts
// in the measure sojourn with its age so far.
//
// # Promises
//
// A kind declares its rules apart from what is displayed: see [Promises]. One that keeps data
// promises [NoLoss], and most count their losses as a [Keeper].
//
// # Evidence
//
// An expectation is [Met] only if it survives the worst case of what was not seen. [Within] judges a
// number, and [Evidence] a rule that one run refutes. A run to which a measure does not apply
// is left out. One that could not see its value is not.
//
// A scenario that the model does not stand for is [NotJudged]. One that may lack calls can fail,
// but gets [NoAllClear].
//
// # Settling
//
// [Look] asks every system what can still change by itself, and [Settle] runs a world until
// nothing can. Machines are [Equals] only where their kind says so.
//
// # Glossary
//
//   - job: a message, record or order that a system has accepted, and works on after its answer.
//   - part: a call whose outcome the answer to the user does not show.
//   - never rule: an expectation that one run refutes, such as lost(db) = 0.
package judge
