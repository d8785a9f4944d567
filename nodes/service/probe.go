package service

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/routing/balancer"
)

// reachWithin is how long a deep health check waits for a connection. A balancer that waits less
// counts the silence as a failure, too.
const reachWithin = time.Second

// checkDeeply answers a deep health check. It fails as often as requests do by themselves, and if
// no machine of a system that they need takes a connection.
func (m *Machine) checkDeeply(request nodes.Request) {
	needs, answered := m.options.Needs(), false
	reply := func(serving bool) {
		if !answered {
			answered = true
			request.Reply(m.env, balancer.Condition{Serving: serving})
		}
	}
	if draws := m.env.Draw("error of a probe"); draws.Float64() < m.options.Errors || m.injects(true) || m.injects(false) {
		reply(false)
		return
	}
	if len(needs) == 0 {
		reply(true)
	}
	open := len(needs)
	for _, machines := range needs {
		m.reachAny(machines, func(up bool) {
			if open--; !up || open == 0 {
				reply(up)
			}
		})
	}
}

// reachAny tells once whether any of some machines takes a connection.
func (m *Machine) reachAny(machines []ask.Machine, done func(up bool)) {
	open := len(machines)
	for _, machine := range machines {
		m.env.Reach(machine.ID, reachWithin, func(up bool) {
			if open--; open >= 0 && (up || open == 0) {
				open = 0
				done(up)
			}
		})
	}
}
