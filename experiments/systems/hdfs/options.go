package hdfs

import (
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	protocol "nines/nodes/storage/hdfs"
)

// options are the parameters of a file system. Those that the protocol knows go straight into
// its options.
type options struct {
	experiments.Placement
	protocol.Options

	nameNodes, journalNodes []experiments.Site
	coordinator, textFile   string
	erasure                 *erasure
	safeMode                safeMode
	health                  health
	disks, transfer         int64
	fidelity                fidelity
	startup                 *time.Duration
	restart                 time.Duration
	epochs                  bool
}

type fidelity uint8

const (
	automatic fidelity = iota
	realBytes
	counters
)

const (
	year     = 365 * param.Day
	disksMax = 64
)

func (o *options) Params() []param.Param {
	copied := param.Unless(func() bool { return o.erasure == nil || o.erasure.share < 1 }, "all files are erasure-coded")
	random := param.Unless(func() bool { return o.Text == "" }, "the text is the only file, and has a size of its own")
	return append([]param.Param{
		{Name: "machines", Synonyms: []param.Synonym{{Name: "datanodes"}}, Value: param.Places(&o.Replicas), Doc: "DataNodes, by site or zone; default: all machines of all sites"},
		{Name: "disks", Value: param.Int(&o.disks, 1, disksMax), Default: "1", Doc: "disks of each DataNode"},
		{Name: "transfer", Value: param.Bandwidth(&o.transfer), Default: "100MB/s", Doc: "sequential speed of one disk, which all its reads and writes share"},
		{Name: "capacity", Value: param.Size(&o.Capacity), Doc: "capacity of one disk, such as 8TB; a full DataNode gets no more blocks; default: no limit"},
		{Name: "files", Value: param.Int(&o.Files, 0, blocksMax), Default: "100", Idle: random, Doc: "files that exist when the run begins; they have the keys from 0 on"},
		{Name: "size", Value: param.Size(&o.FileSize), Default: "1MiB", Idle: random, Doc: "size of each file"},
		{Name: "text", Value: param.File(&o.textFile, &o.Text),
			Doc: "a text file of at most 4 MiB in the scenario's folder, or under files. It is the only file at first, with the key 0, and a mapreduce really computes on it; default: files have random bytes"},
		{Name: "block", Value: param.Size(&o.BlockSize), Default: "128MiB", Idle: param.Unless(func() bool { return o.settings().FileSize > min(o.BlockSize, 128<<20) }, "a file fits into one block: set size"),
			Doc: "size of a block, or of each piece of an erasure-coded one (dfs.blocksize)"},
		{Name: "copies", Value: param.Int(&o.Copies, 1, 512), Default: "3", Idle: copied, Doc: "copies of each block (dfs.replication)"},
		{Name: "minimum", Value: param.Int(&o.Minimum, 1, 512), Default: "1", Idle: copied, Doc: "copies that a write needs, and that safe mode waits for (dfs.namenode.replication.min)"},
		{Name: "erasure", Value: param.MaybeGroup(&o.erasure, ""), Doc: "store files with a Reed–Solomon code instead of copies; default: no file"},
		{Name: "placement", Value: param.Choice(&o.Options.Placement, "two-racks spread random", protocol.TwoRacks, protocol.Spread, protocol.Random), Default: "two-racks",
			Doc: "two-racks: one copy in a rack and two in another, as HDFS does; spread: evenly over as many racks as possible; random: without regard to racks. Erasure-coded pieces are spread, unless this is random. Zones play no part"},
		{Name: "fidelity", Value: param.Choice(&o.fidelity, "auto bytes counters", automatic, realBytes, counters), Default: "auto",
			Doc: "bytes: replicas have real bytes and checksums on virtual disks; of a replica above 64 KiB, or of more than 64 MiB in all, these are the first 512. counters: replicas are only counted, so faults that damage bytes or wear disks do nothing. auto: bytes for up to 30,000 replicas"},
		{Name: "timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Default: "60s",
			Doc: "how long a client or a DataNode waits for a silent DataNode (dfs.client.socket-timeout); in a pipeline, a twelfth more for each DataNode behind. For a NameNode a client waits at most 20s"},
	}, append(o.repairParams(), o.nameNodeParams()...)...)
}

