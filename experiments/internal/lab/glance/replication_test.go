package glance_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/nodes/view"
	"nines/sim"
	"nines/sim/tier"
)

// replicas is a watched world, with the machines of its first system.
type replicas struct {
	*experiments.World
	t   *testing.T
	ids []nodes.ID
}

func watchReplicas(t *testing.T, f *experiments.File, variant string) replicas {
	w := start(t, f, variant)
	glance.Watch(w)
	return replicas{w, t, w.Systems[0].Instance.Members()}
}

// each stops at every step up to an instant, and at that.
func (r replicas) each(step, to time.Duration, look func()) {
	for at := time.Duration(r.Engine.Now()); at < to; {
		at = min(at+step, to)
		runTo(r.t, r.World, at)
		look()
	}
}

func (r replicas) row(id nodes.ID, title string) view.Row {
	for _, row := range glance.Draw(r.World, id, 0).Rows {
		if row.Title.Words == title {
			return row
		}
	}
	return view.Row{}
}

func (r replicas) gauge(id nodes.ID, title string) (view.Gauge, bool) {
	for _, g := range glance.Draw(r.World, id, 0).Gauges {
		if g.Title.Words == title {
			return g, true
		}
	}
	return view.Gauge{}, false
}

// measured returns the value of a measure that the scenario reports.
func (r replicas) measured(text string) int64 {
	i := slices.IndexFunc(r.Scenario.Measures, func(m experiments.Expression) bool { return m.Text == text })
	return r.Scenario.Measures[i].Evaluate(r.Observe()).Num
}

// copies returns the values of a key's copies, and which of them are stale.
func (r replicas) copies(key uint64) (values []string, stale []bool) {
	var all []glance.Machine
	for _, id := range r.ids {
		if m := glance.At(r.World, id, key); m.Copy {
			all, values = append(all, m), append(values, m.Value)
		}
	}
	for _, m := range all {
		stale = append(stale, slices.ContainsFunc(all, func(o glance.Machine) bool {
			return o.Value != m.Value && slices.Compare(o.Version[:], m.Version[:]) > 0
		}))
	}
	return values, stale
}

// entriesOf returns one cell for each entry of a log that begins at 1.
func entriesOf(row view.Row) (all []view.Cell) {
	for _, c := range row.Cells {
		all = append(all, slices.Repeat([]view.Cell{c}, int(c.Count))...)
	}
	return all
}

// The entries that vanish from the rows are those that the system counts as overwritten.
func TestLogsShowWhatIsOverwritten(t *testing.T) {
	for _, c := range []struct {
		lesson, variant, title, measure string
		healed                          time.Duration
		settings                        []string
	}{
		{"raft", "basic", "log", "amount(overwrite)", 5 * time.Second, nil},
		{"raft", "basic", "log", "amount(overwrite)", 5 * time.Second, []string{"systems.store.kind=etcd", "systems.store.election=200ms", "systems.store.heartbeat=20ms"}},
		{"split-brain", "async", "log", "amount(diverged)", 25 * time.Second, []string{"load.left.to=24s"}},
		{"lost-log", "unclean", "log of partition", "amount(truncated)", 20 * time.Second, []string{"measure.report=[amount(truncated)]"}},
	} {
		r := watchReplicas(t, lesson(t, c.lesson, c.settings...), c.variant)
		before, vanished := map[nodes.ID][]view.Cell{}, map[int]bool{}
		runTo(t, r.World, c.healed-time.Millisecond)
		for _, id := range r.ids {
			before[id] = entriesOf(r.row(id, c.title))
		}
		runTo(t, r.World, time.Duration(r.Scenario.Window.End()))
		for _, id := range r.ids {
			after := entriesOf(r.row(id, c.title))
			for i, e := range before[id] {
				if i >= len(after) || e.Text != after[i].Text {
					vanished[i] = true
					if c.lesson == "raft" && e.Look != view.Tentative {
						t.Fatalf("entry %d was drawn as %+v, and then overwritten", i+1, e)
					}
				}
			}
		}
		if want := r.measured(c.measure); int64(len(vanished)) != want || want == 0 {
			t.Errorf("%s %v: %d entries vanished, but %s is %d", c.lesson, c.settings, len(vanished), c.measure, want)
		}
	}
}

