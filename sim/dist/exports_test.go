package dist_test

import (
	"fmt"
	"math"
	"os"
	"strings"
	"testing"
)

// wantMean reads a file, which must give a mean in ms, and a warning or none.
func wantMean(t *testing.T, file, parameters string, mean float64, warning string) {
	t.Helper()
	d, told := weighed(file, `empirical("d"`+parameters+")", false)
	if d == nil {
		t.Errorf("%s in\n%s", told, file)
	} else if got := d.Mean() / 1e6; math.Abs(got-mean) > 1e-5*mean || !strings.Contains(told, warning) || warning == "" && told != "" {
		t.Errorf("got %v with <%s>, want %v with <%s>, of\n%s", got, told, mean, warning, file)
	}
}

func TestPivotTables(t *testing.T) {
	const pivot = "rtt,%s\n10,900\n100,90\n1000,10\n%s,1000\n"
	for total, headings := range map[string][]string{
		"Grand Total": {
			"Count of request_id", "Count of status", "Count of records", "Count of rtt_ms", "Count of rtt (ms)", "COUNTA of timestamp",
			"COUNTUNIQUE of id", "Distinct Count of id", "CountOfID", "Sum of count", "SUM of requests", "sum(count)",
		},
		"Total Result":   {"Count - status"},
		"Gesamtergebnis": {"Anzahl von id", "Summe von Anzahl"},
		"Total général":  {"Nombre de id", "Compter - id"},
		"Total general":  {"Cuenta de id"},
		"Общий итог":     {"Количество по полю id"},
		"总计":             {"计数项:状态", "求和项：次数"},
		"総計":             {"個数 / id"},
	} {
		for _, heading := range headings {
			wantMean(t, fmt.Sprintf(pivot, heading, total), inMs, 28, "")
		}
	}
	for _, heading := range []string{"request_id", "status", "status_count", "count_rtt_ms", "Number of status", "Sum of n", "Määrä / id"} {
		wantMean(t, fmt.Sprintf(pivot, heading, "Total"), inMs, 370, fmt.Sprintf("weights(%q)", heading))
	}
}

func TestPivotTablesOfPandas(t *testing.T) {
	for _, field := range []string{"user", "bytes", "thread", "time", "port", "wait_ms"} {
		wantMean(t, "rtt,"+field+"\n10,900\n100,90\n1000,10\n", inMs, 370, fmt.Sprintf("weights(%q)", field))
		wantMean(t, "rtt,"+field+"\n100,90\n10,900\n1000,10\n10,7\n", inMs, 280, "")
	}
	wantMean(t, "rtt,200,500,All\n10,899,1,900\n100,90,0,90\n1000,0,10,10\n", inMs, 370, `weights("All")`)
}

func TestSpellingsOfBuckets(t *testing.T) {
	for _, line := range []string{
		`{"a.b_bucket",le="%s"} %d`, `{"le"="%s", "x.y"="}", "a b_bucket"} %d`, `"a.b_bucket"{le="%s"} %d`, `{__name__="a_bucket", le="%s"} %d`,
		`  a_bucket { le = "%s" , } %d 1772359200000`, `a_bucket{le="%s"}%d`, `{le="%s"} => %d @[1772359200]`, `le:a_bucket:rate5m{le="%s"} %d`,
		`a_bucket{le="%s"};%d`, `"a_bucket{a=""b"",le=""%s""}",%d`,
	} {
		wantMean(t, fmt.Sprintf(strings.Repeat(line+"\n", 3), "0.01", 3, "0.03", 4, "+Inf", 4), ", s", 8.75, "")
	}
}

func TestPercentilesOfGhz(t *testing.T) {
	const report = "Summary:\n  Slowest:\t10 ms\n  Fastest:\t0 ms\nResponse time histogram:\nLatency distribution:\n  50 % in 10 ms\n  0 % in 0 ns\n"
	wantMean(t, report, "", 7.5, "")
	wantMean(t, strings.Replace(report, "Response time histogram:\n", "", 1), "", 7.5, "")
	const failed = "  Average:\t400 ms\nError distribution:\n  [40]   rpc error: code = DeadlineExceeded\n"
	wantMean(t, report+failed, "", 7.5, "includes the failed calls")
}

func TestTheMaximumOfBombardier(t *testing.T) {
	const report = "  Latency   15.00ms   5.34ms   90.00ms%s\n  Latency Distribution\n     50%%   12.00ms\n     99%%   50.00ms\n"
	ofWrk, _ := weighed(fmt.Sprintf(report, "   70.00%"), `empirical("d")`, false)
	d, told := weighed(fmt.Sprintf(report, ""), `empirical("d")`, false)
	if digestOf(d) != digestOf(ofWrk) || strings.Contains(told, "maximum") {
		t.Errorf("the mean is %v with <%s>, but %v in the form of wrk", d.Mean(), told, ofWrk.Mean())
	}
}

func TestFailuresBesideTheLatencies(t *testing.T) {
	report := func(name string) string {
		text, err := os.ReadFile("testdata/reports/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	wrk, hey, vegeta := report("wrk.txt"), report("hey.txt"), report("vegeta.txt")
	for _, c := range []struct{ report, added, want string }{
		{wrk, "  Socket errors: connect 0, read 0, write 0, timeout 960", "leave out 960 timeouts"},
		{wrk, "  Socket errors: connect 1, read 20, write 300, timeout 0", "leave out 321 requests"},
		{wrk, "  Non-2xx or 3xx responses: 12", "include 12 failed requests"},
		{wrk, "    1xx - 0, 2xx - 900, 3xx - 0, 4xx - 1, 5xx - 20\n    others - 300", "include 321 failed requests"},
		{wrk2, "  Socket errors: connect 0, read 0, write 0, timeout 1", "counts 1 timeout;"},
		{hey, "Error distribution:\n  [500]\tGet \"/\": context deadline exceeded\n  [2]\tEOF", "leave out 502 requests"},
		{hey, "  [503]\t7 responses", "include 7 failed requests"},
		{hey, "Error distribution:\n  [50] aborted due to deadline", ""},
		{vegeta, "Status Codes  [code:count]  0:30  200:900  302:9  503:4", "include 34 failed requests"},
	} {
		for _, summarized := range []bool{false, true} {
			_, before := weighed(c.report, `empirical("d")`, summarized)
			_, told := weighed(c.report+c.added+"\n", `empirical("d")`, summarized)
			if !strings.Contains(told, c.want) || (told == before) != (c.want == "") || strings.Contains(before, "latencies") {
				t.Errorf("%q turns <%s> into <%s>, want <%s>", c.added, before, told, c.want)
			}
		}
	}
}
