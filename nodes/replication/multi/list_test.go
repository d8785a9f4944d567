package multi

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestAListIsASortedMapThatNeverChanges(t *testing.T) {
	const keys = 5 * runMax
	rapid.Check(t, func(t *rapid.T) {
		lists, models := []changeList{nil}, []map[uint64]*delta{{}}
		for round := range 4 {
			var updates []change
			model, step := maps.Clone(models[round]), rapid.Uint64Range(1, 100).Draw(t, "step")
			for key := rapid.Uint64Range(0, keys).Draw(t, "first"); key < keys; key += step {
				model[key] = &delta{State: State{up: vector{{key, int64(round + 1)}}}}
				updates = append(updates, change{key: key, delta: model[key]})
			}
			lists, models = append(lists, lists[round].with(updates)), append(models, model)
		}
		for i, l := range lists {
			var want []change
			numbers := int64(0)
			for key := range uint64(keys + 1) {
				d := models[i][key]
				if c, found := l.find(key); found != (d != nil) || found && c.delta != d {
					t.Fatalf("list %d finds %v, %v for key %d, want %v", i, c, found, key, d)
				}
				if d != nil {
					want, numbers = append(want, change{key, d, d.Hash()}), numbers+1+d.numbers()
				}
			}
			for _, r := range l {
				numbers -= r.numbers
			}
			if got := slices.Collect(l.each()); !slices.Equal(got, want) || l.count() != len(want) || numbers != 0 {
				t.Fatalf("list %d is %v, want %v; its size is off by %d", i, got, want, numbers)
			}
		}
	})
}
