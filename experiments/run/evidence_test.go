package run

import (
	"testing"

	"nines/experiments"
)

func TestExpectationsSurviveTheRunsThatSawNothing(t *testing.T) {
	type quantity = experiments.Quantity
	none, all := quantity{Unit: experiments.Count}, quantity{Unit: experiments.Share, Num: 100, Den: 100}
	holds := quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
	unknown := quantity{Missing: true, Unknown: true}
	for i, test := range []struct {
		nine, tenth quantity
		relation    string
		value       float64
		want        Status
	}{
		{none, quantity{Missing: true}, "=", 0, Met},
		{none, unknown, "=", 0, Undecided},
		{none, unknown, "<", 1000, Undecided},
		{none, quantity{Num: 1}, "=", 0, Failed},
		{holds, quantity{Missing: true}, "", 0, Met},
		{holds, unknown, "", 0, Undecided},
		{all, unknown, ">=", 0.89, Met},
		{all, unknown, ">=", 0.91, Undecided},
		{all, unknown, "<=", 0.89, Failed},
	} {
		test.tenth.Unit = test.nine.Unit
		runs := []Run{{Quantities: []quantity{test.tenth}}}
		for range 9 {
			runs = append(runs, Run{Quantities: []quantity{test.nine}})
		}
		e := experiments.Expression{Measure: &experiments.Measure{Unit: test.nine.Unit}}
		if got := (intervals{}).sumUp(e, runs, 0).verdict(experiments.Expectation{Expression: e, Relation: test.relation, Value: test.value}); got != test.want {
			t.Errorf("case %d: got %v, want %v", i, got, test.want)
		}
	}
}
