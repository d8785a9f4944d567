package tickets

import (
	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/coordination/tickets"
	"nines/nodes/disk"
	"nines/sim"
	"nines/workloads/history"
)

// instance is an office that has been built.
type instance struct {
	experiments.Servers
	keeper *nodes.Node
	starts account
}

// account has what the keeper's disk knew at each start, and at the end if it is down. Numbers are
// used again after a loss, so the end alone does not show it.
type account []reading

var _ contract.Keeper = account{}

type reading struct {
	at      sim.Time
	highest ask.Value
	damaged bool
}

func watch(s experiments.Servers) *instance {
	b := &instance{Servers: s, keeper: s.World.Cluster.Node(s.All[0])}
	if s.World.Scenario.KeepsHistories() {
		s.World.Cluster.Watch(func(i nodes.Incident) {
			if i.Node == b.keeper && i.What == nodes.Started {
				b.starts = append(b.starts, b.read())
			}
		})
	}
	return b
}

func (b *instance) read() reading {
	highest, health := protocol.Survey(b.keeper.Disk())
	return reading{b.World.Engine.Now(), highest, health == disk.Damaged}
}

// Account returns the readings.
func (b *instance) Account() any {
	if b.keeper.Up() {
		return b.starts
	}
	last := b.read()
	if last.damaged { // it may never start again
		last.highest = 0
	}
	return append(b.starts, last)
}

// Surviving tells whether the keeper has always known of a ticket.
func (a account) Surviving(take *history.Op) contract.Effects {
	sure := take.Outcome == ask.OK
	for _, r := range a {
		if r.at >= take.Return && r.highest < take.Result {
			if sure = false; !r.damaged {
				return contract.Effects{}
			}
		}
	}
	return contract.Once(sure, true)
}
