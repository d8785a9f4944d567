package dist_test

import (
	"fmt"
	"math"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"nines/sim"
	"nines/sim/dist"
)

// weighed reads a call about the file d, from the file or from its summary. It returns the warnings or the error.
func weighed(file, call string, summarized bool) (d dist.Distribution, told string) {
	p := dist.Parser{Files: fstest.MapFS{"d": {Data: []byte(file)}}, Warn: func(text string) { told += text + "\n" }}
	if summarized {
		p.Summary = func(t dist.Table) (string, error) { return dist.Summarize(strings.NewReader(file), t) }
	}
	d, err := p.Parse(call, dist.Time)
	if err != nil {
		return nil, err.Error()
	}
	return d, told
}

const (
	spectrum = "  Value  Percentile  TotalCount 1/(1-Percentile)\n\n 10.000 0.000000 9 1.00\n 10.000 0.900000 9 10.00\n 110.000 0.912500 10 11.43\n 110.000 1.000000 10\n#[Mean = 20.000, StdDeviation = 30.000]\n"
	wrk2     = "Running 30s test\n  Latency Distribution (HdrHistogram - Recorded Latency)\n 50.000%   10.00ms\n\n  Detailed Percentile spectrum:\n" + spectrum + "-----\n" +
		"  Latency Distribution (HdrHistogram - Uncorrected Latency)\n Value Percentile TotalCount\n 1.000 0.000000 1\n 2.000 1.000000 10\n-----\n  10 requests in 30.00s, 1MB read\n"
	scraped = "# TYPE a_seconds histogram\n" + `a_seconds_bucket{path="/{id}",le="0.01"} 3` + "\n" + `a_seconds_bucket{path="/{id}",le="0.03"} 3` + "\n" + `a_seconds_bucket{path="/{id}",le="+Inf"} 3` + "\n" +
		`a_seconds_bucket{le="0.01",path="/",} 0.0` + "\n" + `a_seconds_bucket{le="0.03",path="/",} 1.0 # {trace="x"} 0.02` + "\n" + `a_seconds_bucket{le="+Inf",path="/",} 1e+00` + "\n"
	gatling = "RUN\tShop\tshop\t1772359200000\t \t3.9.5\nUSER\tbuy\tSTART\t1772359200001\nREQUEST\t\thome\t1772359200010\t1772359200020\tOK\t \nREQUEST\t7\t\tpay\t1772359200030\t1772359200080\tKO\tfound 500\n"
	inMs    = `, "rtt", ms`
)

