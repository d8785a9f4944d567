package decode_test

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
	"nines/sim"
)

// The load a of besideTable runs for 10 s.
func TestCurvesOfferWhatTheySay(t *testing.T) {
	const table = "Web traffic\ntime;requests;errors\n06:00;600;\n06:01;0;\n06:02;1200,5;1\nTotal;1800,5;1\n"
	for open, want := range map[string]float64{
		"{peak: 300/s, trough: 100/s, period: 10s}":                                  2000,
		"{peak: 300/s, trough: 10%}":                                                 300,
		"{peak: 300/s, trough: 0/s, peak-at: 18:00, start: 6 PM}":                    3000,
		"{rates: [10/s, 0/s, 50/s], step: 2s}":                                       140,
		"{rates: [10/s, 50/s], peak: 100/s, period: 20s, start: 18h}":                600,
		"{file: d.csv, column: requests, time: time, per: 1min}":                     100,
		"{file: d.csv, column: requests, time: time, per: 1min, start: 06:00:55}":    50,
		"{file: d.csv, column: requests, step: 1s, per: 1s, where: {time: '06:00'}}": 6000,
	} {
		f, err := besideTable(table, "", "load.a.open="+open)
		if err != nil {
			t.Errorf("%s: %v", open, err)
			continue
		}
		kept, err := decode.File("s.yaml", document.Print(f.Tree), nil, systems.Builtin())
		if err != nil {
			t.Fatalf("%s: %v", open, err)
		}
		s := kept.Variants[0]
		seen, err := s.Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		expected, offered := s.Loads[0].Expected(), float64(len(seen.Loads[0].Operations))
		if math.Abs(expected-want) > 0.01 || math.Abs(offered-want) > 4*math.Sqrt(want) {
			t.Errorf("%s: %v are expected and %v offered, want %v", open, expected, offered, want)
		}
	}
}

func TestDoubtfulCurvesAreNamed(t *testing.T) {
	for open, want := range map[string]string{
		"{peak: 300/s, trough: 10%}":                                 "only 10% of its peak",
		"{peak: 300/s, trough: 400/s}":                               "above the peak",
		"{trough: 4/s}":                                              `missing key "peak"`,
		"{rates: [0/s]}":                                             "all rates are 0",
		"{rates: [1/s], per: 1s}":                                    "does not apply",
		"{rates: [1/s, 2/s], step: 1ns}":                             "changes",
		"{rates: [1/s], step: 1h, start: 18:00}":                     "does not reach",
		"{file: d.csv, column: n, time: t}":                          "have no unit",
		"{file: d.csv, column: n, per: 1s}":                          "a row has no value",
		"{file: d.csv, column: n, time: t, per: 1s}":                 "rows without a value are ignored",
		"{file: d.csv, column: n, time: when, per: 1s}":              `no column "when"`,
		"{file: missing.csv, column: n, time: t, per: 1s, step: 1s}": "does not exist",
	} {
		f, err := besideTable("t,n\n0s,5\n1s,\n2s,7\n", "", "load.a.open="+open)
		said := fmt.Sprint(err)
		if err == nil {
			said = fmt.Sprint(f.Remarks)
		}
		if !strings.Contains(said, want) {
			t.Errorf("%s: want %q, got %s", open, want, said)
		}
	}
}

// The rows are a second apart, so five of them repeat twice in the run.
func TestUnitsOfRatesAndCounters(t *testing.T) {
	for _, c := range []struct {
		heading, cells, keys string
		mean                 float64
		warning              string
	}{
		{"web", "80 req/s|1.25K req/s|0|70/s|6000 req/m", "", 300, ""},
		{"web", "1.20 K|1.2万|0.001 Mil|700次|100", "per: 1min", 50, ""},
		{"web", "5 QPS|5次/秒|300 opm|5 ops/s|5 per second", "per: 1min", 5, "per: 1m is not used"},
		{"web", "5 keys/s|5 Msg/s|0.005 kHz|0.005kreq/s|0.005k/s", "", 5, ""},
		{"requests (per minute)", "120|240", "per: 1s", 3, "per: 1s is not used"},
		{"每5分钟请求数", "600|1200", "", 3, ""},
		{"RequestsPerHour", "7200|14400", "", 3, ""},
		{"web_rpm", "120|240", "per: 60s", 3, ""},
		{"GET /api/d", "2|4", "per: 1s", 3, ""},
		{"请求数（万）", "2|4", "per: 1s", 3, "may mean thousands"},
		{"sum(rate(http_requests_total[5m]))", "1|2|3|4|5", "", 3, ""},
		{"http_requests_total", "1000|1010|1030|10|20|70", "", 20, "their increase is used as the rate"},
		{"n", "1000|1010|1030|10|20|70", "counter: true", 20, ""},
		{"n", "1000|1010|1020|700|710|720", "counter: true", 10, "too high for a counter reset"},
		{"n", "10|20|30|40|50", "per: 1s", 30, "may be a running total"},
		{"n_total", "10|20|30|40|50", "per: 1s, counter: false", 30, ""},
		{"rate", "10|20|30|40|50", "per: 1s", 30, ""},
		{"rate_total", "10|20|30|40|50", "per: 1s", 30, ""},
		{"n_total", "10|20", "per: 1s", 15, "may be a running total"},
		{"n_total", "10|20|50|90|30", "per: 1s", 40, "may be a running total"},
		{"QPS (每分钟)", "2|4", "per: 1s", 3, ""},
		{"n", "1000|1600|2200", "per: 1s", (4*1000 + 3*1600 + 3*2200) / 10, "may be a running total"},
		{"requests_min", "2|4", "per: 1s", 3, "may count requests per 1m"},
		{"requests_min", "120|240", "per: 1min", 3, ""},
		{"req_hr", "2|4", "per: 1s", 3, "may count requests per 1h"},
		{"req_sec", "120|240", "per: 1min", 3, "may count requests per 1s"},
		{"min requests", "2|4", "per: 1s", 3, ""},
		{"requests_admin", "2|4", "per: 1s", 3, ""},
		{"hourly requests", "2|4", "per: 1s", 3, "may count requests per 1h"},
		{"increase(n[5m])", "2|4", "per: 1s", 3, "may count requests per 5m"},
		{"increase(n[5m])", "600|1200", "per: 5min", 3, ""},
		{"web", "5 ops/s|600 mops/s", "", 0, "is not a rate"},
		{"web", "5 MB/s|6 MB/s", "per: 1s", 0, "is not a rate"},
	} {
		table := "t," + c.heading
		for i, cell := range strings.Split(c.cells, "|") {
			table += fmt.Sprintf("\n%ds,%s", i, cell)
		}
		f, err := besideTable(table, "", fmt.Sprintf("load.a.open={file: d.csv, time: t, column: %q, %s}", c.heading, c.keys))
		mean, told := 0.0, fmt.Sprint(err)
		if err == nil {
			mean, told = f.Variants[0].Loads[0].Expected()/10, strings.Join(f.DataWarnings, "\n")
		}
		if math.Abs(mean-c.mean) > 1e-6 || !strings.Contains(told, c.warning) || (told == "") != (c.warning == "") {
			t.Errorf("%s %s: %v a second with <%s>, want %v with <%s>", c.heading, c.cells, mean, told, c.mean, c.warning)
		}
	}
}

