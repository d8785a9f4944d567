package outages

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/sim/dist"
)

func read(text string, o Options) (*Log, error) {
	o.File = "f.csv"
	return Read(strings.NewReader(text), o)
}

// shown prints a log in one line. A + marks an open outage.
func shown(l *Log) string {
	text := ""
	for _, o := range l.Outages {
		text += fmt.Sprintf("%s %v-%v", l.Machines[o.Machine], o.Down, o.Up)
		if o.Open {
			text += "+"
		}
		text += ", "
	}
	return text + "of " + l.Length.String()
}

// same is one log in many spellings: a is down for 90 minutes, and b a day later for 6 hours.
var same = []struct {
	name, text string
	Options
}{
	{name: "ISO", text: "node,down,up\na,2025-01-12T06:00:00,2025-01-12T07:30:00\nb,2025-01-13T06:00:00,2025-01-13T12:00:00\n"},
	{name: "newest first, other columns", text: "id,End Time,cause,Host Name,Start Time\n7,2025-01-13 12:00,\"x, y\",b,2025-01-13 06:00\n3,2025-01-12 07:30,,a,2025-01-12 06:00\n"},
	{name: "zones", text: "host,failed_at,recovered_at\na,2025-01-12T14:00:00+08:00,2025-01-12T07:30:00.000Z\nb,2025-01-13 01:00:00-05,2025-01-13 12:00:00 +0000 UTC\n"},
	{name: "weekdays", text: "server\tfrom\tto\na\tSun, 12 Jan 2025 06:00:00 GMT\tSun, 12 Jan 2025 07:30:00 GMT\nb\tMon, 13 Jan 2025 06:00:00 GMT\tMon, 13 Jan 2025 12:00:00 GMT\n"},
	{name: "month first", text: "machine,down_time,up_time\na,1/12/2025 6:00 AM,1/12/2025 7:30 AM\nb,1/13/2025 6:00 AM,1/13/2025 12:00 PM\n"},
	{name: "day first", text: "machine,start,end\na,12/01/2025 06:00,12/01/2025 07:30\nb,13/01/2025 06:00,13/01/2025 12:00\n"},
	{name: "order in a key", text: "machine,start,end\na,01/02/25 06:00,01/02/25 07:30\nb,02/02/25 06:00,02/02/25 12:00\n", Options: Options{Dates: DayFirst}},
	{name: "titles and footers", text: "Outages by machine\n\nmachine;start;end\na;12.01.2025 06:00;12.01.2025 07:30\n;;\nb;13.01.2025 06:00;13.01.2025 12:00\nTotal;2;\n(2 rows)\n"},
	{name: "Chinese", text: "序号,主机名,故障开始时间,恢复时间\n1,a,2025年1月12日 上午6:00,2025年1月12日 7时30分\n2,b,2025/1/13 6:00,2025/1/13 下午 12:00:00\n"},
	{name: "GBK", text: "\xbb\xfa\xc6\xf7,\xbf\xaa\xca\xbc,\xca\xb1\xb3\xa4(\xb7\xd6\xd6\xd3)\r\na,2025/1/12 6:00,90\r\nb,2025/1/13 6:00,360\r\n"},
	{name: "dates apart", text: "node,start date,start time,end date,end time\na,2025-01-12,06:00,2025-01-12,07:30\nb,2025-01-13,06:00,2025-01-13,12:00\n"},
	{name: "packed", text: "node,down,up\na,20250112060000,20250112073000\nb,20250113060000,20250113120000\n"},
	{name: "Unix", text: "node,down,up\na,1736661600,1736667000\nb,1736748000,1736769600\n"},
	{name: "Unix in a heading", text: "nodeId,startMs,endMs\na,1736661600000,1736667000000\nb,1736748000000,1.7367696E+12\n"},
	{name: "Unix and minutes", text: "node,timestamp,duration\na,1736661600000,90\nb,1736748000000,360\n", Options: Options{Unit: time.Minute}},
	{name: "spreadsheet", text: "node;down;up\na;45669,25;45669,3125\nb;45670,25;45670,5\n"},
	{name: "seconds", text: "machine,start_s,end_s\na,0,5400\nb,86400,108000\n"},
	{name: "thousands", text: "machine,start_s,end_s\na,0,\"5,400\"\nb,\"86,400\",\"108,000.0\"\n"},
	{name: "no heading", text: "a,0,5400\nb,86400,108000\n"},
	{name: "numbered", text: "Title\nx,y,z,w\n0,a,1,1.5\n24,b,1,6\n", Options: Options{Machine: "column 2", Down: "column 1", Duration: "W", Unit: time.Hour}},
	{name: "blanks", text: "node   down  up\na      0     90m\nb      1d    30h\n"},
	{name: "row of units", text: "node,down,up\n,[h],[min]\na,0,90\nb,24,1800\n"},
	{name: "lengths", text: "date,time,server,downtime\n2025-01-12,06:00,a,1:30:00\n2025-01-13,06:00,b,5h 60m\n"},
	{name: "minutes", text: "node,start (h),duration_min\na,0,90\nb,24,360\n"},
	{name: "capitals", text: "NODE,START_S,Length (H)\nａ,0,1.5\nb,86400,6\n"},
	{name: "repair as an end", text: "node,t_down,repair_time\na,0s,90m\nb,24h,30h\n"},
	{name: "repair as a length", text: "node,created_at,Repair time (h)\na,2025-01-12 06:00,1.5\nb,2025-01-13 06:00,6\n"},
	{name: "joined", text: "node,down_s,up_s\na,0,5400\nup_h,down_h,node\n30,24,b\n"},
	{name: "Markdown", text: "| node | down | up |\n|---|---|---|\n| a | 0s | 90m |\n| b | 24h | 30h |\n"},
	{name: "overlaps", text: "node,down_h,up_h\na,0,1\na,0.5,0.75\nb,24,30\nb,24,30\na,1,1.5\n", Options: Options{Fleet: 2}},
	{name: "filter", text: "node,down_h,up_h,why\na,0,1.5,hw\nc,1,99,plan\nb,24,30,hw\n", Options: Options{Where: []dist.Filter{{Column: "why", Values: []string{"hw"}}}}},
}

