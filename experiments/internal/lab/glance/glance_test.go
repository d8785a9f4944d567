package glance_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/history"
)

func lesson(t *testing.T, name string, settings ...string) *experiments.File {
	t.Helper()
	registry := systems.Builtin()
	text, _ := registry.Open("lessons", name)
	return scenariotest.Decode(t, registry, string(text), settings...)
}

func start(t *testing.T, f *experiments.File, variant string) *experiments.World {
	t.Helper()
	for _, s := range f.Variants {
		if s.Name == variant {
			w := s.Start(sim.Options{Seed: 1})
			t.Cleanup(w.Engine.Close)
			return w
		}
	}
	t.Fatalf("no variant %q", variant)
	return nil
}

func runTo(t *testing.T, w *experiments.World, at time.Duration) {
	t.Helper()
	if err := w.Engine.Run(sim.Time(at)); err != nil {
		t.Fatal(err)
	}
}

// picture prints the machines of a system or a load: a star for one that leads, = for a copy, and
// the parts that are not ok.
func picture(w *experiments.World, name string, key uint64) string {
	var all []string
	for _, n := range w.Cluster.All() {
		if !strings.HasPrefix(n.Name(), name) {
			continue
		}
		m := glance.At(w, n.ID(), key)
		text := m.Role
		if m.Leads {
			text += "*"
		}
		if m.Copy {
			text += "=" + m.Value
		}
		if m.Note != "" {
			text += "(" + m.Note + ")"
		}
		for _, p := range m.Parts {
			if p.State != "ok" {
				text += fmt.Sprint(p)
			}
		}
		all = append(all, text)
	}
	return strings.Join(all, " ")
}

func historyOf(w *experiments.World, load string) history.History {
	for _, g := range w.Groups {
		if g.Name() == load {
			return g.History()
		}
	}
	return nil
}

