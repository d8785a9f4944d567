package coordinator

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	protocol "nines/nodes/coordination/coordinator"
	"nines/sim"
)

// raftParams returns the parameters that the kind shares with raft.
func (o *options) raftParams() []param.Param {
	table := param.Without(o.Options.Params(), "voters", "reads", "lease", "deduplicate", "defect", "connections")
	for i, p := range table {
		if !slices.Contains([]string{"election", "heartbeat", "pre-vote", "check-quorum"}, p.Name) {
			continue
		}
		table[i].Idle = func() string {
			if o.server.Connected {
				return "timing is zookeeper: set tick and sync-limit"
			}
			if p.Idle != nil {
				return p.Idle()
			}
			return ""
		}
	}
	return table
}

// findClients notes whether workers or a primary use this coordinator.
func (o *options) findClients(s *experiments.Scenario) {
	for _, p := range s.Systems {
		keys := s.Resolved.Get("systems").Get(p.Name)
		for _, key := range []string{"coordinator", "elect"} {
			n := keys.Get(key)
			if n == nil || s.System(n.Text) == nil || s.System(n.Text).Options.Places() != &o.Placement {
				continue
			}
			o.dialled = true
			if session := keys.Get("session"); key == "elect" && session != nil {
				asked, _ := sim.ParseDuration(session.Text) // the primary reports what is wrong
				o.asked = max(o.asked, asked)
			} else {
				o.granted = true
			}
		}
	}
}

// These return why a key has no effect, or "" if it has one.

func (o *options) alone() string {
	if o.Machines() == 1 {
		return "there is no follower"
	}
	return ""
}

func (o *options) withoutSyncLimit() string {
	if !o.server.Connected {
		return "timing is not zookeeper"
	}
	return o.alone()
}

func (o *options) withoutSessions() string {
	const usual = 10 * time.Second
	// With other ticks Check demands another session, even if nobody opens one.
	if tick := o.server.Tick; o.granted || usual < 2*tick || usual > 20*tick {
		return ""
	}
	if o.dialled {
		return "the store that uses this coordinator sets its own session timeout, such as Patroni's ttl"
	}
	return "only workers, and a primary with elect, open sessions"
}

func (o *options) withoutLocalReads() string {
	if o.read == protocol.SyncGet && !o.dialled {
		return "reads is sync, so reads cost as much as writes"
	}
	return ""
}
