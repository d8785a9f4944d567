package tidy_test

import (
	"fmt"
	"math"

	"nines/experiments"
	"nines/experiments/internal/present/tidy"
	"nines/experiments/report"
)

func ExampleTable() {
	study := []experiments.Axis{
		{Path: "timeout", Values: []string{"1100ms", "30d"}},
		{Path: "ack", Values: []string{"1", "all"}},
	}
	rows := []tidy.Row{{Measure: "yield(users)", Value: 0.98, Low: 0.97, High: math.Inf(1), Unit: tidy.Fraction, N: 30, Reference: math.NaN()}}
	fmt.Printf("%s", tidy.Table(study, []tidy.Point{
		{Variant: "a", Coordinates: report.Coordinates{"timeout": "1100ms", "ack": "1"}, Rows: rows},
		{Variant: "a", Coordinates: report.Coordinates{"timeout": "30d", "ack": "1"}, Rows: rows},
		{Variant: "b", Coordinates: report.Coordinates{"ack": "all"}, Rows: rows},
	}))
	// Output:
	// configuration,variant,timeout,timeout_text,ack,ack_text,measure,value,low,high,unit,n,reference,note
	// 1,a,1.1,1100ms,1,1,yield(users),0.98,0.97,,fraction,30,,
	// 2,a,2592000,30d,1,1,yield(users),0.98,0.97,,fraction,30,,
	// 3,b,,,all,all,yield(users),0.98,0.97,,fraction,30,,
}
