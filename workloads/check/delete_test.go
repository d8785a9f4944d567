package check

import (
	"slices"
	"testing"

	"nines/nodes/ask"
	"nines/workloads/history"

	"pgregory.net/rapid"
)

// drawDeletes turns some writes of a register into deletes.
func drawDeletes(t *rapid.T) history.History {
	h := drawRegister(t, 8)
	for i := range h {
		if op := &h[i]; op.Verb == ask.Write && rapid.Bool().Draw(t, "delete") {
			for j := range h {
				if h[j].Result == op.Arg {
					h[j].Result = ask.Nil
				}
			}
			op.Verb, op.Arg = ask.Delete, ask.Nil
		}
	}
	return h
}

func someStale(h history.History) bool {
	return slices.ContainsFunc(MeasureStaleness(h).Reads, func(r ReadAge) bool { return r.Versions > 0 })
}

func TestDeletesAgreeWithBruteForce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h := drawDeletes(t)
		got, want := Linearizable(h, 0), bruteForce(h)
		if got.Status != want || bruteForce(got.Witness) != want || someStale(h) && want != Violated {
			t.Fatalf("%v\nstale: %v; want %v for\n%v", got, someStale(h), want, h)
		}
	})
}

func TestWhatDeletesExplain(t *testing.T) {
	const begin = "1 u/0 1s..2s delete k0 -> ok\n2 u/0 3s..4s write k0 2 -> ok\n"
	for rest, old := range map[string]bool{
		"5s..6s delete k0 -> ok\n4 u/0 7s..8s read k0 -> nil":        false,
		"5s..6s delete k0 -> ok\n4 u/0 7s..8s read k0 -> 2":          true,
		"5s..6s delete k0 -> fail\n4 u/0 7s..8s read k0 -> nil":      true,
		"5s..6s delete k0 -> unknown\n4 u/0 7s..8s read k0 -> 2":     false,
		"0s..0.5s delete k0 -> unknown\n4 u/0 7s..8s read k0 -> nil": false,
		"5s..7s read k0 -> nil\n4 u/1 7s..8s delete k0 -> ok":        false,
		"5s..6s read k0 -> nil\n4 u/1 7s..8s delete k0 -> ok":        true,
	} {
		h := parse(t, begin+"3 u/0 "+rest)
		if someStale(h) != old {
			t.Errorf("stale should be %v in\n%v", old, h)
		}
		for _, rule := range Rules() {
			want := Undecided
			if rule.JudgesDeletes() {
				want = map[bool]Status{false: NoViolation, true: Violated}[old]
			}
			if rule.Name == sequentialRule { // another client's delete may come at any time
				want = searchAllOrders(h, sentBefore)
			}
			if got := rule.Judge(h, 0); got.Status != want {
				t.Errorf("%v, want %v for\n%v", got, want, h)
			}
		}
	}
}