func (o *options) repairParams() []param.Param {
	return []param.Param{
		{Name: "heartbeat", Value: param.Duration(&o.Heartbeat, time.Millisecond, param.Day), Default: "3s", Doc: "time between two heartbeats of a DataNode, and between two rounds in which the NameNode orders copies"},
		{Name: "recheck", Value: param.Duration(&o.Recheck, time.Millisecond, param.Day), Default: "5m",
			Doc: "time between two searches for dead DataNodes. One is dead after 2 × recheck + 10 × heartbeat of silence, which is 630s (dfs.namenode.heartbeat.recheck-interval)"},
		{Name: "stale", Value: param.Duration(&o.Stale, time.Millisecond, param.Day),
			Doc: "reads and writes avoid a DataNode that has been silent for this long, such as 30s, and the search for dead ones is as frequent (dfs.namenode.avoid.read.stale.datanode, and the same for writes); default: it is used until it is dead"},
		{Name: "streams", Value: param.Int(&o.Streams, 1, 10_000), Default: "2", Doc: "copies that a DataNode sends at a time for repairs (dfs.namenode.replication.max-streams); twice as many may wait if they are urgent"},
		{Name: "work", Value: param.Int(&o.Work, 1, 10_000), Default: "2", Doc: "blocks that a round looks at, for each live DataNode (dfs.namenode.replication.work.multiplier.per.iteration)"},
		{Name: "copy-speed", Value: param.Bandwidth(&o.CopySpeed), Doc: "highest speed of one copy for a repair; default, or 0B/s: no limit"},
		{Name: "copy-timeout", Value: param.Duration(&o.CopyTimeout, time.Millisecond, param.Day), Default: "5m",
			Doc: "a copy that has not arrived after this time is ordered again; the NameNode checks that as often (dfs.namenode.reconstruction.pending.timeout-sec)"},
		{Name: "scan", Value: param.Duration(&o.Scan, time.Millisecond, 10*year), Default: "21d", Idle: param.Unless(o.real, "replicas are only counted, and have no checksums"),
			Doc: "time between two checks of all checksums of a DataNode (dfs.datanode.scan.period.hours)"},
	}
}

func (o *options) nameNodeParams() []param.Param {
	f, pair := &o.Failover, param.Unless(o.paired, "there is one NameNode: for two, name a coordinator")
	return []param.Param{
		{Name: "namenodes", Value: param.Places(&o.nameNodes), Doc: "where the NameNodes are; they are further machines. Default: one at the first site, or with a coordinator two at the first two"},
		{Name: "safe-mode", Value: param.Group(&o.safeMode, "threshold"), Default: "99.9%", Doc: "after a restart the NameNode takes no writes and orders no copies until enough blocks are reported"},
		{Name: "startup", Value: param.Maybe(&o.startup, func(d *time.Duration) param.Value { return param.Duration(d, 0, param.Day) }),
			Doc: "how long a restarted NameNode loads its image; by default 5s for each million blocks"},
		{Name: "coordinator", Value: param.Text(&o.coordinator), Doc: "the name of a system of kind coordinator. It elects one of two NameNodes, each of which has a controller on its machine (ZKFC); default: there is one NameNode"},
		{Name: "journalnodes", Value: param.Places(&o.journalNodes), Doc: "with a coordinator: where the JournalNodes are, which keep the edit log; by default there are three, spread over the sites"},
		{Name: "roll", Value: param.Duration(&o.Roll, time.Millisecond, param.Day), Default: "2m", Idle: pair, Doc: "time between two segments of the edit log. A JournalNode that has missed edits gets none until the next"},
		{Name: "health", Value: param.Group(&o.health, "timeout"), Default: "45s", Idle: pair, Doc: "how a controller checks its NameNode"},
		{Name: "takeover", Value: param.Duration(&f.Takeover, 0, param.Day), Default: "0s", Idle: pair, Doc: "how long a standby needs to catch up, after fencing"},
		{Name: "fencing", Value: param.Choice(&f.Fencing, "ask ssh ssh-only none", protocol.Ask, protocol.SSH, protocol.SSHOnly, protocol.NoFencing), Default: "ask", Idle: pair,
			Doc: "what a controller does about the other NameNode before a failover. ask: it asks it to step down and then goes on, after 5s if that hangs and 40s if its machine is silent (shell(/bin/true)); " +
				"ssh: it then also kills it, or tries for 30s; ssh-only: the same, but it goes on only if that has worked (sshfence alone); none: it trusts the lock, which HDFS cannot be set to"},
		{Name: "epochs", Value: param.Bool(&o.epochs), Default: "true", Idle: pair, Doc: "JournalNodes refuse a NameNode whose epoch is old; false: they take any edits, as a shared folder would"},
		{Name: "restart", Value: param.Duration(&o.restart, 0, year), Default: "10s", Idle: pair, Doc: "how long a NameNode stays down after it has aborted or was killed by fencing"},
	}
}