var histograms = []struct {
	name, file, parameters string
	mean                   float64 // in ms; 0 for an error
	told                   string
}{
	{"counts", "rtt,samples\n10,900\n100,90\n1000,10\nTotal,1000\n", inMs, 28, ""},
	{"Chinese", "延迟(毫秒),请求数\n10,9万\n100,9000\n1000,1000\n", `, "延迟"`, 28, ""},
	{"in any order", "count;rtt\n900;100\n9.000;10\n0;5\n100;1000\n", inMs, 28, ""},
	{"shares", "rtt,占比\n10,90%\n100,9%\n1000,1%\n", inMs, 28, ""},
	{"more columns", "rtt,count,cumulative,site\n10,900,900,a\n100,90,990,a\n1000,10,1000,a\n", inMs, 28, ""},
	{"joined", "rtt,count\n10,900\n100,90\ncount,rtt\n10,1000\n", inMs, 28, ""},
	{"unknown heading", "rtt,kpl\n10,900\n100,90\n1000,10\n", inMs, 370, `weights("kpl")`},
	{"no heading", "10\t900\n100\t90\n1000\t10\n", `, "column 1", ms`, 370, `weights("column 2")`},
	{"named", "rtt,kpl\n10,900\n100,90\n1000,10\n", inMs + `, weights("kpl")`, 28, ""},
	{"misnamed", "rtt,kpl\n10,900\n", inMs + `, weights("kp")`, 0, "did you mean kpl"},
	{"declined", "rtt,count\n10,900\n100,90\n1000,10\n", inMs + ", weights(none)", 370, ""},
	{"may be cumulative", "rtt,count\n10,2\n20,3\n30,5\n", inMs, 23, "only rises"},
	{"cumulative", "rtt,累计\n0,0\n10,2\n20,8\n", inMs, 12.5, ""},
	{"ranges", "rtt,count\n<10,5\n10-20,3\n\"[20, 40)\",1\n40+,1\n", inMs, 14, "10% of the values lie above"},
	{"ranges with units", "rtt,n\n0~10ms,3\n10ms-1s,1\n", `, "rtt"`, 130, ""},
	{"missing count", "rtt,count\n5,\n10,9\n20,1\n", inMs, 11, "line 2 has no count"},
	{"missing value", "rtt,count\n10,9\n20,1\ntimeout,500\n", inMs, 11, `lack of a value: line 4`},
	{"damaged count", "rtt,count\n10,9\n20,-1\n", inMs, 0, `d:3:1: "-1"`},
	{"nothing counted", "le,count\n1,0\n+Inf,0\n", ", s", 0, "all counts are 0"},

	{"samples of JMeter", "rtt,SampleCount\n10,1\n20,1\n60,1\n", inMs, 30, ""},
	{"numbered samples", "n,rtt\n1,1000\n2,10\n3,30\n4,20\n", inMs, 265, ""},
	{"numbered and sorted", "rtt,trial\n10,4\n20,1\n30,3\n100,2\n", inMs, 40, ""},
	{"numbers or counts", "rtt,n\n10,4\n20,1\n30,3\n100,2\n", inMs, 40, `weights("n")`},
	{"rising numbers or counts", "rtt,n\n10,1\n20,2\n60,3\n", inMs, 30, `weights("n")`},
	{"sorted samples with ids", "rtt,request_id\n10,5120\n20,5007\n30,5300\n100,5011\n", inMs, 40, ""},
	{"retries of each sample", "rtt,Count of retries\n20,1\n10,0\n60,3\n30,0\n", inMs, 30, "each row counts once"},
	{"sorted samples", "rtt,bytes\n10,900\n20,90\n60,1000\n", inMs, 30, ""},
	{"sorted samples or a histogram", "rtt,bytes\n10,900\n20,90\n60,10\n", inMs, 30, `weights("bytes")`},
	{"hosts", "host,rtt\np1,10\np2,20\np3,60\n", inMs, 30, ""},
	{"means over time", "time,rtt,requests\n1,20,5\n2,10,70\n3,60,9\n", inMs, 30, "each row counts once"},
	{"dates", "start,end\n1772359200000,1772359200010\n", `, "end", ms`, 1772359200010, "may be a date"},

	{"unknown and unsorted", "rtt,n\n100,90\n10,900\n1000,10\n", inMs, 370, "each row counts once"},
	{"unknown in two rows", "rtt,users\n10,900\n1000,100\n", inMs, 505, "each row counts once"},
	{"unknown among others", "rtt,n,pct\n10,900,90\n100,90,9\n1000,10,1\n", inMs, 370, "each row counts once"},
	{"headed by a sign", "rtt,#\n10,900\n100,90\n1000,10\n", inMs, 370, "each row counts once"},
	{"means of days", "day,rtt,count\n1,20,50\n2,10,700\n3,60,90\n", inMs, 30, "each row counts once"},
	{"means of hosts", "host,rtt,requests\na,20,50\nb,10,700\nc,60,90\n", inMs, 30, "each row counts once"},
	{"updates are no date", "rtt,updates\n10,900\n100,90\n1000,10\n", inMs, 370, "each row counts once"},
	{"attempts may be counts", "rtt,attempts\n10,900\n100,90\n1000,10\n", inMs, 370, "each row counts once"},
	{"valid is no id", "rtt,valid\n10,90\n100,900\n1000,10\n", inMs, 370, "each row counts once"},
	{"sizes of buckets", "rtt,size\n10,900\n1000,100\n", inMs, 505, "each row counts once"},
	{"sizes of answers", "rtt,size\n10,10\n100,90\n1000,900\n", inMs, 370, ""},
	{"in colour", "\x1b[1mrtt,count\x1b[0m\n\x1b[32;1m10\x1b[m,900\n100,90\n1000,10\x1b[K\n\x1b[0m", inMs, 28, ""},
	{"nothing was counted", "rtt,count\n10,0\n100,0\n1000,0\n", inMs, 370, "each row counts once"},
	{"a count of each sample", "rtt,count\n20,4\n60,9\n20,2\n20,5\n", inMs, 30, "each row counts once"},
	{"two series", "site,rtt,count\na,10,900\na,100,90\na,1000,10\nb,10,900\nb,100,90\nb,1000,10\n", inMs, 28, ""},
	{"cumulative downwards", "rtt,count\n30,5\n20,3\n10,2\n", inMs, 23, "only rises"},
	{"bounds downwards", "rtt,count\n<1000,10\n<100,90\n<10,900\n", inMs, 14.95, ""},
	{"unnamed quantiles", ",rtt\n0.5,10\n0.75,10\n0.9,20\n0.99,100\n", inMs, 35, "each row counts once"},
	{"ranks on the right", "rtt,p\n0,min\n10,p50\n10,max\n", inMs, 7.5, "is read as percentiles"},
	{"wide step", "percentile,rtt\n0,0\n50,10\n100,160\n", inMs, 2.5 + 75/math.Log(16), "the mean is a guess"},
	{"queries of each sample", "rtt,queries\n20,4\n10,2\n60,9\n30,5\n", inMs, 30, "each row counts once"},
	{"rising means", "time,rtt,requests\n1,10,5\n2,20,70\n3,60,9\n", inMs, 30, "each row counts once"},
	{"steps of a load test", "requests,rtt\n100,10\n200,20\n400,60\n", inMs, 30, "each row counts once"},
	{"by utilisation", "cpu,rtt\n50%,10\n80%,20\n90%,60\n", inMs, 30, ""},
	{"running bytes", "rtt,cumulative_bytes\n10,100\n20,300\n60,900\n", inMs, 30, ""},
	{"ranked samples", "rtt,cdf\n10,0.333\n20,0.667\n60,1\n", inMs, 30, "each row counts once"},
	{"status codes", "rtt,http\n10,200\n20,500\n60,200\n", inMs, 30, ""},

	{"HdrHistogram", spectrum, ", ms", 20, ""},
	{"with a decimal comma", strings.ReplaceAll(spectrum, ".", ","), `, "Value", ms`, 20, ""},
	{"as CSV", "\"Value\",\"Percentile\",\"TotalCount\",\"1/(1-Percentile)\"\n10.000,0.000000000000,9,1.00\n110.000,0.912500000000,10,11.43\n110.000,1.000000000000,10,Infinity\n", ", ms", 20, ""},
	{"two of them", spectrum + strings.ReplaceAll(spectrum, "110.", "210."), ", ms", 25, "2 distributions are mixed"},
	{"cut off", spectrum[:strings.Index(spectrum, " 110")], ", ms", 10, "the highest 10%"},
	{"no unit", spectrum, "", 0, "name the unit"},
	{"interval log", "0.1,1.0,2.7,HISTFAAAAEV42pNpmSzMw\n", `, "column 3", ms`, 0, "HistogramLogProcessor"},
	{"wrk2", wrk2, "", 20, ""},
	{"wrk2 in another unit", wrk2, ", us", 0, "the file has ms"},

	// From 10 to 20 on a logarithmic scale, the mean is 10 / ln 2.
	{"percentiles", "percentile,rtt\nmin,0\nmax,20\n50,10\n", inMs, 2.5 + 5/math.Ln2, ""},
	{"pandas", ",rtt\ncount,900\nmean,10\nstd,3\nmin,0\n50%,10\nmax,20\n", inMs, 2.5 + 5/math.Ln2, "is read as percentiles"},
	{"without ends", "分位,rtt\nTP50,10\nTP999,20\n", inMs, 5.02 + 4.99/math.Ln2, "the lowest 50%"},
	{"of k6", "stat,rtt\nmin,0\nmed,10\nmax,20\np(90),20\n", inMs, 4.5 + 4/math.Ln2, "is read as percentiles"},
	{"exponents", "quantile,rtt\n0E+00,0\n5E-01,10\n1E+00,10\n", inMs, 7.5, ""},
	{"falling", "quantile,rtt\n0.5,30\n0.9,10\n", inMs, 20, "each row counts once"},

	{"buckets", "le,count\n0.01,3\n0.03,4\n+Inf,4\n", `, "le", s`, 8.75, ""},
	{"series", "pod,le,Value\na,+Inf,3\nb,+Inf,2\na,0.01,3\nb,0.01,0\na,0.03,3\nb,0.03,1\n", ", s", 13, "20% of the values lie above"},
	{"other bounds", "pod,le,Value\na,1,3\na,+Inf,3\nb,2,1\nb,+Inf,1\n", ", s", 0, "different bounds"},
	{"heat map", "le,n\n10,3\n30,1\n+Inf,0\n", ", ms", 8.75, "not cumulative"},
	{"counts as values", "le,value\n1,3\n+Inf,5\n", `, "value", ms`, 4, `name "le"`},
	{"scraped", scraped, "", 8.75, ""},
	{"one series", scraped + `b_bucket{le="1"} 1`, `, "a_seconds", where("path", "/")`, 20, ""},
	{"two metrics", scraped + `b_bucket{le="1"} 1`, "", 0, "a_seconds or b"},
	{"too coarse", scraped + "a_seconds_sum 0.02\na_seconds_count 4\n", "", 8.75, "states a mean of 5 ms"},

	{"tabs", "a_seconds_bucket{le=\"0.01\"}\t3\na_seconds_bucket{le=\"+Inf\"}\t3\n", "", 5, ""},
	{"cut bucket", scraped + `a_seconds_bucket{le="0.`, "", 8.75, "lack of a value: line 8"},

	{"uniq", "    900 10\n     90 100\n     10 1000\n", ", ms", 28, ""},
	{"uniq of BSD", "90000 10ms\n9000 0.1s\n 500 1s\n 500 1s\n", "", 28, ""},
	{"uniq by column", "    900 10\n     90 100\n     10 1000\n", `, "column 2", ms`, 28, ""},
	{"uniq with words", "      7 timeout\n      9 10\n      1 20\n", ", ms", 11, "lack of a value: line 1"},
	{"uniq or thousands", "      9 100\n      1 200\n", ", ms", 110, "if it is one number"},
	{"thousands", "9 100\n1 200\n", ", ms", 5150, ""},
	{"aligned durations", "  10 ms\n 100 ms\n", "", 55, ""},
	{"pairs", "900 10\n90 100\n10 1000\n", ", ms", 0, `weights("column 1")`},
	{"named pairs", "900 10\n90 100\n10 1000\n", `, "column 2", ms, weights("column 1")`, 28, ""},

	{"pivot of 1 to n", "rtt,Count of id\n10,3\n40,2\n70,1\n", inMs, 30, ""},
	{"pivot with an error", "rtt,Count of id\n10,9\n20,1\n#N/A,500\n", inMs, 11, "lack of a value: line 4"},
	{"pivot in groups", "Row Labels,Count of rtt\n0-10,3\n10-20,1\n(blank),\nGrand Total,4\n", `, "Row Labels", ms`, 7.5, ""},
	{"pivot by status", "Count of id,status,,\nrtt,200,500,Grand Total\n10,899,1,900\n100,90,,90\n1000,,10,10\n", inMs, 370, `weights("Grand Total")`},

	{"Gatling", gatling, "", 30, ""},
	{"Gatling, chosen", gatling, `, where("status", "OK")`, 10, ""},
}

