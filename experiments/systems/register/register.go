package register

import (
	"cmp"
	"embed"
	"fmt"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/disk"
	protocol "nines/nodes/replication/register"
	"nines/sim"
	"nines/sim/dist"
)

//go:embed lessons references
var files embed.FS

// Kind is a key–value store replicated on its machines.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "register",
		Doc: "A minimal replicated key–value store that shows the trade-off between consistency and availability. It has two protocols. " +
			"`abd` (Attiya, Bar-Noy and Dolev) is linearizable: every operation waits for a majority, writes are ordered by logical counters, and a " +
			"read writes its result back to the replicas. With `lww` (last writer wins), the machine that serves the client timestamps each write, " +
			"and the latest timestamp wins. For a store like Dynamo or Cassandra, use the kind `quorum`.",
		Verbs: protocol.Verbs,
		Differences: []experiments.Difference{
			{Product: "Dynamo, Cassandra", Text: "Both have hinted handoff and anti-entropy. The kind `register` has neither, so a " +
				"replica that missed a write gets it only by read repair. To model them, use the kind `quorum`."},
		},
		Measures: []*experiments.Measure{contract.LostMeasure("writes", "A write is lost if no machine holds either that write or one that "+
			"supersedes it. Writing the same key after the loss does not undo the loss.")},
		Files: files,
		New:   func() experiments.Options { return new(options) },
	}
}

// options are the parameters of a register. Where the protocol has a default of
// its own, nil or 0 stands for it.
type options struct {
	experiments.Placement
	protocol            string
	copies, read, write int64
	repair              *protocol.Repair
	versions            *protocol.Versions
	ties                protocol.Ties
	sync                bool
	timeout             time.Duration
	disk                dist.Distribution
}

func (o *options) Params() []param.Param {
	return []param.Param{
		{Name: "protocol", Value: param.Retired(&o.protocol, "quorum", "abd", "lww"), Default: "abd",
			Doc: "the replication protocol; `abd`: linearizable, and needs a majority of the replicas; `lww`: the last writer wins, and one replica is enough"},
		{Name: "replicas", Value: param.Places(&o.Replicas), Doc: "machines that hold data, by site; default: all machines of all sites"},
		{Name: "coordinators", Value: param.Places(&o.Coordinators), Doc: "machines that serve clients but hold no data, by site; if there are any, only these serve clients"},
		{Name: "copies", Label: "replication factor", Value: param.Int(&o.copies, 1), Doc: "replicas that hold each key (N); default: all"},
		{Name: "read", Label: "read quorum", Value: param.Int(&o.read, 1), Doc: "replicas a read waits for (R); default: a majority for abd, 1 for lww"},
		{Name: "write", Label: "write quorum", Value: param.Int(&o.write, 1), Doc: "replicas a write waits for (W); default: a majority for abd, 1 for lww"},
		{Name: "repair", Label: "read repair", Value: param.Maybe(&o.repair, func(into *protocol.Repair) param.Value {
			return param.Choice(into, "off async blocking", protocol.RepairOff, protocol.RepairAsync, protocol.RepairBlocking)
		}), Doc: "what a read does about stale replicas; `off`: nothing; `async`: it sends them the newest version; `blocking`: it also " +
			"waits until they have that version; default: `blocking` for `abd`, which writes back to a majority, and `off` for `lww`"},
		{Name: "versions", Label: "version ordering", Value: param.Maybe(&o.versions, func(into *protocol.Versions) param.Value {
			return param.Choice(into, "counters clocks", protocol.Counters, protocol.Clocks)
		}), Doc: "how writes are ordered; `counters`: by a logical counter, whose highest value is read from a quorum before each write; " +
			"`clocks`: by the clock of the coordinator, which is the machine that serves the client; default: `counters` for `abd`, `clocks` for " +
			"`lww`"},
		{Name: "ties", Label: "tie-breaker", Value: param.Choice(&o.ties, "operation node", protocol.TiesByOperation, protocol.TiesByNode), Default: "operation",
			Doc: "the tie-breaker for versions with the same counter; `operation`: the ID of the write; `node`: the ID of the " +
				"coordinator, which is a deliberate bug"},
		{Name: "sync", Label: "sync before ack", Value: param.Bool(&o.sync), Default: "true", Doc: "whether a replica syncs a write to disk before acknowledging " +
			"it. With `false`, a crash can lose acknowledged writes"},
		{Name: "quorum-timeout", Value: param.Duration(&o.timeout, time.Microsecond, param.Day), Default: "500ms", Doc: "how long a coordinator waits for replicas; keep it below the clients' deadline"},
		{Name: "disk", Label: "disk sync time", Value: param.Times(&o.disk), Default: "100us", Doc: "how long one disk sync (fsync) takes; a disk write takes " +
			"another 20us, unless this is 0s"},
		o.ConnectionsParam(),
	}
}

// settings are the protocol's.
func (o *options) settings() protocol.Options {
	n := cmp.Or(o.copies, o.Machines())
	var p protocol.Options
	switch o.protocol {
	case "abd":
		p = protocol.ABD(n)
	case "quorum": // retired; stored results must still replay
		p = protocol.Quorum(n, n/2+1, n/2+1)
	case "lww":
		p = protocol.LastWriterWins(n)
	}
	p.Factor, p.Ties, p.Unsynced, p.QuorumTimeout = n, o.ties, !o.sync, o.timeout
	p.Read, p.Write = cmp.Or(o.read, p.Read), cmp.Or(o.write, p.Write)
	if o.repair != nil {
		p.Repair = *o.repair
	}
	if o.versions != nil {
		p.Versions = *o.versions
	}
	return p
}

// Check returns what is wrong with the quorums.
func (o *options) Check(*experiments.Scenario) (string, error) {
	p, machines := o.settings(), o.Machines()
	err := p.Validate(machines)
	switch {
	case p.Factor > machines:
		return "copies", fmt.Errorf("copies = %d, but there are %d machines to hold them", p.Factor, machines)
	case p.Read > p.Factor:
		return "read", err
	case p.Write > p.Factor:
		return "write", err
	}
	return "", nil
}

// Deduplicates tells that a retry of a write is a write of its own.
func (*options) Deduplicates() bool { return false }

// Fanout returns how many replicas an operation asks.
func (o *options) Fanout() int64 { return o.settings().Factor }

// Outlook tells that a register has no timer but that of an operation.
func (o *options) Outlook(changed sim.Time) experiments.Outlook {
	return experiments.Outlook{Until: changed.Add(2 * o.timeout)}
}

// Build adds the machines: first the replicas, then the coordinators that hold
// no data.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	settings := o.settings()
	spec := nodes.Spec{
		Boot: func() nodes.Protocol { return protocol.New(settings) },
		Disk: &disk.Options{Model: disk.Syncing(o.disk)},
	}
	replicas := w.AddMachines(name, o.Replicas, spec)
	w.Cluster.SetMembers(replicas)
	s := experiments.Servers{World: w, All: replicas, Codec: protocol.Codec{}}
	if o.Coordinators != nil {
		spec.Members = replicas
		s.Asked = w.AddMachines(name, o.Coordinators, spec)
		s.All = append(replicas[:len(replicas):len(replicas)], s.Asked...)
	}
	b := &instance{Servers: s}
	if w.Scenario.KeepsHistories() {
		b.watch(replicas, !o.sync)
		settings.Observer = b
	}
	return b
}
