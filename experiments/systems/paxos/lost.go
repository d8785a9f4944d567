package paxos

import (
	"slices"

	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	consensus "nines/nodes/consensus/raft"
	"nines/nodes/disk"
	"nines/workloads/history"
)

// Surviving tells what the group has left of a write.
func (a account) Surviving(write *history.Op) contract.Effects { return a.logs.Has(write.ID) }

// logs returns what the next leader may find. If no prepare-quorum is up, members have to come back. Then
// it finds most by asking all, and least by asking those that have lost their disks and those that know least.
func (g group) logs() shared.Replicas[ask.ID] {
	prepare, _ := g.options.quorums()
	if up := g.Running(); int64(up.Len()) >= prepare {
		return shared.Replicas[ask.ID]{{Has: g.found(up), Electable: true}}
	}
	var having [disk.Damaged + 1]consensus.Set
	for i, id := range g.All {
		health := shared.Health(g.World.Cluster.Node(id))
		having[health] = having[health].With(consensus.ID(i + 1))
	}
	known := make(map[consensus.ID]int)
	for id := range having[disk.Intact].All() {
		known[id] = len(g.cores.Observer.Kept(consensus.Set(0).With(id)))
	}
	var fewest consensus.Set
	lacking := int(prepare) - int(having[disk.Blank].Len())
	for _, id := range slices.SortedStableFunc(having[disk.Intact].All(), func(a, b consensus.ID) int { return known[a] - known[b] }) {
		if lacking > 0 {
			fewest, lacking = fewest.With(id), lacking-1
		}
	}
	return shared.Replicas[ask.ID]{
		{Has: g.found(having[disk.Intact]), Electable: lacking <= 0, Damaged: having[disk.Damaged] != 0},
		{Has: g.found(fewest), Electable: lacking <= 0},
	}
}

// found returns the log of a leader that asks some members.
func (g group) found(asked consensus.Set) func(ask.ID) contract.Effects {
	var ids []ask.ID
	for _, value := range g.cores.Observer.Kept(asked) {
		ids = append(ids, host.Identity(value))
	}
	return shared.InLog(ids, g.options.Host.Deduplicate)
}