type erasure struct {
	data, parity, write int64
	share               float64
}

func (e *erasure) Params() []param.Param {
	return []param.Param{
		{Name: "data", Value: param.Int(&e.data, 1, 254), Default: "6", Doc: "pieces of a block that suffice to read it"},
		{Name: "parity", Value: param.Int(&e.parity, 1, 254), Default: "3", Doc: "further pieces; a block survives the loss of so many"},
		{Name: "write", Value: param.Int(&e.write, 1, 255), Doc: "pieces that must be stored for a write to succeed, from data to data + parity; default: as many as data, like HDFS"},
		{Name: "share", Value: param.Share(&e.share), Default: "100%", Doc: "share of the files that are erasure-coded, evenly among the keys; the others have copies"},
	}
}

type safeMode struct {
	threshold          float64
	extension, longest time.Duration
}

func (s *safeMode) Params() []param.Param {
	return []param.Param{
		{Name: "threshold", Value: param.Share(&s.threshold), Default: "99.9%", Doc: "share of the blocks that must be reported"},
		{Name: "extension", Value: param.Duration(&s.extension, 0, param.Day), Default: "30s", Doc: "how long it waits after that"},
		{Name: "longest", Value: param.Duration(&s.longest, time.Millisecond, year), Doc: "an operator ends safe mode after this time; default: nobody does"},
	}
}

type health struct{ interval, timeout time.Duration }

func (h *health) Params() []param.Param {
	return []param.Param{
		{Name: "interval", Value: param.Duration(&h.interval, time.Millisecond, param.Day), Default: "1s", Doc: "time between two checks; the next one finds a killed NameNode"},
		{Name: "timeout", Value: param.Duration(&h.timeout, time.Millisecond, param.Day), Default: "45s", Doc: "how long it waits for a NameNode that hangs"},
	}
}

func (o *options) paired() bool { return o.coordinator != "" }

// ReliesOn returns the coordinator, if there is one.
func (o *options) ReliesOn() []string { return strings.Fields(o.coordinator) }

// The roles of the machines.
const (
	dataNode    = "datanode"
	nameNode    = "namenode"
	journalNode = "journalnode"
	controller  = "controller"
)

// Roles returns the sorts of machines.
func (o *options) Roles() []experiments.Role {
	roles := []experiments.Role{{Name: dataNode}, {Name: nameNode, Places: append([]experiments.Site{}, o.nameNodes...), Asked: true}}
	if !o.paired() {
		return roles
	}
	return append(roles, experiments.Role{Name: journalNode, Places: append([]experiments.Site{}, o.journalNodes...)}, experiments.Role{Name: controller, Beside: nameNode})
}

// Key returns what the key of an operation names.
func (o *options) Key() string { return "file" }

// Fanout returns to how many machines an operation leads, for each block.
func (o *options) Fanout() int64 {
	one := o.settings()
	one.Files = 1
	blocks, replicas, _, _ := one.Size()
	return blocks + replicas
}

// Memory returns the bytes of the image and of the real bytes.
func (o *options) Memory() int64 {
	settings := o.settings()
	_, replicas, _, memory := settings.Size()
	if o.real() {
		memory += replicas<<10 + 2*int64(len(o.Text))*o.Copies
	}
	return memory
}
