package judge_test

import (
	"testing"

	"nines/experiments"
	"nines/experiments/internal/judge"
)

func TestOneRunIsJudgedByItsWorstAndBestCase(t *testing.T) {
	type quantity = experiments.Quantity
	most, short := experiments.Expectation{Relation: ">=", Value: 0.9}, experiments.Expectation{Relation: "<", Value: 10}
	for _, test := range []struct {
		x    experiments.Expectation
		q    quantity
		want judge.Evidence
	}{
		{most, quantity{Num: 90, Den: 100, Open: 10}, judge.Evidence{Kept: 1}},
		{most, quantity{Num: 80, Den: 100, Open: 10}, judge.Evidence{Unknown: 1}},
		{most, quantity{Num: 80, Den: 100, Open: 9}, judge.Evidence{Broken: 1}},
		{most, quantity{}, judge.Evidence{Inapplicable: 1}},
		{most, quantity{Missing: true, Unknown: true}, judge.Evidence{Unknown: 1}},
		{short, quantity{Unit: experiments.Span, Num: 9}, judge.Evidence{Kept: 1}},
		{short, quantity{Unit: experiments.Span, Num: 9, Open: 1}, judge.Evidence{Unknown: 1}},
		{short, quantity{Unit: experiments.Span, Num: 10, Open: 1}, judge.Evidence{Broken: 1}},
		{experiments.Expectation{}, quantity{Unit: experiments.Judgement}, judge.Evidence{Unknown: 1}},
	} {
		if got := judge.Examine(test.x, test.q); got != test.want {
			t.Errorf("%s %v of %v with %d open: got %+v, want %+v", test.x.Relation, test.x.Value, test.q, test.q.Open, got, test.want)
		}
	}
}

func TestNeverRulesNeedEvidence(t *testing.T) {
	for e, want := range map[judge.Evidence][2]judge.Status{
		{}:                         {judge.Undecided, judge.Undecided},
		{Kept: 1, Inapplicable: 2}: {judge.Met, judge.Undecided},
		{Kept: 2, Unknown: 2}:      {judge.Undecided, judge.Met},
		{Broken: 1, Unknown: 9}:    {judge.Missed, judge.Missed},
	} {
		if got := [2]judge.Status{e.Never(), e.Searched()}; got != want {
			t.Errorf("%+v: got %v, want %v", e, got, want)
		}
	}
}
