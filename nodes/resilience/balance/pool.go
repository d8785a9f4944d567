package balance

import (
	"fmt"
	"slices"

	"nines/sim"
)

// Health says when machines are removed and readmitted. The zero value removes
// none.
type Health struct {
	// RemoveAfter is how many failures in a row remove a machine; 0 is never.
	RemoveAfter int64

	// ReadmitAfter is how many successes in a row readmit it; 0 is 1.
	ReadmitAfter int64

	// Least is the panic threshold: while fewer machines are healthy, all are up,
	// because the few could not bear the load of all. 0 is no threshold.
	Least int64
}

// Pool is a number of machines, from 0 on, as their balancer sees them. Make
// one with NewPool.
type Pool struct {
	health   Health
	machines []machine
	up       []int32 // numbers of the machines that are up, ascending
	healthy  int64
}

type machine struct {
	active  int64
	streak  int64 // results in a row that speak against its state
	removed bool  // by its results
	ejected bool  // by Eject
	absent  bool  // by SetExists
	tried   bool  // by the request for which PickOther picks
	down    bool
}

func (m *machine) healthy() bool { return !m.removed && !m.ejected && !m.absent }

const machinesMax = 1 << 20

// NewPool returns a pool of idle machines that are up.
func NewPool(machines int, h Health) *Pool {
	if machines < 1 || machines > machinesMax {
		panic(fmt.Sprintf("balance: a pool of %d machines: from 1 to %d", machines, machinesMax))
	}
	if h.RemoveAfter < 0 || h.ReadmitAfter < 0 {
		panic(fmt.Sprintf("balance: removed after %d failures, readmitted after %d successes: neither may be negative", h.RemoveAfter, h.ReadmitAfter))
	}
	h.ReadmitAfter = max(h.ReadmitAfter, 1)
	p := &Pool{health: h, machines: make([]machine, machines), up: make([]int32, machines), healthy: int64(machines)}
	for i := range p.up {
		p.up[i] = int32(i)
	}
	return p
}

// Size returns how many machines there are, up or not.
func (p *Pool) Size() int { return len(p.machines) }

// Healthy returns how many machines are neither removed nor ejected.
func (p *Pool) Healthy() int64 { return p.healthy }

// IsHealthy tells whether a machine is neither removed nor ejected.
func (p *Pool) IsHealthy(machine int) bool {
	return p.machines[machine].healthy() || !p.Exists(machine)
}

// Panics tells whether so few machines are healthy that all are up.
func (p *Pool) Panics() bool { return p.healthy < p.health.Least }

// Begin counts a request that was sent to a machine, End one that has ended.
func (p *Pool) Begin(machine int) { p.machines[machine].active++ }

// End counts a request that has ended, answered or not.
func (p *Pool) End(machine int) {
	m := &p.machines[machine]
	if m.active == 0 {
		panic(fmt.Sprintf("balance: End for machine %d, which has 0 requests", machine))
	}
	m.active--
}

// Report tells the result of a request or of a health check. It returns whether
// that removed or readmitted the machine.
func (p *Pool) Report(machine int, success bool) (changed bool) {
	m := &p.machines[machine]
	if success != m.removed { // as expected of a machine in this state
		m.streak = 0
		return false
	}
	m.streak++
	limit := p.health.RemoveAfter
	if m.removed {
		limit = p.health.ReadmitAfter
	}
	if limit == 0 || m.streak < limit {
		return false
	}
	p.turn(machine, &m.removed)
	m.streak = 0
	return true
}

// Remove takes a machine out as if it had failed often enough.
func (p *Pool) Remove(machine int) {
	m := &p.machines[machine]
	if m.streak = 0; !m.removed {
		p.turn(machine, &m.removed)
	}
}

// Eject takes a machine out whatever its results are, until it is asked to Return.
func (p *Pool) Eject(machine int) {
	if m := &p.machines[machine]; !m.ejected {
		p.turn(machine, &m.ejected)
	}
}

// Return ends what Eject began.
func (p *Pool) Return(machine int) {
	if m := &p.machines[machine]; m.ejected {
		p.turn(machine, &m.ejected)
	}
}

// Exists tells whether a machine is there at all.
func (p *Pool) Exists(machine int) bool { return !p.machines[machine].absent }

// SetExists says whether a machine is there, and forgets its results. One that is not there is never
// up, not even in a panic, and does not count as Healthy.
func (p *Pool) SetExists(machine int, exists bool) {
	m := &p.machines[machine]
	if m.absent == exists {
		p.turn(machine, &m.absent)
	}
	if m.streak = 0; m.removed {
		p.turn(machine, &m.removed)
	}
	p.Return(machine)
}

// SetLeast changes the panic threshold.
func (p *Pool) SetLeast(least int64) {
	p.health.Least = least
	for i := range p.machines {
		p.list(i)
	}
}

// turn changes one thing that speaks against a machine.
func (p *Pool) turn(machine int, reason *bool) {
	m, panicked := &p.machines[machine], p.Panics()
	if m.healthy() {
		p.healthy--
	}
	*reason = !*reason
	if m.healthy() {
		p.healthy++
	}
	if p.Panics() == panicked {
		p.list(machine)
		return
	}
	for i := range p.machines {
		p.list(i)
	}
}

// list keeps the numbers of those that are up in order.
func (p *Pool) list(machine int) {
	m := &p.machines[machine]
	up := !m.tried && !m.absent && (m.healthy() || p.Panics())
	if up != m.down {
		return
	}
	m.down = !up
	i, _ := slices.BinarySearch(p.up, int32(machine))
	if up {
		p.up = slices.Insert(p.up, i, int32(machine))
	} else {
		p.up = slices.Delete(p.up, i, i+1)
	}
}

// PickOther picks a machine for a request that some machines have not served: any
// but these.
func (p *Pool) PickOther(tried []int, by Policy, client uint64, draws *sim.Stream) (machine int, ok bool) {
	p.try(tried, true)
	defer p.try(tried, false)
	return by.Pick(p, client, draws)
}

func (p *Pool) try(machines []int, tried bool) {
	for _, i := range machines {
		p.machines[i].tried = tried
		p.list(i)
	}
}

// Wavers tells whether the latest results speak against the state of some machine.
func (p *Pool) Wavers() bool {
	return slices.ContainsFunc(p.machines, func(m machine) bool { return m.streak > 0 })
}

// KeepsOut tells whether a machine gets no request, even if it is not ejected.
func (p *Pool) KeepsOut(machine int) bool {
	return p.machines[machine].absent || p.machines[machine].removed && !p.Panics()
}
