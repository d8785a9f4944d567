package ask

import (
	"math"
	"time"

	"nines/nodes"
	"nines/sim"
)

// seeker is a Client that chooses among machines which can all answer.
type seeker struct {
	Port
	env      *nodes.Env
	habits   Habits
	choice   string    // the purpose of its draws
	users    uint64    // that have a session, or two if they read elsewhere than they write
	sessions []session // of those who turn to another machine, or of the keys of each machine; nil: nobody does
	lateness int64     // of the reads of all sessions, lately
	stranded bool      // see strand
}

// session is a user, or whoever else keeps to one machine as long as that serves.
type session struct {
	home, at int32    // the machine that it prefers, and the one that it asks
	back     sim.Time // when it looks next whether its home is back
	away     time.Duration
	failed   uint64 // machines that have disappointed it since its last success; bits as in Attempt
	hasty    bool   // it left its home, which then answered first
	slow     bool   // so it has come back, and stays although its patience is over
}

func newSeeker(env *nodes.Env, p Port, h Habits) *seeker {
	s := &seeker{Port: p, env: env, habits: h, choice: "choice of " + p.Name}
	switch {
	case p.Spread:
		s.spread()
	case !h.Stays && p.Alike && p.Resolver == nil:
		s.settle()
	}
	return s
}

// spread has a session for the keys of each machine.
func (s *seeker) spread() {
	least := s.leastDistance(func(int32) bool { return true })
	for i := range int32(len(s.Machines)) {
		if s.distance(i) == least {
			s.sessions = append(s.sessions, session{home: i, at: i})
		}
	}
}

// leastDistance returns that of the nearest among some machines.
func (s *seeker) leastDistance(such func(machine int32) bool) time.Duration {
	least := time.Duration(math.MaxInt64)
	for i := range int32(len(s.Machines)) {
		if such(i) {
			least = min(least, s.distance(i))
		}
	}
	return least
}

// distance is the same for all machines if the port knows none.
func (s *seeker) distance(machine int32) time.Duration {
	if site := s.Machines[machine].Site; s.Distance != nil && site != s.habits.Site {
		return s.Distance(s.habits.Site, site)
	}
	return math.MinInt64 // even if all links are alike
}

// settle gives every session a home: a machine at its own site, if there is any.
func (s *seeker) settle() {
	near := func(i int32) bool { return s.Machines[i].Site == s.habits.Site }
	s.users = uint64(max(s.habits.Sessions, 1))
	s.sessions = make([]session, s.users)
	if s.ReadAny {
		s.sessions = make([]session, 2*s.users)
	}
	home := s.env.Key("home of " + s.Name)
	for i := range s.sessions {
		at, found := s.pick(home.At(0, uint64(i)), near)
		if !found {
			at, _ = s.pick(home.At(0, uint64(i)), func(int32) bool { return true })
		}
		if id, named := s.First.Machine(); named && s.index(id) >= 0 {
			at = s.index(id)
		}
		s.sessions[i] = session{home: at, at: at}
	}
}

// pick draws one of the machines that are such, if there is any.
func (s *seeker) pick(draws sim.Stream, such func(machine int32) bool) (machine int32, found bool) {
	count := uint64(0)
	for i := range int32(len(s.Machines)) {
		if such(i) {
			count++
		}
	}
	if count == 0 {
		return 0, false
	}
	for skip := draws.Below(count); ; machine++ {
		switch {
		case !such(machine):
		case skip == 0:
			return machine, true
		default:
			skip--
		}
	}
}

// Next asks a machine, and another one if that is allowed.
func (s *seeker) Next(now sim.Time, a *Attempt, heard Heard, m nodes.Message) Step {
	step := s.next(now, a, heard, m)
	if now >= a.Until {
		s.expired(now, a)
	} else if a.astray && heard != Late && step == (Step{}) {
		s.rejoin(now, a)
	}
	return step
}

