package coordinator

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/sim"
)

// Options are shared by the servers.
type Options struct {
	Tick time.Duration // between two searches for silent sessions; required

	// CPU time: of a read on its server, of a command on the leader, and what each
	// follower adds to that.
	ReadCost, WriteCost, CopyCost time.Duration

	// Connected is for servers whose core is that of host.Connected. They serve until that
	// core gives its leader up, and then close the connections of their clients.
	Connected bool

	Defect Defect
}

// What servers tell of themselves.
var (
	Expired  = &nodes.Event{Name: "session-expired", Noun: "expired session", Doc: "the coordinator ended a session that had timed out, and deleted its ephemeral nodes"}
	Notified = &nodes.Event{Name: "watch-fired", Unit: "fired watches", Frequent: true, Doc: "servers told clients of changes that they were watching for"}
)

type server struct {
	Options
	tree
	member *host.Member
	env    *nodes.Env

	watchers []watcher
	waiting  []waiter
	links    []nodes.Request // only with Connected
	forwards []forwarded     // only with Connected

	leads   bool
	heard   map[uint64]sim.Time // on the leader: the last sign of life of each session
	touched touches             // on a follower: not yet reported
	deaf    raft.ID             // the leader that did not answer the last report
}

type watcher struct {
	watch
	client nodes.ID
}

// waiter is a request whose command is committed, but not yet applied here.
type waiter struct {
	request nodes.Request
	answer  ask.Answer
}

// Server returns the state machine of one member, for host.Options.Machine.
func (o Options) Server(m *host.Member) host.Machine {
	s := &server{Options: o, tree: decodeTree(nil), member: m, env: m.Env, heard: make(map[uint64]sim.Time)}
	s.env.Every("tick", o.Tick, s.expire)
	s.env.Every("report of sessions", o.Tick/2, s.report)
	return s
}

func (s *server) Receive(r nodes.Request) {
	switch m := r.Message.(type) {
	case touches:
		for _, id := range m {
			s.heard[id] = s.env.Monotonic()
		}
		if s.member.Leader() && r.Called() {
			r.Reply(s.env, ask.Answer{Outcome: ask.OK})
		}
	case link:
		s.accept(r)
	case call:
		if m.forwarded {
			s.propose(m, func(a ask.Answer) { r.Reply(s.env, a) })
		} else {
			s.serve(r, m)
		}
	}
}

func (s *server) serve(r nodes.Request, c call) {
	_, alive := s.sessions[c.session]
	switch leader := s.member.Status().Leader; {
	case leader == raft.None || leader == s.deaf && !s.Connected:
		s.finish(r, refusal("no leader")) // the session could expire unnoticed here
	case c.Op >= Create && leader == s.member.ID:
		s.propose(c, func(a ask.Answer) { s.finish(r, a) })
	case c.Op >= Create:
		s.forward(r, c, leader)
	case c.seen > s.index && s.Defect != AnyServer:
		s.finish(r, refusal("server is behind"))
	case c.session != 0 && !alive:
		s.finish(r, refusal(sessionExpired))
	default:
		s.touch(c.session)
		s.work(s.ReadCost, func() { s.finish(r, ask.Answer{Outcome: ask.OK}) })
	}
}

func (s *server) work(cost time.Duration, done func()) {
	if cost == 0 {
		done()
	} else {
		s.env.Work(cost, done)
	}
}

func (s *server) propose(c call, done func(ask.Answer)) {
	s.touch(c.session)
	followers := time.Duration(len(s.env.Members()) - 1)
	s.work(s.WriteCost+followers*s.CopyCost, func() { s.member.Propose(c.id, c.encode(), done) })
}

func (s *server) forward(r nodes.Request, c call, leader raft.ID) {
	c.forwarded, c.watches = true, nil
	wait := cmp.Or(c.wait, s.Tick)
	call := s.env.CallPatiently(s.member.Address(leader), c, wait, wait, func(m nodes.Message, _ bool) {
		a, ok := m.(ask.Answer)
		if !ok {
			a.Reason = "the leader did not answer"
		}
		s.finish(r, a)
	})
	if s.Connected {
		s.remember(forwarded{r, call})
	}
}

