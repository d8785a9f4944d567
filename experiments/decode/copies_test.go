package decode_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
	"nines/sim/tier"
)

func TestACopyThatHidesAnotherFileIsNamed(t *testing.T) {
	const (
		latency = `systems: {web: {kind: service, service: 'empirical("d.csv", "n", ms)'}}` + "\nload: {users: {calls: web, open: 2/s}}\n"
		life    = "systems: {web: {kind: service}}\nload: {users: {calls: web, open: 2/s}}\n" + `faults: {wear: {crash: web, repair: 1h, life: 'lifetimes("d.csv", "n", h, "failed")'}}` + "\n"
		curve   = "systems: {web: {kind: service}}\nload: {users: {calls: web, open: {file: d.csv, column: n, per: 1s, step: 1s}}}\n"
		book    = "sites: {a: 3}\nsystems: {fs: {kind: hdfs, text: d.csv}}\n"
	)
	small := "n,failed,note\n" + strings.Repeat("4,1,x\n5,1,x\n", 20)
	large := "n,failed,note\n" + strings.Repeat("4,1,"+strings.Repeat("x", 1000)+"\n", 1100) // only its summary is kept
	for name, c := range map[string]struct{ scenario, data string }{
		"latencies": {latency, small}, "many latencies": {latency, large}, "lifetimes": {life, small}, "many lifetimes": {life, large},
		"a curve": {curve, small}, "a long curve": {curve, large}, "a text": {book, small},
	} {
		t.Run(name, func(t *testing.T) {
			if c.data == large {
				tier.Middle(t)
			}
			reg := systems.Builtin()
			holding := func(data string) fstest.MapFS { return fstest.MapFS{"d.csv": {Data: []byte(data)}} }
			original, err := decode.FileIn(holding(c.data), "s.yaml", []byte(c.scenario+"measure: {to: 10s}\n"), nil, reg)
			if err != nil {
				t.Fatal(err)
			}
			for what, beside := range map[string]struct {
				folder fstest.MapFS
				warns  bool
			}{
				"no file":         {fstest.MapFS{}, false},
				"the same file":   {holding(c.data), false},
				"other line ends": {holding("\ufeff" + strings.ReplaceAll(c.data, "\n", "\r\n")), false},
				"another value":   {holding(strings.Replace(c.data, "4", "9", 1)), true},
				"a longer file":   {holding(large + "7,1,x\n"), true},
				"no table":        {holding("?"), true},
			} {
				adopted, err := decode.FileIn(beside.folder, "adopted.yaml", document.Print(original.Tree), nil, reg)
				if err != nil {
					t.Fatal(err)
				}
				namesFile := func(warning string) bool { return strings.HasPrefix(warning, "d.csv is not used") }
				if slices.ContainsFunc(adopted.Warnings, namesFile) != beside.warns || slices.ContainsFunc(adopted.Remarks, namesFile) != beside.warns {
					t.Errorf("beside %s: the warnings are %q", what, adopted.Warnings)
				}
				if document.Hash(adopted.Tree) != document.Hash(original.Tree) {
					t.Errorf("beside %s: the scenario has changed", what)
				}
			}
		})
	}
}
