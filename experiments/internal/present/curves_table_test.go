package present

import (
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/year"
)

func TestYearlyTableSaysWhereItHasNoEstimate(t *testing.T) {
	estimated := &year.Result{Episodes: 7, BadMinutes: year.Estimate{Value: 1e-6 * year.Minutes, High: 2e-6 * year.Minutes}}
	estimated.Availability = year.Estimate{Value: 0.999999, Low: 0.999998, High: 1}
	vague := &year.Result{Episodes: 1, BadMinutes: year.Estimate{High: year.Minutes / 2}, Availability: year.Estimate{Value: 1, Low: 0.5, High: 1}}
	vague.Unknown.What = "a long repair"
	stale := year.Share{Measure: "stale(users)", Estimate: &year.Estimate{Value: 0.2, Low: 0.1, High: 0.3}}
	c := answer.Curves{Points: []answer.YearPoint{
		{OneYear: answer.OneYear{Variant: "a", Result: estimated, Shares: []year.Share{stale}}, Reference: &answer.YearReference{Measure: "yield(users)", BadMinutes: year.Minutes / 1000.0}},
		{OneYear: answer.OneYear{Variant: "b", Result: vague, Shares: []year.Share{{Measure: stale.Measure, LeftOut: "too rare"}}}},
		{OneYear: answer.OneYear{Variant: "c"}, Refused: "no rate"},
	}}
	const want = `configuration,variant,measure,value,low,high,unit,n,reference,note
1,a,availability,0.999999,0.999998,1,fraction,7,0.999,
1,a,unavailability,1e-06,0,2e-06,fraction,7,0.001,
1,a,downtime,31.5576,0,63.1152,s/year,7,31557.6,
1,a,allowance,0,,,s/year,7,,
1,a,stale(users),0.2,0.1,0.3,fraction,7,,
2,b,availability,,0.5,1,fraction,1,,no estimate: too little was simulated; a larger --budget may help
2,b,unavailability,,0,0.5,fraction,1,,no estimate: too little was simulated; a larger --budget may help
2,b,downtime,,0,15778800,s/year,1,,no estimate: too little was simulated; a larger --budget may help
2,b,allowance,0,,,s/year,1,,
2,b,stale(users),,,,fraction,1,,no estimate: too rare
3,c,availability,,,,fraction,0,,no estimate: no rate
3,c,unavailability,,,,fraction,0,,no estimate: no rate
3,c,downtime,,,,s/year,0,,no estimate: no rate
3,c,allowance,,,,s/year,0,,no estimate: no rate
3,c,stale(users),,,,fraction,0,,no estimate: no rate
`
	if got := string(PointsTable(&c, nil)); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
