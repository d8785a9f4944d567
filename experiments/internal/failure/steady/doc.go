// Package steady decides how a trial spends its time: whether to watch the real load, to thin it, to
// skip the rest of a phase, or to give up. It never touches a world. As with Step in etcd/raft, the caller
// feeds in what has happened, and carries out what comes back:
//
//	          ┌──────────── package trial ────────────┐
//	world ──→ Reading, and State.Note… ──→ View ──→ Decide ──→ Step ──→ world
//	                                                  └ GiveUp ──→ Bound ──→ ledger
//
// [Await] says why a phase must go on, [Decide] what to do about that, and [Bound] what it costs to give
// up. A "met" rests on the first and the last: time is skipped without a doubt only if Await has no
// reason left. Decide may add one, for alerts that have not seen enough. testdata has a story for each of
// their cases.
//
// The smallest program is
//
//	step := steady.Decide(view)
//
// # Glossary
//
//   - phase: the time from one change to the next. A change is the beginning or the end of a fault.
//     The last phase follows the last repair, and has no end of its own.
//   - window: some seconds at the real load, in which requests are counted.
//   - lag: the longest deadline. A window shows the requests that were sent so much earlier.
//   - stride: a wait at a thin load of probes, none of which may fail.
//   - slice: a wait at a thin load, for which one window at a random time stands.
//   - backlog: work that is put off, such as replication. No request waits for it.
//   - queue: requests that wait for something scarce. If it grows, they can begin to fail at any time.
//   - level: something that requests hold, with a limit, such as threads.
//   - work: simulated events.
package steady
