package hdfs

import (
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
	oneBlock
)

const (
	year     = 365 * param.Day
	disksMax = 64
)

func (o *options) Params() []param.Param {
	copied := param.Unless(func() bool { return o.erasure == nil || o.erasure.share < 1 }, "all files are erasure-coded")
	random := param.Unless(func() bool { return o.Text == "" }, "`text` is set, which provides the only file and determines its size")
	return append([]param.Param{
		{Name: "machines", Label: "DataNodes", Synonyms: []param.Synonym{{Name: "datanodes"}}, Value: param.Places(&o.Replicas), Doc: "DataNodes, by site or region; default: all machines of all sites"},
		{Name: "disks", Label: "disks per DataNode", Value: param.Int(&o.disks, 1, disksMax), Default: "1", Doc: "disks of each DataNode"},
		{Name: "transfer", Label: "disk speed", Value: param.Bandwidth(&o.transfer), Default: "100MB/s", Doc: "sequential speed of one disk, which all its reads and writes share"},
		{Name: "capacity", Label: "disk capacity", Value: param.Size(&o.Capacity), Doc: "capacity of one disk, such as 8TB; a full DataNode gets no more blocks; default: no limit"},
		{Name: "files", Value: param.Int(&o.Files, 0, blocksMax), Default: "100", Idle: random,
			Doc: "number of files that exist when the run begins; workloads address them as keys 0, 1, 2 and so on"},
		{Name: "size", Label: "file size", Value: param.Size(&o.FileSize), Default: "1MiB", Idle: random, Doc: "size of each file"},
		{Name: "text", Label: "input text", Value: param.File(&o.textFile, &o.Text),
			Doc: "a text file to store, so that a `mapreduce` job can compute a real result from it. It may have at most 4 MiB, and must be in the " +
				"scenario's folder or in its top-level `files`. It is the only file at the start, with key 0; default: files contain random bytes"},
		{Name: "block", Label: "block size", Value: param.Size(&o.BlockSize), Default: "128MiB", Idle: param.Unless(func() bool { return o.settings().FileSize > min(o.BlockSize, 128<<20) }, "a file fits into one block: set size"),
			Doc: "block size, or with erasure coding the size of each fragment (dfs.blocksize)"},
		{Name: "copies", Label: "replication factor", Value: param.Int(&o.Copies, 1, 512), Default: "3", Idle: copied, Doc: "replication factor: the number of replicas of each block (dfs.replication)"},
		{Name: "minimum", Label: "minimum replicas", Value: param.Int(&o.Minimum, 1, 512), Default: "1", Idle: copied,
			Doc: "how many replicas of a block must be stored for a write to succeed. Safe mode waits for the same number (dfs.namenode.replication.min)"},
		{Name: "erasure", Label: "erasure code", Value: param.MaybeGroup(&o.erasure, ""),
			Doc: "store files with erasure coding instead of replication: Reed–Solomon, unless `local` is set. Each block " +
				"becomes data and parity fragments on different DataNodes. As in HDFS, a block has at most one data fragment " +
				"for each MiB or part of one, so a small file has fewer, but all its parity; default: no erasure coding"},
		{Name: "placement", Label: "replica placement", Value: param.Choice(&o.Options.Placement, "two-racks spread random copysets", protocol.TwoRacks, protocol.Spread, protocol.Random, protocol.Copysets), Default: "two-racks",
			Doc: "how the replicas of a block are placed on racks. `two-racks`: one replica in one rack and two in another, as in HDFS; `spread`: evenly over " +
				"as many racks as possible; `random`: ignoring racks; `copysets`: like `spread`, but within fixed groups of as many DataNodes as a block has replicas " +
				"(Cidon et al., 2013), so that losses are rarer but larger, and repairs slower. For erasure-coded fragments, `two-racks` means `spread`. Zones are ignored"},
		{Name: "fidelity", Value: param.Choice(&o.fidelity, "auto bytes counters stripes", automatic, realBytes, counters, oneBlock), Default: "auto",
			Doc: "how much detail is simulated. `bytes`: replicas hold real data and checksums on simulated disks. If a replica exceeds 64 KiB, " +
				"or all replicas together exceed 64 MiB, only the first 512 bytes of each are stored. `counters`: replicas hold no data, so faults that " +
				"corrupt data or wear out disks have no effect. `auto`: `bytes` for up to 30,000 replicas, otherwise `counters`. " +
				"`stripes`: no requests or messages are simulated. nines follows one block through the faults, and computes `unreadable`, `loss-rate` and other measures for a fleet of any size"},
		{Name: "timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Default: "60s",
			Doc: "how long a client or DataNode waits for an unresponsive DataNode (dfs.client.socket-timeout). In a write " +
				"pipeline, the timeout grows by one twelfth for each downstream DataNode. A client waits at most 20s for a NameNode"},
	}, append(o.repairParams(), o.nameNodeParams()...)...)
}