func TestLogsAndElectionTimersAgreeWithTheMembers(t *testing.T) {
	tier.Middle(t)
	for _, kind := range []string{"raft, snapshots: 10", "paxos, snapshots: 10", "etcd, snapshots: 10", "coordinator"} {
		r := watchReplicas(t, scenariotest.Decode(t, systems.Builtin(), "sites: {A: 3}\nsystems: {s: {kind: "+kind+"}}\nmeasure: {to: 9s}\n"+
			"load: {u: {calls: s, open: 20/s, reads: 0%}}\nfaults: {f: {crash: s.leader, at: 3s}}"), "")
		due, campaigned := sim.Never, false
		r.each(time.Millisecond, 9*time.Second, func() {
			next := sim.Never
			for _, id := range r.ids {
				m, up := r.Cluster.Node(id).Recovered().(*host.Member)
				if !up {
					continue
				}
				s, row := m.Status(), r.row(id, "log")
				for i, e := range entriesOf(row) {
					if (e.Look == view.Solid) != (row.First+int64(i) <= row.Mark) {
						t.Fatalf("%s at %v: %+v", kind, r.Engine.Now(), row)
					}
				}
				// The status of Paxos ends at a gap, and that of etcd has entries that wait for the disk.
				last, exact := row.First-1+int64(len(entriesOf(row))), strings.HasPrefix(kind, "raft") || kind == "coordinator"
				if exact && last != int64(s.Last) || row.Mark != min(last, int64(s.Commit)) {
					t.Fatalf("%s at %v: %+v for %+v", kind, r.Engine.Now(), row, s)
				}
				if g, has := r.gauge(id, "election timeout"); has == m.Leader() {
					t.Fatalf("%s at %v: a %v has a timer: %v", kind, r.Engine.Now(), s.Role, has)
				} else if has {
					next = min(next, r.Engine.Now().Add(time.Duration(g.Value)))
				}
				if now := r.Engine.Now(); now > sim.Time(3*time.Second) && !campaigned && s.Role != raft.Follower {
					if campaigned = true; due > now || due < now.Add(-time.Millisecond) {
						t.Errorf("%s: the first campaign began by %v, but the first timer ran out at %v", kind, now, due)
					}
				}
			}
			due = next
		})
		if !campaigned {
			t.Errorf("%s: nobody campaigned", kind)
		}
	}
}

func TestHeartbeatsShowEveryMistake(t *testing.T) {
	tier.Middle(t)
	for _, detector := range []string{"fixed", "nfd-s", "phi"} {
		r := watchReplicas(t, lesson(t, "heartbeat", "links.default.loss=10%", "faults.crash.at=600s", "measure.from=0s", "measure.to=620s", "measure.report=[count(mistake)]"), detector)
		backup, seen, was := r.ids[1], int64(0), view.Gauge{}
		r.each(10*time.Millisecond, 620*time.Second, func() {
			g, _ := r.gauge(backup, "heartbeat timeout")
			if suspects := glance.At(r.World, backup, 0).Note == "thinks primary dead"; g.Bad != suspects || g.Bad != (g.Value == 0) {
				t.Fatalf("%s at %v: %+v, but suspects: %v", detector, r.Engine.Now(), g, suspects)
			}
			if g.Bad && !was.Bad {
				beats := r.row(backup, "heartbeats").Cells
				if seen++; was.Value > int64(10*time.Millisecond) || beats[len(beats)-1].Look != view.Bad {
					t.Fatalf("%s at %v: a suspicion after %+v and %v", detector, r.Engine.Now(), was, beats)
				}
			}
			was = g
		})
		if g, _ := r.gauge(backup, "false suspicions"); g.Value != r.measured("count(mistake)") || g.Value == 0 || seen < g.Value/2 {
			t.Errorf("%s: %d are drawn, %d were seen, and %d are counted", detector, g.Value, seen, r.measured("count(mistake)"))
		}
		if d := glance.Draw(r.World, backup, 0); len(d.Rows) != 1 {
			t.Errorf("%s: want heartbeats and no log, got %+v", detector, d.Rows)
		}
	}
}

