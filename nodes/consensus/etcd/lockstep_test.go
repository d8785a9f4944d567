package etcd

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"testing"

	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/sim"

	pb "go.etcd.io/raft/v3/raftpb"
)

// One schedule drives package raft and the library. It says who times out, proposes, writes
// to the disk or crashes, and which message arrives, is lost or arrives twice. After each step
// both must have the same term, vote, leader and commit index. In each batch both must write,
// apply and answer the same.
//
// These differences are excepted, each at the place that has its number:
//
//  1. They choose differently when to send which entries. So appends are not compared: those
//     of both go into one network, and both must react alike to all of them.
//  2. Package raft refuses requests of an old term. The library is mostly silent.
//  3. The library's candidate counts refusals, and gives up at a majority. Ours ignores them.
//  4. The library's leader grants pre-votes unless CheckQuorum is on. Ours never does.
//  5. The library takes any reply for one to its current pre-vote, and keeps each voter's
//     first reply. Ours counts only grants for the next term.
//  6. The library waits for the disk before it counts its own pre-vote.
//  7. The library does not campaign while it writes a snapshot.
//
// Clocks (ticks, leases, CheckQuorum, transfers), reads and changes of members are not driven.
// The package documentation says how they differ.
type lockstep struct {
	draws   sim.Stream
	options host.Options
	twins   []*twin
	network []raft.Message
	mutant  mutant
	seen    map[string]int
	err     error
}

// A twin is one server in both programs.
type twin struct {
	id         raft.ID
	ours       *raft.Node
	theirs     server
	disk       raft.Stable
	applied    raft.Position
	installing int    // writes until an accepted snapshot is surely on the disk
	written    func() // ends the write that is under way
}

// A mutant breaks package raft from outside, by changing what a server receives.
type mutant func(m *raft.Message, receiver raft.Status)

func runSchedule(seed uint64, broken mutant, seen map[string]int) error {
	l := &lockstep{draws: sim.Key(seed).At(0, 0), mutant: broken, seen: seen}
	l.options = host.Options{Heartbeat: 1, Options: raft.Options{MinTimeout: 10, PreVote: seed%2 == 1}}
	l.options.Voters = raft.SetOf([]raft.ID{1, 2, 3, 4, 5}[:3+seed%3]...)
	for id := range l.options.Voters.All() {
		l.twins = append(l.twins, &twin{id: id, disk: raft.Bootstrap(l.options.Voters)})
		l.restart(l.twins[id-1])
	}
	for step := range 2000 {
		t := l.step()
		if ours, theirs := beliefs(t.ours.Status()), beliefs(t.theirs.status()); ours != theirs {
			l.same("beliefs", ours, theirs)
		}
		if l.err != nil {
			return fmt.Errorf("schedule %d, step %d, S%d: %w", seed, step, t.id, l.err)
		}
	}
	return nil
}

func beliefs(s raft.Status) raft.Status {
	return raft.Status{HardState: s.HardState, Role: s.Role, Leader: s.Leader}
}

func (l *lockstep) same(what string, ours, theirs any) {
	if a, b := fmt.Sprintf("%+v", ours), fmt.Sprintf("%+v", theirs); a != b && l.err == nil {
		l.err = fmt.Errorf("%s differ:\nraft: %s\netcd: %s", what, a, b)
	}
}

func (l *lockstep) below(n int) int { return int(l.draws.Below(uint64(n))) }

func (l *lockstep) restart(t *twin) {
	t.ours = raft.New(t.id, t.disk, raft.Options{PreVote: l.options.PreVote, Batch: int64(1 + l.below(3))})
	t.theirs, t.written, t.applied = open(t.id, t.disk, &l.options), nil, t.disk.Snapshot.Position
}