func (o *options) repairParams() []param.Param {
	return []param.Param{
		{Name: "heartbeat", Label: "heartbeat interval", Value: param.Duration(&o.Heartbeat, time.Millisecond, param.Day), Default: "3s", Doc: "time between a DataNode's heartbeats. The NameNode schedules re-replication equally often"},
		{Name: "recheck", Label: "recheck interval", Value: param.Duration(&o.Recheck, time.Millisecond, param.Day), Default: "5m",
			Doc: "how often the NameNode checks for dead DataNodes. It declares a DataNode dead after 2 × `recheck` + 10 × " +
				"`heartbeat` without a heartbeat, which is 630s by default (dfs.namenode.heartbeat.recheck-interval)"},
		{Name: "stale", Label: "stale node timeout", Value: param.Duration(&o.Stale, time.Millisecond, param.Day),
			Doc: "reads and writes avoid a DataNode that has sent no heartbeat for this long, such as 30s. The NameNode then also checks for dead DataNodes " +
				"this often (dfs.namenode.avoid.read.stale.datanode, and the same for writes); default: a DataNode is used until it is declared dead"},
		{Name: "streams", Label: "re-replication streams", Value: param.Int(&o.Streams, 1, 10_000), Default: "2",
			Doc: "how many replicas a DataNode sends concurrently for re-replication " +
				"(dfs.namenode.replication.max-streams). For urgent blocks, twice as many transfers may be queued"},
		{Name: "work", Label: "re-replication work", Value: param.Int(&o.Work, 1, 10_000), Default: "2",
			Doc: "how many blocks per live DataNode the NameNode considers each time it schedules " +
				"re-replication (dfs.namenode.replication.work.multiplier.per.iteration)"},
		{Name: "copy-speed", Label: "re-replication speed", Value: param.Bandwidth(&o.CopySpeed), Doc: "bandwidth limit for each re-replication transfer; default, or 0B/s: no limit"},
		{Name: "copy-timeout", Label: "re-replication timeout", Value: param.Duration(&o.CopyTimeout, time.Millisecond, param.Day), Default: "5m",
			Doc: "the NameNode reschedules a re-replication that has not finished within this time. It also " +
				"checks for overdue transfers this often (dfs.namenode.reconstruction.pending.timeout-sec)"},
		{Name: "scan", Label: "block scan interval", Value: param.Duration(&o.Scan, time.Millisecond, 10*year), Default: "21d", Idle: param.Unless(o.real, "replicas hold no real data, so they have no checksums"),
			Doc: "how often a DataNode's block scanner verifies the checksums of all its replicas (dfs.datanode.scan.period.hours)"},
	}
}

func (o *options) nameNodeParams() []param.Param {
	f, pair := &o.Failover, param.Unless(o.paired, "there is one NameNode: for two, name a coordinator")
	restarts := param.Unless(func() bool { return !o.computes() }, "fidelity: stripes assumes that the NameNode never fails")
	return []param.Param{
		{Name: "namenodes", Label: "NameNodes", Value: param.Places(&o.nameNodes),
			Doc: "where the NameNodes run, on machines in addition to the DataNodes. Default: one at " +
				"the first site, or with `coordinator` one at each of the first two sites"},
		{Name: "safe-mode", Value: param.Group(&o.safeMode, "threshold"), Default: "99.9%", Idle: restarts,
			Doc: "after a restart, the NameNode rejects writes and schedules no re-replication until DataNodes have reported enough blocks"},
		{Name: "startup", Label: "NameNode startup time", Value: param.Maybe(&o.startup, func(d *time.Duration) param.Value { return param.Duration(d, 0, param.Day) }), Idle: restarts,
			Doc: "how long a restarted NameNode takes to load its namespace image (fsimage); by default 5s per million blocks"},
		{Name: "coordinator", Value: param.Text(&o.coordinator),
			Doc: "enables NameNode high availability. Give the name of a system of kind `coordinator`, which elects the active one " +
				"of two NameNodes. Each NameNode has a failover controller (ZKFC) on its machine; default: a single NameNode"},
		{Name: "journalnodes", Label: "JournalNodes", Value: param.Places(&o.journalNodes),
			Doc: "where the JournalNodes run, which store the shared edit log. Requires `coordinator`; by default there are three, spread over the sites"},
		{Name: "roll", Label: "edit log roll interval", Value: param.Duration(&o.Roll, time.Millisecond, param.Day), Default: "2m", Idle: pair,
			Doc: "how often the NameNode starts a new segment of the edit log. A " +
				"JournalNode that has missed edits receives no more until the next segment"},
		{Name: "health", Label: "health check", Value: param.Group(&o.health, "timeout"), Default: "45s", Idle: pair, Doc: "the health check that each failover controller (ZKFC) runs on its NameNode"},
		{Name: "takeover", Label: "standby catch-up time", Value: param.Duration(&f.Takeover, 0, param.Day), Default: "0s", Idle: pair,
			Doc: "how long the standby NameNode takes to catch up on the edit log in a failover, after fencing"},
		{Name: "fencing", Value: param.Choice(&f.Fencing, "ask ssh ssh-only none", protocol.Ask, protocol.SSH, protocol.SSHOnly, protocol.NoFencing), Default: "ask", Idle: pair,
			Doc: "how the failover controller fences the old NameNode. `ask`: request that it step down, then proceed " +
				"regardless, after 5s if the NameNode hangs or 40s if its machine is unreachable (shell(/bin/true)). " +
				"`ssh`: if it has not stepped down, also try for up to 30s to kill it, then proceed regardless. `ssh-only`: like `ssh`, but proceed only if " +
				"it stepped down or was killed (sshfence alone). `none`: rely on the coordinator's lock alone, which real HDFS does not allow"},
		{Name: "epochs", Label: "epoch fencing", Value: param.Bool(&o.epochs), Default: "true", Idle: pair,
			Doc: "JournalNodes reject edits from a NameNode with an old epoch, which fences it; `false`: they accept all edits, as a shared folder would"},
		{Name: "restart", Label: "NameNode restart time", Value: param.Duration(&o.restart, 0, year), Default: "10s", Idle: pair, Doc: "how long a NameNode stays down after it has aborted or was killed by fencing"},
	}
}