// A cut of three intervals takes three heartbeats, also from a backup that has restarted.
func TestHeartbeatsThatACutTakes(t *testing.T) {
	r := watchReplicas(t, scenariotest.Decode(t, systems.Builtin(), `
sites: {A: 1, B: 1}
systems: {s: {kind: primary, failover: false, heartbeat: 1s}}
faults: {down: {crash: s.B1, at: 2s, for: 1s}, cut: {partition: [A, B], at: 20s, for: 3s}}
measure: {to: 30s}`), "")
	runTo(t, r.World, 27*time.Second)
	got := ""
	for _, c := range r.row(r.ids[1], "heartbeats").Cells {
		got += map[view.Look]string{view.Solid: "|", view.Bad: "x"}[c.Look]
	}
	if want := "|||||xxx||||"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestLeaseRunsOutWhenThePrimaryStopsServing(t *testing.T) {
	r, out := watchReplicas(t, lesson(t, "split-brain"), "safe"), 0
	r.each(20*time.Millisecond, 30*time.Second, func() {
		for _, id := range r.ids {
			m := glance.At(r.World, id, 0)
			if g, has := r.gauge(id, "lease"); has != (m.Role == "primary") || g.Bad != (m.Note == "no lease") {
				t.Fatalf("at %v: %+v for %+v", r.Engine.Now(), g, m)
			} else if g.Bad {
				out++
			}
		}
	})
	if out == 0 {
		t.Error("no lease ran out")
	}
}

func TestHealthChecksCountUpToTheReroute(t *testing.T) {
	r := watchReplicas(t, lesson(t, "failover", "load.users.open=1/s"), "dns")
	all := r.Cluster.All()
	checker := all[slices.IndexFunc(all, func(n *nodes.Node) bool { return n.Name() == "store.checker" })].ID()
	var counts []string
	runTo(t, r.World, 15*time.Second)
	r.each(time.Second, 60*time.Second, func() {
		g, _ := r.gauge(checker, "failed health checks")
		counts = slices.Compact(append(counts, fmt.Sprint(g.Value, "/", g.Most)))
	})
	if got, want := strings.Join(counts, " "), "0/3 1/3 2/3 0/3"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// The copy that is not stale during a cut is the one that all have after it.
func TestTheNewestCopyWins(t *testing.T) {
	const script = "sites: {A: 2, B: 3}\nmeasure: {to: 30s}\nfaults: {cut: {partition: [A, B], at: 5s, for: 10s}}\n" +
		"load: {u: {calls: s, deadline: 2s, script: [{at: 3s, site: B, write: 9}, {at: 11s, site: A, write: 9}, {at: 12s, site: B, write: 9, repeat: 3}, {at: 22s, site: A, read: 9, repeat: 5}]}}\n"
	for _, kind := range []string{"register, protocol: lww, read: 5, repair: async", "quorum, copies: 5, read: one, write: one", "multi", "raft", "paxos", "etcd", "primary, ack: none"} {
		r := watchReplicas(t, scenariotest.Decode(t, systems.Builtin(), script+"systems: {s: {kind: "+kind+"}}"), "")
		runTo(t, r.World, 14900*time.Millisecond)
		during, stale := r.copies(9)
		runTo(t, r.World, 30*time.Second)
		after, _ := r.copies(9)
		if !slices.Equal(stale, []bool{true, true, false, false, false}) || !slices.Equal(after, slices.Repeat(during[4:], 5)) {
			t.Errorf("%s: %v, stale: %v, and then %v", kind, during, stale, after)
		}
	}
}

func TestStaleCopiesInLessons(t *testing.T) {
	r := watchReplicas(t, lesson(t, "cap"), "one")
	runTo(t, r.World, 18250*time.Millisecond)
	for key := range uint64(10) {
		if values, stale := r.copies(key); stale[0] == stale[4] {
			t.Errorf("cap, key %d: %v, stale: %v", key, values, stale)
		}
	}
	r = watchReplicas(t, lesson(t, "split-brain"), "no-lease")
	runTo(t, r.World, 24900*time.Millisecond)
	var old int
	for key := range uint64(5) {
		values, stale := r.copies(key)
		if stale[0] != (values[0] != values[2]) || stale[2] {
			t.Errorf("split-brain, key %d: %v, stale: %v", key, values, stale)
		} else if stale[0] {
			old++
		}
	}
	r = watchReplicas(t, lesson(t, "base"), "read-repair")
	runTo(t, r.World, time.Duration(r.Scenario.Window.End()))
	var differ int64
	for key := range uint64(400) {
		if _, stale := r.copies(key); slices.Contains(stale, true) {
			differ++
		}
	}
	if want := r.measured("unrepaired(store)"); differ != want || want == 0 || old == 0 {
		t.Errorf("base has stale copies of %d keys, want %d; the old primary has %d", differ, want, old)
	}
}

// All machines crash and return, some of them paused before their start.
func TestDrawingReplicasChangesNothing(t *testing.T) {
	names, end := []string{"raft", "paxos", "pre-vote", "lost-log", "failover", "edge", "flash-sale"}, time.Second
	if scenariotest.Long() {
		names, end = append(names, "split-brain", "heartbeat", "restore", "github-2018", "regions", "election", "leases", "lock"), time.Minute
	}
	for _, name := range names {
		f := lesson(t, name, "faults.all-down={crash: all, at: 200ms, for: 100ms}", "faults.some-stand={pause: minority, at: 300ms, for: 100ms}")
		for _, s := range f.Variants {
			plain, r := start(t, f, s.Name), watchReplicas(t, f, s.Name)
			look := func() {
				for _, n := range r.Cluster.All() {
					if a, b := glance.Draw(r.World, n.ID(), 1), glance.Draw(r.World, n.ID(), 1); !reflect.DeepEqual(a, b) {
						t.Fatalf("%s, %s: first %+v, then %+v", name, s.Name, a, b)
					}
				}
			}
			look()
			r.each(end/250, min(end, time.Duration(s.Window.End())), look)
			if runTo(t, plain, time.Duration(r.Engine.Now())); plain.Engine.Digest() != r.Engine.Digest() {
				t.Errorf("%s, %s: the digests differ", name, s.Name)
			}
		}
	}
}
