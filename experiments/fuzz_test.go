package experiments_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
)

// FuzzDecode looks for scenarios, and settings, that make the decoder panic, or
// that it accepts but cannot read again.
func FuzzDecode(f *testing.F) {
	for _, name := range systems.Builtin().Shipped(experiments.Lessons) {
		raw, _ := systems.Builtin().Open(experiments.Lessons, name)
		f.Add(string(raw), "faults.cut.for=5s")
	}
	f.Add(complete(""), "load.left.open=5/s")
	f.Add(complete(everything), "systems.store.protocol=abd\nfaults.life=~")
	f.Add("sites: {A: 1}\nsystems: {s: {kind: memory}}\nload: {l: {calls: s, open: 1/s}}\nmeasure: {to: 1s}\n", "")
	f.Add("x-l: &l {calls: s, open: 5 rps}\nsystems: {s: {kind: memory}}\nload: {a: *l, b: {<<: *l}}\nmeasure: {to: 1 min}\nfiles:\n  d: \"\\xe9;t\\r1;2,5\"\n", `links.default=empirical("d", "t", ms)`)
	f.Add("~", "")
	f.Add(complete(""), "a..b=1")
	reg := toys()
	f.Fuzz(func(t *testing.T, text, settings string) {
		var list []string
		if settings != "" {
			list = strings.Split(settings, "\n")
		}
		file, err := decode.File("fuzz.yaml", []byte(text), list, reg)
		if err != nil {
			if err.Error() == "" {
				t.Fatal("an error without a text")
			}
			return
		}
		if file == nil {
			t.Fatal("neither a scenario nor an error")
		}
		kept := document.Print(file.Tree)
		if len(kept) > 200<<10 {
			return // the limits of the document hold for what is printed, too
		}
		if _, err := decode.File("kept.yaml", kept, nil, reg); err != nil {
			t.Fatalf("what was kept cannot be read again: %v\n%s", err, kept)
		}
	})
}