// step does one random thing, and returns the server that it has changed.
func (l *lockstep) step() *twin {
	t := l.twins[l.below(len(l.twins))]
	switch n := l.below(200); {
	case n < 1:
		l.restart(t)
	case n < 4:
		l.timeout(t)
	case n < 20:
		l.propose(t)
	case n < 26:
		t.ours.Heartbeat()
	case n < 28:
		if s := t.ours.Status(); s.Role == raft.Leader && t.applied.Index > 0 {
			snapshot := &raft.Snapshot{Position: t.applied, Config: s.Config}
			l.network = append(l.network, raft.Message{Type: raft.InstallSnapshot, From: t.id, To: t.id%3 + 1, Term: s.Term, Snapshot: snapshot})
		}
	case n < 130 && len(l.network) > 0:
		i, fate := l.below(len(l.network)), l.below(10)
		m := l.network[i]
		if fate != 0 { // or else it arrives again
			l.network = slices.Delete(l.network, i, i+1)
		}
		if t = l.twins[m.To-1]; fate < 8 { // or else it is lost
			l.deliver(t, m)
		}
	case t.written != nil:
		t.written()
	default:
		l.write(t)
	}
	return t
}

func (l *lockstep) timeout(t *twin) {
	if t.installing > 0 {
		return // 7
	}
	t.ours.Timeout()
	must(t.theirs.node.Campaign())
	if s := t.theirs.status(); s.Role == raft.PreCandidate { // 6
		must(t.theirs.node.Step(toMessage(raft.Message{Type: raft.PreVoteReply, From: t.id, To: t.id, Term: s.Term + 1})))
	}
}

func (l *lockstep) propose(t *twin) {
	data := host.Encode(nil, l.draws.Below(1000))
	ours, _ := t.ours.Propose(data)
	theirs := uint64(0)
	if t.theirs.node.Propose(data) == nil {
		theirs = t.theirs.appended()
	}
	l.same("indexes of a proposal", ours, theirs)
}

func (l *lockstep) deliver(t *twin, m raft.Message) {
	s := t.ours.Status()
	switch {
	case m.Type == raft.VoteReply && m.Reject && m.Term == s.Term: // 3
		return
	case m.Type == raft.PreVote && s.Role == raft.Leader: // 4
		return
	case m.Type == raft.PreVoteReply && (m.Term <= s.Term || !m.Reject && m.Term != s.Term+1): // 5
		return
	}
	must(t.theirs.node.Step(toMessage(m)))
	m.Round = 1 // the library has no rounds
	if l.mutant != nil {
		l.mutant(&m, s)
	}
	t.ours.Step(m)
	if m.Snapshot != nil && t.ours.Status().Commit > s.Commit {
		t.installing = 2
	}
}

// write takes a batch from both programs and compares them. Appends leave at once, and
// everything else when the schedule ends the write.
func (l *lockstep) write(t *twin) {
	e := t.ours.Effects()
	r, u := t.theirs.ready()
	ours, theirs := slices.Concat(e.Messages, e.Promises), convert(r.Messages, fromMessage)
	l.same("writes", describe(e.Save), describe(u))
	l.same("commits", convert(e.Committed, entryText), convert(convert(r.CommittedEntries, fromEntry), entryText))
	l.same("messages", compared(ours), compared(theirs))
	l.count(t, e)
	for _, m := range slices.Concat(ours, theirs) {
		if replicates(m) && l.below(2) == 0 { // 1; half of them, because there are two senders
			l.network = append(l.network, m)
		}
	}
	t.written = func() {
		t.written, t.installing = nil, t.installing-1
		t.disk.Apply(u)
		t.theirs.node.Advance(r)
		for _, m := range ours {
			if m.To == t.id {
				t.ours.Step(m)
			} else if !replicates(m) {
				l.network = append(l.network, m)
			}
		}
	}
}

// count notes what the schedules reach.
func (l *lockstep) count(t *twin, e raft.Effects) {
	if e.Restore != nil {
		l.seen["installed snapshots"]++
	} else if u := e.Save; len(u.Entries) > 0 && u.Entries[0].Index <= t.disk.Snapshot.Index+uint64(len(t.disk.Entries)) {
		l.seen["truncated logs"]++
	}
	if e.Save.Vote != raft.None && e.Save.Term > t.disk.Term {
		l.seen["votes"]++
	}
	for _, entry := range e.Committed {
		t.applied = entry.Position
		l.seen["applied entries"]++
	}
}

func replicates(m raft.Message) bool { return m.Type == raft.Append || m.Type == raft.InstallSnapshot }

func entryText(e raft.Entry) string { return fmt.Sprint(e.Position, e.Data) }

