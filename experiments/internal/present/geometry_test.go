package present

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/tier"
	"nines/sim/words"
)

// randomAxes are what a random study may vary. Each has values in equal steps, and values that grow by factors.
var randomAxes = []struct {
	path   string
	values []string
}{
	{"faults.cut.for", []string{"0s 100ms 200ms 300ms 400ms 500ms", "0s 1ms 10ms 100ms 1s", "30s 1m 2m 5m 1h 1d"}},
	{"faults.wear.life", []string{"exponential(7d) exponential(30d) exponential(60d) exponential(180d) exponential(1y)", "1h 2h 3h 4h"}},
	{"faults.wear.crash", []string{"random(1,db) random(2,db) random(3,db)"}},
	{"links.default.loss", []string{"0% 0.01% 0.1% 1% 10%", "5% 10% 15% 20% 25%"}},
	{"load.users.open", []string{"10/s 20/s 40/s 80/s", "5/s 10/s 15/s 20/s"}},
	{"load.users.reads", []string{"90% 99% 99.9% 99.99%", "0% 25% 50% 75% 100%"}},
	{"systems.db.replicas", []string{"3 5 7 9", "3 4 5 6 7 8 9 10 11 12 13 14"}},
}

// randomStudy returns a small study with one axis along x, and lines for variants or for a second axis.
func randomStudy(t *testing.T, r *rand.Rand, measure, keys string) *experiments.File {
	var written []string
	for k, i := range r.Perm(len(randomAxes))[:1+r.IntN(2)] {
		values := strings.Fields(randomAxes[i].values[r.IntN(len(randomAxes[i].values))])
		r.Shuffle(len(values), func(a, b int) { values[a], values[b] = values[b], values[a] })
		values = values[:2+r.IntN([]int{len(values) - 1, 2}[k])]
		written = append(written, fmt.Sprintf(`%s: ["%s"]`, randomAxes[i].path, strings.Join(values, `", "`)))
	}
	variants := []string{"", "variants: {majority: {}, any-single-replica: {systems.db.protocol: lww}},"}[r.IntN(2)]
	x, _, _ := strings.Cut(written[0], ":")
	file, err := decode.File("random", fmt.Appendf(nil, `
links:   {default: {latency: exponential(20ms)}}
systems: {db: {kind: register, replicas: 3}}
load:    {users: {calls: db, open: 10/s, deadline: 200ms, keys: uniform(2)}}
faults:  {cut: {partition: "random(1, db)", at: 200ms, for: 300ms}, wear: {crash: "random(1, db)", life: 1h, repair: 1m}}
measure: {to: 1s}
study:   {%s replications: 6, axes: {%s}}
figures: [{x: %s, y: %q %s}]`, variants, strings.Join(written, ", "), x, measure, keys), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// randomShare returns what draws the availabilities of one study: of all sorts, or of a few.
func randomShare(r *rand.Rand) func() float64 {
	sorts := []func() float64{
		func() float64 { return 1 },
		func() float64 { return 1 - math.Pow(10, -1-3*r.Float64()) },
		func() float64 { return 1 - math.Pow(10, -2-8*r.Float64()) },
		func() float64 { return 1 - 1e-4*(1+r.Float64()) },
		r.Float64,
		func() float64 { return 0.5 },
	}
	r.Shuffle(len(sorts), func(a, b int) { sorts[a], sorts[b] = sorts[b], sorts[a] })
	sorts = sorts[:1+r.IntN(3)]
	return func() float64 { return sorts[r.IntN(len(sorts))]() }
}

// dataOf returns the values that the lines of a study must show. The lines come in the order of the study.
func dataOf(file *experiments.File, value func(point int) float64) (data []datum) {
	var lines []string
	numbers := axes.Read(file.Study.Axes[0]).Numbers
	for i, p := range file.Points {
		name := fmt.Sprint(p.Variant, p.Coordinates[1:])
		if !slices.Contains(lines, name) {
			lines = append(lines, name)
		}
		if y := value(i); !math.IsNaN(y) {
			data = append(data, datum{slices.Index(lines, name), numbers[p.Coordinates[0].Text], y})
		}
	}
	return data
}

// randomSweep returns the figure of a random sweep. Half of the studies keep the results of their runs. The
// others get values that would take long to simulate.
func randomSweep(t *testing.T, r *rand.Rand, l language.Language) (figures.Drawn, []datum) {
	measure := []string{"yield(users)", "yield(users)", "stale(users)", "latency(users, p99)"}[r.IntN(4)]
	keys := []string{"", "", "", ", y-scale: linear", ", x-scale: linear, legend: bottom", ", kind: nines"}[r.IntN(6)]
	isTime := strings.HasPrefix(measure, "latency")
	if isTime && strings.Contains(keys, "nines") {
		keys = ""
	}
	file := randomStudy(t, r, measure, keys)
	result, err := run.Execute(file, run.Options{Seed: r.Uint64(), Study: true})
	if err != nil {
		t.Fatal(err)
	}
	share, isReplaced := randomShare(r), r.IntN(2) == 0
	data := dataOf(file, func(point int) float64 {
		v := &result.Variants[point]
		m := &v.Metrics[slices.IndexFunc(v.Metrics, func(m run.Metric) bool { return m.Expression.Text == measure })]
		if i := &m.Interval; isReplaced {
			s, spread := share(), 2*r.Float64()
			i.Value, i.Low, i.High, m.Runs = s, max(0, s-(1-s)*spread), min(1, s+(1-s)*spread), 6
			if !strings.HasPrefix(measure, "yield") {
				*i = i.Complement()
			}
			if isTime {
				i.Value, i.Low, i.High = 1e13*i.Value, 1e13*i.Low, 1e13*i.High
			}
		}
		if m.Runs == 0 {
			return math.NaN()
		}
		return m.Interval.Value
	})
	drawn, _ := figures.DrawIn(l, result)
	if len(drawn) != 1 || len(data) == 0 {
		return randomSweep(t, r, l) // no run has a value
	}
	var lines []int // a line without any value is left out
	for _, d := range data {
		lines = words.Once(lines, d.line)
	}
	slices.Sort(lines)
	for i, d := range data {
		data[i].line = slices.Index(lines, d.line)
	}
	return drawn[0], data
}

// randomYear returns the figure of a random sweep --year, with or without a goal, and with some gaps.
func randomYear(t *testing.T, r *rand.Rand, l language.Language) (figures.Drawn, []datum) {
	file := randomStudy(t, r, "yield(users)", "")
	share, goal := randomShare(r), []float64{0, 0, 0.999, 0.99999}[r.IntN(4)]
	var points []answer.YearPoint
	data := dataOf(file, func(i int) float64 {
		at, s := file.Points[i], share()
		p := answer.YearPoint{OneYear: answer.OneYear{Variant: at.Variant}, Coordinates: report.NewCoordinates(at.Coordinates)}
		bad := (1 - s) * year.Minutes
		p.Result = &year.Result{Goal: goal, Budget: (1 - goal) * year.Minutes, BadMinutes: year.Estimate{Value: bad, Low: 0.9 * bad, High: 1.1*bad + 0.01}}
		p.Omitted.BadMinutes = 20
		if i > 0 && r.IntN(10) == 0 {
			p.Result, p.Refused, s = nil, "it never heals", math.NaN()
		}
		points = append(points, p)
		return s
	})
	drawn, _ := CurveFigures(answer.NewCurves(file, points, DescribeAxis), Source{File: file, Language: l}, experiments.Figure{Title: "Title"})
	return drawn[0], data
}

func pictureOf(t *testing.T, d figures.Drawn, width plots.Width) picture {
	t.Helper()
	var svg bytes.Buffer
	isPrint := width == plots.SingleColumn || width == plots.DoubleColumn
	if err := d.Write(&svg, figures.SVG, plots.Style{Width: width, NoTitle: isPrint, NoCaption: width != plots.Screen}); err != nil {
		t.Fatal(err)
	}
	p, err := readPicture(svg.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// In any study, at any width and in both languages, each marker stands at its value, better is not drawn
// as worse, and all words can be read.
func TestDrawnGeometry(t *testing.T) {
	for seed := range tier.Size[uint64](t, 30, 300) {
		r := rand.New(rand.NewPCG(seed, 19))
		l := []language.Language{language.English, language.English, language.Chinese}[seed%3]
		for _, random := range []func(*testing.T, *rand.Rand, language.Language) (figures.Drawn, []datum){randomSweep, randomYear} {
			drawn, data := random(t, r, l)
			for _, width := range []plots.Width{plots.Screen, plots.SingleColumn, plots.DoubleColumn, plots.Slide} {
				if faults := pictureOf(t, drawn, width).faults(data); faults != nil {
					t.Errorf("seed %d, %s at width %d: %s", seed, drawn.Name, width, strings.Join(faults[:min(3, len(faults))], "; "))
					break
				}
			}
		}
	}
}

// The test above can fail: it finds the faults that figures once had.
func TestDrawnGeometryCatches(t *testing.T) {
	data := []datum{{0, 1, 0.99}, {0, 2, 0.9999}, {0, 3, 1}}
	for want, plant := range map[string]func(*plots.Curve, *picture){
		"":                     func(*plots.Curve, *picture) {},
		"is drawn below 0.99":  func(c *plots.Curve, _ *picture) { c.Lines[0].Points[2].Y.Value = 1 - 0.741 },
		"is no words":          func(c *plots.Curve, _ *picture) { c.X.Label = "cut.for" },
		"beside every value":   func(_ *plots.Curve, p *picture) { p.markers[1].x += 2.5 },
		`overlaps`:             func(_ *plots.Curve, p *picture) { p.texts[0].bottom, p.texts[0].right = 0, p.width },
		"60% of the width":     func(_ *plots.Curve, p *picture) { p.right = p.left + 0.6*p.width },
		"is not at its value:": func(_ *plots.Curve, p *picture) { p.markers[0].y++ },
	} {
		c := plots.Curve{Y: plots.Axis{Label: "Availability", Scale: plots.Nines}, Lines: []plots.Line{{}}}
		for _, d := range data {
			c.Lines[0].Points = append(c.Lines[0].Points, plots.Sample{X: d.x, Y: plots.Estimate{Value: 1 - d.y, Low: math.NaN()}})
		}
		honest := pictureOf(t, figures.Drawn{Figure: c}, plots.SingleColumn)
		plant(&c, &honest) // in the data, before they are drawn
		p := pictureOf(t, figures.Drawn{Figure: c}, plots.SingleColumn)
		plant(&c, &p) // or in the picture
		if got := strings.Join(p.faults(data), "; "); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("the faults are %q, want %q", got, want)
		}
	}
}

// Any view is drawn so that its words can be read, or is refused.
func TestRandomViews(t *testing.T) {
	ends := [][]string{
		{"auto", "0", "1e-9", "0.1%", "50%", "90%", "99.9%", "99.9999999%", "99.99999991%", "100%"},
		{"auto", "0", "1ns", "1ms", "100ms", "1s", "1.0000001s", "1h", "40d", "289y", "291y"},
		{"auto", "-1", "0", "1", "2", "5", "12", "1e15", "10/s"},
	}
	for seed := range tier.Size[uint64](t, 40, 400) {
		r := rand.New(rand.NewPCG(seed, 20))
		view := func() experiments.AxisView {
			of := ends[r.IntN(len(ends))]
			i, k := r.IntN(len(of)), r.IntN(len(of))
			return experiments.AxisView{Scale: []string{"", "linear", "log", "nines"}[r.IntN(4)], From: of[min(i, k)], To: of[max(i, k)]}
		}
		measure := []string{"yield(users)", "stale(users)", "latency(users, p99)"}[r.IntN(3)]
		file := randomStudy(t, r, measure, "")
		result, err := run.Execute(file, run.Options{Seed: seed, Study: true})
		if err != nil {
			t.Fatal(err)
		}
		for range 10 {
			file.Figures[0].View = experiments.View{X: view(), Y: view(), Legend: []string{"top", "bottom", "none"}[r.IntN(3)]}
			drawn, _ := figures.Draw(result)
			for _, d := range drawn {
				if faults := pictureOf(t, d, plots.SingleColumn).textFaults(); faults != nil {
					t.Errorf("seed %d, %+v: %s", seed, file.Figures[0].View, faults[0])
				}
			}
		}
	}
}
