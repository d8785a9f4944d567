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
		p := &Primary{options: Options{Data: d}}
		for range peers {
			p.peers = append(p.peers, new(peer))
		}
		for range rapid.IntRange(0, 30).Draw(t, "debts") {
			peer := rapid.IntRange(0, peers-1).Draw(t, "peer")
			var message []change
			for _, key := range slices.Sorted(slices.Values(rapid.SliceOfNDistinct(rapid.Uint64Range(0, 9), 1, 6, rapid.ID).Draw(t, "keys"))) {
				message = append(message, change{key: key, delta: &delta{State: x.state(t)}})
			}
			if rapid.Bool().Draw(t, "unacknowledged") {
				p.oweAgain(peer, changeList(nil).with(message))
				for _, c := range message {
					changes = append(changes, pendingChange{change: c, peer: peer, only: true})
				}
				continue
			}
			actor := rapid.Uint64Range(0, 1).Draw(t, "actor") // 1: the peer has restarted
			p.passOn(message[0], peer, actor)
			if actor == 1 {
				peer = nobody
			}
			changes = append(changes, pendingChange{change: message[0], peer: peer})
		}
		for peer, got := range changesByPeer(d, p.pending, p.arrears, peers) {
			want := make(map[uint64]State)
			for _, pending := range changes {
				if pending.only == (pending.peer == peer) {
					want[pending.key] = d.Merge(want[pending.key], pending.delta.State)
				}
			}
			if !slices.EqualFunc(slices.Collect(got.each()), slices.Sorted(maps.Keys(want)), func(c change, key uint64) bool {
				s := want[key]
				return c.key == key && c.delta.equal(s) && slices.Equal(c.delta.Updates, s.Updates) && c.hash == s.Hash() && c.delta.size == s.numbers()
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
