package chart

import (
	"math"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/plots"
)

func styled(names map[string]string, view experiments.View) *Style {
	return NewStudy(nil, language.English).WithAxes([]experiments.Axis{
		{Path: "systems.web.check.interval", Label: "interval", Values: []string{"5s", "90s"}},
		{Path: "systems.web.check.fall", Label: "failed probes", Values: []string{"1", "5"}},
		{Path: "systems.web.machines", Label: "machines", Values: []string{"3", "5"}},
		{Path: "faults.wear.life", Label: "MTTF", Values: []string{"exponential(30d)", "exponential(1y)"}, Means: []float64{30 * 864e11, axes.Year}, OfTimes: true},
		{Path: "links.default", Label: "mean link latency", Values: []string{"1ms", "uniform(1ms, 3ms)"}, Means: []float64{1e6, 2e6}, OfTimes: true},
	}).Style(experiments.Labels{Names: names}, view)
}

func estimates(values ...float64) (all []plots.Estimate) {
	for _, v := range values {
		all = append(all, plots.Estimate{Value: v})
	}
	return all
}

func TestScales(t *testing.T) {
	share, time := Quantity{Dimension: axes.Share}, Quantity{Dimension: axes.Time}
	between := Quantity{Dimension: axes.Time, IsRare: true}
	for why, c := range map[string]struct {
		q      Quantity
		values []float64
		want   plots.Scale
	}{
		"tens of per cent":             {share, []float64{0.33, 0.92, 0.999, 1}, plots.Linear},
		"above one nine":               {share, []float64{0.95, 0.999, 0.99999, 1}, plots.Nines},
		"a few per cent beside 100 %":  {share, []float64{0.92, 0.96, 1}, plots.Linear},
		"many nines and one outlier":   {share, []float64{0.7, 0.999, 0.9999, 0.99999, 0.999999}, plots.Nines},
		"perfect":                      {share, []float64{1, 1}, plots.Linear},
		"perfect, with a goal":         {Quantity{Dimension: axes.Share, Goal: 0.999}, []float64{1, 1}, plots.Nines},
		"what fails":                   {Quantity{Dimension: axes.Share, Failing: true}, []float64{1e-3, 1e-18}, plots.Nines},
		"small shares":                 {share, []float64{1e-9, 1e-3}, plots.Logarithmic},
		"small shares and none":        {share, []float64{0, 0.001, 0.05}, plots.Linear},
		"a factor of 19":               {time, []float64{1, 19}, plots.Linear},
		"a factor of 20":               {time, []float64{1, 20, math.NaN(), math.Inf(1)}, plots.Logarithmic},
		"close times between failures": {between, []float64{1e3 * axes.Year, 1.9e4 * axes.Year}, plots.Linear},
		"wide times between failures":  {between, []float64{1e3 * axes.Year, 1e9 * axes.Year, math.Inf(1)}, plots.Logarithmic},
		"bars":                         {Quantity{Dimension: axes.Time, AreBars: true}, []float64{1, 100}, plots.Linear},
		"nothing":                      {share, nil, plots.Linear},
	} {
		if got := styled(nil, experiments.View{}).Y(c.q, estimates(c.values...)).Scale; got != c.want {
			t.Errorf("%s: the scale is %d, want %d", why, got, c.want)
		}
	}
}

// An impossible view is refused with its reason, and the axis is the usual one.
func TestViews(t *testing.T) {
	for _, c := range []struct {
		view      experiments.AxisView
		dimension axes.Dimension
		want      string // empty: it is possible
	}{
		{experiments.AxisView{Scale: "nines", From: "90%", To: "100%"}, axes.Share, ""},
		{experiments.AxisView{From: "0", To: "auto"}, axes.Time, ""},
		{experiments.AxisView{From: "99%", To: "90%"}, axes.Share, "is empty"},
		{experiments.AxisView{From: "1s", To: "1000ms"}, axes.Time, "is empty"},
		{experiments.AxisView{From: "100%"}, axes.Share, "is empty"},
		{experiments.AxisView{From: "90", To: "100"}, axes.Share, "such as 99.9%"},
		{experiments.AxisView{To: "101%"}, axes.Share, "from 0% to 100%"},
		{experiments.AxisView{To: "5%"}, axes.Time, "a duration"},
		{experiments.AxisView{To: "NaN"}, axes.Number, "a plain number"},
		{experiments.AxisView{Scale: "log", From: "0"}, axes.Number, "no place for 0"},
		{experiments.AxisView{Scale: "nines"}, axes.Time, "only shares"},
		{experiments.AxisView{From: "2", To: "3"}, axes.Number, "no value lies"},
	} {
		s := styled(nil, experiments.View{Y: c.view})
		y, said := s.Y(Quantity{Dimension: c.dimension}, estimates(0.001, 0.95)), strings.Join(s.Refusals, "")
		if !strings.Contains(said, c.want) || (said == "") != (c.want == "") || (y.Range == plots.Range{}) != (c.want != "") {
			t.Errorf("%+v gives the range %v and %q, want %q", c.view, y.Range, said, c.want)
		}
		if c.view.From == "0" && c.want == "" && y.Scale != plots.Linear {
			t.Errorf("a range from 0 has the scale %d", y.Scale)
		}
	}
}