// finish replies as soon as this server's copy has the command, if there was one.
func (s *server) finish(r nodes.Request, a ask.Answer) {
	if a.Outcome != ask.OK {
		r.Reply(s.env, reply{Answer: a})
		return
	}
	if uint64(a.Result) > s.index {
		s.waiting = append(s.waiting, waiter{r, a})
		return
	}
	c := r.Message.(call)
	out := reply{Answer: a, linked: s.Connected, index: s.index, version: s.version(c.Op, c.Path), found: s.read(c.Request, uint64(a.Result))}
	s.watchers = slices.DeleteFunc(s.watchers, func(w watcher) bool { return w.session == c.session })
	for _, w := range c.watches {
		if s.version(w.op, w.path) == w.version || s.Defect == LateNotices {
			s.watchers = append(s.watchers, watcher{w, r.From})
		} else {
			out.fired = append(out.fired, w)
		}
	}
	if c.watch {
		s.watchers = append(s.watchers, watcher{watch{c.Op, c.Path, c.session, c.serial, out.version}, r.From})
	}
	r.Reply(s.env, out)
}

func (s *server) Apply(index uint64, command []byte) ask.Answer {
	c := decodeCall(command)
	a := s.apply(index, c)
	if c.Op == connect && a.Outcome == ask.OK {
		s.heard[cmp.Or(c.session, index)] = s.env.Monotonic()
	}
	s.announce()
	return a
}

func (s *server) Restore(snapshot []byte) {
	s.tree = decodeTree(snapshot)
	s.announce()
}

// announce sends the notices and the replies that a new state allows.
func (s *server) announce() {
	s.watchers = slices.DeleteFunc(s.watchers, func(w watcher) bool {
		_, alive := s.sessions[w.session]
		fires := alive && s.version(w.op, w.path) != w.version
		if fires {
			s.env.Tell(Notified, 1)
			s.env.Send(w.client, w.watch)
		}
		return fires || !alive
	})
	s.waiting = slices.DeleteFunc(s.waiting, func(w waiter) bool {
		due := uint64(w.answer.Result) <= s.index
		if due {
			s.finish(w.request, w.answer)
		}
		return due
	})
}

func (s *server) KeptCauses(keep func(sim.Cause)) {
	for _, w := range s.waiting {
		keep(w.request.Cause())
	}
	for _, r := range s.links {
		keep(r.Cause())
	}
}

// Lead gives each session its full time-out, because a new leader does not know when the
// old one last heard of it.
func (s *server) Lead(leads bool) {
	s.leads = leads
	if leads && s.Defect != KeptClocks {
		clear(s.heard)
		for _, id := range slices.Sorted(maps.Keys(s.sessions)) {
			s.touch(id)
		}
	}
}

// touch notes a sign of life.
func (s *server) touch(session uint64) {
	if session == 0 {
		return
	}
	s.heard[session] = s.env.Monotonic()
	if s.Defect == KeptClocks {
		for peer := range s.env.Peers() {
			s.env.Send(peer, touches{session})
		}
	} else if !s.member.Leader() {
		s.touched = append(s.touched, session)
	}
}

// report tells the leader which sessions are alive.
func (s *server) report() {
	leader, touched := s.member.Status().Leader, s.touched
	if leader == raft.None || leader == s.member.ID {
		return
	}
	s.touched = nil
	s.env.Call(s.member.Address(leader), touched, s.Tick, func(_ nodes.Message, ok bool) {
		s.deaf = raft.None
		if !ok {
			s.deaf, s.touched = leader, append(s.touched, touched...)
		}
	})
}

// expire proposes the end of silent sessions. A deposed leader cannot commit that.
func (s *server) expire() {
	for _, id := range slices.Sorted(maps.Keys(s.sessions)) {
		if s.leads && s.env.Monotonic().Sub(s.heard[id]) >= s.sessions[id].timeout {
			s.member.Propose(0, call{Request: Request{Op: expire}, session: id}.encode(), func(a ask.Answer) {
				if a.Outcome == ask.OK {
					s.env.Tell(Expired, 0)
				}
			})
		}
	}
}