type erasure struct {
	data, local, parity int64
	write, read         int64
	share               float64
}

func (e *erasure) Params() []param.Param {
	return []param.Param{
		{Name: "data", Label: "data fragments", Value: param.Int(&e.data, 1, 254), Default: "6",
			Doc: "number of data fragments per erasure-coded block. Without `local`, any set of that many fragments is enough to decode the block"},
		{Name: "local", Label: "local groups", Value: param.Int(&e.local, 0, 254),
			Doc: "makes the code a local reconstruction code, as in Azure: the data fragments form this many groups, each with one more parity fragment. " +
				"A single lost fragment is rebuilt from its group alone. {data: 12, local: 2, parity: 2} is LRC(12,2,2), with 16 fragments; default, or 0: no groups"},
		{Name: "parity", Label: "parity fragments", Value: param.Int(&e.parity, 1, 254), Default: "3",
			Doc: "number of parity fragments that cover all data of a block. The block survives the loss of any that many fragments, or of one more with `local`"},
		{Name: "write", Label: "fragments per write", Value: param.Int(&e.write, 1, 255),
			Doc: "how many fragments of a block must be stored for a write to succeed, from `data` to all of them; default: `data`, as in HDFS"},
		{Name: "read", Label: "fragments per read", Value: param.Int(&e.read, 1, 255),
			Doc: "how many fragments of a block a client must fetch for a read to succeed, from `data` to all of them. With fewer, reads stop as they do " +
				"below Ceph's min_size, but repairs go on; default: `data`, as in HDFS"},
		{Name: "share", Label: "share of coded files", Value: param.Share(&e.share), Default: "100%",
			Doc: "share of the files that are erasure-coded, spread evenly over the keys; the other files are replicated"},
	}
}

type safeMode struct {
	threshold          float64
	extension, longest time.Duration
}

func (s *safeMode) Params() []param.Param {
	return []param.Param{
		{Name: "threshold", Value: param.Share(&s.threshold), Default: "99.9%", Doc: "share of the blocks that DataNodes must report before the NameNode can leave safe mode"},
		{Name: "extension", Value: param.Duration(&s.extension, 0, param.Day), Default: "30s", Doc: "how long the NameNode stays in safe mode after `threshold` is reached"},
		{Name: "longest", Label: "safe mode time limit", Value: param.Duration(&s.longest, time.Millisecond, year), Doc: "an operator forces the NameNode out of safe mode after this time; default: never"},
	}
}

type health struct{ interval, timeout time.Duration }

func (h *health) Params() []param.Param {
	return []param.Param{
		{Name: "interval", Value: param.Duration(&h.interval, time.Millisecond, param.Day), Default: "1s",
			Doc: "time between health checks of the NameNode; a killed NameNode is detected at the next check"},
		{Name: "timeout", Value: param.Duration(&h.timeout, time.Millisecond, param.Day), Default: "45s", Doc: "how long a health check waits for a NameNode that hangs"},
	}
}

func (o *options) paired() bool { return o.coordinator != "" }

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
