package ledger

import (
	"fmt"
	"maps"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/internal/replicated"
	"nines/sim"
	"nines/sim/deque"
	"nines/sim/dist"
)

// server takes requests, and gives them to the log.
type server struct {
	replicated.WholeLog
	accounts
	member     *host.Member
	env        *nodes.Env
	serving    bool
	lockQueues map[uint64]*lockQueue // by key
}

// call is a request that has not been answered.
type call struct {
	command
	request nodes.Request
	until   sim.Time // its sender waits, by the monotonic clock
}

// lockQueue has the calls that wait for the lock of a key, oldest first.
type lockQueue struct {
	deque.Deque[*call]
	logging bool // the one before them is on its way into the log
}

// Lead sends those who wait for a lock to the next leader.
func (s *server) Lead(leads bool) {
	s.serving = leads
	for _, key := range slices.Sorted(maps.Keys(s.lockQueues)) {
		for l := s.lockQueues[key]; l.Len() > 0; {
			s.reply(l.Pop(), s.member.Refusal())
		}
	}
	clear(s.lockQueues)
}

// Receive works on a request.
func (s *server) Receive(request nodes.Request) {
	r, ok := request.Message.(ask.Request)
	if !ok {
		panic(fmt.Sprintf("ledger: unknown message %T from %d", request.Message, request.From))
	}
	c := &call{command{r.Verb, r.ID, r.Client, r.Key, s.env.Now()}, request, s.env.Monotonic().Add(r.Remaining)}
	switch {
	case !slices.Contains(allVerbs, c.verb):
		s.reply(c, ask.Answer{Outcome: ask.Fail, Reason: "a ledger cannot " + c.verb.Name})
	case !s.serving:
		s.reply(c, s.member.Refusal())
	case s.Service == nil, c.verb == Commit || c.verb == Abort, s.knows(&c.command): // these take no time
		s.worked(c)
	default:
		draws := s.env.Draw("service")
		d := dist.Delay(s.Service, &draws)
		s.Books.works(d)
		s.env.After(d, func() { s.worked(c) })
	}
}

func (s *server) worked(c *call) {
	switch {
	case s.fails():
		s.reply(c, ask.Answer{Reason: "error"}) // as after any server error, the caller cannot tell what was done
	case !s.serving:
		s.reply(c, s.member.Refusal())
	case c.verb != Prepare || s.holdings[s.claimOf(&c.command)] != holding{}:
		s.propose(c, func() { s.admit(c.key) })
	default:
		if s.lockQueues[c.key] == nil {
			s.lockQueues[c.key] = new(lockQueue)
		}
		s.lockQueues[c.key].Push(c)
		s.admit(c.key)
	}
}

func (s *server) fails() bool {
	if s.Errors == 0 {
		return false
	}
	draws := s.env.Draw("error")
	return draws.Float64() < s.Errors
}

// admit lets the next call try for the lock of a key, if that is free. This only spares the log
// commands that would fail. Whether a call gets the lock is decided when its command is applied.
func (s *server) admit(key uint64) {
	l := s.lockQueues[key]
	if l == nil || l.logging {
		return
	}
	for l.Len() > 0 && (*l.First()).until <= s.env.Monotonic() {
		l.Pop()
	}
	if l.Len() == 0 {
		delete(s.lockQueues, key)
	} else if s.locks[key] == 0 {
		l.logging = true
		s.propose(l.Pop(), func() {
			l.logging = false
			s.admit(key)
		})
	}
}

// propose answers a call when its command is durable, and then goes on.
func (s *server) propose(c *call, then func()) {
	c.at = s.env.Now()
	s.member.Propose(0, c.encode(), func(a ask.Answer) {
		s.reply(c, a)
		then()
	})
}

func (s *server) reply(c *call, a ask.Answer) { replicated.Reply(s.env, c.request, a) }

// Apply does a command of the log.
func (s *server) Apply(index uint64, record []byte) ask.Answer {
	c := decode(record)
	result, replayed := s.execute(&c)
	if s.Books.note(index, &c, result, replayed) && replayed {
		s.env.Tell(Replays, 1)
	}
	return result.answer()
}

// KeptCauses names the calls that wait for a lock.
func (s *server) KeptCauses(keep func(sim.Cause)) {
	for _, key := range slices.Sorted(maps.Keys(s.lockQueues)) {
		for c := range s.lockQueues[key].All() {
			keep((*c).request.Cause())
		}
	}
}
