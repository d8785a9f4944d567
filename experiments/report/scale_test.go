package report

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/stats"
)

// metricOf pools what runs came to, as an execution would.
func metricOf(unit experiments.Unit, runs ...experiments.Quantity) run.Metric {
	scenario := &experiments.Scenario{Measures: []experiments.Expression{{Text: "m()", Measure: &experiments.Measure{Name: "m", Unit: unit}}}}
	plan := run.Plan{File: &experiments.File{}, Points: []experiments.Point{{Scenario: scenario}}}
	var all []run.Run
	for i, q := range runs {
		q.Unit = unit
		all = append(all, run.Run{Replication: int64(i), Quantities: []experiments.Quantity{q}})
	}
	return plan.SumUp(all).Variants[0].Metrics[0]
}

// times are so many runs with one value.
func times(n int, q experiments.Quantity) (all []experiments.Quantity) {
	for range n {
		all = append(all, q)
	}
	return all
}

func spell(seconds float64, ended bool) experiments.Quantity {
	return experiments.Quantity{Spells: []experiments.Spell{{Length: time.Duration(seconds * 1e9), Ended: ended}}}
}

// What happens rarely, or lasts long, is told by what is known of it: never 0 %
// for what did not happen yet, nor a time for what was not seen.
func TestHappeningsInWords(t *testing.T) {
	none, one := experiments.Quantity{}, experiments.Quantity{Num: 1}
	hour := int64(time.Hour)
	for _, c := range []struct {
		metric     run.Metric
		long, cell string
	}{
		{metricOf(experiments.Chance, times(30, none)...), "none in 30 runs: at most 9.5%", "<9.5"},
		{metricOf(experiments.Chance, append(times(28, none), one, one)...), "7% [1, 22]", "7 [1, 22]"},
		{metricOf(experiments.Chance, times(30, one)...), "100% [88, 100]", "100 [88, 100]"},
		{metricOf(experiments.Between, times(10, experiments.Quantity{Num: 10 * hour, Den: 4})...), "2.5 h [1.8, 3.5]", "2.5 [1.8, 3.5]"},
		{metricOf(experiments.Between, times(10, experiments.Quantity{Num: 10 * hour})...), "more than 27.1 h", ">27.1"},
		{metricOf(experiments.Recovery, spell(1, true), spell(2, true), spell(3, true), spell(4, false)), "2 s, 1 of 4 unfinished", "2"},
		{metricOf(experiments.Recovery, times(40, spell(5, false))...), "more than 5 s, 40 of 40 unfinished", ">5"},
		{metricOf(experiments.Recovery, none, none), "no value", "–"},
	} {
		scale := ScaleFor(c.metric)
		if long := scale.long(c.metric); long != c.long {
			t.Errorf("%s, want %s", long, c.long)
		}
		if cell := (Style{Unicode: true}).cell(scale, c.metric); cell != c.cell {
			t.Errorf("%s, want %s", cell, c.cell)
		}
	}
}

// Programs get null where there is nothing, and seconds.
func TestHappeningsForPrograms(t *testing.T) {
	never := metricOf(experiments.Between, times(10, experiments.Quantity{Num: int64(time.Hour)})...)
	text, err := json.Marshal(InBaseUnit(never.Interval, experiments.Between))
	if err != nil || !strings.HasPrefix(string(text), `{"value":null,"low":9759.`) || !strings.Contains(string(text), `"high":null,"n":0,"method":"chi-square`) {
		t.Errorf("%s, %v", text, err)
	}
	lasting := experiments.Quantity{Unit: experiments.Recovery, Spells: []experiments.Spell{{Length: 1200 * time.Millisecond, Ended: true}, {Length: 3400 * time.Millisecond}}}
	if text, err := json.Marshal(Exact(lasting)); err != nil || string(text) != `"1.2 3.4+"` {
		t.Errorf("%s, %v", text, err)
	}
	for want, q := range map[string]experiments.Quantity{
		"":    {Unit: experiments.Between, Num: 5},
		"2.5": {Unit: experiments.Between, Num: 5e9, Den: 2},
		"1":   {Unit: experiments.Chance, Num: 1},
	} {
		if got := Decimal(q); got != want {
			t.Errorf("%v is written %q, want %q", q, got, want)
		}
	}
}

