package figures_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/figures"
	"nines/experiments/run"
	"nines/plots"
)

// written returns a figure's file.
func written(t *testing.T, d figures.Drawn, format figures.Format) string {
	t.Helper()
	var b bytes.Buffer
	if err := d.Write(&b, format, plots.Style{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// column returns the cells of a figure's table below a heading.
func column(t *testing.T, d figures.Drawn, heading string) (cells []string) {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(written(t, d, figures.CSV))).ReadAll()
	if err != nil || !slices.Contains(rows[0], heading) {
		t.Fatalf("%s has no column %s: %v", d.Name, heading, err)
	}
	for _, row := range rows[1:] {
		cells = append(cells, row[slices.Index(rows[0], heading)])
	}
	return cells
}

func TestAxes(t *testing.T) {
	for _, c := range []struct {
		path, values string
		x, unit      string
		scale        plots.Scale
		says         string
	}{
		{"faults.wear.life", "exponential(15s), exponential(30s), exponential(1m), exponential(10m)", "1.5e+10 3e+10 6e+10 6e+11", "mean of wear.life, ns", plots.Logarithmic, ">MTTF (s)<"},
		{"faults.wear.life", `"uniform(2s, 4s)", 1s, "gamma(2, 1s)", "weibull(1, 4s)"`, "1e+09 2e+09 3e+09 4e+09", "mean of wear.life, ns", plots.Linear, ">MTTF (s)<"},
		{"faults.wear.life", `'empirical("life.csv")', exponential(1d)`, "2e+09 8.64e+13", "mean of wear.life, ns", plots.Logarithmic, ">MTTF (s)<"},
		{"faults.wear.life", `exponential(1s), "pareto(1s, 0.9)"`, "exponential(1s) pareto(1s, 0.9)", "wear.life", plots.Linear, "finite"},
		{"faults.wear.life", `1s, "gamma(3, 333.3ms)"`, "1s gamma(3, 333.3ms)", "wear.life", plots.Linear, "several"},
		{"clocks.offset", `"normal(-2ms, 1ms)", "normal(5ms, 1ms)"`, "-2e+06 5e+06", "mean of clocks.offset, ns", plots.Linear, ">−2 ms<"},
		{"load.users.open", "8/s, 60/min, 2/s, 4/s", "1 2 4 8", "users.open, per second", plots.Logarithmic, ">Arrival rate (per second)<"},
		{"load.users.reads", "10%, 0.5, 90%", "10 50 90", "users.reads, %", plots.Linear, ">90<"},
		{"load.users.reads", "0.1, 0.5", "0.1 0.5", "users.reads", plots.Linear, ">0.5<"},
		{"links.default", "{latency: 1ms}, {latency: 2ms}", "{latency: 1ms} {latency: 2ms}", "links.default", plots.Linear, "latency"},
		{"links.default.bandwidth", "1MB/s, 16Mbit/s", "1e+06 2e+06", "default.bandwidth, bytes per second", plots.Linear, ">16 Mbit/s<"},
		{"faults.wear.crash", "each(db), random(1)", "each(db) random(1)", "wear.crash", plots.Linear, ">random(1)<"},
	} {
		drawn, _ := figures.Draw(execute(t, fmt.Sprintf(`
links:   {default: {latency: 1ms}}
systems: {db: {kind: register, replicas: 3}}
load:    {users: {calls: db, open: 20/s}}
faults:  {wear: {crash: each(db), life: 1h, repair: 1s}}
measure: {to: 3s}
study:   {replications: 1, axes: {%s: [%s]}}
figures: [{x: %[1]s, y: "latency(users, p50)"}]
files:   {life.csv: "life (s)\n1\n3\n"}
`, c.path, c.values), run.Options{Study: true}))
		xs := column(t, drawn[0], "x")
		for i, cell := range xs {
			if x, err := strconv.ParseFloat(cell, 64); err == nil {
				xs[i] = strconv.FormatFloat(x, 'g', 6, 64)
			}
		}
		x, unit, scale := strings.Join(xs, " "), column(t, drawn[0], "x_axis")[0], drawn[0].Figure.(plots.Curve).X.Scale
		if x != c.x || unit != c.unit || scale != c.scale || !strings.Contains(written(t, drawn[0], figures.SVG), c.says) {
			t.Errorf("%s stand at %s (%s) on the scale %d, want %+v", c.values, x, unit, scale, c)
		}
	}
}

// kinds has a figure of each kind, with a place for more keys.
const kinds = `
sites:   {A: 2, B: 3}
systems: {store: {kind: register}}
load:
  left:  {at: A, pinned: true, calls: store, open: 20/s, deadline: 300ms, keys: uniform(2)}
  right: {like: left, at: B}
  story: {calls: store, script: [{at: 500ms, write: 9}]}
faults:  {cut: {partition: [A, B], at: 1s, for: 1s}}
measure: {to: 3s, report: [yield(left), "latency(left, p50)"]}
study:   {variants: {abd: {}, one: {systems.store.protocol: lww}}, axes: {faults.cut.for: [1s]}, replications: 6}
figures:
  - {kind: timeline, y: [yield(left), "latency(left, p50)"], by: variant, bucket: 3s %[1]s}
  - {kind: curve, x: faults.cut.for, y: yield(left) %[2]s}
  - {kind: frontier, x: "latency(left, p50)", y: yield(left) %[2]s}
  - {kind: nines, x: faults.cut.for, y: yield(left) %[2]s}
  - {kind: distribution, y: latency(left), by: variant %[1]s}
  - {kind: plane, fault: cut, y: yield(left), x: stale(left) %[2]s}
  - {kind: differences, y: yield(left) %[3]s}
  - {kind: bars, y: yield(left) %[3]s}
  - {kind: tasks, y: toy(store) %[4]s}
  - {kind: routes, y: toy(store) %[5]s}
  - {kind: history, y: linearizable(story) %[4]s}
`

// In each kind of figure, the table has the measure that it names, in the unit that it names.
func TestTablesHoldWhatTheySay(t *testing.T) {
	r := execute(t, fmt.Sprintf(kinds, "", "", "", "", ""), run.Options{Study: true})
	of := func(variant int, measure string) float64 {
		m, _ := r.Variants[variant].Metric(measure)
		return m.Interval.Value
	}
	const yield, latency = "availability for requests from \"left\"", "ns"
	share, median, answered := of(0, "yield(left)"), of(0, "latency(left, p50)"), 0.0
	for _, one := range r.Of(0) {
		answered += float64(one.Quantities[0].Num)
	}
	type claim struct {
		row             int
		about, says, in string // a column, how it ends, and the column of the number
		want            float64
	}
	claims := map[string][]claim{
		"timeline":     {{0, "panel", yield + ", %", "value", 100 * share}, {2, "panel", latency, "value", median}},
		"curve":        {{0, "measure", yield + ", %", "value", 100 * share}, {0, "x_axis", "cut.for, ns", "x", 1e9}},
		"frontier":     {{0, "y_measure", yield + ", %", "y", 100 * share}, {0, "x_measure", latency, "x", median}},
		"nines":        {{0, "measure", yield + ", %", "value", 100 * share}, {0, "line", "abd", "unavailability", 1 - share}},
		"distribution": nil,
		"plane":        {{2, "axis", yield, "share", of(0, "yield(left, during cut)")}, {7, "axis", "not stale", "share", 1 - of(1, "stale(left, during cut)")}},
		"differences":  {{0, "measure", yield + ", percentage points", "difference", 100 * (of(1, "yield(left)") - share)}},
		"bars":         {{0, "measure", yield + ", %", "value", 100 * share}},
		"tasks":        {{0, "machine", "A1", "from_ns", 0}, {0, "phase", "map", "to_ns", 8e9}},
		"routes":       {{0, "reach", "same machine", "bytes", 10 * toyBlock}},
		"history":      {{0, "user", "user 1", "from_ns", 5e8}},
	}
	drawn, _ := figures.Draw(r)
	for i, kind := range decode.FigureKinds() {
		if _, known := claims[kind.Name]; !known || len(drawn) <= i || !strings.Contains(drawn[i].Name, kind.Name) {
			t.Fatalf("the table of %s is not tested", kind.Name)
		}
		for _, c := range claims[kind.Name] {
			got, _ := strconv.ParseFloat(column(t, drawn[i], c.in)[c.row], 64)
			if says := column(t, drawn[i], c.about)[c.row]; !strings.HasSuffix(says, c.says) || math.Abs(got-c.want) > 1e-6*math.Abs(c.want) {
				t.Errorf("%s has %v of %q, want %+v", kind.Name, got, says, c)
			}
		}
	}
	for i, count := range column(t, drawn[4], "count") {
		if n, _ := strconv.ParseFloat(count, 64); column(t, drawn[4], "line")[i] == "abd" {
			answered -= n
		}
	}
	if answered != 0 {
		t.Errorf("the distribution lacks %v latencies", answered)
	}
}

// With an author's words, no kind of figure has an English one left.
func TestLabels(t *testing.T) {
	const words = ", title: 标题, caption: none, names: {abd: 强一致, one: 最终一致, cut: 断网, percentage points: 百分点, typo: 错, " +
		"map: 映射, shuffle: 混洗, reduce: 归约, backup: 备份, wasted: 浪费, from: 从, to: 到, same machine: 本机, same site: 本站, other site: 外站, " +
		"user 1: 甲, key 9: 键, write: 写, linearizable: 线性一致, yes: 是, " +
		"Latency of successful requests only: 仅成功的请求, no failure observed: 无失败, Points are labelled by partition length: 时长, before 断网: 之前, during 断网: 期间}"
	r := execute(t, fmt.Sprintf(kinds, words+", x-label: 横, y-label: [上, 下]", words+", x-label: 横, y-label: 纵", words+", y-label: [纵, 多余]",
		words+", x-label: 横", words), run.Options{Study: true})
	drawn, missing := figures.Draw(r)
	texts, english := regexp.MustCompile(`>([^<]*)</text>`), regexp.MustCompile(`[A-Za-z]{3}`)
	for _, d := range drawn {
		said := ""
		for _, m := range texts.FindAllStringSubmatch(written(t, d, figures.SVG), -1) {
			said += m[1] + " "
		}
		hasUnit := strings.Contains(said, "%") || strings.Contains(said, "百分点") || strings.Contains(d.Name, "tasks") && strings.Contains(said, "横（s）") ||
			strings.Contains(d.Name, "history") && strings.Contains(said, "横（ms）")
		if english.MatchString(said) || !strings.Contains(said, "最终一致") || !hasUnit {
			t.Errorf("%s says: %s", d.Name, said)
		}
	}
	remarks := figures.Remarks(missing)
	if len(drawn) != len(decode.FigureKinds()) || len(remarks) != 2 || !strings.Contains(remarks[0], "is called \"typo\",") || !strings.Contains(remarks[1], "2 labels, for 1 axis") {
		t.Errorf("%d figures, with the remarks %q", len(drawn), remarks)
	}
}
