package primary

import "nines/nodes"

// What members tell their users.
var (
	Suspicion    = &nodes.Event{Name: "suspicion", Doc: "a standby suspects that the primary has failed, until it hears from a primary again"}
	Decision     = &nodes.Event{Name: "decision", Doc: "this machine is chosen as the primary; if there are standbys, they have voted for it"}
	Promotion    = &nodes.Event{Name: "promotion", Doc: "the chosen machine begins to serve; the first primary of a run is promoted too"}
	Resumed      = &nodes.Event{Name: "resumed", Noun: "return of the primary", Doc: "a primary has restarted before it was replaced, and continues without an election"}
	SteppedDown  = &nodes.Event{Name: "stepped-down", Noun: "step-down", Doc: "a primary steps down, because it has lost contact with the majority or the failover manager"}
	Switchover   = &nodes.Event{Name: "switchover", Doc: "a primary hands over to a standby that has all its writes, because of a planned switchover (the fault `transfer`) or a failback"}
	TooFarBehind = &nodes.Event{Name: "too-far-behind", Noun: "refused promotion", Doc: "a standby is not promoted, because its replication lag exceeds failover-lag"}
	BackupReads  = &nodes.Event{Name: "backup-reads", Noun: "first read at a standby", Doc: "a standby serves its first read; not reported for reads of committed data with `reads: any`"}
	FellBack     = &nodes.Event{Name: "fell-back", Noun: "period without standbys", Doc: "the primary falls back to asynchronous replication until its standbys have caught up"}
	Diverged     = &nodes.Event{Name: "diverged", Noun: "log rollback", Unit: "dropped writes", Doc: "a machine drops writes that the primary's log does not have; the measure `amount` counts them"}
)
