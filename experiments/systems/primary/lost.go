package primary

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/disk"
	protocol "nines/nodes/replication/primary"
	"nines/workloads/history"
)

var _ contract.Keeper = account{}

func lostWrites() *experiments.Measure {
	m := contract.LostMeasure("writes", "A write is lost if it is not in the log of the primary at the end of the run, or was deleted and not restored. If no primary can be elected, it is lost if no machine has it.")
	m.Evaluate = func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		l := contract.LossOf(o, args["system"])
		return contract.CountLost(int64(len(l.Writes)), l.InDoubt || accountOf(o, args["system"]).damaged) // data from before the run is missing too
	}
	return m
}

// Surviving tells what the store has left of a write.
func (a account) Surviving(write *history.Op) contract.Effects { return a.logs.Has(write) }

// survey returns the logs of all members. An archive or a delayed replica may have more than these.
func (s *store) survey() shared.Replicas[*history.Op] {
	all, last := make(shared.Replicas[*history.Op], len(s.All)), make([]protocol.Position, len(s.All))
	for i, id := range s.All {
		m, damaged := protocol.Survey(s.World.Cluster.Node(id), s.options)
		all[i].Has, all[i].Damaged, last[i] = s.writesOf(m), damaged, m.Last()
	}
	for i := range all {
		voters := slices.Clone(s.options.Arbiters)
		for j, id := range s.All {
			if !all[j].Damaged && last[j].Compare(last[i]) <= 0 {
				voters = append(voters, id)
			}
		}
		all[i].Electable = !all[i].Damaged && s.options.Elects(voters, s.voters)
	}
	copied := s.hasCopy()
	return append(all, shared.Replica[*history.Op]{Has: func(*history.Op) contract.Effects { return contract.Once(false, copied) }})
}

// hasCopy tells whether an archive or a delayed replica may have anything.
func (s *store) hasCopy() bool {
	return slices.ContainsFunc(s.keepers, func(id nodes.ID) bool { return shared.Health(s.World.Cluster.Node(id)) != disk.Blank })
}

// writesOf returns what finds a write at a member. After a deletion or a restore, being in the log is
// neither enough nor needed.
func (s *store) writesOf(m *protocol.Member) func(*history.Op) contract.Effects {
	logged := shared.InLog(m.Writes(), s.options.Deduplicate)
	if !s.exposed {
		return func(op *history.Op) contract.Effects { return logged(op.ID) }
	}
	parts, _ := m.Holds()
	return func(op *history.Op) contract.Effects {
		if e := logged(op.ID); e.Most > 0 && holds(parts, op) {
			return e
		}
		return contract.Once(holds(parts, op), false)
	}
}
