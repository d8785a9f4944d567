// Package saga is the kind of system "saga": an orchestrator that carries out orders in steps on
// other systems. Its protocol is in nodes/transactions/saga.
//
//	systems:
//	  orders:
//	    kind: saga
//	    steps:
//	      stock: {do: reserve, undo: release}
//	      pay:   {do: charge, undo: refund, timeout: 1s, retry: 2}
//
// Its checks hold what the orchestrator believes against the books of the ledgers behind its steps.
// The books are the truth about the world: a charge stays when its ledger loses its disk. The lesson
// is shop.
//
// # All or nothing
//
// The check follows each order through services, caches, queues, logs and fallbacks. What it asks
// depends on what is behind a step:
//
//	behind the step             a completed order          any other order
//	a ledger                    holds one unit             holds none
//	a store: write, delete      its write survives         the undo survives, and came after each attempt
//	a store: append, increment  it took effect once        the undo took effect as often as the step
//	  or transfer
//	a queue or log, no store    its message is not lost    as for a write
//	nothing that keeps data     a yes counts as done once  the undo got a yes
//
// In the last case, a yes does not count if the work behind it failed or was lost, and a step
// without a clear answer is undecided. The kinds raid, hdfs and lent, and stores of other modules,
// are judged by their answers. If one of them loses a disk or reports a loss, the verdict is undecided.
//
// # Cost
//
// Orders that wait for a system keep retrying, so a run's cost grows faster than the outage.
//
// # Evidence
//
// The tests break each rule, and a check must notice. With NINES_LONG=1 they run the variants keys
// and two-phase of shop in 10,000 random worlds. None may break a rule, and every order must end
// after healing.
package saga
