package multi

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"nines/nodes/ask"
)

func TestEachPeerGetsItsDebtsMergedInOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := rapid.SampledFrom([]Data{LWW, Siblings, PNCounter, ORSet}).Draw(t, "data")
		x, peers := execute(t, d), rapid.IntRange(1, 7).Draw(t, "peers")
		for value := range ask.Value(3) { // one dot with several values, as ClientVectors makes them
			x.states = append(x.states, State{Versions: []Version{{Dot: Dot{9, 1}, Value: value}}})
		}
		var changes []pendingChange
		for range rapid.IntRange(0, 30).Draw(t, "debts") {
			c, peer := change{rapid.Uint64Range(0, 2).Draw(t, "key"), &delta{State: x.state(t)}}, rapid.IntRange(nobody, peers-1).Draw(t, "peer")
			changes = append(changes, pendingChange{c, peer, peer != nobody && rapid.Bool().Draw(t, "only")})
		}
		for peer, got := range changesByPeer(d, slices.Clone(changes), peers) {
			want := make(map[uint64]State)
			for _, pending := range changes {
				if pending.only == (pending.peer == peer) {
					want[pending.key] = d.Merge(want[pending.key], pending.delta.State)
				}
			}
			if !slices.EqualFunc(got, slices.Sorted(maps.Keys(want)), func(c change, key uint64) bool {
				s := want[key]
				return c.key == key && c.delta.equal(s) && slices.Equal(c.delta.Updates, s.Updates) && c.delta.hash == s.Hash() && c.delta.size == s.numbers()
			}) {
				t.Fatalf("peer %d gets %+v, want %+v", peer, got, want)
			}
		}
	})
}

func TestUpdatesAreASet(t *testing.T) {
	dots := rapid.SliceOf(rapid.Custom(func(t *rapid.T) Dot {
		return Dot{rapid.Uint64Range(0, 2).Draw(t, "actor"), rapid.Int64Range(1, 6).Draw(t, "n")}
	}))
	set := func(dots []Dot) (u Updates) {
		for _, d := range dots {
			u = u.Union(Updates{{d, d.N}})
		}
		return u
	}
	rapid.Check(t, func(t *rapid.T) {
		a, b := dots.Draw(t, "a"), dots.Draw(t, "b")
		all := slices.Compact(slices.SortedFunc(slices.Values(slices.Concat(a, b)), Dot.compare))
		u, other := set(a).Union(set(b)), set(b)
		if got := slices.Collect(u.Without(nil)); !slices.Equal(got, all) || !slices.Equal(u, set(all)) {
			t.Fatalf("the union is %v, want %v", u, all)
		}
		want := slices.DeleteFunc(slices.Clone(all), func(d Dot) bool { return slices.Contains(b, d) })
		if got := slices.Collect(u.Without(other)); !slices.Equal(got, want) || !slices.Equal(slices.DeleteFunc(all, other.Has), want) {
			t.Fatalf("%v without %v is %v, want %v", u, other, got, want)
		}
	})
}
