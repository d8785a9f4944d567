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
		Doc: "A key–value store on Multi-Paxos (Lamport, 2001). A member becomes the leader by running phase 1 once for all slots of the log. It answers a write when a quorum has accepted it on disk. " +
			"The two quorums can have different sizes (Flexible Paxos; Howard et al., 2016). It has the keys, events and measures of the kind raft: read ballot for term, and slot for entry. " +
			"Votes never split, because the higher ballot wins. The fault transfer changes the leader; the members cannot change.",
		Differences: []experiments.Difference{
			{Product: "Lamport's Paxos", Text: "Its proposers, acceptors and learners can be different machines. Here each member is all three."},
			{Product: "Lamport's Paxos", Text: "It leaves the choice of the leader open. Here members use time-outs as in Raft; proposers: any comes closer to having no leader."},
			{
				Product: "Chubby", ID: "wiped-voter",
				When: "shortest(amnesia) >= 0s and machines > 1",
				Text: "A replica that has lost its disk does not vote until it has caught up. Here it votes at once, so amnesia can lose a write, as with the kind raft.",
			},
		},
		Exceptions: []experiments.Exception{{Law: experiments.Effect, Case: "voters", Reason: "The key voters is always refused, because the members cannot change."}},
		Verbs:      host.Verbs,
		Keeps:      90,
		Usual:      raft.Kind().Usual,
		Events:     append(raft.Events(), paxos.Preempted),
		Measures:   kindMeasures(),
		Files:      files,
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
			Doc: "how many members must promise in phase 1, the new leader among them. The sum of the two quorums must exceed the number of replicas, or writes can be lost. Default: a majority, or more if accept-quorum needs that"},
		{Name: "accept-quorum", Value: param.Int(&p.AcceptQuorum, 1, most),
			Doc: "how many members must accept a write in phase 2, or confirm a read. A smaller one is faster, but needs a larger prepare-quorum. Default: a majority, or more if prepare-quorum needs that"},
		{Name: "thrifty", Value: param.Bool(&p.Thrifty), Default: "false", Idle: param.Unless(o.spares, "a quorum needs all members"),
			Doc: "the leader sends a write only to the quorum that answered its last heartbeat first. The others get it with the next heartbeat. If one of that quorum fails, writes wait for that heartbeat"},
		{Name: "announce", Value: param.Bool(&p.Announce), Default: "false",
			Doc: "the leader tells the others at once what is chosen, in a message of its own; false: they learn it with its next message"},
		{Name: "proposers", Value: param.Choice(&o.rivals, "leader any", false, true), Default: "leader",
			Doc: "leader: the others refuse requests and name the leader; any: each member that gets a request takes the lead with a higher ballot, so that proposers compete"},
		{Name: "back-off", Value: param.Times(&o.backOff), Default: "uniform(0s, 100ms)", Idle: param.Unless(func() bool { return o.rivals }, "proposers is leader"),
			Doc: "with proposers: any; how long a proposer waits after a higher ballot has preempted it. It is drawn anew each time"},
	}...)
}

func (o *options) raftParams() []param.Param {
	params, stable := o.Options.Params(), param.Unless(func() bool { return !o.rivals }, "proposers is any, so nobody defers to a leader")
	for i := range params {
		switch p := &params[i]; p.Name {
		case "voters":
			p.Value, p.Doc = param.Text(&o.voters), "refused, because all replicas are acceptors for the whole run"
		case "pre-vote":
			p.Idle, p.Doc = stable, "a member starts phase 1 only if both quorums would be reached by members that miss a leader; false: a member that was cut off deposes the leader when it returns"
		case "check-quorum":
			p.Idle, p.Doc = stable, "a leader steps down if it hears no accept-quorum for the shortest election time-out, and members that hear a leader ignore other proposers"
		case "lease":
			p.Doc = "with reads: lease; how long a lease lasts after the leader sent a heartbeat that an accept-quorum answered. More than the shortest election time-out allows stale reads. Default: 90% of that time-out"
		case "defect":
			p.Value = param.Choice(&o.Host.Defect, "none early-ack", host.NoDefect, host.EarlyAck)
			p.Doc = "a deliberate bug in the server around the protocol, which checks should find; early-ack: members answer before their disks have synced"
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
	const tooMany = "a quorum of %d is more than all replicas, which are %d"
	switch p, n := o.protocol, o.Machines(); {
	case o.voters != "":
		return "voters", errors.New("the kind paxos cannot change its members, so all replicas vote; use replicas, or the kind raft")
	case p.PrepareQuorum > n:
		return "prepare-quorum", fmt.Errorf(tooMany, p.PrepareQuorum, n)
	case p.AcceptQuorum > n:
		return "accept-quorum", fmt.Errorf(tooMany, p.AcceptQuorum, n)
	case o.rivals && o.Host.Reads == host.ReadLease:
		return "reads", errors.New("a lease keeps other proposers away, so it needs proposers: leader")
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
