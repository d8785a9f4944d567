package raft

import (
	"cmp"
	"embed"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/sim"
	"nines/sim/dist"
)

//go:embed lessons references
var files embed.FS

// Kind is the key–value store on Raft.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "raft",
		Doc: "A key–value store on the consensus algorithm Raft (Ongaro and Ousterhout, 2014). The members elect a leader, which answers a write when a majority has it on disk. Followers tell clients who leads. " +
			"The faults join, leave and transfer change the members and the leader. Members change one at a time; there is no joint consensus.",
		Differences: []experiments.Difference{
			{Product: "Ongaro's Raft", Text: "It gives each client a session, so that a retry never writes twice. Here a retry writes again, unless deduplicate remembers the first attempt."},
			{Product: "Ongaro's Raft", Text: "It can change several members at once, by joint consensus, and sends a snapshot in chunks. Here members change one at a time, and a snapshot is one message."},
			{Product: "Consul", Text: "Its followers forward requests to the leader. Here they name the leader, so a client that cannot reach the leader is not served. The kind etcd forwards."},
		},
		Verbs:    host.Verbs,
		Keeps:    100,
		Usual:    []string{"invariants(%s)", "lost(%s)", "leaderless(%s)", "terms(%s)"},
		Events:   Events(),
		Measures: Measures(),
		Files:    files,
		New:      func() experiments.Options { return new(Options) },
	}
}

// Options are the parameters of a group.
type Options struct {
	experiments.Placement
	Host host.Options // Group completes a copy of them
	CPU  nodes.CPU    // of each machine
	// Fixed says that the core cannot change its members, so that join and leave are refused.
	Fixed bool

	voters, first, prefer string
	disk                  dist.Distribution
}

// Params returns the parameters. Other kinds choose among them with param.Without.
func (o *Options) Params() []param.Param {
	h := &o.Host
	return []param.Param{
		{Name: "replicas", Value: param.Places(&o.Replicas), Doc: "machines, by site; default: all machines of all sites"},
		{Name: "voters", Value: param.Text(&o.voters), Doc: "the sites or machines, such as A+B1, that are members at the start. The others wait for the fault join. Default: all"},
		{Name: "first", Value: param.Text(&o.first), Doc: "the site or machine that starts an election at once, and so becomes the first leader; none: all wait for their time-outs; default: a preferred machine, or else the first voter"},
		{Name: "prefer", Value: param.Text(&o.prefer), Doc: "sites or machines, such as B or A2+A3, that should lead. Any other leader transfers its leadership to one of them that has caught up. Default: no preference"},
		{Name: "election", Value: param.Times(&h.Election), Default: "uniform(150ms, 300ms)",
			Doc: "the election time-out: how long a member waits for a leader before it starts an election. It is drawn anew for each wait. The shortest of 1,000 trial draws counts as the shortest time-out"},
		{Name: "heartbeat", Value: param.Duration(&h.Heartbeat, time.Millisecond, param.Day), Default: "50ms", Doc: "time between two heartbeats of the leader"},
		{Name: "pre-vote", Value: param.Bool(&h.PreVote), Default: "true", Doc: "a member starts an election only if a majority would vote for it; false: a member that was cut off deposes the leader when it returns"},
		{Name: "check-quorum", Value: param.Bool(&h.CheckQuorum), Default: "true", Doc: "a leader steps down if it hears no majority for the shortest election time-out, and members that hear a leader ignore candidates"},
		{Name: "reads", Value: param.Choice(&h.Reads, "index log lease local", host.ReadIndex, host.ReadLog, host.ReadLease, host.ReadLocal), Default: "index",
			Doc: "index: the leader answers after a round of heartbeats; log: after it has committed an entry; lease: at once while its lease lasts, which trusts the speed of clocks; local: every member answers from its own data, which may be out of date"},
		{Name: "lease", Value: param.Duration(&h.Lease, time.Millisecond, param.Day),
			Idle: param.Unless(func() bool { return h.Defect != host.UnconfirmedReads }, "with the defect unconfirmed-reads, a leader's lease never ends"),
			Doc:  "with reads: lease; how long a lease lasts after the leader sent a message that a majority answered. More than the shortest election time-out allows stale reads. Default: 90% of that time-out"},
		{Name: "batch", Value: param.Int(&h.Batch, 1, 1_000_000), Default: "256", Doc: "the most entries in one message. Writes form a batch while the leader's disk is busy or the pipeline is full"},
		{Name: "linger", Value: param.Duration(&h.Linger, 0, param.Day), Default: "0s", Doc: "the longest time that a write waits for others to join its batch"},
		{Name: "pipeline", Value: param.Int(&h.Pipeline, 1, 10_000), Default: "256", Doc: "how many batches the leader sends to a follower without waiting for an answer; 1: no pipelining"},
		{Name: "snapshots", Value: param.Int(&h.Snapshots, 0, 1_000_000_000), Default: "10000", Doc: "after how many entries a member takes a snapshot. Its disk then keeps only the snapshot and later entries, and a restart reads only those. Its memory keeps the entries since the previous snapshot, for slow followers. 0: never"},
		{Name: "deduplicate", Value: param.Int(&h.Deduplicate, 0, 1_000_000), Default: "0",
			Doc: "how many of the latest writes the group remembers. A retry of one of these gets its answer and has no second effect. " +
				"A later retry counts as a new write and takes effect again, without an error: there are no client sessions that could expire. 0: none, so that every retry may write again"},
		{Name: "disk", Value: param.Times(&o.disk), Default: "100us", Doc: "how long one sync of a machine's disk takes"},
		{Name: "defect", Value: param.Choice(&h.Defect, "none volatile-votes early-ack any-log unconfirmed-reads", host.NoDefect, host.VolatileVotes, host.EarlyAck, host.AnyLog, host.UnconfirmedReads), Default: "none",
			Doc: "a deliberate bug, which checks should find; volatile-votes: a crash erases votes; early-ack: members answer before their disks have synced; " +
				"any-log: voters accept a candidate whose log is behind theirs; unconfirmed-reads: a leader answers reads without checking that it still leads"},
		o.ConnectionsParam(),
	}
}

