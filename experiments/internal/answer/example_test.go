package answer_test

import (
	"fmt"

	"nines/experiments/internal/answer"
	"nines/experiments/year"
)

func Example() {
	met := answer.OneYear{Variant: "three", Result: &year.Result{Goal: 0.999, Met: true}}
	missed := answer.OneYear{Variant: "one", Result: &year.Result{Goal: 0.999, Missed: true}}
	both := &answer.AllYears{OneYear: missed, Variants: []answer.OneYear{missed, met}}
	fmt.Println(both.Verdict() == answer.Missed, both.Only("three").Verdict() == answer.Met)
	// Output: true true
}