func TestSpellingsGiveTheSameLog(t *testing.T) {
	const want = "a 0s-1h30m0s, b 24h0m0s-30h0m0s, of 30h0m0s"
	for _, c := range same {
		if l, err := read(c.text, c.Options); err != nil {
			t.Errorf("%s: %v", c.name, err)
		} else if shown(l) != want {
			t.Errorf("%s: got %s", c.name, shown(l))
		}
	}
}

func TestPeriodAndRemarks(t *testing.T) {
	const head = "node,down_s,up_s\n"
	for _, c := range []struct {
		text string
		Options
		want, remark string
		isWarning    bool
	}{
		{head + "a,5,9\nb,7,\n", Options{}, "a 5s-9s, b 7s-9s+, of 9s", "until the end of the log: 1 outage (see line 3)", false},
		{head + "a,5,NULL\nb,7,8\n", Options{To: "20"}, "a 5s-20s+, b 7s-8s, of 20s", "from 0s to 20s", false},
		{head + "a,1,4\na,3,6\na,6,7\n", Options{}, "a 1s-7s, of 7s", "same machine: 2 outages (see line 3)", false},
		{head + "7,1,2\n7.0,3,4\n", Options{}, "7 1s-2s, 7 3s-4s, of 4s", "2 outages of 1 machine", false},
		{head + "a,1,n/a\nb,7,8\n", Options{}, "a 1s-8s+, b 7s-8s, of 8s", "that of line 2, make up most of the downtime", true},
		{head + "a,1,\na,5,6\n", Options{}, "a 1s-6s+, of 6s", "line 3 fails again", true},
		{head + "b,1,1\na,1,2\n", Options{}, "a 1s-2s, b 1s-1s, of 2s", "2 outages of 2 machines", false},
		{head + "c,0,2\na,1,4\nb,5,9\nd,8,9\n", Options{From: "2s", To: "8", Fleet: 2}, "a 0s-2s, b 3s-6s+, of 6s", "outside the period of `from` and `to`: 2 outages (see line 2)", false},
		{"node,down,up\na,1735689660,1735689720\n", Options{From: "2025-01-01", To: "1735693200"}, "a 1m0s-2m0s, of 1h0m0s", "from 2025-01-01 00:00:00", false},
		{"node,down,up\na,45658.25,45658.5\n", Options{From: "2025-01-01"}, "a 6h0m0s-12h0m0s, of 12h0m0s", "date of a spreadsheet", true},
		{"node,down,up\na,20010101,20010102\n", Options{Unit: time.Second, From: "20010100"}, "a 1s-2s, of 2s", "1 outage of 1 machine", false},
		{"node,down,duration\na,1,2\n", Options{}, "a 1s-3s, of 3s", "read as seconds", true},
		{head + "a,1,2\n", Options{Unit: time.Hour}, "a 1s-2s, of 2s", "`unit: 1h` is not used", true},
		{"node,down,up\na,2025-01-01T01:00Z,2025-01-01T02:00\n", Options{}, "a 0s-1h0m0s, of 1h0m0s", "has none, and is read as UTC", true},
		{"node,down,up\na,1.73573E+09,1.73574E+09\n", Options{}, "a 0s-2h46m40s, of 2h46m40s", "rounded by a spreadsheet", true},
		{"host,node,down_s,up_s\na,b,1,2\n", Options{}, "a 1s-2s, of 2s", `"host" is read as the machine`, true},
	} {
		l, err := read(c.text, c.Options)
		if err != nil {
			t.Errorf("%q: %v", c.text, err)
			continue
		}
		has := func(all []string) bool { return strings.Contains(strings.Join(all, "\n"), c.remark) }
		if shown(l) != c.want || !has(l.Remarks) || has(l.Warnings) != c.isWarning {
			t.Errorf("%q: got %s with the remarks %q and the warnings %q", c.text, shown(l), l.Remarks, l.Warnings)
		}
	}
}