func (s *seeker) next(now sim.Time, a *Attempt, heard Heard, m nodes.Message) Step {
	switch heard {
	case Nothing:
		if a.Avoid != nil {
			return s.hedge(now, a)
		}
		if s.sessions != nil {
			s.lookHome(now, s.session(a))
		}
		return s.send(now, a)
	case Woken:
		return s.send(now, a)
	case Late:
		if a.Answer = s.Codec.Answer(&a.Operation, m); a.astray && a.Outcome == OK {
			s.served(now, a)
		} else if a.Outcome == OK {
			s.comeHome(a)
		}
		return Step{}
	case Answered:
		a.Answer = s.Codec.Answer(&a.Operation, m)
	case Refused:
		a.Answer = Answer{Outcome: Fail, Reason: "connection refused"}
		if u, ok := m.(Unavailable); ok {
			a.Reason = u.Reason
		}
	case Silence:
		if a.Answer, a.silent = (Answer{Reason: NoAnswer}), true; s.sessions != nil {
			s.strand(a, s.session(a))
		}
	}
	if s.sessions == nil || s.habits.Stays {
		return s.redirect(now, a)
	}
	if a.Outcome == OK && a.Turns == 1 && !a.Verb.Mutates {
		s.lateness = max(s.lateness-1, 0)
	}
	if a.Outcome == OK || s.Spread && heard == Answered {
		s.served(now, a)
		return Step{}
	}
	if a.Reason == TakingOver && s.Led {
		return s.pause(a)
	}
	s.unserved(now, a, heard)
	u := s.session(a)
	found := s.follow(now, a, u) || s.leave(now, a, u)
	switch {
	case a.Outcome == Unknown && a.Verb.Mutates: // it must not be sent twice
		return Step{}
	case !found:
		a.tried = 0
		return s.pause(a)
	}
	return s.send(now, a)
}

// served notes that a machine has served a session.
func (s *seeker) served(now sim.Time, a *Attempt) {
	if a.astray {
		s.rejoin(now, a)
	}
	u := s.session(a)
	if s.Led && (a.Verb.Mutates || !s.ReadAny) && a.Machine == s.Machines[u.at].ID {
		u.home = u.at
	}
	if a.Machine == s.Machines[u.home].ID {
		u.away, u.hasty = 0, false
	}
	u.failed = 0
}

func (s *seeker) session(a *Attempt) *session {
	if a.astray || a.aside {
		return &a.detour
	}
	if s.Spread {
		hashes := sim.Key(a.Key).At(0, 0)
		return &s.sessions[hashes.Below(uint64(len(s.sessions)))]
	}
	user := a.Client % s.users
	if s.ReadAny && a.Verb.Mutates {
		user += s.users
	}
	return &s.sessions[user]
}

// roundPause is how long an attempt rests when all machines have refused it: a new
// leader may be on its way.
const roundPause = 50 * time.Millisecond

// pause lets an attempt rest before its next round, unless the port gives it up.
func (s *seeker) pause(a *Attempt) Step {
	if s.GivesUp != nil && !a.silent && s.GivesUp(time.Duration(a.pauses)*roundPause) {
		return Step{}
	}
	a.pauses++
	return Step{For: roundPause}
}

// send asks the machine that a resolver names, that the session keeps to, or any.
func (s *seeker) send(now sim.Time, a *Attempt) Step {
	step, left := Step{}, a.Until.Sub(now)
	switch {
	case s.Resolver != nil:
		step.To = s.Resolver.Resolve(a.Client, now)
	case s.sessions != nil:
		at := s.session(a).at
		a.tried |= 1 << (at % 64)
		step.To = s.Machines[at].ID
		if !a.Verb.Mutates {
			step.For = s.patience(a, left)
		}
	default:
		draws := s.env.Draw(s.choice)
		step.To = s.Machines[draws.Below(uint64(len(s.Machines)))].ID
	}
	step.Message = s.Codec.Request(&a.Operation, left)
	return step
}

// machinesInTime is how many machines an attempt has time for, unless Habits say
// how much each of them gets.
const machinesInTime = 3

