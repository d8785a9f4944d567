package multi

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/nodestest"
	"nines/sim"
)

// execution is three copies of a key. Any delta or state may reach any copy at any later
// time, several times or never.
type execution struct {
	Options
	copies         [3]State
	deltas, states []State
	total          int64
}

func execute(t *rapid.T, d Data) *execution {
	x, accepted := &execution{Options: Options{Data: d}, states: []State{{}}}, [3]int64{}
	for step := range rapid.IntRange(5, 25).Draw(t, "steps") {
		i, verb := rapid.IntRange(0, 2).Draw(t, "copy"), rapid.SampledFrom(d.Verbs()).Draw(t, "verb")
		delta := x.state(t)
		if verb.Mutates {
			accepted[i]++
			id := Dot{uint64(i), accepted[i]}
			u := update{Version: Version{Dot: id}, id: id, verb: verb}
			if verb.Takes("NEW") {
				u.Value = ask.Value(step + 1)
			}
			if d == LWW {
				u.Time = sim.Time(rapid.IntRange(-2, 2).Draw(t, "time"))
			} else if d == Siblings {
				u.context = delta.context()
			}
			up, down := u.steps()
			delta = x.delta(x.copies[i], u)
			x.deltas, x.total = append(x.deltas, delta), x.total+up-down
		}
		x.copies[i] = d.Merge(x.copies[i], delta)
		x.states = append(x.states, delta, x.copies[i])
	}
	return x
}

func (x *execution) state(t *rapid.T) State { return rapid.SampledFrom(x.states).Draw(t, "state") }

func TestLaws(t *testing.T) {
	for _, d := range []Data{LWW, Siblings, GCounter, PNCounter, ORSet} {
		rapid.Check(t, func(t *rapid.T) {
			same := func(law string, a, b State) {
				if !a.equal(b) || !slices.Equal(a.Updates, b.Updates) {
					t.Fatalf("data %d, %s: %+v differs from %+v", d, law, a, b)
				}
			}
			x := execute(t, d)
			a, b, c := x.state(t), x.state(t), x.state(t)
			same("idempotent", d.Merge(a, a), a)
			same("commutative", d.Merge(a, b), d.Merge(b, a))
			same("associative", d.Merge(a, d.Merge(b, c)), d.Merge(d.Merge(a, b), c))
			if got, want := d.includes(&a, &b), d.Merge(a, b).equal(a); got != want {
				t.Fatalf("data %d: includes(%+v, %+v) is %v", d, a, b, got)
			}
			same("encoding", decode(record{key: 1, delta: a}.encode()).delta, a)
			for _, s := range x.states {
				first := slices.IndexFunc(x.states, func(r State) bool { return slices.Equal(r.Updates, s.Updates) })
				same("same updates, same state", x.states[first], s)
			}
			for _, delta := range rapid.Permutation(slices.Repeat(x.deltas, 2)).Draw(t, "order") {
				a = d.Merge(a, delta)
			}
			same("states make up for lost deltas", a, d.Merge(x.copies[0], d.Merge(x.copies[1], x.copies[2])))
			if d.Counts() && a.Total() != x.total {
				t.Fatalf("the total is %d, want %d", a.Total(), x.total)
			}
		})
	}
}

func TestConformance(t *testing.T) {
	nodestest.Conformance(t, nodestest.Suite{
		Seeds: 1,
		Boot:  func() nodes.Protocol { return New(Options{Data: ORSet}) },
		Request: func(n uint64) nodes.Message {
			return ask.Request{Operation: ask.Operation{Verb: ORSet.Verbs()[n%3], Key: n % 5}}
		},
	})
}

func counter(actors uint64) (s State) {
	for actor := range actors {
		s.up = append(s.up, Dot{actor, 1})
	}
	return s
}

// Each entry takes 16 bytes. A delta has one entry, however many there are.
func TestSizes(t *testing.T) {
	s, o := counter(20), Options{Data: GCounter}
	for entries, s := range map[int64]State{20: s, 1: o.delta(s, update{verb: Increment})} {
		if got, want := (changes{all: changeList(nil).with([]change{{key: 0, delta: (&delta{State: s}).seal()}})}).Size(), 88+16*entries; got != want {
			t.Errorf("%d entries take %d bytes, want %d", entries, got, want)
		}
	}
}

func TestLongStateSurvivesACrash(t *testing.T) {
	var p *Primary
	w := nodestest.NewWorld(t, nodestest.Options{Nodes: 1, Boot: func() nodes.Protocol { p = New(Options{Data: GCounter}); return p }})
	w.At(time.Second, func() { p.keep(p.entry(0), record{delta: counter(20_000)}, func() {}) })
	w.At(2*time.Second, func() { w.Node(0).Crash() })
	w.At(3*time.Second, func() { w.Node(0).Restart() })
	if err := w.Engine().Run(sim.Time(4 * time.Second)); err != nil || p.entry(0).stored.Total() != 20_000 {
		t.Errorf("the total is %d; error: %v", p.entry(0).stored.Total(), err)
	}
}
