package trace

import (
	"slices"

	"nines/experiments/internal/scenarios/faultkind"
	"nines/sim"
)

// delay returns a fault that delayed a message which arrived, or None, and when its receiver could act on it.
func (c *chain) delay(m *Message) (fault int64, until sim.Time) {
	fault, until = m.Fault, m.Ended
	for _, i := range c.episodes {
		switch f := &c.Faults[i]; {
		case f.traits().Process == faultkind.Frozen && f.hits(m.To, until, until) && f.To > until:
			fault, until = i, f.To
		case f.traits().Links == faultkind.Degraded && fault == None && f.slows(m):
			fault = i
		}
	}
	return fault, until
}

// slows tells whether a message left over a link to which a degrade adds time.
func (f *Fault) slows(m *Message) bool {
	side := func(machine int64) int {
		return slices.IndexFunc(f.Targets, func(group []int64) bool { return slices.Contains(group, machine) })
	}
	from, to := side(m.From), side(m.To)
	crosses := from >= 0 && to >= 0 && from != to && f.From <= m.Sent && m.Sent < f.To
	return crosses && (f.params["latency"] != "" || f.params["delay"] != "")
}

// trigger is the last message that a machine received before it did what a sentence tells.
type trigger struct {
	message *Message // nil if there is none
	acted   sim.Time
}

// addDelayed marks a trigger as late if a fault delayed it, and the machine acted soon after.
func (c *chain) addDelayed(t trigger) {
	m := t.message
	if m == nil || slices.Contains(c.late, m) {
		return
	}
	fault, until := c.delay(m)
	if fault == None || until > t.acted || t.acted.Sub(until) > until.Sub(m.Sent) {
		return
	}
	c.late, c.messages[m] = append(c.late, m), true
	c.sayFirst(until, "%s is received, %s after it was sent (%s)", c.messageName(m), span(until.Sub(m.Sent)), c.quotedFault(fault))
}
