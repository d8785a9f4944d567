package dist

import (
	"fmt"
	"math"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

// Files as other programs leave them: the scenario has the unit, and rows without a
// value are counted and left out.
func TestFilesOfOthers(t *testing.T) {
	const ms = 1e6
	files := fstest.MapFS{
		"hey.csv":   {Data: []byte("response-time,DNS,status-code\n0.0087,0.0000,200\n0.0014,0.0042,429\n")},
		"ping.csv":  {Data: []byte("timestamp,latency_ms\n1.10,12.31\n1.12,lost\n1.13,\n1.14\n1.15,11.87\n")},
		"aws.csv":   {Data: []byte("tx,rx,rtt\n1573,1574,320\n1573,XXXX,0.0\n1573,1573,0.0\n")},
		"first.csv": {Data: []byte("tx,rx,rtt\n1573,XXXX,0.0\n\n1573,1574,320\n\n")},
		"marks.csv": {Data: []byte("n;rtt_ms\n1;1.200\n2;30\n")},
		"plain.csv": {Data: []byte("1.5\n2.5\n")},
		"named.csv": {Data: []byte("rtt (ms)\n1.5\n-\n")},
	}
	for text, c := range map[string]struct {
		want []float64
		left int64
	}{
		`empirical("hey.csv", "response-time", s)`: {[]float64{8.7 * ms, 1.4 * ms}, 0},
		`empirical("hey.csv", "DNS", s)`:           {[]float64{0, 4.2 * ms}, 0},
		`empirical("ping.csv", "latency_ms", ms)`:  {[]float64{12.31 * ms, 11.87 * ms}, 3},
		`empirical("aws.csv", "rtt", us)`:          {[]float64{0.32 * ms, 0}, 1},
		`empirical("first.csv", "rtt", us)`:        {[]float64{0.32 * ms}, 2},
		`empirical("plain.csv", ms)`:               {[]float64{1.5 * ms, 2.5 * ms}, 0},
		`empirical("named.csv", ms)`:               {[]float64{1.5 * ms}, 1},

		`empirical("marks.csv", "rtt_ms", decimal(","))`:                               {[]float64{1200 * ms, 30 * ms}, 0},
		`empirical("hey.csv", "response-time", s, where("status-code", "200", "204"))`: {[]float64{8.7 * ms}, 0},
	} {
		d, err := Parser{Files: files}.Parse(text, Time)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		got := d.(*empirical)
		if !reflect.DeepEqual(got.values, c.want) || got.left != c.left || got.String() != text {
			t.Errorf("%s: %v without %d rows is %s, want %v without %d", text, got.values, got.left, got, c.want, c.left)
		}
	}
	for text, want := range map[string]string{
		`empirical("named.csv", s)`:                        "the heading says ms, the scenario says s",
		`empirical("plain.csv", parsecs)`:                  `"parsecs" is not a unit of time`,
		`empirical("plain.csv", ms, s)`:                    "write empirical(",
		`lifetimes("hey.csv", "DNS", s)`:                   "write lifetimes(",
		`lifetimes("hey.csv", "DNS", s, "status-code")`:    `"200" does not say whether the disk has failed`,
		`lifetimes("hey.csv", "DNS", "status-code")`:       `"200" does not say whether the disk has failed`,
		`lifetimes("ping.csv", "latency_ms", ms, "alive")`: `there is no column "alive"`,

		`empirical("hey.csv", "DNS", s, where("status-code", 500))`: `selects none of 2 rows; the last one has "429"`,
		`empirical("hey.csv", "DNS", s, where("status", 200))`:      "did you mean status-code",
		`empirical("hey.csv", "DNS", s, where("status-code"))`:      "write a column and its values",
		`empirical("hey.csv", "DNS", s, "status-code" = 200)`:       "write a filter as where(",
	} {
		if _, err := (Parser{Files: files}).Parse(text, Time); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

// The estimate of Kaplan and Meier in its smallest cases, worked out by hand.
func TestLifetimes(t *testing.T) {
	read := func(rows string) Distribution {
		d, err := ReadCSV(strings.NewReader("hours,failed\n"+rows), Table{File: "f.csv", Column: "hours", Unit: "h", Failed: "failed"})
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	share := func(d Distribution, until time.Duration) float64 {
		n := 0
		for _, x := range samples(d, sampleSize) {
			if x <= float64(until) {
				n++
			}
		}
		return float64(n) / sampleSize
	}
	// A quarter fails by 100 h; of the rest, of which one was last seen at 300 h,
	// half fail by 400 h. What lives longer than 600 h dies once in 1400 h / 2.
	d := read("100,1\n300,0\n400,1\n600,0\n")
	for until, want := range map[time.Duration]float64{40: 0.1, 100: 0.25, 300: 0.5, 400: 0.625, 600: 0.625, 1300: 1 - 0.375/math.E} {
		if got := share(d, until*time.Hour); math.Abs(got-want) > 0.01 {
			t.Errorf("%.3f fail within %d h, want %.3f", got, until, want)
		}
	}
	if want := 0.25*50 + 0.375*250 + 0.375*(600+700); math.Abs(d.Mean()/float64(time.Hour)-want) > 1e-6 {
		t.Errorf("the mean is %v, want %v h", time.Duration(d.Mean()), want)
	}
	if got := share(read(strings.Repeat("100,0\n", 99)+"200,1\n"), 200*time.Hour); got > 0.02 {
		t.Errorf("%.3f fail within 200 h, because the oldest of 100 did", got)
	}
	if all := read("1,1\n2,yes\n3,TRUE\n4,failed\n"); all.Mean() != 2*float64(time.Hour) {
		t.Errorf("if all have failed, the mean is %v", time.Duration(all.Mean()))
	}
	if _, err := ReadCSV(strings.NewReader("h,f\n1,0\n2,0\n"), Table{File: "f.csv", Column: "h", Unit: "h", Failed: "f"}); err == nil || !strings.Contains(err.Error(), "none of 2 records has failed") {
		t.Errorf("nothing has failed: %v", err)
	}
}

// A summary keeps the mean, the quantiles and an outlier, and the estimate from
// censored lifetimes is the law that they were drawn from.
func TestSummaries(t *testing.T) {
	const n = 20_000
	var file strings.Builder
	file.WriteString("hours,failed\n1000000,0\n")
	for i, life := range samples(Weibull(2, 1000.0), n) {
		seen := float64(1 + i%1500)
		fmt.Fprintf(&file, "%.4f,%t\n", min(life, seen), life < seen)
	}
	for _, failed := range []string{"", "failed"} {
		table := Table{File: "f.csv", Column: "hours", Unit: "h", Failed: failed}
		whole, _ := ReadCSV(strings.NewReader(file.String()), table)
		text, _ := Summarize(strings.NewReader(file.String()), table)
		d, err := readSummary(text, table)
		if err != nil || strings.Count(text, "\n") > binsMax+1 || !strings.HasSuffix(text, "\n3.6e+18 1 0\n") {
			t.Fatalf("%v, of %d lines", err, strings.Count(text, "\n"))
		}
		want := math.Exp(-0.64) // older than 800 h
		if failed == "" {
			want *= 700.0 / 1500 * 0.975 // the last 500 records were seen for a short time
			if math.Abs(d.Mean()/whole.Mean()-1) > 1e-9 {
				t.Errorf("the mean is %v, want %v", d.Mean(), whole.Mean())
			}
		}
		older := 0.0
		for _, x := range samples(d, n) {
			if x > float64(800*time.Hour) {
				older++
			}
		}
		if math.Abs(older/n-want) > 0.015 {
			t.Errorf("%v: %.3f are above 800 h, want %.3f", d, older/n, want)
		}
		for _, damaged := range []string{text[:len(text)/2], text + "1 1 0\n", "rows"} {
			if _, err := readSummary(damaged, table); err == nil {
				t.Errorf("a summary of %d bytes passes for one of %d", len(damaged), len(text))
			}
		}
	}
}