func TestHistogramsAreReadByTheirWeights(t *testing.T) {
	for _, c := range histograms {
		for _, summarized := range []bool{false, true} {
			call, mean := `empirical("d"`+c.parameters+")", 0.0
			d, told := weighed(c.file, call, summarized)
			if d != nil {
				if mean = d.Mean() / 1e6; d.String() != call {
					t.Errorf("%s prints as %s", call, d)
				}
			}
			if math.Abs(mean-c.mean) > 1e-5*c.mean || !strings.Contains(told, c.told) || c.told == "" && told != "" {
				t.Errorf("%s: %v with <%s>, want %v with <%s>", c.name, mean, told, c.mean, c.told)
			}
		}
	}
}

func digestOf(d dist.Distribution) uint64 {
	var digest sim.Digest
	s := stream("weights")
	for range 2000 {
		digest.Word(math.Float64bits(d.Sample(&s)))
	}
	return digest.Sum()
}

func TestCountsDrawAsRepeatedRowsDo(t *testing.T) {
	for _, call := range []string{`empirical("d", "age", h)`, `lifetimes("d", "age", h, "failed")`} {
		counted, repeated := "age,failed,count\n", "age,failed\n"
		for i, n := range []int{3, 40, 0, 7, 12, 90} {
			row := fmt.Sprint(100*(i+1), ",", 1-i%2)
			counted, repeated = fmt.Sprint(counted, row, ",", n, "\n"), repeated+strings.Repeat(row+"\n", n)
		}
		a, told := weighed(counted, call, false)
		if b, _ := weighed(repeated, call, false); told != "" || digestOf(a) != digestOf(b) {
			t.Errorf("%s draws differently: %s", call, told)
		}
	}
}