func TestCopiesDifferDuringACut(t *testing.T) {
	w := start(t, lesson(t, "cap", "load.theorem.script=[{at: 5s, site: B, write: 1000}, {at: 11s, site: B, write: 1000}, "+
		"{at: 12s, site: A, read: 1000}, {at: 12s, site: B, read: 1000}]"), "one")
	runTo(t, w, 13*time.Second)
	h := historyOf(w, "theorem")
	a, b := h[2].Result, h[3].Result
	if a != h[0].Arg || b != h[1].Arg {
		t.Fatalf("A should read the first write, and B the second:\n%v", h)
	}
	if got, want := picture(w, "store", 1000), fmt.Sprintf("replica=%v replica=%[1]v replica=%v replica=%[2]v replica=%[2]v", a, b); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Whatever the kind, the machines that show a copy show what a client has written and read.
func TestCopiesHoldWhatWasRead(t *testing.T) {
	for system, copies := range map[string]int{
		"{kind: register, copies: 3}": 3, "{kind: quorum}": 3, "{kind: primary}": 5, "{kind: raft}": 5, "{kind: etcd}": 5,
		"{kind: paxos}": 5, "{kind: multi}": 5, "{kind: coordinator}": 5, "{kind: hdfs, size: 1MB}": 3,
		"{kind: cache, machines: {A: 1}, calls: {db: {}}}, db: {kind: raft}": 1,
	} {
		w := start(t, scenariotest.Decode(t, systems.Builtin(), "sites: {A: 1, B: 4}\nsystems: {s: "+system+"}\nmeasure: {to: 9s}\n"+
			"load: {u: {calls: s, deadline: 2s, script: [{at: 3s, site: A, write: 9}, {at: 4s, site: A, write: 9}, {at: 6s, site: A, read: 9}]}}"), "")
		runTo(t, w, 8*time.Second)
		read, got := historyOf(w, "u")[2].Result, picture(w, "s.", 9)
		if read == ask.Nil || strings.Count(got, "=") != copies || strings.Count(got, "="+read.String()) != copies {
			t.Errorf("%s: want %d copies of %v, got %s after\n%v", system, copies, read, got, historyOf(w, "u"))
		}
	}
}

func TestLessons(t *testing.T) {
	type moments = []struct {
		at   time.Duration
		want string
	}
	const s = time.Second
	for _, c := range []struct {
		lesson, variant, system string
		moments                 moments
	}{
		{"split-brain", "no-lease", "store", moments{{17 * s, "primary*=(epoch 1) backup=(epoch 2) primary*=(epoch 2)"}}},
		{"split-brain", "safe", "store", moments{{17 * s, "primary=(no lease) backup=(epoch 2) primary*=(epoch 2)"}}},
		{"raft", "basic", "store", moments{
			{0, "replica=(recovering) replica=(recovering) replica=(recovering) replica=(recovering) replica=(recovering)"},
			{1 * s, "leader*=(term 1) follower=(term 1) follower=(term 1) follower=(term 1) follower=(term 1)"},
			{4 * s, "leader*=(term 1) follower=(term 1) follower=(term 2) leader*=(term 2) follower=(term 2)"},
			{6 * s, "follower=(term 2) follower=(term 2) follower=(term 2) leader*=(term 2) follower=(term 2)"},
		}},
		{"failover", "balancer", "store", moments{{33 * s, "replica= backup=(epoch 2) primary*=(epoch 2) balancer(1 healthy)"}}},
		{"raid", "raid-5", "array", moments{{s, "controller{spare spare}"}, {7 * s, "controller(10% rebuilt){disk2 rebuilding}"}}},
		{"breaker", "gobreaker", "load users", moments{{s, "client"}, {120 * s, "client(breaker open)"}}},
	} {
		w := start(t, lesson(t, c.lesson), c.variant)
		for _, m := range c.moments {
			runTo(t, w, m.at)
			if got := picture(w, c.system, 1<<40); got != m.want {
				t.Errorf("%s, %s, at %v:\n got %s\nwant %s", c.lesson, c.variant, m.at, got, m.want)
			}
		}
	}
}

func TestDisksAtBothFidelities(t *testing.T) {
	for _, fidelity := range []string{"bytes", "counters"} {
		w := start(t, scenariotest.Decode(t, systems.Builtin(), `
systems: {array: {kind: raid, level: 5, disks: 4, spares: 1, capacity: 4MiB, fidelity: `+fidelity+`}}
faults: {a: {fail: array.disk2, at: 1s}, b: {fail: array.disk3, at: 100s}, c: {fail: array.disk4, at: 200s}}
measure: {to: 300s, report: ["count(loss, array)"]}`), "")
		for _, m := range []struct {
			at   time.Duration
			want string
		}{
			{0, "controller{spare spare}"}, {time.Second + 1, "){disk2 rebuilding}"}, {99 * time.Second, "controller"},
			{101 * time.Second, "(degraded){disk3 dead}"}, {201 * time.Second, "(data lost){disk3 dead}{disk4 dead}"},
		} {
			runTo(t, w, m.at)
			if got := picture(w, "array", 0); !strings.HasSuffix(got, m.want) {
				t.Errorf("%s at %v: got %s, want %s", fidelity, m.at, got, m.want)
			}
		}
	}
}

// chief is a protocol of a user that knows nothing of views.
type chief struct{ first bool }

func (c *chief) Start(env *nodes.Env)                        { c.first = env.ID() == env.Members()[0] }
func (c *chief) Receive(*nodes.Env, nodes.ID, nodes.Message) {}
func (c *chief) Leader() bool                                { return c.first }

func TestKindOfAUser(t *testing.T) {
	registry := scenariotest.Registry(systems.Store("own", "Does nothing.", func() nodes.Protocol { return new(chief) }))
	w := start(t, scenariotest.Decode(t, registry, "sites: {A: 2}\nsystems: {s: {kind: own}}\nload: {u: {calls: s, open: 1/s}}\nmeasure: {to: 2s}"), "")
	runTo(t, w, time.Second)
	if got := picture(w, "", 0); got != "leader* server client" {
		t.Errorf("got %s", got)
	}
}
