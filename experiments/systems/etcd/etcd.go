package etcd

import (
	"embed"
	"errors"
	"fmt"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/raft"
	"nines/nodes/consensus/etcd"
	"nines/nodes/consensus/host"
)

//go:embed lessons references measured/*.csv
var files embed.FS

// Kind is the key–value store on etcd's Raft library.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "etcd",
		Doc: "A key–value store on go.etcd.io/raft/v3, the consensus library of etcd. The library runs unmodified; the server around it is that of the kind raft, but its followers forward requests. " +
			"The faults join, leave and transfer change the members and the leader. Members change one at a time; joint consensus is not used. The topic \"libraries\" tells you how to bring a library of your own.",
		Differences: []experiments.Difference{
			{Product: "etcd", Text: "A member without a leader lets requests wait, unless the client requires a leader. Here it refuses them, and the client asks another member or asks again."},
			{Product: "etcd", Text: "Its Go client spreads requests over all endpoints in turn. Here a user keeps to one member, at its own site if there is one, and leaves it when it fails. A pinned load is a client that knows only its site's members."},
			{Product: "etcd", Text: "A member asks for one read index at a time, and reads that arrive meanwhile wait for the next. Here each read asks at once, so distant reads under load can be up to twice as fast."},
			{
				Product: "etcd", ID: "backend-commit", Direction: "optimistic",
				When: "hit(slow-disk) > 0",
				Text: "A member also commits applied entries to a database on its disk. Here only the log and snapshots use the disk, and applying takes no time, so a slow disk does less harm.",
			},
			{Product: "etcd", Text: "Members talk over TCP. Here a link with loss can drop a forwarded write, which then times out. session: true makes a link behave as TCP does."},
			{Product: "etcd", Text: "A member shortens its first election time-out when it starts. Here it waits for a whole one, except the member first in a new group."},
			{Product: "etcd", Text: "It has watches, leases, transactions, a history of revisions and a quota of space. This kind has none of them."},
		},
		Verbs:    host.Verbs,
		Usual:    raft.Kind().Usual,
		Events:   append(raft.Events(), etcd.Panicked),
		Measures: append(raft.Measures(), failoverDistance()),
		Files:    files,
		New:      func() experiments.Options { return new(options) },
	}
}

type options struct{ raft.Options }

// Params returns those of the kind raft that the library has, with etcd's defaults.
func (o *options) Params() (params []param.Param) {
	for _, p := range o.Options.Params() {
		switch p.Name {
		case "connections", "replicas", "voters", "first", "prefer", "pre-vote", "linger", "snapshots", "deduplicate", "disk":
		case "election":
			p.Value, p.Default = param.Duration(&o.Host.MinTimeout, 2*time.Millisecond, param.Day), "1s"
			p.Doc = "the shortest election time-out, as etcd's --election-timeout. The library draws a whole number of ticks, from this to just below twice this"
		case "heartbeat":
			p.Default, p.Doc = "100ms", "the length of a tick, as etcd's --heartbeat-interval. The leader sends a heartbeat at each tick"
		case "check-quorum":
			p.Doc = "a leader checks once per election time-out whether it has heard a majority, and steps down if not. Members that hear a leader ignore candidates"
		case "reads":
			p.Doc = "index: the leader answers after a round of heartbeats (ReadOnlySafe); log: after it has committed an entry; " +
				"lease: at once (ReadOnlyLeaseBased), so a leader that is cut off serves stale reads until it steps down; local: every member answers from its own data, which may be out of date"
		case "pipeline":
			p.Default = "512"
		case "defect":
			p.Value = param.Choice(&o.Host.Defect, "none volatile-votes early-ack", host.NoDefect, host.VolatileVotes, host.EarlyAck)
			p.Doc = "a deliberate bug in the server around the library, which checks should find; volatile-votes: a crash erases votes; early-ack: members answer before their disks have synced"
		default:
			continue
		}
		params = append(params, p)
	}
	return append(params, param.Param{Name: "forward", Value: param.Bool(&o.Host.Forward), Default: "true",
		Doc: "every voter serves its own clients, as in etcd: it forwards to the leader, and answers when it has applied the entry itself. " +
			"A write that is lost on the way times out after 5 s and two election time-outs. false: followers refuse and name the leader, as in the kind raft"})
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	switch h := o.Host; {
	case h.MinTimeout%h.Heartbeat != 0:
		return "election", fmt.Errorf("the library counts time in ticks, so election, %v, must be a multiple of heartbeat, %v", h.MinTimeout, h.Heartbeat)
	case h.Reads == host.ReadLease && !h.CheckQuorum:
		return "reads", errors.New("the library allows reads: lease only with check-quorum: true")
	}
	return o.Options.Check(s)
}

// Build adds the machines of a replicated map on the library.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	return o.Group(w, name, etcd.New, host.NewMap)
}
