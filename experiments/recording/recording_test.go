package recording_test

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"nines/experiments/recording"
	"nines/workloads/check"
)

// The same store, told in each form: it forgets 7.
const (
	own = `# typed by hand
0 a/0 1s..2s write k1 7 -> ok
1 b/0 3s..4s read  k1   -> nil
`
	jepsen = `{:process 0, :type :invoke, :f :write, :value 7}
{:process 0, :type :ok, :f :write, :value 7}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value nil}
`
	traced = `{"trace":1}
{"load":"a","calls":"store","key":"key"}
{"load":"b","calls":"store","key":"key"}
{"load":"c","calls":"other","key":"key"}
{"operation":"0 a/0 1s..2s write k1 7 -> ok","desk":0}
{"operation":"1 b/0 3s..4s read k1 -> nil","desk":0}
{"operation":"2 c/0 3s..4s read k1 -> nil","desk":0}
{"left":"out","operations":"0"}
`
	witnesses = `variant,replication,check,reason,operation
one,0,cap-available(cut),why,
one,0,cap-available(cut),,9 a/0 1s..2s read k1 -> fail
one,0,linearizable(store),why,
one,0,linearizable(store),,0 a/0 1s..2s write k1 7 -> ok
one,0,linearizable(store),,1 b/0 3s..4s read  k1   -> nil
one,1,linearizable(store),why,
one,1,linearizable(store),,1 b/0 3s..4s read  k1   -> 8
`
)

// judge reads a text and judges all that is in it.
func judge(text string, steps int64) (all []recording.Judgement, err error) {
	histories, err := recording.Read(strings.NewReader(text))
	for i := range histories {
		for _, rule := range check.Rules() {
			all = append(all, recording.Judge("it", &histories[i], rule, steps))
		}
	}
	return all, err
}

func TestFormsAreFoundOut(t *testing.T) {
	for text, want := range map[string]string{
		own:       "it violated",
		jepsen:    "it violated",
		traced:    "it: store violated, it: other holds",
		witnesses: "it: variant one, replication 0, linearizable(store) violated, it: variant one, replication 1, linearizable(store) violated",
	} {
		all, err := judge(text, 0)
		var got []string
		for _, j := range all {
			if j.Rule == "linearizable" {
				got = append(got, j.Name+" "+j.Verdict)
			}
		}
		if strings.Join(got, ", ") != want || err != nil {
			t.Errorf("%s\ngot  %q, %v\nwant %s", text, got, err, want)
		}
	}
}

func TestWrongFilesAreRefused(t *testing.T) {
	const unknown = "unknown history format: nines reads its own text format, Jepsen's log or history.edn, a trace, or witnesses.csv"
	for _, c := range []struct{ text, want string }{
		{"", "there is no operation in this file"},
		{"w 0 0\n=====\nr 0 0\n", unknown},
		{"# nothing\n", "there is no operation in this file"},
		{"variant,replication,check,reason,operation\n", "there is no operation in this file"},
		{"0 a/0 1s..2s reed k1 -> 7", `line 1, column 14: "reed" is not a kind of operation: use read, write, delete, cas, append, read-many, write-many or txn`},
		{"{:process 0, :type :invoke, :f :add, :value []}", "line 1: :add is not a supported function"},
		{`{"trace":1}`, "the trace is truncated"},
		{strings.Replace(witnesses, "read  k1   -> nil", "reed k1 -> nil", 1), `the operation of line 6: line 1, column 14: "reed" is not a kind of operation: use read, write, delete, cas, append, read-many, write-many or txn`},
		{"\"x,check,reason,operation\ny\"\nz\n", "line 1: the columns check, reason and operation are missing"},
		{strings.Repeat("#", 64<<20+1), "the file is too large: the limit is 64 MiB for a history and 256 MiB for a trace"},
	} {
		if _, err := judge(c.text, 0); fmt.Sprint(err) != c.want {
			t.Errorf("%.60q: error %v\nwant %s", c.text, err, c.want)
		}
	}
	for name, want := range map[string]string{".": "is a folder", os.DevNull: "is not a regular file", "nowhere": "no such file"} {
		if _, err := recording.Open(name); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %s", name, err, want)
		}
	}
}

// FuzzRead looks for files that cannot be judged without a panic.
func FuzzRead(f *testing.F) {
	for _, text := range []string{own, jepsen, traced, witnesses} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(_ *testing.T, file []byte) { _, _ = judge(string(bytes.Clone(file)), 1000) })
}
