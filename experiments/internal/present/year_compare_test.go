package present

import (
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/report"
	"nines/experiments/year"
)

func TestCompareYears(t *testing.T) {
	c := new(answer.Curves)
	add := func(variant, life string, bad, unseen float64) {
		r := &year.Result{BadMinutes: year.Estimate{Value: bad, Low: bad - 10, High: bad + 20}}
		r.Omitted.BadMinutes = unseen
		c.Points = append(c.Points, answer.YearPoint{OneYear: answer.OneYear{Variant: variant, Result: r}, Coordinates: report.Coordinates{"life": life}})
	}
	add("a", "uniform(1d, 2d)", 500, 900)
	add("a", "9d", 100, 0)
	add("b", "uniform(1d, 2d)", 475, 0)
	add("b", "9d", 40, 35)
	c.Points[2].Fulfilled = &year.Result{BadMinutes: year.Estimate{Value: 700, Low: 700, High: 700}}
	for _, row := range [][3]string{
		{"a", "b", "~ [-55, +5.0]; +200* [+180, +210]; -60* [-90, -30]; "},
		{"a, life=uniform(1d, 2d)", "life=9d, a", "-400 [-430, -370]; "},
		{"life=9d", "life=uniform(1d, 2d)", "+400 [+370, +430]; +435 [+405, +465]; +660 [+640, +670]; "},
	} {
		a, _ := SideOf(c, "A", row[0])
		b, _ := SideOf(c, "B", row[1])
		comparison, err := CompareYears(a, b)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, p := range comparison.Points {
			for _, d := range p.Measures {
				got += d.String() + "; "
			}
		}
		if got != row[2] {
			t.Errorf("%s against %s: %s, want %s", row[0], row[1], got, row[2])
		}
	}
	if _, err := SideOf(c, "A", "a, life=9"); err == nil {
		t.Error("the beginning of a value chooses a point")
	}
}