func TestLargeCurvesAreKeptAsSummaries(t *testing.T) {
	for _, c := range []struct {
		pairs, levels, warnings int
	}{{500, 1000, 0}, {60_000, 60_000, 1}} {
		note := strings.Repeat("x", 600_000/c.pairs)
		table := "n,note\n" + strings.Repeat("10,"+note+"\n30,"+note+"\n", c.pairs)
		f, err := besideTable(table, "study: {axes: {load.a.open.peak: [60/s, 90/s]}}", "load.a.open={file: d.csv, column: n, step: 1s, peak: 60/s}")
		if err != nil {
			t.Fatal(err)
		}
		text := document.Print(f.Tree)
		kept, err := decode.File("s.yaml", text, nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		load := f.Points[0].Scenario.Loads[0]
		if len(load.Open.Curve.Levels) != c.levels || math.Abs(load.Expected()-400) > 1e-6 || len(f.Warnings) != c.warnings || len(text) > len(table)/4 {
			t.Errorf("%d levels in %d bytes offer %v, with %q", len(load.Open.Curve.Levels), len(text), load.Expected(), f.Warnings)
		}
		if !reflect.DeepEqual(load.Open, kept.Points[0].Scenario.Loads[0].Open) || !slices.Equal(f.Warnings, kept.Warnings) {
			t.Errorf("the stored scenario has another curve, or warns %q", kept.Warnings)
		}
		if load.Open.Curve != f.Points[1].Scenario.Loads[0].Open.Curve {
			t.Error("each point has its own copy of the curve")
		}
	}
}

// Four weeks in steps of ten seconds, as Grafana formats them: 10 MB.
func BenchmarkLargeCurve(b *testing.B) {
	table := []byte("Time,web,checkout\n")
	for i := range 241_920 {
		table = fmt.Appendf(table, "%s,%d req/s,1.25K req/s\n", time.Unix(1772323200+10*int64(i), 0).UTC().Format(time.DateTime), i%997)
	}
	b.SetBytes(int64(len(table)))
	for b.Loop() {
		if _, err := besideTable(string(table), "", "load.a.open={file: d.csv, time: Time, column: web}"); err != nil {
			b.Fatal(err)
		}
	}
}

func TestWindowsAroundSurges(t *testing.T) {
	settings := []string{"load.a.surge={at: 1s, for: 1s, every: 4s, times: 3}", "load.b.surge={name: sale, at: 2s, for: 1s, times: 2}", `measure.report=["yield(c, during surge)", "yield(a, after sale)"]`}
	for more, want := range map[string]string{
		"": "[{1 3} {5 6} {9 310}] [{2 3}] 320",
		"faults: {surge: {slow: web, factor: 2, at: 7s, for: 1s}}": "[{7 8}] [{2 3}] 320",
	} {
		f, err := besideTable("", more, settings...)
		if err != nil {
			t.Fatal(err)
		}
		seen, err := f.Variants[0].Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, when := range []string{"during surge", "during sale"} {
			var windows []struct{ from, to float64 }
			for _, w := range seen.Windows(when) {
				windows = append(windows, struct{ from, to float64 }{w.From.Sub(0).Seconds(), w.To.Sub(0).Seconds()})
			}
			got += fmt.Sprint(windows, " ")
		}
		if got += fmt.Sprint(f.Variants[0].Loads[0].Expected()); got != want {
			t.Errorf("%q: got %s, want %s", more, got, want)
		}
	}
}

func TestAdviceOnACurveNamesItsKeys(t *testing.T) {
	for table, want := range map[string]string{
		"metric_name,requests\na,1\nb,2\n": `choose with where: {"metric_name": "a"}`,
		"time;requests\n1;1,200\n2;7\n":    `add decimal: "." if it is 1200, or decimal: ","`,
	} {
		_, err := besideTable(table, "", "load.a.open={file: d.csv, column: requests, step: 1s, per: 1s}")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", table, err, want)
		}
	}
}
