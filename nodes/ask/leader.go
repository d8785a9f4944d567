package ask

import (
	"slices"

	"nines/nodes"
	"nines/sim"
)

// Hint is the machine that a refusal tells the client to ask instead, such as the leader.
// The zero Hint names nobody. A hint may be out of date, and a client ignores one that
// names a machine outside its Port.
type Hint struct{ above nodes.ID } // the machine's ID plus one

// Try returns the hint that names a machine.
func Try(machine nodes.ID) Hint { return Hint{machine + 1} }

// Machine returns the machine that the hint names, if there is one.
func (h Hint) Machine() (machine nodes.ID, named bool) { return h.above - 1, h.above != 0 }

// TakingOver is the reason of a refusal by a leader that is elected, but does not serve yet. A client
// asks it again after a pause, because it could lose all its time at the old leader.
const TakingOver = "the new leader is not ready"

// search is how far an attempt has come in finding the machine that serves.
type search struct {
	hints  int64   // that it has followed
	named  int32   // by the last of them
	back   bool    // its last hint led to a machine that it had asked before
	aside  bool    // it is a hedge, and has a session of its own in detour
	silent bool    // a machine has left it unanswered, and may still answer
	astray bool    // it asks others while its session stays with a machine
	left   int32   // that machine
	pauses int32   // after rounds in which nobody served it
	detour session // the copy of its session that moves meanwhile
}

// follow moves a session to the machine that a refusal names, and tells whether it did.
// That machine may have been elected since it was last asked, so it can be asked again.
// But then the next one is a new one: hints that are out of date must not form a loop.
func (s *seeker) follow(now sim.Time, a *Attempt, u *session) bool {
	id, named := a.Hint.Machine()
	back := a.back
	a.back = false
	if !named || id == a.Machine {
		return false
	}
	at := s.index(id)
	if at < 0 || back && !a.fresh(at) {
		return false
	}
	a.hints, a.named, a.back = a.hints+1, at, !a.fresh(at)
	u.move(now, at)
	return true
}

// redirect lets a client that stays follow one hint, if that names another of the machines that it may ask.
func (s *seeker) redirect(now sim.Time, a *Attempt) Step {
	id, named := a.Hint.Machine()
	followsHints := s.habits.Stays && s.Led && s.Resolver == nil
	firstRefusal := a.Outcome == Fail && a.hints == 0
	namesOther := named && id != a.Machine && s.index(id) >= 0
	if !followsHints || !firstRefusal || !namesOther {
		return Step{}
	}
	a.hints++
	return Step{To: id, Message: s.Codec.Request(&a.Operation, a.Until.Sub(now))}
}

// index returns the place of a machine in the port, or -1.
func (s *seeker) index(id nodes.ID) int32 {
	return int32(slices.IndexFunc(s.Machines, func(m Machine) bool { return m.ID == id }))
}

// unserved notes that a machine has refused, or has not answered yet. If each answer comes
// from a leader, that need not be the fault of the machine: the leader may be far, or there
// may be none. A machine may also be known to be slow. So the attempt asks others while its
// session stays.
func (s *seeker) unserved(now sim.Time, a *Attempt, heard Heard) {
	if heard == Silence && a.hints > 0 { // those who gave them may know better by now
		a.tried = 1 << (s.index(a.Machine) % 64)
	}
	silentRead := heard == Silence && !a.Verb.Mutates
	viaLeader := s.Relayed || s.Led && !s.ReadAny
	slow := silentRead && (viaLeader || s.session(a).slow)
	leaderless := heard == Answered && a.Outcome == Fail && s.Relayed
	mayDetour := !a.astray && now < a.Until
	if (slow || leaderless) && mayDetour {
		a.detour = *s.session(a)
		a.astray, a.left = true, s.index(a.Machine)
	}
}

// rejoin ends a detour. The session goes to the machine that has served, or else leaves
// the one that has not.
func (s *seeker) rejoin(now sim.Time, a *Attempt) {
	a.astray = false
	u := s.session(a)
	switch {
	case u.at != a.left && (a.Outcome != OK || !s.Led): // it has moved meanwhile, perhaps back home
	case a.Outcome == OK:
		u.move(now, s.index(a.Machine))
	default:
		u.failed, a.tried = u.failed|a.detour.failed, 1<<(u.at%64)
		s.leave(now, a, u)
	}
}

// expired notes that an attempt has had all its time. If a hint came too late for an answer,
// the session goes to that machine once it is seen to be up. Otherwise each operation would
// lose its time in the same way.
func (s *seeker) expired(now sim.Time, a *Attempt) {
	if a.astray {
		s.rejoin(now, a)
	}
	if a.hints == 0 || a.aside || a.Outcome == OK || s.habits.Stays {
		return
	}
	if u, named := s.session(a), a.named; u.at != named {
		s.env.Reach(s.Machines[named].ID, awayFirst, func(up bool) {
			if up && u.failed != 0 { // nobody has served it since
				u.move(s.env.Monotonic(), named)
			}
		})
	}
}