// patience returns how long to wait for one machine, so that there is time for
// others; 0 is as long as the attempt has. A machine with keys of its own gets all the
// time, because others must not take over only because it is slow.
func (s *seeker) patience(a *Attempt, left time.Duration) time.Duration {
	if s.habits.Patience > 0 || s.Spread || a.Until == sim.Never {
		return s.habits.Patience
	}
	turns := min(machinesInTime, len(s.Machines)) - int(a.Turns-a.hints)
	return left / time.Duration(max(turns, 1))
}

// leave moves a session away from the machine that disappointed it, to one that the
// attempt has not asked yet, and the session not in vain, at another site if there is
// one. With distances it takes the nearest. found tells whether there was any.
func (s *seeker) leave(now sim.Time, a *Attempt, u *session) (found bool) {
	fresh := a.fresh
	if fresh(u.at) { // another operation of the session has moved it
		return true
	}
	u.failed |= 1 << (u.at % 64)
	site, draws := s.Machines[u.at].Site, s.env.Draw(s.choice)
	hopeful := func(i int32) bool { return fresh(i) && u.failed>>(i%64)&1 == 0 }
	wanted := func(i int32) bool { return hopeful(i) && (s.Distance != nil || s.Machines[i].Site != site) }
	least := s.leastDistance(wanted)
	at, found := s.substitute(u, draws, func(i int32) bool { return wanted(i) && s.distance(i) == least })
	if !found {
		at, found = s.substitute(u, draws, hopeful)
	}
	if !found {
		u.failed = 0
		at, found = s.substitute(u, draws, fresh)
	}
	if found {
		u.move(now, at)
	}
	return found
}

// substitute is pick for a session that leaves its machine.
func (s *seeker) substitute(u *session, draws sim.Stream, such func(machine int32) bool) (machine int32, found bool) {
	if !s.Ring {
		return s.pick(draws, such)
	}
	count := int32(len(s.Machines))
	for step := range count {
		if machine = (u.home + step) % count; such(machine) {
			return machine, true
		}
	}
	return 0, false
}

// fresh tells whether the attempt has not asked a machine in this round.
func (a *Attempt) fresh(machine int32) bool { return a.tried>>(machine%64)&1 == 0 }

func (u *session) move(now sim.Time, to int32) {
	if u.at == u.home && to != u.home {
		u.stayAway(now)
	}
	u.at = to
}

// A session that had to leave its home looks after a second whether it is back, and
// then less and less often, as drivers of databases do.
const (
	awayFirst = time.Second
	awayMost  = time.Minute
)

func (u *session) stayAway(now sim.Time) {
	u.away = min(max(2*u.away, awayFirst), awayMost)
	u.back = now.Add(u.away)
}

// comeHome notes that the home of a session has answered first after all. Late answers may
// be chance or a pause, so sessions return only once leaving has cost a write: see strand.
func (s *seeker) comeHome(a *Attempt) {
	if s.sessions == nil || s.habits.Stays {
		return
	}
	if u := s.session(a); u.at != u.home && a.Machine == s.Machines[u.home].ID {
		if u.hasty, s.lateness = true, min(s.lateness+lateWeight, 2*lateUsual); s.stranded {
			u.at, u.away, u.failed, u.slow = u.home, 0, 0, true
		}
	}
}

// Homes are usually slow if they have lately answered more than one read in five too late.
const (
	lateWeight = 4 // reads in time that make up for a late one
	lateUsual  = 5 * lateWeight
)

// strand notes that a write has had no answer at another site, to which its session had turned
// from a home that is only slow, as homes usually are.
func (s *seeker) strand(a *Attempt, u *session) {
	s.stranded = s.stranded || s.lateness >= lateUsual && u.hasty && a.Verb.Mutates && s.Machines[s.index(a.Machine)].Site != s.Machines[u.home].Site
}

// lookHome finds out beside the operation, which is not at risk, whether the home
// of a session is back.
func (s *seeker) lookHome(now sim.Time, u *session) {
	if u.at == u.home || now < u.back {
		return
	}
	u.stayAway(now)
	s.env.Reach(s.Machines[u.home].ID, awayFirst, func(up bool) {
		if up {
			u.at = u.home
		}
	})
}