// legendOf returns the legend of lines whose settings are given as KEY=VALUE.
func legendOf(s *Style, lines ...string) string {
	var figure plots.Curve
	for _, line := range lines {
		var of Series
		for part := range strings.SplitSeq(line, "; ") {
			if path, value, ok := strings.Cut(part, "="); ok {
				of.Settings = append(of.Settings, experiments.Setting{Path: path, Text: value})
			} else {
				of.Variant = part
			}
		}
		figure.Lines = append(figure.Lines, plots.Line{Name: s.Series(line, of)})
	}
	figure = s.Apply(figure).(plots.Curve)
	said := []string{figure.Legend.Title}
	for _, l := range figure.Lines {
		said = append(said, figure.Legend.Names[l.Name])
	}
	return strings.Join(said, "|")
}

func TestLegendSaysWhatDiffers(t *testing.T) {
	const month, year = "faults.wear.life=exponential(30d)", "faults.wear.life=exponential(1y)"
	for want, lines := range map[string][]string{
		"|":                                    {"raft; " + month},
		"|raft|abd":                            {"raft; " + month, "abd; " + month},
		"MTTF:|30 days|1 year":                 {"raft; " + month, "raft; " + year},
		"|raft, MTTF 30 days|abd, MTTF 1 year": {"raft; " + month, "abd; " + year},
		"Link latency:|1ms|uniform(1ms, 3ms)":  {"links.default=1ms", "links.default=uniform(1ms, 3ms)"},
	} {
		if got := legendOf(styled(nil, experiments.View{}), lines...); got != want {
			t.Errorf("the legend of %q is %q, want %q", lines, got, want)
		}
	}
}

// A name changes what it is given, and nothing that only looks like it.
func TestNamesAreWhole(t *testing.T) {
	s := styled(map[string]string{"5": "5 probes", "probes": "never", "a": "b", "b": "a"}, experiments.View{})
	if got := legendOf(s, "systems.web.check.fall=1", "systems.web.check.fall=5"); got != "Failed probes:|1|5 probes" {
		t.Errorf("the legend is %q", got)
	}
	if x := s.Along("systems.web.check.interval", []string{"5s", "90s"}); x.Names != nil {
		t.Errorf("the ticks are %v", x.Names)
	}
	if got := legendOf(s, "a", "b"); got != "|b|a" {
		t.Errorf("two names that are swapped are %q", got)
	}
	if got := s.Unused(s.Labels.Names); len(got) != 1 || got[0] != "probes" {
		t.Errorf("%q are unused", got)
	}
	s = styled(map[string]string{"check.fall=5": "five"}, experiments.View{})
	if got := s.Value("systems.web.check.fall", "5") + s.Value("systems.web.machines", "5"); got != "five5" {
		t.Errorf("a value of one axis is renamed to %q", got)
	}
}

// A rare time is drawn in the unit of its own label, whatever the labels of other axes say.
func TestRareTimesTakeTheUnitOfTheirLabel(t *testing.T) {
	s := styled(nil, experiments.View{})
	s.Labels.Y = []string{"Rebuild (s)", "MTTDL (h)", "MTBF", "MTTDL in hours", "平均间隔（天）", "MTTDL over 5 years"}
	for _, c := range []struct {
		measure, label string
		aYear          float64
	}{
		{"rebuild", "Rebuild (s)", 365 * 24 * 3600},
		{"mtbf(loss)", "MTTDL (h)", 365 * 24},
		{"mtbf(outage)", "MTBF, years", 1},
		{"mtbf(defect)", "MTTDL in hours", 365 * 24},
		{"mtbf(failure)", "平均间隔（天）", 365},
		{"mtbf(repair)", "MTTDL over 5 years, years", 1},
		{"mtbf(loss)", "MTTDL (h)", 365 * 24}, // on a further sheet
	} {
		y := s.Y(Quantity{Label: c.measure, TableLabel: c.measure, Dimension: axes.Time, IsRare: true}, estimates(axes.Year))
		label, aYear := s.YAxis(y.Axis).Label, y.Drawn(plots.Estimate{Value: axes.Year}).Value
		if label != c.label || math.Abs(aYear/c.aYear-1) > 1e-12 {
			t.Errorf("a year of %s is %v on the axis %q, want %v on %q", c.measure, aYear, label, c.aYear, c.label)
		}
	}
}

func TestATimeBetweenEventsIsCalledAMeanOnce(t *testing.T) {
	f := scenariotest.Decode(t, systems.Builtin(), `
systems: {array: {kind: raid}}
load: {users: {calls: array, open: 1/s}}
measure: {to: 1s, report: [mtbf(loss), mtbf(defect), mtbf(users)]}
`)
	for spoken, mean := range map[language.Language]string{language.English: "Mean", language.Chinese: "平均"} {
		s := NewStudy(nil, spoken).Style(experiments.Labels{}, experiments.View{})
		for _, text := range []string{"mtbf(loss)", "mtbf(defect)", "mtbf(users)"} {
			measures := f.Variants[0].Measures
			i := slices.IndexFunc(measures, func(m experiments.Expression) bool { return m.Text == text })
			title := s.Subject(measures[i])
			if strings.Count(title, mean) != 1 || spoken == language.Chinese && strings.Contains(title, "Mean") {
				t.Errorf("%s is called %q", text, title)
			}
		}
	}
}
