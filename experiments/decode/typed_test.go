package decode_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
)

const typedShop = `
x-load: &load {calls: web, open: 20 rps, deadline: &limit 5 min}
systems: {web: {kind: service, service: exponential(5 ms)}}
load: {a: *load, b: *load, c: {<<: *load, open: 120 per minute}}
measure: {to: 10 seconds}
`

const fromTable = `links: {default: 'empirical("d.csv", "rtt", ms)'}` + "\n"

// besideTable decodes the shop and some more lines, in a folder with the file d.csv.
func besideTable(table, more string, settings ...string) (*experiments.File, error) {
	return decode.FileIn(fstest.MapFS{"d.csv": {Data: []byte(table)}}, "s.yaml", []byte(typedShop+more), settings, systems.Builtin())
}

func TestAChangeOfAnAliasStaysInItsPlace(t *testing.T) {
	f, err := besideTable("", "study: {variants: {same: {}, more: {load.b.open: 40/s}}}", "load.a.open=30 req/s")
	if err != nil {
		t.Fatal(err)
	}
	var rates []float64
	for _, v := range f.Variants {
		for _, l := range v.Loads {
			rates = append(rates, l.Open.PerSecond)
		}
	}
	if got := fmt.Sprint(rates); got != "[30 20 2 30 40 2]" {
		t.Errorf("the rates are %s", got)
	}
}

func TestSlipsAreNamed(t *testing.T) {
	for more, want := range map[string]string{
		"links: {default: 'normal(1,000ms)'}":                    "the comma in 1,000ms",
		"links: {default: 'exponential(1,5ms)'}":                 "decimals with a point",
		"links: {default: 'uniform(1ms，2ms)'}":                   `"，" is a full-width`,
		"links: {default: exponential（1ms）}":                     `"（" is a full-width`,
		"links: {default: exponential(2s 5ms)}":                  "expected , or )",
		"study:\n  replications: 1,000":                          "thousands without a comma",
		"study: {replications: *limit}":                          `s.yaml:6:23: "5 min" is not a whole number`,
		"defaults: &d {a: 1}":                                    "begins with x-",
		"faults: {f: {crash: web, at: 1s, for: 1m 5s..2m 5s}}\n": "without spaces",
	} {
		if _, err := besideTable("", more); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", more, err, want)
		}
	}
}

func TestBlanksInRangesAndExpectations(t *testing.T) {
	f, err := besideTable("", "faults: {f: {crash: web, at: 1 s, for: 2 s..4 sec}}\nexpect: ['yield(a) > 99.9 %', 'latency(a, p99) < 20 ms']")
	if err != nil {
		t.Fatal(err)
	}
	if s := f.Variants[0]; s.Ranges[0].Value(0.5) != "3s" || s.Expectations[0].Value != 0.999 || s.Expectations[1].Value != 20e6 {
		t.Errorf("%v, %v", f.Remarks, s.Expectations)
	}
}

// Whatever bytes a table has, the stored scenario is UTF-8 and has the same hash.
func TestEveryTableIsKept(t *testing.T) {
	for _, table := range []string{
		"site,rtt\n\xb1\xb1\x81\x40,7\n", "rtt\r7", "rtt\r\r\n7\r\r\n", "\xff\xfer\x00t\x00t\x00\n\x007\x00", "note,rtt\n\x1b[1m\x00,7 \n\n",
		"note\trtt\n" + strings.Repeat(strings.Repeat("\xe9", 300)+"\t7\n", 1000),
		"Title\nnote;rtt\n" + strings.Repeat(strings.Repeat("x", 1100)+";7,5\n", 1000) + "Total;7500\n",
	} {
		f, err := besideTable(table, fromTable)
		if err != nil {
			t.Fatalf("%.30q: %v", table, err)
		}
		kept := document.Print(f.Tree)
		again, err := decode.File("scenario.yaml", kept, nil, systems.Builtin())
		if err != nil || !utf8.Valid(kept) || document.Hash(again.Tree) != document.Hash(f.Tree) {
			t.Errorf("%.30q is kept as something else: %v", table, err)
		}
		if len(table) > 1<<20 && (len(f.Remarks) != 2 || !strings.HasSuffix(string(kept), " 7500000 1000 0\n")) {
			t.Errorf("%q about\n%s", f.Remarks, kept)
		}
	}
}

func TestOnlyClocksTakeNegativeTimes(t *testing.T) {
	f, err := besideTable("rtt\n7\n-1\n9\n", fromTable+`clocks: {offset: 'empirical("d.csv", "rtt", ms)'}`, `load.a.arrivals=empirical("d.csv", "rtt", ms)`)
	if err != nil {
		t.Fatal(err)
	}
	s := f.Variants[0]
	if offset, gap := s.Clocks.Offset.Mean(), s.Loads[0].Open.Gap.Mean(); offset != 5e6 || gap != 8e6 {
		t.Errorf("the mean offset is %v, the mean gap %v", offset, gap)
	}
	if got := fmt.Sprint(f.Remarks); got != `[d.csv: ignored as negative: 1 of 3 times (see line 3: "-1")]` {
		t.Error(got)
	}
}

func TestThousandsThatCanBeReadGetARemark(t *testing.T) {
	for keys, want := range map[string]string{"zipf(10.000, 0.9)": "10.000 is read as 10", "zipf(10, 000)": "are two parameters"} {
		f, err := besideTable("", "", "load.a.keys="+keys)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(fmt.Sprint(f.Remarks), want) {
			t.Errorf("%s: %q, want %q", keys, f.Remarks, want)
		}
	}
}

// What is refused in a new scenario gets a remark in a stored one.
func TestStoredDoubtsAreRemarks(t *testing.T) {
	for more, want := range map[string]string{
		"study: {variants: {v: {load.a.keys: 'zipf(10,000)'}}}":     "the comma in 10,000",
		fromTable + `files: {d.csv: "metric_name,rtt\na,1\nb,2"}`:   "are mixed",
		fromTable + `files: {d.csv: "n,rtt\n1,1\nSubtotal,1\n2,5"}`: "looks like a total",
	} {
		if _, err := besideTable("", more); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", more, err, want)
		}
		f, err := decode.FileIn(fstest.MapFS{"manifest.json": {}}, "scenario.yaml", []byte(typedShop+more), nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		if _, err := decode.File("scenario.yaml", document.Print(f.Tree), nil, systems.Builtin()); err != nil || !strings.Contains(fmt.Sprint(f.Remarks), want) {
			t.Errorf("%s: %v, %q", more, err, f.Remarks)
		}
	}
}