// Each tool states the true mean. The digest holds on every architecture.
func TestReportsOfRealTools(t *testing.T) {
	var digest sim.Digest
	for _, c := range []struct {
		file, parameters string
		mean, within     float64
		told             string
	}{
		{"go.hgrm", ", ms", 23.746, 0.01, ""},
		{"vegeta.hdr", "", 23.746, 0.01, ""},
		{"vegeta.txt", "", 23.746, 0.2, "states a mean"},
		{"vegeta.hist", "", 23.746, 0.2, "0.16% of the values"},
		{"metrics.txt", "", 24.471, 0.1, ""},
		{"hey.txt", "", 25.7, 0.2, "states a mean"},
		{"wrk.txt", "", 48.41, 0.2, "the lowest 50%"},
	} {
		file, err := os.ReadFile("testdata/reports/" + c.file)
		if err != nil {
			t.Fatal(err)
		}
		d, told := weighed(string(file), `empirical("d"`+c.parameters+")", false)
		if d == nil {
			t.Fatal(told)
		}
		if mean := d.Mean() / 1e6; math.Abs(mean/c.mean-1) > c.within || !strings.Contains(told, c.told) || c.told == "" && told != "" {
			t.Errorf("%s: %v with <%s>, want %v with <%s>", c.file, mean, told, c.mean, c.told)
		}
		digest.Word(digestOf(d))
	}
	if got := digest.Sum(); got != 0xe24aefe74b050a00 {
		t.Errorf("the digest is %#x", got)
	}
}

func FuzzHistograms(f *testing.F) {
	for _, c := range histograms {
		f.Add(c.file, c.parameters)
	}
	f.Fuzz(func(t *testing.T, file, parameters string) {
		if d, _ := weighed(file, `empirical("d"`+parameters+")", false); d != nil && (math.IsNaN(d.Sample(new(sim.Stream))) || !(math.Abs(d.Mean()) < 0x1p64)) {
			t.Errorf("a mean of %v", d.Mean())
		}
	})
}