// Build adds the machines of a replicated map on package raft.
func (o *Options) Build(w *experiments.World, name string) experiments.Instance {
	return o.Group(w, name, host.Raft, host.NewMap)
}

// Deduplicates tells whether attempts of one operation are one to the group.
func (o *Options) Deduplicates() bool { return o.Host.Deduplicate > 0 }

// Check returns what is wrong with the parameters together.
func (o *Options) Check(s *experiments.Scenario) (string, error) {
	_, name, err := o.settings(s)
	return name, err
}

// settings completes the options of the host, or returns the parameter that is wrong.
func (o *Options) settings(s *experiments.Scenario) (h host.Options, name string, err error) {
	h = o.Host
	if h.MinTimeout == 0 {
		h.MinTimeout = shortest(h.Election)
	}
	switch {
	case o.Machines() < 1 || o.Machines() > int64(raft.MaxID):
		return h, "replicas", fmt.Errorf("a group needs between 1 and %d machines", raft.MaxID)
	case h.MinTimeout <= h.Heartbeat:
		return h, "election", fmt.Errorf("followers would time out between two heartbeats: the shortest time-out is %v, and must be longer than heartbeat, %v", h.MinTimeout, h.Heartbeat)
	case h.Reads == host.ReadLease:
		h.Lease = cmp.Or(h.Lease, h.MinTimeout/10*9)
	case h.Lease > 0:
		return h, "lease", fmt.Errorf("a lease has no effect without reads: lease")
	}
	if h.Voters, err = o.choose(s, o.voters); err != nil {
		return h, "voters", err
	}
	h.Plan = &host.Plan{Voters: h.Voters}
	if h.Plan.Leaders, err = o.choose(s, o.prefer); err != nil {
		return h, "prefer", err
	}
	if o.first == "none" {
		return h, "", nil
	}
	first, err := o.choose(s, o.first)
	if first &= h.Voters; err == nil && first == 0 {
		err = fmt.Errorf("%s is not among the voters", o.first)
	}
	h.First = cmp.Or(first&h.Plan.Leaders, first).First()
	return h, "first", err
}

// choose returns the servers that a text such as A+B1 names. An empty text names all.
func (o *Options) choose(s *experiments.Scenario, text string) (chosen raft.Set, err error) {
	system := s.Systems[slices.IndexFunc(s.Systems, func(p experiments.Placed) bool { return p.Options.Places() == &o.Placement })].Name
	for part := range strings.SplitSeq(text, "+") {
		some, id, name := raft.Set(0), raft.None, strings.TrimPrefix(part, system+".")
		for _, site := range o.Replicas {
			for i := range site.Machines {
				if id++; text == "" || name == site.Name || name == fmt.Sprint(site.Name, i+1) {
					some = some.With(id)
				}
			}
		}
		if some == 0 {
			return 0, mistake.Unknownf(part, "%q is no machine of %s, and no site that has one", part, system)
		}
		chosen |= some
	}
	return chosen, nil
}

// shortest estimates the lower end of a distribution, the same in every run. It rounds down
// to two digits, which gives the exact end of the usual uniform ranges.
func shortest(d dist.Distribution) time.Duration {
	least, draws := param.Day, sim.Key(0).At(0, 0)
	for range 1000 {
		least = min(least, dist.Delay(d, &draws))
	}
	unit := time.Duration(1)
	for least/unit >= 100 {
		unit *= 10
	}
	return least.Truncate(unit)
}
