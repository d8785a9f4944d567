package primary

import "nines/nodes"

// What members tell their users.
var (
	Suspicion    = &nodes.Event{Name: "suspicion", Doc: "a backup believes the primary is dead, until it hears from one again"}
	Decision     = &nodes.Event{Name: "decision", Doc: "this machine is chosen as the primary; if there are backups, they have voted for it"}
	Promotion    = &nodes.Event{Name: "promotion", Doc: "the chosen machine begins to serve; the first primary of a run is promoted too"}
	Resumed      = &nodes.Event{Name: "resumed", Noun: "return of the primary", Doc: "a primary has restarted before it was replaced, and goes on without an election"}
	SteppedDown  = &nodes.Event{Name: "stepped-down", Noun: "step-down", Doc: "a primary gives up, because it has lost its majority or the manager"}
	Switchover   = &nodes.Event{Name: "switchover", Doc: "a primary steps down for a backup that has all its writes, because of a transfer or a failback"}
	TooFarBehind = &nodes.Event{Name: "too-far-behind", Noun: "refused promotion", Doc: "a backup is not promoted, because it lacks more than failover-lag"}
	BackupReads  = &nodes.Event{Name: "backup-reads", Noun: "first read at a backup", Doc: "a backup answers its first read; not told for plain reads: any"}
	FellBack     = &nodes.Event{Name: "fell-back", Noun: "period without backups", Doc: "the primary goes on without its backups until they have caught up"}
	Diverged     = &nodes.Event{Name: "diverged", Noun: "log rollback", Unit: "dropped writes", Doc: "a machine drops writes that the primary's log does not have; the amount is their number"}
)