// Few affected runs are said to be few, and none of them decides an expectation
// that it never happens.
func TestChancesDecideByTheirInterval(t *testing.T) {
	two := metricOf(experiments.Chance, append(times(28, experiments.Quantity{}), times(2, experiments.Quantity{Num: 1})...)...)
	if !strings.Contains(two.Interval.Method, "only 2 of 30 runs affected") {
		t.Errorf("%s", two.Interval.Method)
	}
	if none := metricOf(experiments.Chance, times(30, experiments.Quantity{})...); none.Exact || none.Interval.High < stats.AtMost(0, 30, run.Confidence) {
		t.Errorf("%+v", none)
	}
}

// Nothing that is not zero is printed as 0, and nothing has more digits than are
// known.
func TestRareAndHugeNumbers(t *testing.T) {
	const year = float64(365 * 24 * time.Hour)
	for _, c := range []struct {
		unit        experiments.Unit
		value, half float64
		want        string
	}{
		{experiments.Chance, 5.2e-13, 0, "5.2e-13"},
		{experiments.Chance, 5.2e-13, 5e-14, "5.2e-13"},
		{experiments.Chance, 1.2345e-12, 1.2e-13, "1.23e-12"},
		{experiments.Chance, 4.9e-6, 4e-7, "0.00049%"},
		{experiments.Chance, 0.0183, 0.002, "1.8%"},
		{experiments.Chance, 0, 0, "0%"},
		{experiments.Count, 0.5, 6, "0.5"},
		{experiments.Share, 0.25, 1e-3, "25.00%"},
		{experiments.Between, 8312045599900 * year, 831204559990 * year, "8.3e12 y"},
		{experiments.Between, 2037383 * year, 203738 * year, "2.0e6 y"},
		{experiments.Between, 5457 * year, 546 * year, "5457 y"},
		{experiments.PerOperation, 406279446829.3, 0, "4.06e11"},
		{experiments.Count, 17179869184, 0, "17179869184"},
		{experiments.Count, 0.004, 0.3, "0.004"},
		{experiments.Count, -2e-7, 0, "-2e-7"},
		{experiments.Count, 1e-17, 0, "0"}, // a rounding error
	} {
		scale := ScaleOf(experiments.Expression{Measure: &experiments.Measure{Unit: c.unit}}, c.value)
		if got := scale.Number(c.value, c.half) + scale.Unit; got != c.want {
			t.Errorf("%v within %v: %s, want %s", c.value, c.half, got, c.want)
		}
	}
}

func TestPreciseTimesHaveFewDigits(t *testing.T) {
	m := metricOf(experiments.Span, append(times(5, experiments.Quantity{Num: 87_268_000}), times(5, experiments.Quantity{Num: 87_270_000})...)...)
	if said, cell := plain(m), (Style{}).cell(ScaleFor(m), m); said != "87.3 ms" || cell != "87.3" {
		t.Errorf("a sentence has %s, and a table %s", said, cell)
	}
}

func TestSentencesUseLongUnits(t *testing.T) {
	for d, want := range map[time.Duration]string{90 * time.Second: "90 s", 28 * time.Minute: "28 min", 3 * time.Hour: "3 h"} {
		if got := plain(metricOf(experiments.Span, times(5, experiments.Quantity{Num: int64(d)})...)); got != want {
			t.Errorf("%v: %s, want %s", d, got, want)
		}
	}
}

func TestHeadingsOmitWhatExplainsNothing(t *testing.T) {
	thresholds := &experiments.Measure{Args: []experiments.Arg{
		{Name: "tau", Type: experiments.ArgSpan, Default: "1s"},
		{Name: "k", Type: experiments.ArgCount, Default: "3"},
	}}
	for _, c := range []struct{ text, tau, unit, head, sub string }{
		{"downtime(users, 1s, 3)", "1s", " s", "downtime(users), s", "overall"},
		{"downtime(users, 2s, 3)", "2s", " s", "downtime(users), s", "tau=2s"},
		{"connections(db)", "", " connections", "connections(db)", ""},
		{"price(pool)", "", " a TB-month", "price(pool), per TB-month", ""},
	} {
		e := experiments.Expression{Text: c.text, Measure: thresholds, Args: experiments.Arguments{"tau": c.tau, "k": "3"}}
		if head, sub := (column{expression: e, scale: Scale{Unit: c.unit}}).headings(true); head != c.head || sub != c.sub {
			t.Errorf("%s: %q above %q", c.text, head, sub)
		}
	}
}
