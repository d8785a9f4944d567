package quorum

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/nodestest"
)

const ms, s = time.Millisecond, time.Second

// ringOf has a machine for each letter, which is its site.
func ringOf(sites string, l Layout) *Ring {
	var machines []Machine
	for i, site := range sites {
		machines = append(machines, Machine{nodes.ID(i), fmt.Sprint("n", i), string(site)})
	}
	return NewRing(machines, l)
}

// world is a store whose coordinators are at A. Every message takes 1 ms.
type world struct {
	*nodestest.World
	told map[*nodes.Event]int64
}

func newWorld(t *testing.T, r *Ring, o Options) world {
	o.Site = "A"
	boot := func() nodes.Protocol { return New(r, o) }
	w := world{nodestest.NewWorld(t, nodestest.Options{Nodes: int64(len(r.sites)), Boot: boot}), make(map[*nodes.Event]int64)}
	w.Listen(func(n nodes.Notice) { w.told[n.Event] += n.Amount })
	w.Run(ms)
	return w
}

func write(key uint64, value ask.Value) ask.Request {
	return ask.Request{Operation: ask.Operation{Verb: ask.Write, Key: key, Arg: value}}
}

func read(key uint64) ask.Request {
	return ask.Request{Operation: ask.Operation{Verb: ask.Read, Key: key}}
}

func (w world) now() time.Duration         { return time.Duration(w.Engine().Now()) }
func (w world) wait(d time.Duration)       { w.Run(w.now() + d) }
func (w world) member(id nodes.ID) *Member { return w.Node(id).Protocol().(*Member) }

// do asks a machine, and lets two seconds pass.
func (w world) do(at nodes.ID, r ask.Request) (a ask.Answer) {
	w.At(w.now(), func() { w.Client.Call(at, r, 2*s, func(m nodes.Message, _ bool) { a = m.(ask.Answer) }) })
	w.wait(2 * s)
	return a
}

func (w world) each(do func(*nodes.Node) bool, ids ...nodes.ID) {
	for _, id := range ids {
		w.At(w.now(), func() { do(w.Node(id)) })
	}
	w.wait(ms)
}

var crash, restart = (*nodes.Node).Crash, (*nodes.Node).Restart

// fitted is a member whose ring has as many machines as its world.
type fitted struct{ *Member }

func (f *fitted) Start(env *nodes.Env) {
	f.Member = New(ringOf("AABB"[:len(env.Members())], Layout{}), Options{Hints: HintsSloppy, Repair: RepairBlocking, AntiEntropy: s})
	f.Member.Start(env)
}

func TestConformance(t *testing.T) {
	nodestest.Conformance(t, nodestest.Suite{
		Nodes: 4, Seeds: 1,
		Boot:    func() nodes.Protocol { return new(fitted) },
		Request: func(n uint64) nodes.Message { return []ask.Request{write(n%5, ask.Value(n+1)), read(n % 5)}[n%2] },
	})
}

func TestCopiesAreSpreadOverSites(t *testing.T) {
	for want, l := range map[[3]int64]Layout{{1, 1, 1}: {}, {2, 2, 1}: {Copies: 5}, {3, 0, 1}: {BySite: map[string]int64{"A": 3, "C": 1}}} {
		r := ringOf("AAAAABBC", l)
		for key := range uint64(200) {
			o := r.Owners(key)
			if got := [3]int64{r.countAt("A", o), r.countAt("B", o), r.countAt("C", o)}; got != want {
				t.Fatalf("%+v: key %d has %v copies by site, want %v", l, key, got, want)
			}
		}
	}
}

// A fifth machine takes about a fifth of the keys, and no other key moves.
func TestHashingIsConsistent(t *testing.T) {
	l, moved := Layout{Copies: 1, Tokens: 256}, 0
	before, after := ringOf("AAAA", l), ringOf("AAAAA", l)
	for key := range uint64(5000) {
		if owner := after.Owners(key)[0]; owner == 4 {
			moved++
		} else if owner != before.Owners(key)[0] {
			t.Fatalf("key %d moved between old machines", key)
		}
	}
	if moved < 800 || moved > 1200 {
		t.Errorf("%d of 5000 keys moved", moved)
	}
}

// If a level cannot be met, the first write is unknown and stays. The second is refused
// and leaves nothing behind.
func TestLevels(t *testing.T) {
	for _, c := range []struct {
		down []nodes.ID
		met  []Level
	}{
		{nil, []Level{One, 3, Quorum, LocalQuorum, EachQuorum, All}},
		{[]nodes.ID{5}, []Level{One, 3, Quorum, LocalQuorum, EachQuorum}},
		{[]nodes.ID{4, 5}, []Level{One, 3, Quorum, LocalQuorum}},
		{[]nodes.ID{1, 2}, []Level{One, 3, Quorum}},
		{[]nodes.ID{3, 4, 5}, []Level{One, 3, LocalQuorum}},
		{[]nodes.ID{2, 3, 4, 5}, []Level{One, LocalQuorum}},
	} {
		for _, l := range []Level{One, 3, Quorum, LocalQuorum, EachQuorum, All} {
			w := newWorld(t, ringOf("AAABBB", Layout{Copies: 6}), Options{Read: l, Write: l, Hints: HintsCoordinator})
			w.each(crash, c.down...)
			got, want := fmt.Sprint(w.do(0, write(7, 1)).Outcome, w.do(0, write(7, 2)).Outcome, w.do(0, read(7)).Outcome), "unknown fail fail, then ok 1"
			if slices.Contains(c.met, l) {
				want = "ok ok ok, then ok 2"
			}
			w.each(restart, c.down...)
			w.wait(3 * s)
			if got += ", then " + w.do(0, read(7)).String(); got != want {
				t.Errorf("level %d without %v: %s, want %s", l, c.down, got, want)
			}
		}
	}
}

