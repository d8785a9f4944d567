package paxos

import (
	"cmp"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/experiments/systems/internal/shared"
	"nines/experiments/systems/raft"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/paxos"
)

type group struct {
	*raft.Group
	options *options
	cores   *paxos.Group
}

// Build adds the machines of a replicated map on package paxos.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	_, accept := o.quorums()
	cores := &paxos.Group{Options: o.protocol, Rivals: o.rivals, BackOff: o.backOff, Observer: &paxos.Observer{Quorum: accept}}
	g := group{o.Group(w, name, cores.Core, host.NewMap), o, cores}
	cores.Observer.Overwritten = g.Overwritten
	cores.Observer.Violated, cores.Observer.Name = g.Violated, g.MemberName
	return g
}

// Port returns the members. If any may propose, each serves its own clients.
func (g group) Port() ask.Port {
	if g.options.rivals {
		return g.Servers.Port()
	}
	return g.Group.Port()
}

type account struct {
	raft.Account
	syncs int64 // of all disks
	logs  shared.Replicas[ask.ID]
}

// Account returns what the measures need.
func (g group) Account() any {
	observer := g.cores.Observer
	a := account{Account: raft.NewAccount(cmp.Or(observer.Violations[:]...), int64(observer.Highest.Round()), nil, false)}
	a.Account = g.Dated(a.Account)
	if g.World.Scenario.KeepsHistories() {
		a.logs = g.logs()
	}
	a.syncs = -observer.Starts // opening a log takes a sync, which is not the protocol's
	for _, id := range g.All {
		a.syncs += int64(g.World.Cluster.Node(id).Disk().Counts().Syncs)
	}
	return a
}

// kindMeasures returns those of the kind raft in the words of Paxos, and its own.
func kindMeasures() []*experiments.Measure {
	all := raft.Measures()
	for _, m := range all {
		switch m.Name {
		case "invariants":
			m.Clause, m.Label = "the system SYSTEM kept the invariants of Paxos", "invariants of Paxos in SYSTEM"
			m.Doc = "Whether the safety properties of Paxos held, checked at every change of every disk. At most one value is chosen for " +
				"a log slot. A member applies only chosen values. A ballot proposes at most one value for a slot. A new leader learns all chosen " +
				"values. A value counts as chosen once a phase 2 quorum (`accept-quorum`) has had it on disk in the same ballot, even if no member knows that yet."
		case "lost":
			m.Doc = contract.LostMeasure("writes", "A write is lost if, at the end of the run, it is neither in the latest snapshot nor the value with the highest ballot in its slot.").Doc
		case "terms":
			m.Counts, m.Clause, m.Label = "rounds", "the ballots of SYSTEM went through VALUE rounds", "rounds of ballots in SYSTEM"
			m.Title = "rounds of ballots"
			m.Doc = "The round number of the highest ballot that any member has promised. A proposer uses the round after the highest " +
				"that it has seen, so a group that keeps its first leader stays in round 1."
		}
	}
	return append(all, &experiments.Measure{
		Name: "forced-writes", Args: []experiments.Arg{measures.System}, Unit: experiments.PerOperation, Counts: "syncs", Whole: true, Evaluate: forcedWrites,
		Clause: "the disks of SYSTEM did VALUE syncs for each operation", Label: "syncs per operation of SYSTEM",
		Title: "syncs per operation", Example: "forced-writes(store)",
		Doc: "Disk syncs per operation, summed over all members. It covers the whole run, including the time simulated after the last request (`measure.drain`). Syncs for elections and snapshots count too, but not the sync that opens the log when a member starts. Writes in a batch " +
			"share one sync.",
	})
}

func forcedWrites(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation, Num: o.Account(args["system"]).(account).syncs}
	for _, a := range o.Askings {
		if a.To == args["system"] {
			q.Den += a.Journal.Len()
		}
	}
	return q
}
