package table

import (
	"fmt"
	"io"
	"math"
	"reflect"
	"strings"
	"testing"
	"testing/iotest"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func Example() {
	file := "Messung vom Mai;\nOrt;Dauer [ms]\nKöln;12,5\nUlm;1.200\nSumme;1.212,5\n"
	result, err := Read(strings.NewReader(file), Query{Column: "Dauer", Decimal: ",", Timed: true}, func(v Value) error {
		fmt.Println(v.Number / 1e6)
		return nil
	})
	fmt.Println(strings.Join(result.Remarks, "\n"), err)
	// Output:
	// 12.5
	// 1200
	// ignored above the heading: line 1: "Messung vom Mai;"
	// ignored as a total or footer: line 5: "Summe;1.212,5" <nil>
}

// read returns milliseconds, or hours with a ! for a failure.
func read(r io.Reader, q Query) (string, Result, error) {
	var values []string
	result, err := Read(r, q, func(v Value) error {
		switch {
		case math.IsNaN(v.Number) || math.Abs(v.Number) > 0x1p63:
			panic(v)
		case v.Failed:
			values = append(values, fmt.Sprint(v.Number/3600e9, "!"))
		case q.Failed != "":
			values = append(values, fmt.Sprint(v.Number/3600e9))
		default:
			values = append(values, fmt.Sprint(v.Number/1e6))
		}
		return nil
	})
	return strings.Join(values, " "), result, err
}

func ms(column string, filter ...string) Query {
	q := Query{Column: column, Unit: "ms"}
	if filter != nil {
		q.Where = []Filter{{filter[0], filter[1:]}}
	}
	return q
}

var (
	rtt   = ms("rtt")
	timed = Query{Column: "rtt", Timed: true}
	lives = Query{Column: "hours", Unit: "h", Failed: "failure"}
)

const (
	k6     = "metric_name,timestamp,metric_value,check\nhttp_reqs,17,1.000000,\nhttp_req_duration,17,41.500000,\ndata_sent,17,90.000000,\n"
	locust = "Timestamp,Type,Name,95%\r\r\n1,GET,/,7\r\r\n1,,Aggregated,8\r\r\n2,GET,/,9\r\r\n2,,Aggregated,6\r\r\n"
	vegeta = "1700000000,200,4500000,0,3,,,,0,GET\n1700000001,500,9000000,0,3,500 Error,,,1,GET\n"
	daily  = "date,serial_number,failure,hours\n"
)

// cases have their values, or "" for an error. told is part of the error or of what is
// said about the rows; "" if nothing is to be said.
var cases = []struct {
	name, file   string
	query        Query
	values, told string
}{
	{"declared separator", "sep=^\nn^rtt\n1^7\n", rtt, "7", ""},
	{"empty cells between tabs", "a\tb\trtt\n\t\t7\n", rtt, "7", ""},
	{"comma in a heading", "rtt, ms;n\n7,5;1\n", rtt, "7.5", ""},
	{"semicolons in a cell", "tags;more,rtt\na;b;c,7\n", rtt, "7", ""},
	{"blanks", "n rtt\n1 7\n", rtt, "7", "spaces are assumed"},
	{"aligned", "Report\n  n   rtt \n  1   7,5\n 10    80  \n", rtt, "7.5 80", "spaces are assumed"},
	{"blanks in cells", "rtt avg\n7 s\n", rtt, "", "use commas or tabs"},
	{"gap between blanks", "n rtt size\n" + strings.Repeat("1 7 9\n", 30) + "2   9\n", rtt, "", "lacks a cell"},
	{"some separators at the end", "n,rtt\n1,7,,\n2,8\x1a", rtt, "7 8", ""},
	{"an empty cell pushed out", "rtt,note\n7,\n8,5,\n", rtt, "", "decimal comma"},
	{"Cyrillic before a bar", "n|rtt\n\xec\xe8\xf0|7\n", rtt, "7", ""},
	{"Cyrillic heading", "\xef\xe8\xed\xe3\n7\n", ms("пинг"), "7", ""},
	{"two encodings", "n,rtt\n\xba\xcf,7\n合,8\n", ms("rtt", "n", "合"), "7 8", "two encodings"},
	{"Macintosh", "dur\x8ee\r7\r", ms("durée"), "7", ""},
	{"separator at the end", "n,rtt\n1,7,\n2,8,\n", rtt, "7 8", ""},
	{"column added after CR", "n\r,rtt\n1\r,7\n", rtt, "7", ""},
	{"Markdown", "| n | rtt |\n|---|---|\n| 1 | 7 |\n", rtt, "7", "line 2"},
	{"inches", "disk,rtt\nbay 3.5\",7\nb,8\n", rtt, "7 8", ""},
	{"open quote", "rtt,note\n7,\"a\n8,b\n", rtt, "", ":2:1: extraneous or missing"},
	{"line break in cells", "note,\"rtt\n(ms)\"\n\"a\n#b\",7\n", timed, "7", ""},
	{"saved with the wrong separator", "n,rtt;;\n1,7;;\n", rtt, "", "wrong separator"},
	{"workbook", "PK\x03\x04", rtt, "", "save the table as CSV"},

	{"title", "Report, \"May\n;\nn;rtt\n1;7\n", rtt, "7", "above the heading: line 1"},
	{"title like the column", "rtt,\nn,rtt\n1,7\n", rtt, "7", "above the heading"},
	{"details of the export", "Metric,rtt\nUsers,50\n\nrtt,n,site\n7,1,a\n", rtt, "7", "and 1 more"},
	{"title above one column", "Report 2024\nrtt (s)\nlost\n7\n", Query{}, "7000", "above the heading"},
	{"title above two columns", "Report\nn,rtt\n1,7\n", ms(""), "", "name one of n or rtt"},
	{"title and a wrong name", "Report\nn;rtt\n1;7\n", ms("rt"), "", ":2:1: there is no column \"rt\": did you mean rtt"},
	{"footer", "rtt | n\n7 | 1\n(1 row)\n", rtt, "7", `footer: line 3: "(1 row)"`},
	{"footer with a date", "n,rtt\n1,7\nExported,2024-05-01\n", rtt, "7", "footer"},
	{"footer with a number", "site,rtt\na,7\nb,9\n\nUsers,50\n", rtt, "7 9 50", `line 5: "Users,50" counts as`},
	{"damage is no footer", "site,rtt\na,7\nb,ca. 8\n", rtt, "", `:3:3: "ca. 8" is not a number`},
	{"damage is no heading", "rtt (ms)\nabout 7\n8\n", ms(""), "", `:2:1: "about 7"`},
	{"damage within", "rtt\n7\n<1\n8\n", rtt, "", `:3:1: "<1"`},
	{"repeated heading", "n,p95\n1,7\n\ufeffn,p95\n2,8\n", ms("p95"), "7 8", "line 3"},
	{"joined with other columns", "n,rtt (ms)\n1,7\n2,8\nrtt (s),n,site\n9,3,a\n", timed, "7 8 9000", "line 4"},
	{"the name in a lost row", "what,rtt\nrtt,lost\nrtt,7\n", rtt, "7", "line 2"},
	{"the name in a short row", "n,rtt,site\nrtt,-\n1,7,a\n", rtt, "7", "line 2"},
	{"cut off", "n,rtt,status\n1,70,200\n2,8", rtt, "70 8", `shorter than the heading: line 3: "2,8"`},
	{"two tables", "n,rtt\n1,7\n\nn,bytes\n1,900\n", rtt, "7 900", "another table may begin in line 4"},
	{"comments", "# it's \"May\nn,rtt\n1,7\n#2,8\n", rtt, "7", `comments: line 1: "# it's \"May" and 1 more`},
	{"heading with #", "#,rtt\n1,7\n", rtt, "7", ""},
	{"numbered with #", "n,rtt\n#1,7\n#2,8\n", rtt, "7 8", ""},
	{"error of a spreadsheet", "n,rtt\n1,#DIV/0!\n2,7\n", rtt, "7", "#DIV/0!"},

	{"percentile", "p(90),p(95)\n6,7\n", ms("p(95)"), "7", ""},
	{"which percentile", "p(90),p(95)\n6,7\n", ms("p"), "", "name the column in full"},
	{"twice", "rtt,rtt\n6,7\n", rtt, "6", `"column 2"`},
	{"in full", "rtt (ms),n\n7,1\n", Query{Column: "rtt (ms)"}, "7", ""},
	{"capitals", "N,RTT [Seconds]\n1,7\n", timed, "7000", ""},
	{"full-width brackets", "rtt（毫秒）\n７．５\n", timed, "7.5", ""},
	{"suffix", "rtt_us\n7000\n", timed, "7", "read as us"},
	{"row of units", "n,rtt\n,s\n1,7\n", timed, "7000", "line 2"},
	{"conflict", "rtt [s]\n7\n", rtt, "", "the heading says s, the scenario says ms"},
	{"conflict with a row", "n,rtt\n,(s)\n1,7\n", rtt, "", ":2:2: the heading says s"},
	{"conflict with a suffix", "rtt_us\n7\n", ms("rtt_us"), "7", "the heading says us"},
	{"minimum", "rtt_min\n7\n", ms("rtt_min"), "7", ""},
	{"unknown unit", "rtt (ticks)\n7\n", rtt, "7", `"ticks"`},
	{"column of units", "rtt,unit\n7,ms\n8,s\n", rtt, "7 8", `another unit (line 3: "s")`},
	{"column of one unit", "rtt,time_unit\n7,s\n", rtt, "7", "another unit"},
	{"column of units, used", "rtt,Units\n7,ms\n8,s\n", timed, "7 8000", ""},
	{"unit after a slash", "rtt/s\n7\n", timed, "7000", "read as s"},
	{"column of other units", "size,unit\n7e6,kB\n8e6,MB\n", Query{Column: "size"}, "7 8", "are mixed"},
	{"unit within", "rtt (s) avg\n7\n", ms("rtt (s) avg"), "7", "the heading says s"},
	{"German unit", "Dauer in Sekunden\n7\n", ms("Dauer in Sekunden"), "7", "the heading says Sekunden"},
	{"French unit", "rtt (secondes)\n7\n", timed, "7000", ""},
	{"units of the column", "rtt,rtt_unit\n7,ms\n8,s\n", timed, "7 8000", ""},
	{"a rate", "Requests/s\n7\n", ms("Requests/s"), "7", ""},
	{"camel case", "TotalSeconds\n7\n", ms("TotalSeconds"), "7", "the heading says Seconds"},
	{"Python's durations", "rtt\n0 days 00:00:00.007000\n\"1 day, 0:00:00\"\n\u200e8\n", rtt, "7 8.64e+07 8", ""},
	{"units in cells", "rtt\n1.5 s\n250 µs\n2 mins\n1m 3s\n0:00:01.25\n1e1 ms\n", rtt, "1500 0.25 120000 63000 1250 10", ""},

	{"German", "n;rtt\n1;1.234\n2;30\n3;7,5\n", rtt, "1234 30 7.5", "thousands mark"},
	{"French", "n;rtt\n1;1\u202f234,5\n2;1,5E+01\n", rtt, "1234.5 15", ""},
	{"Swiss", "n;rtt\n1;1’234.5\n", rtt, "1234.5", ""},
	{"American", "n,rtt\n1,\"1,234\"\n2,900\n", rtt, "1234 900", "is read as 1234"},
	{"three decimals", "n,rtt\n1,1.234\n2,900\n", rtt, "1.234 900", ""},
	{"three German decimals", "n;rtt\n1;1,234\n2;7,500\n", rtt, "1.234 7.5", "is read as 1.234"},
	{"one German column", "rtt\n7,5\n8\n", rtt, "7.5 8", "decimal comma"},
	{"or two columns", "7,5\n8,25\n", ms(""), "", "decimal comma"},
	{"ambiguous", "n;rtt\n1;900\n2;1.234\n", rtt, "", `:3:3: "1.234" is ambiguous`},
	{"declared mark", "n;rtt\n1;900\n2;1.234\n", Query{Column: "rtt", Unit: "ms", Decimal: ","}, "900 1234", ""},
	{"both marks", "n;rtt\n1;7,5\n2;8.5\n", rtt, "", `"8.5" does not fit the decimal comma of "7,5" in line 2`},
	{"comma without quotes", "n,rtt\n1,7\n2,8,5\n", rtt, "", "decimal comma"},
	{"only decimals", "10,5;0,1\n30,5;0,2\n", ms("column 1"), "10.5 30.5", ""},
	{"only decimals, one row", "1,5\t10,5\n", ms("column 2"), "10.5", ""},
	{"only decimals, with commas above", "rtt, ms;loss, %\n10,5;0,1\n30,5;0,2\n", rtt, "10.5 30.5", ""},
	{"one declared column", "10,5\n30\n", Query{Column: "column 1", Unit: "ms", Decimal: ","}, "10.5 30", ""},
	{"two declared columns", "1,\"10,5\"\n2,30\n", Query{Column: "column 2", Unit: "ms", Decimal: ","}, "10.5 30", ""},
	{"one column or two", "10,5\n30,5\n", ms("column 1"), "10 30", "is read as two columns"},
	{"a date is not a number", "n;rtt\n1;01.05.2024\n", rtt, "", "not a number"},

	{"totals", "n,rtt\n1,7\n2,9\nMax,9\nTotal:,16\n", rtt, "7 9", `total or footer: line 4: "Max,9" and 1 more`},
	{"average", "site,rtt\na,7\nb,9\nAverage,8\n", rtt, "7 9", "total or footer"},
	{"mean of something", "site,rtt\na,7\nb,9\nMean RTT,8\n", rtt, "7 9", "total or footer"},
	{"a note is no total", "n,rtt,loss\n1,7,none\n2,9,total\n", rtt, "7 9", "counts as a measurement"},
	{"an operation is no total", "n,op,rtt,note\n1,get,7,x\n2,count,9,\n", rtt, "7 9", "counts as a measurement"},
	{"margin", "site,rtt\na,7\nb,9\n(all),8\n", rtt, "7 9", "total or footer"},
	{"a customer", "who,rtt\nEva,7\nMax,9\n", rtt, "7 9", "counts as a measurement"},
	{"total on top", "n,rtt\nTotal,16\n1,7\n2,9\n", rtt, "", `:2:7: "Total,16" looks like a total`},
	{"total without a label", "rtt\n7\n9\n16\n", rtt, "7 9 16", "is the sum"},
	{"unknown label", "n,rtt\n1,7\n2,9\nKeskiarvo,8\n", rtt, "7 9 8", "counts as a measurement"},
	{"subtotals", "Region;rtt\nNord;7\nNord Ergebnis;7\nSüd;9\nSüd Ergebnis;9\nGesamtergebnis;16\n", rtt, "7 7 9 9", `"Nord Ergebnis;7" and 1 more count as`},
	{"Chinese subtotals", "n,rtt\n北京,7\n北京 汇总,7\n上海,9\n", rtt, "7 7 9", `"北京 汇总,7" counts as`},
	{"percentiles below", "n,rtt\n1,7\n2,9\nMedian,8\n95th percentile,9\n99%,9\np99.9,9\n", rtt, "7 9", `footer: line 4: "Median,8" and 3 more`},
	{"percentile beside a site", "site,what,rtt\na,get,7\nb,get,9\nb,p95,30\n", rtt, "7 9 30", "counts as a measurement"},
	{"shares and names", "n,rtt,loss,host\n1,7,5%,p1\n2,9,6%,p2\n", rtt, "7 9", ""},
	{"mean without a label", "site,rtt\na,7\nb,9\n,8\n", rtt, "7 9", `footer: line 4: ",8"`},
	{"a sampler called Total", "at,rtt,label\n1,7,home\n2,9,home\n3,8,Total\n", rtt, "7 9 8", "counts as a measurement"},
	{"summary beside the table", "site,rtt,,,\na,7,,,\nb,9,,Average,8\nc,8,,Total,24\n", rtt, "7 9 8", ""},
	{"total in GBK", "n,rtt\n1,7\n\xba\xcf\xbc\xc6,7\n", rtt, "7", "合计"},

	{"k6", k6, ms("metric_value"), "", `where("metric_name", "http_req_duration")`},
	{"k6, chosen", k6, ms("metric_value", "metric_name", "http_req_duration"), "41.5", ""},
	{"k6, lenient", k6, Query{Column: "metric_value", Unit: "ms", Lenient: true}, "1 41.5 90", "are mixed"},
	{"InfluxDB", "_measurement,_field,rtt\nweb,time,7\nweb,bytes,900\n", rtt, "7 900", `where("_field"`},
	{"Grafana's rows", "Series;Time;rtt\nlatency;1;7\nthroughput;1;900\n", rtt, "7 900", `where("Series"`},
	{"two tables without a gap", "n,rtt\n1,7\nn,bytes\n1,900\n", rtt, "7 900", "another table may begin in line 3"},
	{"Locust", locust, ms("95%"), "", `where("Name"`},
	{"Locust, chosen", locust, ms("95%", "Name", "Aggregated"), "8 6", ""},
	{"Locust, short", "Name,95%\nAggregated,N/A\nAggregated,8\nAggregated,6\n", ms("95%"), "8 6", "N/A"},
	{"JMeter's report", "Label,# Samples,Average\nhome,5,7\nTOTAL,5,7\n", ms("Average"), "7", "TOTAL"},
	{"JMeter through Excel", "elapsed,success\n7,TRUE\n8,FALSE\n", ms("elapsed", "success", "true"), "7", ""},
	{"through pandas", ",rtt,status\n0,7,200.0\n1,8,\n", ms("rtt", "status", "200"), "7", ""},
	{"vegeta", vegeta, Query{Column: "column 3", Unit: "ns"}, "4.5 9", ""},
	{"vegeta, by name", vegeta, rtt, "", "by its number"},

	{"failures", "hours;failure\n1;1.0\n2;0,0\n4;WAHR\n8;否\n9;Yes\n", lives, "1! 2 4! 8 9!", ""},
	{"half a failure", "hours,failure\n1,0.5\n", lives, "", `"0.5" does not say`},
	{"negative life", "hours,failure\n-1,1\n", lives, "", `:2:1: a lifetime of "-1"`},
	{"total of failures", daily + "1,A,1,5\n1,B,1,7\nTotal,,2,12\n", lives, "5! 7!", "total"},
	{"daily", daily + "1,A,0,24\n1,B,0,70\n2,A,1,48\n2,B,0,94\n", lives, "48! 94", "4 rows describe 2 disks"},
	{"newest first", daily + "3,A,0,72\n2,A,1,48\n2,B,0,94\n1,A,0,24\n1,B,0,70\n", lives, "48! 94", "2 disks"},
	{"dead disks report nothing", daily + "1,A,0,24\n2,A,1,\n2,B,1,\n", lives, "24!", "1 disk failed in a row without an age"},
	{"dead disks report 0", daily + "1,A,0,24\n2,A,1,0\n", lives, "24!", "1 disk failed in a row without an age"},
	{"failed twice", daily + "1,A,1,24\n2,A,1,48\n", lives, "24!", "further failures are in line 3"},
	{"no serial numbers", daily + "1,,0,24\n1,A,0,5\n1,n/a,1,7\n1,n/a,0,9\n", lives, "24 5 7! 9", ""},
	{"models", "hdd_sn,model,failure,hours\nA,X  1,0,24\nA,x 1,0,48\nA,,1,\nA,Y,0,5\n", lives, "48! 5", `another disk, in line 5: "A"`},
	{"maker before the model", "S.N.,model,failure,hours\nA,WDC  X1,0,24\nA,X1,1,48\n", lives, "48!", "describe 1 disk"},
	{"serial number in German", "Serien-Nr.;failure;hours\nA;0;24\nA;1;48\n", lives, "48!", "describe 1 disk"},
	{"name of a series", "Serienname;failure;hours\nA;0;24\nA;1;48\n", lives, "24 48!", ""},
	{"serial number in Chinese", "硬盘序列号,failure,hours\nA,0,24\nA,1,48\n", lives, "48!", "describe 1 disk"},
	{"names of drives", "drive_name,failure,hours\nA,0,24\nA,1,48\n", lives, "24 48!", "call the column serial_number"},
	{"days of something", "date,thing,failure,hours\n1,A,0,24\n2,A,1,48\n", lives, "24 48!", "a row for each disk and date"},
	{"hosts", "host,failure,hours\na,0,24\na,1,48\n", lives, "24 48!", "call the column serial_number"},
	{"only failures are marked", "hours,failure\n1,1\n2,\n3,NA\n", lives, "1!", "if they are alive, write 0"},
	{"censored", "hours,censored\n1,1\n", Query{Column: "hours", Unit: "h", Failed: "censored"}, "1!", "are read as failed"},
	{"slots", "disk,failure,hours\nsda,1,24\nsda,0,5\n", lives, "24! 5", "call the column serial_number"},
}

func TestTables(t *testing.T) {
	for _, c := range cases {
		values, result, err := read(strings.NewReader(c.file), c.query)
		told := strings.Join(result.Remarks, "\n") + result.FirstLost
		if err != nil {
			values, told = "", err.Error()
		}
		if values != c.values || !strings.Contains(told, c.told) || c.told == "" && told != "" {
			t.Errorf("%s: %q with <%s>, want %q with <%s>", c.name, values, told, c.values, c.told)
		}
	}
}

// Names beyond ASCII are found in every encoding that can write them. The GBK of 状态 is
// valid UTF-8, and that of 億 ends in the byte of |.
func TestEncodingsSeparatorsAndLineEnds(t *testing.T) {
	for _, e := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM, simplifiedchinese.GBK, charmap.Windows1252, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM),
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM), unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM),
	} {
		column, value := "状态", "億"
		if e == charmap.Windows1252 {
			column, value = "Größe", "été"
		}
		for _, separator := range []string{",", ";", "\t", "|"} {
			for _, end := range []string{"\n", "\r\n", "\r", "\r\r\n"} {
				text := strings.NewReplacer(",", separator, "\n", end, "C", column, "V", value).Replace("id,C,rtt\n1,V,7.5\n2,x,8\n3,V,9\n")
				file, err := e.NewEncoder().String(text)
				if err != nil {
					t.Fatal(err)
				}
				values, result, err := read(iotest.OneByteReader(strings.NewReader(file)), ms("rtt", column, value))
				if want := (Result{Durations: true, Values: 2, Filtered: 1}); err != nil || values != "7.5 9" || !reflect.DeepEqual(result, want) {
					t.Errorf("%v, %q: %s, %+v, %v", e, text, values, result, err)
				}
			}
		}
	}
}

