package hdfs

import (
	"time"

	"nines/nodes"
	"nines/nodes/coordination/coordinator"
)

// Options describe a cluster. Default returns those of Hadoop.
type Options struct {
	Files     int64 // that exist at first, with the keys from 0
	FileSize  int64
	BlockSize int64
	Text      string // the bytes of each file, FileSize of them, all Carried; empty: they are random
	Copies    int64
	Minimum   int64 // copies that a write needs, and that safe mode waits for
	Erasure   Erasure
	Placement Placement
	Capacity  int64 // of one disk; 0 is no limit
	Carried   int64 // real bytes of a replica, at most; 0: blocks are only counted
	Rots      bool  // faults may damage these bytes; see Sample.Rotten

	Heartbeat time.Duration // also the time between two rounds of repair
	Recheck   time.Duration // between two searches for dead DataNodes
	Stale     time.Duration // a DataNode that is silent so long is avoided; 0: none is
	Scan      time.Duration // between two checks of all checksums of a DataNode
	Timeout   time.Duration // for a machine that is silent

	Streams     int64         // copies that a DataNode makes at a time
	Work        int64         // blocks that a round of repair looks at, for each live DataNode
	CopySpeed   int64         // bytes a second of one copy; 0 is no limit
	CopyTimeout time.Duration // an order that is not done by then is forgotten at the next check

	SafeMode SafeMode
	Startup  time.Duration // that a restarted NameNode needs to load its image
	Roll     time.Duration // between two segments of the edit log
	Failover Failover

	// Exit ends the process of a NameNode. Whoever gives it may start the process again.
	Exit func(nodes.ID)
	// Lost is told when so many more blocks are lost for good; it may be nil.
	Lost func(blocks int64)
}

// Erasure says which files are erasure-coded, and how.
type Erasure struct {
	Data, Parity int64 // pieces of a block
	Local        int64 // groups of the data pieces, each with a further parity of its own; 0: Reed–Solomon
	Write        int64 // pieces that a write needs
	Read         int64 // pieces that a client must read; 0: as many as decoding needs
	PerMillion   int64 // of the files
}

// SafeMode says when a restarted NameNode goes to work.
type SafeMode struct {
	PerMillion int64         // of the blocks must be reported
	Extension  time.Duration // and then it waits so long
	Longest    time.Duration // after which an operator ends it; 0: nobody does
}

// Failover is for a pair of NameNodes.
type Failover struct {
	Dial           func(*nodes.Env) *coordinator.Client
	Path           string // under which the controllers meet
	HealthInterval time.Duration
	HealthTimeout  time.Duration
	Takeover       time.Duration // that a standby needs to catch up
	Fencing        Fencing
	NoEpochs       bool // JournalNodes take edits from any NameNode, like a shared folder
}

// Placement is a rule for the DataNodes of a block.
type Placement uint8

const (
	TwoRacks Placement = iota // one copy in a rack and two in another; pieces as in Spread
	Spread                    // evenly over as many racks as there are
	Random                    // without regard to racks
	Copysets                  // as in Spread, but within fixed groups of DataNodes, so that few sets of failures lose a block
)

// Fencing is what a controller does about the NameNode that was active.
type Fencing uint8

const (
	Ask       Fencing = iota // it asks it to step down, and goes on whatever the answer
	SSH                      // then it also tries to kill it
	SSHOnly                  // as SSH, but it does not go on unless one of the two has worked
	NoFencing                // it trusts the lock
)

// Default returns the defaults of Hadoop 3.3, and no files.
func Default() Options {
	return Options{
		FileSize: 1 << 20, BlockSize: 128 << 20, Copies: 3, Minimum: 1,
		Heartbeat: 3 * time.Second, Recheck: 5 * time.Minute, Scan: 504 * time.Hour, Timeout: time.Minute,
		Streams: 2, Work: 2, CopyTimeout: 5 * time.Minute, Roll: 2 * time.Minute,
		SafeMode: SafeMode{PerMillion: 999_000, Extension: 30 * time.Second},
		Failover: Failover{HealthInterval: time.Second, HealthTimeout: 45 * time.Second},
	}
}

// deadAfter is for how long a DataNode must be silent to be taken for dead.
func (o *Options) deadAfter() time.Duration { return 2*o.Recheck + 10*o.Heartbeat }

// returnTime is how long the DataNodes of a rack may need to report, one by one, after an outage.
func (o *Options) returnTime() time.Duration { return 10 * o.Heartbeat }

// scanEvery is the time between two searches for dead DataNodes.
func (o *Options) scanEvery() time.Duration {
	if o.Stale > 0 {
		return min(o.Stale, o.Recheck)
	}
	return o.Recheck
}

// The constants of Hadoop that nobody changes.
const (
	connectTimeout = 20 * time.Second // of a client for a NameNode
	journalTimeout = 20 * time.Second // of a NameNode for a majority of the JournalNodes
	closeTimeout   = 12400 * time.Millisecond
	leaseLimit     = 20 * time.Minute // a file that nobody has written to for so long is dropped
	leavingCheck   = 30 * time.Second
	deletionsMax   = 1000 // in the answer to one heartbeat
	million        = 1_000_000
)

// What the machines tell of themselves.
var (
	Dead       = &nodes.Event{Name: "datanode-dead", Noun: "dead DataNode detection", Doc: "the active NameNode declared an unresponsive DataNode dead"}
	Repairing  = &nodes.Event{Name: "re-replication", Doc: "the active NameNode knows of blocks that have too few replicas or are on too few racks"}
	Copied     = &nodes.Event{Name: "replica-made", Unit: "new replicas", Frequent: true, Doc: "replicas were stored to repair blocks"}
	Removed    = &nodes.Event{Name: "surplus", Unit: "surplus replicas", Frequent: true, Doc: "the NameNode found over-replicated blocks, and had the excess replicas deleted"}
	Corrupt    = &nodes.Event{Name: "corrupt-replica", Noun: "corrupt replica", Doc: "a DataNode found that a replica does not match its checksum, or cannot be read"}
	Recovered  = &nodes.Event{Name: "pipeline-recovery", Unit: "recovered blocks", Frequent: true, Doc: "clients finished blocks although a DataNode failed during the write"}
	InSafeMode = &nodes.Event{Name: "safe-mode", Noun: "period in safe mode", Doc: "a restarted NameNode is waiting for block reports, and rejects writes"}
	Activated  = &nodes.Event{Name: "activation", Doc: "a NameNode became active after a restart or a failover"}
	Aborted    = &nodes.Event{Name: "namenode-abort", Noun: "abort of a NameNode",
		Doc: "a NameNode shut itself down, because it could not write its edits to a majority of the JournalNodes"}
	Decommissioned = &nodes.Event{Name: "decommissioned", Noun: "finished decommissioning", Doc: "all blocks of a DataNode that is being decommissioned have enough replicas elsewhere"}

	// Events lists them.
	Events = []*nodes.Event{Dead, Repairing, Copied, Removed, Corrupt, Recovered, InSafeMode, Activated, Aborted, Decommissioned}
)
