package backup

import (
	"time"

	"nines/nodes"
	"nines/nodes/replication/primary"
	"nines/sim/dist"
)

// Store says how the members of the store are reached.
type Store struct {
	Members []nodes.ID
	Pause   time.Duration // after none of them has answered as the primary; 0 is a second
}

// ArchiveOptions say which copies an archive takes and keeps. The zero value takes a snapshot each
// day, in no time, and keeps it for a week.
type ArchiveOptions struct {
	Store
	Every      time.Duration // from the beginning of a snapshot to that of the next; 0 is a day
	Takes      time.Duration // from its beginning until it can be used
	Keep       time.Duration // from then until it is erased; 0 is a week
	Unreadable float64       // share of the snapshots; it shows only when one has been downloaded
	Log        time.Duration // between two shipments of the log; 0 is none
}

// DelayedOptions are those of a delayed replica.
type DelayedOptions struct {
	Store               // it fetches the log once in each Pause
	By    time.Duration // how long it keeps an entry before it applies it
}

// OperatorOptions say how a restore is done. The zero value begins at once and takes no time.
type OperatorOptions struct {
	Sources  []nodes.ID        // archives and delayed replicas
	After    dist.Distribution // from the damage to the beginning of the restore; nil is no time
	Download time.Duration     // of one snapshot
	Replay   float64           // time to replay the log, as a share of the time in which it was written
	Scope    primary.Scope

	// Connected tells whether data can travel from a source to a primary now; nil is always.
	Connected func(source, primary nodes.ID) bool
}

// timeout is how long the machines of this package wait for an answer.
const timeout = 5 * time.Second

// What an operator tells.
var (
	Begun      = &nodes.Event{Name: "restore-begun", Noun: "restore", Doc: "the operator has noticed that data is missing, and begins to restore it"}
	Unreadable = &nodes.Event{Name: "unreadable", Noun: "unreadable snapshot", Doc: "a snapshot was downloaded and could not be read"}
	Failed     = &nodes.Event{Name: "restore-failed", Noun: "failed restore", Doc: "there is no readable backup from before the data loss, so the loss is permanent"}
)