// All owners are down. Hints survive a crash of their keepers, and are gone once delivered.
func TestWhatHintsCountFor(t *testing.T) {
	for _, c := range []struct {
		sites string
		o     Options
		want  string // the write, a read, what an owner gets later
	}{
		{"AAAAA", Options{Write: Any}, "unknown fail nil"},
		{"AAAAA", Options{Write: Any, Read: One, Hints: HintsCoordinator}, "ok fail 1"},
		{"AAAAA", Options{Write: One, Hints: HintsCoordinator}, "unknown fail 1"},
		{"AAAAA", Options{Hints: HintsSloppy}, "ok ok 1"},
		{"AAAA", Options{Hints: HintsSloppy}, "unknown fail 1"},                    // one stand-in counts once
		{"AAABB", Options{Hints: HintsSloppy, Write: LocalQuorum}, "unknown ok 1"}, // none is at A
	} {
		r := ringOf(c.sites, Layout{BySite: map[string]int64{"A": 3}})
		w, owners, others := newWorld(t, r, c.o), r.Owners(7), r.find(7).standIns
		w.each(crash, owners...)
		wrote, found := w.do(others[0], write(7, 1)), w.do(others[0], read(7))
		for range 2 {
			w.each(crash, others...)
			w.each(restart, w.Members...)
			w.wait(3 * s)
		}
		for _, id := range owners {
			if got := fmt.Sprint(wrote.Outcome, found.Outcome, w.member(id).Owned(7).Value); got != c.want {
				t.Errorf("%s %+v: %s, want %s", c.sites, c.o, got, c.want)
			}
		}
		if found.Outcome == ask.OK && found.Result != 1 || w.told[handedOff] != w.told[hinted] {
			t.Errorf("%s %+v: read %v; %d hints, %d delivered", c.sites, c.o, found, w.told[hinted], w.told[handedOff])
		}
	}
}

// The acknowledgement of an old hint must not drop a newer one.
func TestNewerHintStays(t *testing.T) {
	m, old, newer := newWorld(t, ringOf("AAA", Layout{}), Options{}).member(0), Entry{7, 1, 10, false}, Entry{7, 2, 20, false}
	for _, r := range []record{{put, 1, old}, {put, 1, newer}, {drop, 1, old}} {
		m.apply(r)
	}
	if got := m.held(1, 7); got != newer {
		t.Errorf("the hint is %v", got)
	}
}

// One of 1,000 keys differs. Anti-entropy sends only its leaf, and then nothing.
func TestAntiEntropySendsLittle(t *testing.T) {
	r := ringOf("AAAAA", Layout{})
	w := newWorld(t, r, Options{AntiEntropy: s})
	for key := range uint64(1000) {
		for _, id := range r.Owners(key) {
			w.member(id).apply(record{put, id, Entry{key, 1, 10, false}})
		}
	}
	first := w.member(r.Owners(7)[0])
	first.apply(record{put, first.env.ID(), Entry{7, 2, 20, false}})
	w.wait(time.Minute)
	for _, id := range r.Owners(7) {
		if e := w.member(id).Owned(7); e.Value != 2 || w.told[exchanged] > 20 {
			t.Errorf("n%d holds %v after %d entries were sent", id, e, w.told[exchanged])
		}
	}
}

func TestTombstoneWinsATie(t *testing.T) {
	if value, tombstone := (Entry{7, 2, 10, false}), (Entry{7, 1, 10, true}); value.Beats(tombstone) || !tombstone.Beats(value) {
		t.Error("the value wins")
	}
}

// A tombstone survives a restart. Once it is purged, neither anti-entropy nor a restart
// brings anything back.
func TestPurgeLeavesNothing(t *testing.T) {
	w := newWorld(t, ringOf("AAA", Layout{}), Options{Grace: 5 * s, AntiEntropy: 50 * ms})
	w.do(0, write(7, 1))
	w.do(0, ask.Request{Operation: ask.Operation{ID: 2, Verb: ask.Delete, Key: 7}})
	for _, want := range []int{1, 0} {
		w.each(crash, w.Members...)
		w.each(restart, w.Members...)
		a, m := w.do(0, read(7)), w.member(0)
		if a.String() != "ok" || len(m.entries) != want || len(slices.Concat(m.keys[:]...)) != want || (m.peer(1).tree == tree{}) != (want == 0) {
			t.Errorf("read %v; entries %v, want %d", a, m.entries, want)
		}
		w.wait(5 * s)
	}
	if w.told[purged] != 3 {
		t.Errorf("%d tombstones were purged, want 3", w.told[purged])
	}
}
