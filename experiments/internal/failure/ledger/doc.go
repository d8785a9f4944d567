// Package ledger is the account that a trial keeps of its downtime. The result of a trial is the sum of
// its ledger, and nothing else, so whoever doubts a "met" can read where each second came from:
//
//	 at      for   basis    seconds  at most  cause
//	 0s      14s   counted      6.5
//	14s   59m46s   skipped        0
//	 1h       9s   counted        0
//	 1h      30m   unknown        0   +1,800  the refilling of a cache
//
// The smallest program is
//
//	var l ledger.Ledger
//	l = l.With(ledger.Charge{Basis: ledger.Counted, Seconds: 6.5})
//	harm := l.Sum(ledger.Yield)
//
// # Glossary
//
//   - harm: downtime in seconds. Two seconds in which half of the requests fail count as one.
//   - doubt: by how much time that was not simulated may raise a harm, or lower it.
//   - charge: some harm or doubt, with its time, its basis and its cause.
//   - account: the share that a charge counts against, such as the yield.
package ledger
