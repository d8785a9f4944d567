package present

import (
	"strings"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/chart"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/plots"
)

// repairStudy has a precise line, "one", and a line that is flat within its noise and loses data, "three".
func repairStudy(t *testing.T) *answer.Curves {
	const study = `  variants: {one: {systems.db.replicas: 1}, three: {}}
  axes: {faults.wear.repair: [5m, 30m, 24h]}
figures: [{x: faults.wear.repair, y: yield(users), x-label: Mean repair time}]`
	c, _ := madeUp(t, strings.Replace(curveScenario, "1%", "0.01%", 1)+study, func(i int, p *answer.YearPoint) {
		noGoal(i, p)
		bad := []float64{61, 365, 16966, 5.7, 5.4, 63}[i]
		p.BadMinutes, p.Modes = year.Estimate{Value: bad, Low: bad - 1, High: bad + 1}, []year.Mode{{Risk: p.Risks[0]}}
		p.Omitted.BadMinutes, p.LossInterval = []float64{380, 134}[i/3], &year.Estimate{High: 13}
		if i == 5 {
			p.Losses, p.LossInterval = 0.00058, &year.Estimate{Value: 0.00058, Low: 0.00016, High: 3}
		}
	})
	stored, err := readCurves(report.Encode(c))
	if err != nil {
		t.Fatal(err)
	}
	return stored
}

func TestCurvesStateTheirUncertainty(t *testing.T) {
	c := repairStudy(t)
	const differs = `For "three" at 1 day: The simulation is outside the tolerance`
	for want, of := range map[string]*answer.Curves{
		"about 0.00058 [0.00016, 3.0] times a year":     c,
		"cannot rule out up to 13 losses a year":        c,
		`134 minutes for "three" at 30 min`:             c,
		"96.7743% [96.7741, 96.7745]":                   c,
		"] for 5 min; it loses":                         c,
		"63 minutes a year against the formula's 1,607": c,
		differs: c.Only("three").(*answer.Curves),
	} {
		if text := onScreen(of); !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
	if text := onScreen(c.Only("one").(*answer.Curves)); strings.Contains(text, "tolerance") {
		t.Errorf("the formula fits one machine:\n%s", text)
	}
	if note := newYearView(c.Points[5].OneYear, nil, Source{}).lossNote(); !strings.Contains(note, "0.00058 (0.00016 to 3.0)") {
		t.Errorf("year says %q", note)
	}
}

func TestCurvesCaption(t *testing.T) {
	c := repairStudy(t)
	drawn := Figure(c)
	if drawn.Title != "Availability over a year, by mean repair time" {
		t.Errorf("the title is %q", drawn.Title)
	}
	var caption strings.Builder
	if err := plots.WriteCaption(&caption, drawn.Figure); err != nil {
		t.Fatal(err)
	}
	// Without a goal, the allowance for unobserved failures says little.
	for phrase, want := range map[string]int{"wear.repair": 0, "loses acknowledged data": 1, "cannot rule out": 1, "up to 134": 0} {
		if got := strings.Count(caption.String(), phrase); got != want {
			t.Errorf("%q occurs %d times, want %d: %s", phrase, got, want, &caption)
		}
	}
	if got := chart.MidSentence("MTTR in hours"); got != "MTTR in hours" {
		t.Errorf("an abbreviation became %q", got)
	}
}

// Two replicas are less available than one, so the axis names no count that was not tried.
func TestSkippedCountsAreNotNamed(t *testing.T) {
	c, _ := madeUp(t, curveScenario+"  axes: {systems.db.replicas: [1, 3, 5]}", nil)
	var ticks []string
	for _, tick := range pictureOf(t, Figure(c), plots.SingleColumn).across {
		ticks = append(ticks, tick.label)
	}
	if got := strings.Join(ticks, " "); got != "1 3 5" {
		t.Errorf("the ticks are %s", got)
	}
}
