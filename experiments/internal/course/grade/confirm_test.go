package grade

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/internal/present/language"
	"nines/experiments/run"
	"nines/experiments/systems"
)

func TestWorkDecidesHowManySeedsAreTried(t *testing.T) {
	for work, want := range map[uint64]int64{workUsual / 1000: seedsMost, workUsual * 2 / 61: 30, workUsual / 10: seedsLeast, workUsual * 3 / 4: 5} {
		if got := planned([]*trial{{work: work, random: true}}, 1, work); got != want {
			t.Errorf("%d events a seed: %d seeds, want %d", work, got, want)
		}
	}
}

// tried returns the one trial of a scenario after some seeds.
func tried(t *testing.T, web, goal string, seeds uint64) *trial {
	t.Helper()
	exam, err := decode.File("x", []byte("systems: {web: {kind: service"+web+"}}\nlinks: {default: 1ms}\nmeasure: {to: 5s}\nstudy: {replications: 1}\n"+
		"load: {users: {calls: web, open: 100/s, arrivals: constant}}\nexpect: ['"+goal+"']"), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	one := &trial{exam: exam}
	for seed := range seeds {
		if err := one.try(run.Options{Seed: seed}); err != nil {
			t.Fatal(err)
		}
	}
	return one
}

func TestATrialIsRandomEvenIfItsGoalComesOutAlike(t *testing.T) {
	for web, want := range map[string]bool{"": false, ", errors: 5%": true, ", service: exponential(1ms)": true} {
		if got := tried(t, web, "calls(users, refused) = 0", seedsSame).random; got != want {
			t.Errorf("%q: random is %v", web, got)
		}
	}
}

// Of 500 calls a tenth fails, so the yield has a standard deviation of 1.3%.
func TestWarningsOfDoubt(t *testing.T) {
	for _, c := range []struct {
		goal  string
		seeds uint64
		want  string
	}{
		{"yield(users) >= 80%", seedsLeast, ""},
		{"yield(users) >= 86.5%", seedsLeast, "so small a margin"},
		{"yield(users) >= 89%", seedsLeast, "is not met with"},
		{"yield(users) >= 80%", 5, "only 5 of 19"},
	} {
		got := strings.Join(warnings([]*trial{tried(t, ", errors: 10%", c.goal, c.seeds)}, int64(c.seeds), false), " ")
		if _, whole := language.Chinese.Lookup(got); !whole || !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s with %d seeds: %q", c.goal, c.seeds, got)
		}
	}
}
