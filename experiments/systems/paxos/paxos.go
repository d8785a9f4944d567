package paxos

import (
	"embed"
	"errors"
	"fmt"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/raft"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/paxos"
	"nines/sim/dist"
)

//go:embed lessons references
var files embed.FS

// Kind is the key–value store on Multi-Paxos.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "paxos",
		Doc: "A key–value store replicated with the Multi-Paxos consensus algorithm (Lamport, 2001). A member becomes the leader by " +
			"running phase 1 once for all slots of the log. It acknowledges a write once a quorum has accepted it on disk (phase 2). The quorums of " +
			"the two phases can have different sizes (Flexible Paxos; Howard et al., 2016). This kind shares the keys, events and measures of the " +
			"kind `raft`: a term there is a ballot here, and a log entry is a slot. There are no split votes, because the higher ballot wins. The " +
			"fault `transfer` moves the leadership, but the membership cannot change.",
		Differences: []experiments.Difference{
			{Product: "Lamport's Paxos", Text: "Proposers, acceptors and learners can be different machines. In the model each member has all three roles."},
			{Product: "Lamport's Paxos", Text: "The algorithm does not specify how the leader is chosen. The model uses election " +
				"timeouts, as Raft does; `proposers: any`, which lets every member propose, comes closer to leaderless Paxos."},
			{
				Product: "Chubby", ID: "wiped-voter",
				When: "shortest(amnesia) >= 0s and machines > 1",
				Text: "A replica that has lost its disk does not vote until it has caught up. In the model it votes at once, so " +
					"`amnesia` (disk loss) can lose a write, as with the kind `raft`.",
			},
		},
		Exceptions: []experiments.Exception{{Law: experiments.Effect, Case: "voters", Reason: "Setting `voters` (the initial members) is always an error, because " +
			"the membership cannot change."}},
		Verbs:    host.Verbs,
		Keeps:    90,
		Usual:    raft.Kind().Usual,
		Events:   append(raft.Events(), paxos.Preempted),
		Measures: kindMeasures(),
		Files:    files,
		New: func() experiments.Options {
			o := new(options)
			o.Host.OwnFormat, o.Fixed = true, true
			return o
		},
	}
}

type options struct {
	raft.Options
	protocol paxos.Options
	rivals   bool
	backOff  dist.Distribution
	voters   string
}

// Params returns those of the kind raft in the words of Paxos, and its own.
func (o *options) Params() []param.Param {
	p, most := &o.protocol, int64(63)
	return append(o.raftParams(), []param.Param{
		{Name: "prepare-quorum", Value: param.Int(&p.PrepareQuorum, 1, most),
			Doc: "how many members must promise in phase 1, including the new leader. `prepare-quorum` plus `accept-quorum` must exceed " +
				"the number of replicas, or writes can be lost. Default: a majority, or more if needed to intersect every accept quorum"},
		{Name: "accept-quorum", Value: param.Int(&p.AcceptQuorum, 1, most),
			Doc: "how many members must accept a write in phase 2, or confirm the leader for a read. A smaller quorum is faster, but " +
				"needs a larger `prepare-quorum`. Default: a majority, or more if needed to intersect every prepare quorum"},
		{Name: "thrifty", Label: "thrifty messaging", Value: param.Bool(&p.Thrifty), Default: "false", Idle: param.Unless(o.spares, "a quorum needs all members"),
			Doc: "whether the leader sends a write only to a quorum: the members that responded first to its last heartbeat. The other " +
				"members get the write with the next heartbeat. If a member of the quorum fails, writes wait for that heartbeat"},
		{Name: "announce", Label: "commit announcements", Value: param.Bool(&p.Announce), Default: "false",
			Doc: "whether the leader announces each chosen value at once, in a separate message. With `false`, the other members learn " +
				"of it with the leader's next message"},
		{Name: "proposers", Value: param.Choice(&o.rivals, "leader any", false, true), Default: "leader",
			Doc: "which members propose values; `leader`: only the leader, to which the other members redirect clients; `any`: each " +
				"member that receives a request tries to become the leader with a higher ballot (duelling proposers)"},
		{Name: "back-off", Label: "proposer backoff", Value: param.Times(&o.backOff), Default: "uniform(0s, 100ms)", Idle: param.Unless(func() bool { return o.rivals }, "proposers is leader"),
			Doc: "with `proposers: any`; how long a proposer waits after a higher ballot has preempted it. A new value is drawn each time"},
	}...)
}

func (o *options) raftParams() []param.Param {
	params, stable := o.Options.Params(), param.Unless(func() bool { return !o.rivals }, "proposers is any, so no member defers to a leader")
	for i := range params {
		switch p := &params[i]; p.Name {
		case "voters":
			p.Value, p.Doc = param.Text(&o.voters), "not supported: setting it is an error, because all replicas are acceptors for the whole run"
		case "pre-vote":
			p.Idle, p.Doc = stable, "whether a member starts phase 1 only if enough members for both quorums have lost contact with the "+
				"leader. With `false`, a member that returns from a network partition deposes the leader"
		case "check-quorum":
			p.Idle, p.Doc = stable, "whether a leader steps down after the minimum election timeout without contact with an accept "+
				"quorum. Members that are in contact with a leader then also ignore other proposers"
		case "lease":
			p.Doc = "with `reads: lease`; how long the leader's lease lasts, counted from when it sent a heartbeat that an accept quorum " +
				"acknowledged. A lease longer than the minimum election timeout allows stale reads. Default: 90% of that timeout"
		case "defect":
			p.Value = param.Choice(&o.Host.Defect, "none early-ack", host.NoDefect, host.EarlyAck)
			p.Doc = "a deliberate bug in the server around the protocol, which the consistency checks should find; `early-ack`: members " +
				"respond before their disks have synced"
		}
	}
	return params
}

func (o *options) quorums() (prepare, accept int64) {
	p := o.protocol
	p.Servers = o.Machines()
	return p.Quorums()
}

// spares tells whether a write can be chosen without one of the members.
func (o *options) spares() bool {
	_, accept := o.quorums()
	return accept < o.Machines()
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	if name, err := o.Options.Check(s); err != nil {
		return name, err
	}
	const tooMany = "a quorum of %d exceeds the number of replicas (%d)"
	switch p, n := o.protocol, o.Machines(); {
	case o.voters != "":
		return "voters", errors.New("the kind paxos cannot change its members, so all replicas vote; use replicas, or the kind raft")
	case p.PrepareQuorum > n:
		return "prepare-quorum", fmt.Errorf(tooMany, p.PrepareQuorum, n)
	case p.AcceptQuorum > n:
		return "accept-quorum", fmt.Errorf(tooMany, p.AcceptQuorum, n)
	case o.rivals && o.Host.Reads == host.ReadLease:
		return "reads", errors.New("a lease blocks other proposers, so it needs proposers: leader")
	}
	return "", nil
}

// Advice warns of quorums that need not intersect, and else of what the kind raft warns of.
func (o *options) Advice(s *experiments.Scenario) string {
	if prepare, accept := o.quorums(); prepare+accept <= o.Machines() {
		return fmt.Sprintf("prepare-quorum %d and accept-quorum %d need not share a member, because there are %d replicas. A new leader can then miss a chosen value, and acknowledged writes can be lost. Make their sum at least %d.",
			prepare, accept, o.Machines(), o.Machines()+1)
	}
	return o.Options.Advice(s)
}
