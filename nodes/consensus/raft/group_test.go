package raft_test

import (
	"fmt"
	"strings"
	"time"

	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
)

// group is servers, their disks and a network, which move only when a test says so.
type group struct {
	options raft.Options
	bug     string // the rule that is broken
	all     raft.Set
	servers [8]server
	network []raft.Message

	observer  host.Observer
	committed uint64   // the most that any server has applied
	reads     []uint64 // for each read, what was committed when it began
	stale     string
	story     *strings.Builder // nil: nobody listens
}

type server struct {
	*raft.Node
	disk     raft.Stable
	slow     bool // the disk syncs only on request
	unsynced []raft.Effects
	clock    time.Duration
	applied  uint64
	was      raft.Status
}

func newGroup(all, voters raft.Set, o raft.Options) *group {
	o.MinTimeout = time.Second
	g := &group{options: o, all: all}
	for id := range all.All() {
		g.servers[id].disk = raft.Bootstrap(voters)
		g.restart(id)
	}
	return g
}

// set reads "13" as servers 1 and 3.
func set(digits string) (s raft.Set) {
	for _, d := range digits {
		s = s.With(raft.ID(d - '0'))
	}
	return s
}

func (g *group) tell(format string, args ...any) {
	if g.story != nil {
		fmt.Fprintf(g.story, format+"\n", args...)
	}
}

func (g *group) violations() string { return strings.Join(g.observer.Violations[:], "") + g.stale }

func (g *group) restart(id raft.ID) {
	s := &g.servers[id]
	if g.bug == "vote not saved" {
		s.disk.Vote = raft.None
	}
	*s = server{Node: raft.New(id, s.disk, g.options), disk: s.disk, applied: s.disk.Snapshot.Index}
	g.observer.Started(id, s.disk)
}

// carryOut does what a server's effects say.
func (g *group) carryOut(id raft.ID) {
	s := &g.servers[id]
	g.mutateLeader(s)
	e, is := s.Effects(), s.Status()
	g.mutateEffects(s, &e)
	g.observer.Wrote(id, e.Save)
	g.observer.Committed(id, is.Term, e.Committed)
	if is.Role != s.was.Role || is.Term != s.was.Term {
		g.observer.Became(id, is)
		g.tell("  S%d is %v in term %d", id, is.Role, is.Term)
	}
	if e.Restore != nil {
		s.applied = e.Restore.Index
	}
	for _, entry := range e.Committed {
		s.applied++
		g.tell("  S%d applies %v", id, entry)
	}
	if e.Readable > 0 {
		g.tell("  S%d answers read %d", id, e.Readable)
		if s.applied < g.reads[e.Readable-1] {
			g.stale = "stale read"
		}
	}
	g.committed, g.network = max(g.committed, s.applied), append(g.network, e.Messages...)
	s.was, s.unsynced = is, append(s.unsynced, e)
	for !s.slow && len(s.unsynced) > 0 {
		g.sync(s)
	}
}

// sync completes the oldest write.
func (g *group) sync(s *server) {
	e := s.unsynced[0]
	s.unsynced = s.unsynced[1:]
	s.disk.Apply(e.Save)
	for _, m := range e.Promises {
		if m.To == m.From {
			defer g.deliver(m)
		} else {
			g.network = append(g.network, m)
		}
	}
}

func (g *group) deliver(m raft.Message) {
	if m.From != m.To {
		g.tell("%v", m)
	}
	if g.bug == "logs not compared" && m.Type == raft.Vote {
		m.Log.Term = m.Term
	}
	g.servers[m.To].Step(m)
	g.carryOut(m.To)
}

// hop delivers the messages under way among some servers, and loses all others.
func (g *group) hop(among raft.Set) {
	messages := g.network
	g.network = nil
	for _, m := range messages {
		if among.Has(m.From) && among.Has(m.To) {
			g.deliver(m)
		}
	}
}

// play follows a script such as "timeout 1; run 12". A step is a verb and its servers.
//
//	hop 12       messages between S1 and S2 arrive, and all others are lost
//	trip 12      two hops: requests and their replies
//	run 12       hops until no message is left
//	wait 12      the shortest election time-out passes on these clocks
//	slow 1       the disk stops syncing
//	voters 1 12  S1 proposes a configuration; a third argument names learners
func (g *group) play(script string) {
	for step := range strings.FieldsFuncSeq(script, func(r rune) bool { return r == ';' || r == '\n' }) {
		words := append(strings.Fields(step), "", "", "")
		switch verb, who := words[0], set(words[1]); verb {
		case "hop":
			g.hop(who)
		case "trip":
			g.hop(who)
			g.hop(who)
		case "run":
			for len(g.network) > 0 {
				g.hop(who)
			}
		default:
			for id := range who.All() {
				g.input(verb, id, raft.Config{Voters: set(words[2]), Learners: set(words[3])})
				g.carryOut(id)
			}
		}
	}
}

func (g *group) input(verb string, id raft.ID, arg raft.Config) {
	s, ok := &g.servers[id], true
	switch verb {
	case "timeout":
		s.Timeout()
	case "heartbeat":
		s.Heartbeat()
	case "propose":
		_, ok = s.Propose([]byte{byte(id)})
	case "read":
		g.reads = append(g.reads, g.committed)
		ok = s.Read(uint64(len(g.reads)))
	case "voters":
		if ok = s.Reconfigure(arg); !ok && strings.HasPrefix(g.bug, "change") {
			s.ReconfigureUnchecked(arg)
		}
	case "transfer":
		ok = s.Transfer(arg.Voters.First())
	case "compact":
		s.Compact(s.applied, nil)
	case "restart":
		g.restart(id)
	case "slow":
		s.slow = true
	case "fast":
		s.slow = false
	case "wait":
		s.clock += g.options.MinTimeout + 1
		s.SetClock(s.clock)
	default:
		panic("unknown step " + verb)
	}
	if !ok {
		g.tell("  S%d refuses: %s", id, verb)
	}
}

// String shows each server with the log on its disk.
func (g *group) String() (text string) {
	for id := range g.all.All() {
		s := &g.servers[id]
		is, log := s.Status(), fmt.Sprint(s.disk.Entries)
		if s.disk.Snapshot.Index > 0 {
			log = fmt.Sprint("snapshot ", s.disk.Snapshot.Position, " ", log)
		}
		text += fmt.Sprintf("S%d %-13v term %d, commit %d, voters %v, log %s\n", id, is.Role, is.Term, is.Commit, is.Config.Voters, log)
	}
	return text
}