// Rows that wait for a decimal mark, or that may be totals, do not wait for the end of the file.
func TestLargeFilesStream(t *testing.T) {
	file := strings.NewReader("name,rtt\r\r\n" + strings.Repeat("Aggregated,1.234\r\r\n", 30_000))
	unread := 0
	result, err := Read(file, rtt, func(Value) error {
		unread = max(unread, file.Len())
		return nil
	})
	if err != nil || result.Values != 30_000 || result.Lost != 0 || int64(unread) < file.Size()/2 {
		t.Errorf("%+v, %v; the first value came with %d bytes to go", result, err, unread)
	}
}

// FuzzRead looks for panics, for messages that a terminal would act upon, and for lines
// that vanish without a word.
func FuzzRead(f *testing.F) {
	for _, c := range cases {
		f.Add(c.file, c.query.Column, c.query.Failed, "", c.query.Lenient)
	}
	f.Add("\xff\xfer\x00\n\x001\x00", "r", "", "r", true)
	f.Fuzz(func(t *testing.T, file, column, failed, filter string, lenient bool) {
		q := Query{Column: column, Unit: "ms", Failed: failed, Lenient: lenient}
		if filter != "" {
			q.Where = []Filter{{filter, []string{"1", "é"}}}
		}
		_, result, err := read(strings.NewReader(file), q)
		if told := fmt.Sprint(result, err); strings.ContainsFunc(told, func(r rune) bool { return r < ' ' }) {
			t.Fatalf("a control character in %q", told)
		}
		if err != nil || result.Remarks != nil || !isASCII(file) || strings.ContainsAny(file, "\"\x00=") {
			return
		}
		rows := int64(-1) // the heading
		for line := range strings.Lines(file) {
			if hasDigit(line) {
				rows++
			}
		}
		if result.Values == 0 || result.Values+result.Lost+result.Filtered < rows {
			t.Fatalf("%+v of %d rows", result, rows)
		}
	})
}

func BenchmarkRead(b *testing.B) {
	file := "timeStamp,elapsed,label,responseCode,threadName,success\n" + strings.Repeat("1700000000000,104.5,GET /cart,200,Users 1-1,true\n1700000000001,98,GET /,200,Users 1-2,true\n", 50_000)
	b.SetBytes(int64(len(file)))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := Read(strings.NewReader(file), ms("elapsed"), func(Value) error { return nil }); err != nil {
			b.Fatal(err)
		}
	}
}