func describe(u raft.Update) string {
	if u.Empty() {
		return "nothing"
	}
	return fmt.Sprint(u.HardState, cmp.Or(u.Snapshot, new(raft.Snapshot)).Position, convert(u.Entries, entryText))
}

// compared returns the messages that both programs must send, in any order.
func compared(messages []raft.Message) (texts []string) {
	for _, m := range messages {
		switch {
		case m.To == m.From: // the library keeps these until Advance
		case replicates(m): // 1
		case m.Type == raft.VoteReply && m.Reject, m.Type == raft.AppendReply && m.Log.Index == 0: // 2
		case m.Type == raft.AppendReply:
			texts = append(texts, fmt.Sprint("append-reply ", m.To, m.Term, m.Reject, m.Log.Index, m.Hint))
		default:
			texts = append(texts, m.String())
		}
	}
	slices.Sort(texts)
	return texts
}

var types = []pb.MessageType{
	raft.PreVote: pb.MsgPreVote, raft.PreVoteReply: pb.MsgPreVoteResp, raft.Vote: pb.MsgVote, raft.VoteReply: pb.MsgVoteResp,
	raft.Append: pb.MsgApp, raft.AppendReply: pb.MsgAppResp, raft.InstallSnapshot: pb.MsgSnap,
}

func toMessage(m raft.Message) *pb.Message {
	p := &pb.Message{
		Type: &types[m.Type], From: new(uint64(m.From)), To: new(uint64(m.To)), Term: &m.Term, Reject: &m.Reject,
		Index: &m.Log.Index, LogTerm: &m.Log.Term, Commit: &m.Commit, Entries: convert(m.Entries, toEntry),
	}
	if m.Reject {
		p.RejectHint, p.LogTerm = &m.Hint.Index, &m.Hint.Term
	}
	if m.Snapshot != nil {
		p.Snapshot = toSnapshot(m.Snapshot)
	}
	return p
}

func fromMessage(p *pb.Message) raft.Message {
	m := raft.Message{
		Type: raft.Type(slices.Index(types, p.GetType())), From: raft.ID(p.GetFrom()), To: raft.ID(p.GetTo()), Term: p.GetTerm(), Reject: p.GetReject(),
		Log: raft.Position{Index: p.GetIndex(), Term: p.GetLogTerm()}, Commit: p.GetCommit(), Entries: convert(p.Entries, fromEntry),
	}
	if m.Reject {
		m.Hint = raft.Position{Index: p.GetRejectHint(), Term: p.GetLogTerm()}
	}
	if p.Snapshot != nil {
		m.Snapshot = fromSnapshot(p.Snapshot)
	}
	return m
}

func TestLockstep(t *testing.T) {
	schedules, seen := 48, map[string]int{}
	if os.Getenv("NINES_LONG") != "" {
		schedules = 1000
	}
	for seed := range uint64(schedules) {
		if err := runSchedule(seed, nil, seen); err != nil {
			t.Fatal(err)
		}
	}
	t.Log(seen)
	for _, what := range []string{"votes", "applied entries", "truncated logs", "installed snapshots"} {
		if seen[what] < schedules/4 {
			t.Errorf("%d schedules had only %d %s", schedules, seen[what], what)
		}
	}
}

func TestLockstepCatches(t *testing.T) {
	for name, broken := range map[string]mutant{
		"votes for any log": func(m *raft.Message, _ raft.Status) {
			if m.Type == raft.Vote {
				m.Log.Term = m.Term
			}
		},
		"counts votes of old terms": func(m *raft.Message, s raft.Status) {
			if m.Type == raft.VoteReply {
				m.Term = max(m.Term, s.Term)
			}
		},
		"commits what it receives": func(m *raft.Message, _ raft.Status) { m.Commit = m.Log.Index + uint64(len(m.Entries)) },
		"takes a reply for the whole log": func(m *raft.Message, s raft.Status) {
			if m.Type == raft.AppendReply && !m.Reject {
				m.Log.Index = s.Last
			}
		},
	} {
		var err error
		for seed := uint64(0); seed < 100 && err == nil; seed++ {
			err = runSchedule(seed, broken, map[string]int{})
		}
		if t.Logf("%s: %v", name, err); err == nil {
			t.Errorf("a server that %s agrees with the library", name)
		}
	}
}
