package present

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/report"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/plots"
)

const (
	curveScenario = `systems: {db: {kind: raft, replicas: 3}}
load: {users: {calls: db, open: 20/s}}
faults: {wear: {crash: each(db), life: exponential(30d), repair: exponential(4h)}}
measure: {to: 60s}
reference: [{measure: yield(users), formula: "majority(systems.db.replicas, faults.wear.life / (faults.wear.life + faults.wear.repair))", tolerance: 1%}]
study:
`

	threeVariants = "  variants: {one: {systems.db.replicas: 1}, three: {}, five: {systems.db.replicas: 5}}\n"

	lives = "  axes:\n    faults.wear.life: [exponential(3d), exponential(10d), exponential(30d), exponential(100d), exponential(1y)]\n"

	repairs = "    faults.wear.repair: [8h, 1h, 4h]\n"
)

// madeUp gives each point the minutes of the formula and half a minute more, ±5 %, and 20 that were never seen.
func madeUp(t *testing.T, text string, change func(int, *answer.YearPoint)) (c *answer.Curves, printed string) {
	t.Helper()
	file, err := decode.File("made-up", []byte(text), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	var points []answer.YearPoint
	for i, at := range file.Points {
		bad := (1-at.Scenario.References[0].Expected)*year.Minutes + 0.5
		r := &year.Result{Goal: 0.9999, Budget: 52.56, BadMinutes: year.Estimate{Value: bad, Low: 0.95 * bad, High: 1.05 * bad}, Risks: []year.Risk{{Name: "wear"}}}
		r.Omitted.BadMinutes = 20
		p := answer.YearPoint{OneYear: answer.OneYear{Variant: at.Variant, Result: r}, Coordinates: report.NewCoordinates(at.Coordinates)}
		if change != nil {
			change(i, &p)
		}
		e := r.Judged().BadMinutes
		r.Met, r.Missed = e.High+r.Omitted.BadMinutes <= r.Budget, r.Goal > 0 && e.Low > r.Budget
		r.Availability = year.Estimate{Value: 1 - e.Value/year.Minutes, Low: 1 - e.High/year.Minutes, High: 1 - e.Low/year.Minutes}
		points = append(points, p)
	}
	return answer.NewCurves(file, points, DescribeAxis), string(document.Print(file.Tree))
}

func readCurves(raw []byte) (*answer.Curves, error) {
	return answer.ReadCurves(func(string) ([]byte, error) { return raw, nil })
}

func fiftyLives() string {
	var all []string
	for i := range 50 {
		all = append(all, fmt.Sprintf("exponential(%.0fh)", 72*math.Pow(1.1, float64(i))))
	}
	return "  axes:\n    faults.wear.life: [" + strings.Join(all, ", ") + "]\n"
}

func refuse(at int) func(int, *answer.YearPoint) {
	return func(i int, p *answer.YearPoint) {
		if i == at || at < 0 {
			p.Result, p.Refused = nil, "it never heals"
		}
	}
}

// untried leaves the largest risk of some points without episodes.
func untried(at ...int) func(int, *answer.YearPoint) {
	return func(i int, p *answer.YearPoint) {
		if slices.Contains(at, i) {
			p.BadMinutes = year.Estimate{Value: 7, Low: 4, High: 8000}
			p.Imprecise = &year.Imprecision{Unknown: "rare faults", Needs: 250 * year.WorkPerSecond}
		}
	}
}

func noGoal(_ int, p *answer.YearPoint) { p.Goal, p.Budget = 0, 0 }

var curveCases = []struct {
	name, study string
	change      func(int, *answer.YearPoint)
	want        string // how the text begins, and after each | something else in it
}{
	{"lives", threeVariants + lives, nil, "\"three\" reaches 99.99% if the MTTF of a machine is at least 29 days. The 95% confidence interval of this threshold is 27 to 30 days. Allowing for unobserved failures, the goal is met only at 100 days and 1 year.|\"one\" misses|48 ±5% ~ 48"},
	{"fifty", threeVariants + fiftyLives(), nil, "\"three\" reaches 99.99% if the MTTF of a machine is at least 28.8 days|Not all 150 configurations"},
	{"unsorted", "  axes:\n" + repairs, nil, "The design reaches 99.99% if a repair takes at most 4.1 hours."},
	{"counts", "  axes: {systems.db.replicas: [1, 5, 9]}", nil, "The design reaches 99.99% if db.replicas is at least 5, among the values tried. db.replicas"},
	{"zigzag", "  axes: {systems.db.replicas: [1, 2, 3, 4, 5]}", nil, "The design reaches 99.99% only for db.replicas = 3 and 5."},
	{"from zero", "  axes: {faults.wear.together: [0%, 10%]}", func(i int, p *answer.YearPoint) {
		bad := 2.56 + 100*float64(i)
		p.BadMinutes = year.Estimate{Value: bad, Low: bad - 1, High: bad + 1}
	}, "The design reaches 99.99% if wear.together is at most 0%, among the values tried. The 95% confidence interval of this threshold is 0% to 10%."},
	{"rates", "  axes: {load.users.open: [1/s, 10/s, 100/s]}", nil, "The design reaches 99.99% for users.open = 1/s to 100/s. Allowing for unobserved failures, that is undecided."},
	{"equal means", threeVariants + `  axes: {faults.wear.repair: [4h, exponential(4h), "uniform(2h, 6h)"]}`, nil, "\"three\" reaches 99.99% for wear.repair = 4h, exponential(4h) and uniform(2h, 6h)."},
	{"maps", "  axes:\n    systems.db:\n    - replicas: 1\n    - {replicas: '5'}", nil, "The design reaches 99.99% only for systems.db = {replicas: "},
	{"no axis", threeVariants, nil, "The goal of 99.99% is met in variant \"five\"|Availability is 99.9997|met in variant \"five\", and undecided in variant \"three\", and missed in variant \"one\""},
	{"one value", "  axes: {faults.wear.life: [3d]}", nil, "The design misses its goal of 99.99%. Availability is 99.20%"},
	{"two axes", threeVariants + lives + repairs, refuse(19), "1 of 45 configurations has no estimate|\"three (wear.repair=8h)\" reaches 99.99% if the MTTF of a machine is at least 58 days"},
	{"three axes", lives + repairs + "    systems.db.replicas: [3, 5]", noGoal, "\"wear.repair=8h, db.replicas=3\" serves 97.2%"},
	{"lockstep", "  lockstep: [[faults.wear.life, faults.wear.repair]]\n  axes:\n    faults.wear.life: [1d, 100d, 1y]\n" + repairs, nil, "The design reaches|wear.repair"},
	{"no goal", threeVariants + lives, noGoal, "\"one\" serves 94.7% [94.5, 95.0] of a year's requests for wear.life = 3 days, and 99.954%|Unobserved failures could add up to 20"},
	{"gap", lives, refuse(3), "1 of 5 configurations has no estimate: \"wear.life\" at 100 days. It never heals. The design reaches 99.99% only for wear.life = 30 days and 1 year; it has no estimate at some values.|\" at 100 days: No estimate: it never heals."},
	{"all refused", lives, refuse(-1), "5 of 5 configurations have no estimate. It never heals. The design has no estimate.|it never heals"},
	{"wide", lives, func(_ int, p *answer.YearPoint) {
		p.BadMinutes, p.Unknown.What = year.Estimate{Value: max(20, p.BadMinutes.Value), High: p.BadMinutes.High + 100}, "a backlog"
	}, "The design may reach|spans all values tried|undecided|Not simulated: a backlog"},
	{"untried at one value", lives, untried(2), "1 of 5 configurations has no estimate: \"wear.life\" at 30 days. The simulation limit was too low to simulate rare faults. Try --budget 5m, or|The design reaches 99.99% for wear.life = 100 days and 1 year. Too little was simulated for an estimate at 30 days.|4.0 to 8,000 ?"},
	{"untried", lives, untried(2, 3, 4), "3 of 5 configurations have no estimate|Whether the design reaches 99.99% is undecided for wear.life = 30 days to 1 year."},
	{"imprecise", lives, func(i int, p *answer.YearPoint) {
		if i == 4 {
			p.BadMinutes.Low, p.Episodes, p.Imprecise = 0, 31, &year.Imprecision{Needs: 100 * year.WorkPerSecond}
		}
	}, "The design reaches|1 of 5 configurations has a confidence interval wider than half a nine: \"wear.life\" at 1 year. The simulation limit allowed too few trials (simulated incidents): at most 31 for each. Try --budget 110s"},
	{"imprecise for good", lives, func(i int, p *answer.YearPoint) {
		if i == 4 {
			p.BadMinutes.Low, p.Imprecise = 0, &year.Imprecision{Unknown: "a leak", Remedy: "Give each call a timeout."}
		}
	}, "The design reaches|at 1 year. The trials could not simulate a leak. Give each call a timeout."},
	{"loose", lives, func(i int, p *answer.YearPoint) {
		if i == 2 {
			p.BadMinutes.High *= 4
		}
	}, "The design may reach 99.99% if the MTTF of a machine is at least 29 days"},
	{"zero", lives, func(i int, p *answer.YearPoint) {
		if i > 1 {
			p.BadMinutes = year.Estimate{High: float64(4 - i)}
		}
	}, "The design reaches 99.99% if the MTTF of a machine is at least 24 days. The 95% confidence interval of this threshold is 12 to 25 days."},
	{"rules", lives, func(_ int, p *answer.YearPoint) {
		p.Rules, p.SkippedRules, p.Remarks = []year.Rule{{Text: "lost(db) = 0", Missed: true}}, []string{"linearizable(users)"}, []string{"A remark."}
	}, "The design|days; it violates lost(db) = 0.|Downtime alone|0.83 ±5% ✗|linearizable(users)|A remark."},
	{"work", lives, func(_ int, p *answer.YearPoint) {
		p.Fulfilled = &year.Result{BadMinutes: year.Estimate{Value: 9000, Low: 8000, High: 9900}, Risks: p.Risks}
	}, "The design misses 99.99% for wear.life = 3 days to 1 year.|Minutes of unfulfilled work"},
}

// Each study has its answer, and gives the same document, text and figures from its folder.
func TestCurves(t *testing.T) {
	for _, test := range curveCases {
		t.Run(test.name, func(t *testing.T) {
			c, printed := madeUp(t, curveScenario+test.study, test.change)
			text := onScreen(c)
			for i, want := range strings.Split(test.want, "|") {
				if at := strings.Index(strings.Join(strings.Fields(text), " "), want); at < 0 || i == 0 && at > 0 {
					t.Errorf("want %q in:\n%s", want, text)
				}
			}
			if n := strings.Count(text, "\n"); n > 22 && len(c.Axes) == 1 {
				t.Errorf("%d lines:\n%s", n, text)
			}
			if again, _ := madeUp(t, printed, test.change); !bytes.Equal(report.Encode(again), report.Encode(c)) {
				t.Error("the printed scenario gives another document")
			}
			stored, err := readCurves(report.Encode(c))
			if err != nil {
				t.Fatal(err)
			}
			if svg := drawnCurves(t, c, figures.SVG); onScreen(stored) != text || drawnCurves(t, stored, figures.SVG) != svg || strings.Contains(svg, "NaN") {
				t.Error("the folder shows something else, or a mark has no place")
			}
		})
	}
}

// Whatever the shape between the values, the interval holds the crossing, and the sentence is safe.
func TestCrossingsOfKnownCurves(t *testing.T) {
	for name, f := range map[string]func(float64) float64{
		"a square":         func(x float64) float64 { return x * x },
		"a life":           func(x float64) float64 { return 1e4 / (x * x * x) },
		"a second risk":    func(x float64) float64 { return 48 + x/5 },
		"a life beside it": func(x float64) float64 { return 48 + 100/x },
		"a deadline":       func(x float64) float64 { return 1e-6 + 13*max(0, x-10) },
		"a cliff":          func(x float64) float64 { return 3 + min(5000, 2000*max(0, x-7)) },
		"a ceiling":        func(x float64) float64 { return min(10*x, 90) },
	} {
		a := answer.CurveAxis{Unit: "ns", Places: []float64{1, 5, 20, 60}}
		for _, budget := range []float64{52.56, 55, 59} {
			var points []answer.YearPoint
			for _, x := range a.Places {
				bad := year.Estimate{Value: f(x), Low: 0.999 * f(x), High: 1.001 * f(x)}
				points = append(points, answer.YearPoint{OneYear: answer.OneYear{Result: &year.Result{Goal: 0.9999, Budget: budget, BadMinutes: bad}}})
			}
			x := a.Crossings(points)[0]
			if (f(*x.Low) > budget) == (f(*x.High) > budget) || f(x.Value) > 1.001*budget {
				t.Errorf("%s passes %v at %v [%v, %v]", name, budget, x.Value, *x.Low, *x.High)
			}
		}
	}
}

func drawnCurves(t *testing.T, c *answer.Curves, format figures.Format) string {
	var b strings.Builder
	drawn, _ := CurveFigures(c, Source{}, experiments.Figure{})
	for _, f := range drawn {
		if err := f.Write(&b, format, plots.Style{}); err != nil {
			t.Fatal(err)
		}
	}
	return b.String()
}

func TestCurvesHaveMapsAndLabels(t *testing.T) {
	figure := "figures: [{x: faults.wear.repair, y: yield(users), title: Mine, x-label: MTTR, names: {three: trio}}]"
	c, _ := madeUp(t, curveScenario+threeVariants+lives+repairs+figure, nil)
	all := drawnCurves(t, c, figures.SVG) + drawnCurves(t, c, figures.CSV)
	for _, want := range []string{">Mine<", ">MTTR<", "Where &#34;trio&#34; meets 99.99%", ">met only if unobserved failures are ignored<", "4 hours,30 days,met apart from what was never seen,48.4", "8 hours,3 days,missed", "1 hour,1 year,met,", ",27682.6"} {
		if !strings.Contains(all, want) {
			t.Errorf("no figure has %q", want)
		}
	}
}

func TestCurvesOfOneVariant(t *testing.T) {
	for _, axes := range []string{"", lives, lives + repairs} {
		all, _ := madeUp(t, curveScenario+threeVariants+axes, nil)
		alone, _ := madeUp(t, curveScenario+"  variants: {three: {}}\n"+axes, nil)
		if got, want := onScreen(all.Only("three")), onScreen(alone); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
}

func TestDamagedCurves(t *testing.T) {
	for name, damage := range map[string]func(*answer.Curves){
		"met":        func(c *answer.Curves) { c.Points[2].Met = true },
		"no result":  func(c *answer.Curves) { c.Points[0].Result = nil },
		"no share":   func(c *answer.Curves) { c.Points[0].Availability = year.Estimate{} },
		"few points": func(c *answer.Curves) { c.Points = c.Points[:2] },
		"no axes":    func(c *answer.Curves) { c.Axes = []answer.CurveAxis{} },
		"no path":    func(c *answer.Curves) { c.Axes[1].Path = "" },
		"places":     func(c *answer.Curves) { c.Axes[0].Places[1] = 1 },
		"crossing":   func(c *answer.Curves) { c.Axes[0].Lines[0].Crossings[0].After = 4 },
		"coordinate": func(c *answer.Curves) { c.Points[0].Coordinates = nil },
	} {
		c, _ := madeUp(t, curveScenario+lives+repairs, nil)
		damage(c)
		if _, err := readCurves(report.Encode(c)); err == nil || !strings.Contains(err.Error(), "damaged") {
			t.Errorf("%s: %v", name, err)
		}
	}
}
