package cache

import (
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"nines/sim"
)

func TestARepeatHasExactlyTheOverdueKeys(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var u unconfirmed
		var now sim.Time
		sent := make(map[uint64]sim.Time)
		keys := rapid.Uint64Range(0, 7)
		t.Repeat(map[string]func(*rapid.T){
			"wait": func(*rapid.T) { now = now.Add(500 * time.Millisecond) },
			"write": func(t *rapid.T) {
				key := keys.Draw(t, "key")
				u.add(key, now)
				sent[key] = now
			},
			"confirm": func(t *rapid.T) {
				key, purged := keys.Draw(t, "key"), now.Add(-purgeInterval)
				u.confirm(key, purged)
				if sent[key] <= purged {
					delete(sent, key)
				}
			},
			"repeat": func(t *rapid.T) {
				recent := func(key uint64) bool { return now.Sub(sent[key]) < purgeInterval }
				want := slices.DeleteFunc(slices.Sorted(maps.Keys(sent)), recent)
				if got := u.repeat(now); !slices.Equal(got, want) {
					t.Fatalf("it repeats %v, want %v", got, want)
				}
			},
		})
	})
}