func TestRefusalsNameLineAndFix(t *testing.T) {
	const head, seconds = "node,down,up\n", "node,down_s,up_s\n"
	for _, c := range []struct {
		text string
		Options
		want string
	}{
		{head + "a,01/01/2024,01/02/2024\n", Options{}, "f.csv:2: in \"01/02/2024\" the day or the month may come first, and no other row shows which: add `dates: day-first`"},
		{head + "a,13/01/2024,14/01/2024\nb,01/15/2024,\n", Options{}, `f.csv:3: "01/15/2024" in line 3 and "13/01/2024" in line 2 are written in different ways`},
		{head + "a,13/01/2024,\n", Options{Dates: MonthFirst}, "f.csv:2: \"13/01/2024\" under \"down\" is not a date that fits `dates: month-first`"},
		{"node;down_s;up_s\na;1,234;2,345\n", Options{}, `f.csv:2: in "1,234" the mark may separate thousands or decimals`},
		{seconds + "a,1,2\nb,9,5\n", Options{}, `f.csv:3: the outage of "b" ends 4s before it begins`},
		{"node,down_s,duration_s\na,9,-1\n", Options{}, "f.csv:2: the outage of \"a\" ends 1s before"},
		{seconds + "a,1,2\nb,1,2\na,3,4\nc,1,2\nd,1,2\n", Options{Fleet: 2}, "f.csv:5: \"c\" is one machine more than `fleet: 2`, and the log names 4 in all"},
		{seconds + "a,1,2\n,3,4\n", Options{}, "f.csv:3: the outage has no machine"},
		{seconds + "NaN,3,4\n", Options{}, "f.csv:2: the outage has no machine"},
		{seconds + "a,3,#REF!\n", Options{}, `f.csv:2: "#REF!" under "up_s" is not a time`},
		{seconds + "a,,2\n", Options{}, "f.csv:2: the outage has no start"},
		{seconds + "a,1,soon\n", Options{}, `f.csv:2: "soon" under "up_s" is not a time`},
		{seconds + "a,1,2,5\n", Options{}, "f.csv:2:1: wrong number of fields"},
		{seconds + "a,1,2\nTotal,1,2\nb,3,4\n", Options{}, "f.csv:3:1: \"Total,1,2\" looks like a total"},
		{seconds + "a,1,9e15\n", Options{}, "f.csv:2: a time is more than 146 years"},
		{seconds + "a,1,2\n", Options{From: "2025-01-01"}, "f.csv: `from: 2025-01-01` is not a time since the start"},
		{seconds + "a,1,2\n", Options{From: "5s", To: "9s"}, "f.csv: no outage lies in the period from 5s to 9s"},
		{seconds + "a,1,2\n", Options{Up: "fin"}, `f.csv:1: there is no column "fin"; the heading has "node", "down_s", "up_s"`},
		{seconds, Options{}, "f.csv:1:1: there is no value"},
		{head + "a,2025-01-01 10:00,1735725600\n", Options{}, `f.csv:2: "1735725600" under "up" is not a time, or is not written as "2025-01-01 10:00" in line 2 is`},
		{head + "a,2025-02-30 10:00,\n", Options{}, `f.csv:2: "2025-02-30 10:00" under "down" is not a time`},
		{head + "a,23:00:00,23:30:00\n", Options{}, "is a time of day without a date"},
		{head + "a,45658,45659\n", Options{}, "f.csv:2: \"45658\" may be seconds or the date of a spreadsheet"},
		{head + "a,2025-01-01,2025-01-02\n", Options{To: "30d"}, "`to: 30d` is not a date"},
		{"node,down,duration\na,2025-01-01,90\n", Options{}, "f.csv:2: the length \"90\" under \"duration\" has no unit"},
		{"node,down,duration\na,2025-01-01,01:30\n", Options{}, "is not a length of time"},
		{"node,downtime_h,uptime_h\na,3,700\n", Options{}, "may be how long a machine worked"},
		{"node,start,failed,end\na,1,2,3\n", Options{}, "f.csv:1: the start of an outage may be in \"start\" or in \"failed\": name the column with `down`"},
		{"node,time,state\na,1,down\n", Options{}, "f.csv:1: no column seems to hold the end of an outage"},
	} {
		if _, err := read(c.text, c.Options); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %s", c.text, err, c.want)
		}
	}
}

