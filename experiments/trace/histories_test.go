package trace_test

import (
	"bytes"
	"reflect"
	"strings"
	"testing"

	"nines/experiments/trace"
	"nines/sim"
	"nines/workloads/history"
)

// apart is two stores with the same keys, and a service that has none.
const apart = `
sites:   {A: 3}
systems:
  old: {kind: register}
  new: {kind: register}
  web: {kind: service, service: exponential(1ms)}
load:
  left:  {calls: old, open: 20/s}
  right: {calls: new, open: 20/s}
  more:  {calls: old, open: 20/s}
  users: {calls: web, open: 20/s}
measure: {to: 2s}
`

// TestHistoriesAreThoseOfTheRun, each system by itself.
func TestHistoriesAreThoseOfTheRun(t *testing.T) {
	recorded, seen := record(t, variants(t, "apart", []byte(apart))[0], seed(3))
	var file bytes.Buffer
	if err := recorded.Encode(&file); err != nil {
		t.Fatal(err)
	}
	got, err := trace.Histories(&file)
	if err != nil {
		t.Fatal(err)
	}
	old := append(seen.Loads[0].Ops[:len(seen.Loads[0].Ops):len(seen.Loads[0].Ops)], seen.Loads[2].Ops...)
	old.Sort()
	want := []history.Import{{System: "old", History: old}, {System: "new", History: seen.Loads[1].Ops}}
	if len(old) < 40 || !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%v\nwant\n%v", got, want)
	}
}

func TestWrongTraceFilesAreExplained(t *testing.T) {
	const head = `{"trace":1}` + "\n" + `{"load":"left","calls":"store","key":"key"}` + "\n"
	const whole = `{"left":"out","operations":"0"}`
	for _, c := range []struct{ file, want string }{
		{"", "the trace is truncated"},
		{head, "the trace is truncated"},
		{`{"trace":2}`, "line 1: the trace has format version 2, but this program reads version 1"},
		{head + `{"operation":"0 left/0 1s..2s read k1 -> nil"`, "line 3: unexpected end of JSON input"},
		{head + `{"operation":"0 left/0 1s..2s reed k1 -> nil"}`, `line 3: line 1, column 17: "reed" is not a kind of operation: use read, write, delete, cas, append, read-many, write-many or txn`},
		{head + `{"operation":"0 right/0 1s..2s read k1 -> nil"}`, `line 3: an operation belongs to "right", which is not a workload of this trace`},
		{head + `{"left":"out","operations":"7"}`, "line 3: 7 operations are not in the trace: record the whole run, without --from and --to"},
		{head + `{"desk":0,"operation":"0 right/0 1s..2s read k1 -> nil"}`, `line 3: an operation belongs to "right", which is not a workload of this trace`},
		{head + `{"operatoin":"0 left/0 1s..2s read k1 -> nil","desk":0}`, "line 3: the operation is missing"},
		{head + `{"oper` + "\n" + whole, "line 3: unexpected end of JSON input"},
		{head + `{"load":"right","calls":"store"}`, `line 3: the workloads that call "store" use different kinds of key`},
		{head + strings.Repeat("x", 1<<20), "bufio.Scanner: token too long"},
		{head + `{"message":"whatever"` + "\n" + whole, ""},
	} {
		_, err := trace.Histories(strings.NewReader(c.file))
		if err == nil && c.want != "" || err != nil && err.Error() != c.want {
			t.Errorf("%.100s: error %v, want %s", c.file, err, c.want)
		}
	}
}

// FuzzHistories looks for files that make it panic.
func FuzzHistories(f *testing.F) {
	o := seed(3)
	o.To = sim.Time(200e6)
	recorded, _ := record(f, variants(f, "apart", []byte(apart))[0], o)
	var file bytes.Buffer
	if err := recorded.Encode(&file); err != nil {
		f.Fatal(err)
	}
	f.Add(file.Bytes())
	f.Fuzz(func(_ *testing.T, file []byte) { _, _ = trace.Histories(bytes.NewReader(file)) })
}
