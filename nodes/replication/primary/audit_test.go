package primary

import (
	"strings"
	"testing"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/nodestest"
	"nines/nodes/replication/register"
)

// bug runs before a member receives a message.
type bug func(m *Member, message nodes.Message)

type mutant struct {
	*Member
	bug bug
}

func (m mutant) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	if m.bug != nil {
		m.bug(m.Member, message)
	}
	m.Member.Receive(env, from, message)
}

func on[M nodes.Message](do func(*Member, M)) bug {
	return func(m *Member, message nodes.Message) {
		if v, ok := message.(M); ok {
			do(m, v)
		}
	}
}

// misreads makes a member act on other options than those that are audited.
func misreads(change func(*Options)) bug {
	return func(m *Member, _ nodes.Message) { change(&m.options) }
}

// In each story n0 leads at first, and is asked to write at writeAt.
const (
	troubleAt = 950 * time.Millisecond
	writeAt   = 3 * time.Second
	storyEnd  = 8 * time.Second
)

func cut(w *nodestest.World, from, to time.Duration, one nodes.ID, others ...nodes.ID) {
	w.Cut(from, to, network.Partition{Shape: network.Split, Groups: [][]nodes.ID{{one}, others}})
}

func noTrouble(*nodestest.World) {}

func lastIsAway(w *nodestest.World) { cut(w, writeAt, storyEnd, 2, 0, 1) }

func primaryIsAway(w *nodestest.World) { cut(w, troubleAt, writeAt, 0, 1, 2) }

func laggardIsLeft(w *nodestest.World) {
	cut(w, writeAt, storyEnd, 2, 0)
	w.At(writeAt+time.Second, func() { w.Node(0).Crash() })
}

var mutants = []struct {
	name    string
	options Options
	story   func(*nodestest.World)
	bug     bug
	want    string
}{
	{"one backup too few", Options{Ack: AckAll}, lastIsAway, misreads(func(o *Options) { o.Ack = AckOne }),
		"when 1 of the standbys n1+n2 had it; the settings require 2"},
	{"no backup, in memory", Options{Persistence: WrittenBack}, noTrouble, misreads(func(o *Options) { o.Ack = AckNone }), "when 0 of the standbys"},
	{"a backup at the wrong site", Options{Groups: []Group{{[]nodes.ID{2}, 1}}}, lastIsAway, misreads(func(o *Options) { o.Groups = nil }),
		"when 0 of the standbys n2"},
	{"the in-sync set is ignored", Options{InSync: time.Second}, lastIsAway, on(func(m *Member, _ register.Write) { m.options.InSync = 0 }),
		"when 1 of the standbys n1+n2"},
	{"one confirmation counts twice", Options{Ack: AckAll, Fallback: time.Second}, lastIsAway, on(func(m *Member, s shipped) { m.peers[1].match = s.match }),
		"when 1 of the standbys n1+n2"},
	{"an answer before the log", Options{}, noTrouble, on(func(m *Member, _ register.Write) { m.env.Reply(register.Result{Outcome: register.Done}) }),
		"had not put into its log"},
	{"the primary does not sync", Options{Ack: AckNone}, noTrouble, on(func(m *Member, _ register.Write) { m.mode = Volatile }),
		"(entry 2) before that was on its disk"},
	{"a backup does not sync", Options{}, noTrouble, on(func(m *Member, _ shipment) { m.mode = Volatile }), "up to entry 1 before that was on its disk"},
	{"a backup confirms a gap", Options{}, func(w *nodestest.World) { cut(w, writeAt, writeAt+IntervalDefault, 2, 0) },
		on(func(m *Member, h heartbeat) { m.env.Send(0, shipped{h.epoch, h.last.Index}) }), "shorter or differs"},
	{"a vote is not kept", Options{}, noTrouble, misreads(func(o *Options) { o.Defects.VolatileVotes = true }), "before the vote was on its disk"},
	{"no fence", Options{}, primaryIsAway, misreads(func(o *Options) { o.Unfenced = true }), "although it had promised epoch 2"},
	{"a winner that nobody knows of", Options{Candidates: []nodes.ID{0, 2}}, func(w *nodestest.World) { cut(w, troubleAt, storyEnd, 2, 0, 1) },
		misreads(func(o *Options) { o.Hear = HearNone }), "although n2 had become the primary of epoch 2 without it"},
	{"two winners", Options{}, func(w *nodestest.World) { primaryIsAway(w); cut(w, troubleAt, writeAt, 1, 2) },
		misreads(func(o *Options) { o.Hear = HearNone }), "had won before"},
	{"a laggard is elected", Options{Candidates: []nodes.ID{0, 2}}, laggardIsLeft, misreads(func(o *Options) { o.Defects.AnyBackup = true }),
		"n2 became the primary of epoch 2 without write"},
}

func auditStory(t *testing.T, o Options, story func(*nodestest.World), b bug) (violation string, checked bool) {
	boot := func() nodes.Protocol { return mutant{New(o), b} }
	w := nodestest.NewWorld(t, nodestest.Options{Nodes: 3, Boot: boot, Disk: nodestest.Disk(100 * time.Microsecond)})
	result := Audit(w.Cluster, w.Members, o)
	story(w)
	w.Ask(writeAt, 0, register.Write{Key: 1, Value: 7, ID: 7})
	w.Run(storyEnd)
	violation, _, checked = result()
	return violation, checked
}

func TestAuditCatchesMutants(t *testing.T) {
	for _, row := range mutants {
		t.Run(row.name, func(t *testing.T) {
			if got, checked := auditStory(t, row.options, row.story, nil); got != "" || !checked {
				t.Errorf("without the bug: %q, checked: %v", got, checked)
			}
			if got, _ := auditStory(t, row.options, row.story, row.bug); !strings.Contains(got, row.want) {
				t.Errorf("got %q, want %q", got, row.want)
			}
		})
	}
}

func TestAuditAsksOnlyForWhatIsPromised(t *testing.T) {
	allForget := func(w *nodestest.World) {
		for _, id := range w.Members {
			w.At(writeAt+time.Second, func() { w.Node(id).Amnesia(); w.Node(id).Restart() })
		}
	}
	for _, o := range []Options{{}, {Ack: AckNone}, {Unfenced: true}, {Hear: HearNone}, {Fallback: time.Millisecond}, {Persistence: Volatile}} {
		for i, story := range []func(*nodestest.World){primaryIsAway, laggardIsLeft, allForget} {
			if got, _ := auditStory(t, o, story, nil); got != "" {
				t.Errorf("%+v, story %d: %s", o, i, got)
			}
		}
	}
}