// randomLog writes outages of up to two hours, in no order, within a year.
func randomLog(rows, machines int, layout string) []byte {
	draw, start := rand.New(rand.NewPCG(1, 2)), time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
	text := []byte("node,down,up\n")
	for range rows {
		down := start.Add(time.Duration(draw.Int64N(365*86400)) * time.Second)
		up := down.Add(time.Duration(draw.Int64N(7200)) * time.Second)
		text = fmt.Appendf(text, "node%d,%s,%s\n", draw.IntN(machines), down.Format(layout), up.Format(layout))
	}
	return text
}

func TestAMistypedYearIsDoubted(t *testing.T) {
	log := string(randomLog(100, 20, time.DateTime))
	for _, c := range []struct {
		row string
		Options
		isDoubted bool
	}{
		{"a,2025-06-01 10:00:00,2025-06-01 11:00:00", Options{}, false},
		{"a,2015-06-01 10:00:00,2015-06-01 11:00:00", Options{}, true},
		{"a,2024-06-01 10:00:00,2024-06-01 11:00:00", Options{}, true},
		{"a,2026-09-01 10:00:00,2026-09-01 11:00:00", Options{}, true},
		{"a,2025-06-01 10:00:00,2052-06-01 11:00:00", Options{}, true},
		{"a,2015-06-01 10:00:00,2015-06-01 11:00:00", Options{From: "2015-01-01"}, false},
		{"a,2025-06-01 10:00:00,2052-06-01 11:00:00", Options{To: "2026-01-01"}, false},
	} {
		l, err := read(log+c.row+"\n", c.Options)
		if err != nil {
			t.Fatal(err)
		}
		if isDoubted := strings.Contains(strings.Join(l.Warnings, "\n"), "check the times of line 102"); isDoubted != c.isDoubted {
			t.Errorf("%s with %+v: the warnings are %q", c.row, c.Options, l.Warnings)
		}
	}
}

