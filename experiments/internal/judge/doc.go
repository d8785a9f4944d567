// Package judge evaluates what a run has shown. Commands differ in which runs they make, but all
// evaluate a run here, so that their verdicts agree. The package only observes: it schedules no
// events and draws no random numbers, so it cannot change a run's digest.
//
// It builds on what kinds report of themselves (package contract), and on the outcome of each
// operation with its asynchronous work (package fates).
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
// simulation until nothing can. [WarmUp.Await] says which of these changes a warm-up must wait for.
// [Equals] groups the machines whose failures have the same effect.
//
// # Glossary
//
//   - never rule: an invariant, that is, an expectation that one run can refute, such as lost(db) = 0.
package judge