// Dates are read through a memory of their hours, so the standard library is the judge here.
func TestRandomLogsHaveTheirDowntime(t *testing.T) {
	want := ""
	for _, layout := range []string{time.DateTime, "2006-01-02T15:04:05.000Z07:00", "1/2/2006 3:04:05 PM", "02/01/06 15:04:05"} {
		text := string(randomLog(1000, 3, layout))
		l, err := read(text, Options{From: "2025-01-01"})
		if err != nil {
			t.Fatal(err)
		}
		checkInvariants(t, l)
		for _, line := range strings.Split(strings.TrimSpace(text), "\n")[1:] {
			cells := strings.Split(line, ",")
			at := func(i int) time.Duration {
				date, _ := time.Parse(layout, cells[i])
				return date.Sub(time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC))
			}
			down, up := at(1), at(2)
			if !slices.ContainsFunc(l.Outages, func(o Outage) bool { return l.Machines[o.Machine] == cells[0] && o.Down <= down && up <= o.Up }) {
				t.Fatalf("%s is in no outage", line)
			}
		}
		if want == "" {
			want = shown(l)
		} else if shown(l) != want {
			t.Errorf("%s gives another log", layout)
		}
	}
}

func checkInvariants(t *testing.T, l *Log) {
	t.Helper()
	if len(l.Outages) == 0 || l.Length <= 0 || !slices.IsSortedFunc(l.Outages, compare) {
		t.Fatalf("empty or unsorted: %s", shown(l))
	}
	var ups []time.Duration // of each machine's last outage
	for _, o := range l.Outages {
		isNew := int(o.Machine) == len(ups)
		if int(o.Machine) > len(ups) || !isNew && o.Down <= ups[o.Machine] || o.Down < 0 || o.Up < o.Down || o.Up > l.Length || o.Open && o.Up != l.Length {
			t.Fatalf("%+v does not fit %s", o, shown(l))
		}
		if isNew {
			ups = append(ups, 0)
		}
		ups[o.Machine] = o.Up
	}
	if len(ups) != len(l.Machines) {
		t.Fatalf("%d machines have outages, but %q are named", len(ups), l.Machines)
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range same {
		f.Add(c.text, c.From, "", int64(c.Unit))
	}
	f.Add("node,down,up\na,1,\na,-5,6\n", "2s", "1d", int64(0))
	f.Fuzz(func(t *testing.T, text, from, to string, unit int64) {
		l, err := read(text, Options{From: from, To: to, Unit: time.Duration(max(0, unit)), Fleet: 5})
		if err != nil {
			if !strings.HasPrefix(err.Error(), "f.csv:") {
				t.Fatalf("the error has no place: %v", err)
			}
			return
		}
		checkInvariants(t, l)
	})
}

func BenchmarkMillionRows(b *testing.B) {
	for _, c := range [][2]string{{"ISO", time.RFC3339}, {"spreadsheet", "1/2/2006 3:04 PM"}} {
		b.Run(c[0], func(b *testing.B) {
			text := randomLog(1_000_000, 10_000, c[1])
			b.SetBytes(int64(len(text)))
			b.ReportAllocs()
			for b.Loop() {
				if _, err := Read(bytes.NewReader(text), Options{}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
