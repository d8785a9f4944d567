package experiments_test

import (
	"errors"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/sim/tier"
)

// recorded is a scenario whose links take as long as some did that were
// measured.
const recorded = `
sites: {A: 3}
links: {default: 'empirical("data/rtt.csv")'}
systems: {store: {kind: memory}}
load: {left: {calls: store, open: 20/s, reads: 100%}}
measure: {to: 10s, report: ["latency(left, p50)"]}
`

// folder is where it lies.
func folder() fstest.MapFS {
	return fstest.MapFS{
		"data/rtt.csv":  {Data: []byte("rtt (ms)\r\n7\r\n7\r\n7\r\n")},
		"pipe.csv":      {Data: []byte("1ms\n"), Mode: fs.ModeNamedPipe},
		"large.csv":     {Data: []byte(strings.Repeat("1.5ms\n", 100_000))},
		"huge.csv":      {Data: []byte(strings.Repeat("1.5ms\nlost\n7ms\n", 80_000))},
		"rubbish.csv":   {Data: []byte("\x00\xff, nothing\n")},
		"numbers.csv":   {Data: []byte("1\n2\n")},
		"deep/data.csv": {Data: []byte("9ms\n")},
	}
}

// What was read is part of the scenario from then on: it needs no folder, and
// its hash tells one table from another.
func TestRecordedValuesBecomePartOfTheScenario(t *testing.T) {
	f, err := decode.FileIn(folder(), "a.yaml", []byte(recorded), nil, toys())
	if err != nil {
		t.Fatal(err)
	}
	again, err := decode.File("b.yaml", document.Print(f.Tree), nil, toys())
	if err != nil {
		t.Fatalf("%v\n%s", err, document.Print(f.Tree))
	}
	if document.Hash(again.Tree) != document.Hash(f.Tree) {
		t.Error("the hash has changed")
	}
	first, second := run(t, f.Variants[0]), run(t, again.Variants[0])
	m := f.Variants[0].Measures[0]
	if q := m.Measure.Evaluate(first, m.Args); q.Num != 14e6 || first.Digest != second.Digest {
		t.Errorf("the latency is %v, want twice 7 ms; digests %x and %x", q.Duration(), first.Digest, second.Digest)
	}
	other := folder()
	other["data/rtt.csv"].Data = []byte("8ms\n")
	changed, err := decode.FileIn(other, "a.yaml", []byte(recorded), nil, toys())
	if err != nil || document.Hash(changed.Tree) == document.Hash(f.Tree) {
		t.Errorf("another table has the same hash (%v)", err)
	}
}

// Files of many rows are kept like others, though what else is in a scenario has
// to be small.
func TestLargeFilesAreKept(t *testing.T) {
	tier.Middle(t)
	f, err := decode.FileIn(folder(), "a.yaml", []byte(strings.Replace(recorded, "data/rtt.csv", "large.csv", 1)), nil, toys())
	if err != nil {
		t.Fatal(err)
	}
	again, err := decode.File("b.yaml", document.Print(f.Tree), nil, toys())
	if err != nil || document.Hash(again.Tree) != document.Hash(f.Tree) {
		t.Fatalf("what was kept is something else: %v", err)
	}
	kept := string(document.Print(f.Tree))
	if _, err := decode.File("b.yaml", []byte(kept+"    1.5ms \n"), nil, toys()); err == nil || !strings.Contains(err.Error(), "not allowed in a document") {
		t.Errorf("a blank at the end of a line: %v", err)
	}
	if _, err := decode.File("b.yaml", []byte(strings.Replace(kept, "files:", "fill:", 1)+strings.Repeat("    1ms\n", 1<<19)), nil, toys()); err == nil || !strings.Contains(err.Error(), "the limit is 4 MiB") {
		t.Errorf("what is no file: %v", err)
	}
}

// Of a huge file a summary is kept, which gives the same run without the file.
func TestHugeFilesAreSummarized(t *testing.T) {
	tier.Middle(t)
	f, err := decode.FileIn(folder(), "a.yaml", []byte(strings.Replace(recorded, "data/rtt.csv", "huge.csv", 1)), nil, toys())
	if err != nil {
		t.Fatal(err)
	}
	kept := document.Print(f.Tree)
	again, err := decode.File("b.yaml", kept, nil, toys())
	if err != nil || len(kept) > 2000 {
		t.Fatalf("%d bytes are kept: %v", len(kept), err)
	}
	if run(t, f.Variants[0]).Digest != run(t, again.Variants[0]).Digest {
		t.Error("what was kept gives another run")
	}
	if told := strings.Join(again.Remarks, ""); !strings.Contains(told, "80000 of 240000 rows have no value") {
		t.Errorf("the remarks are %q", told)
	}
}

// A scenario may name files below its folder, and nothing else.
func TestWhatNoScenarioMayRead(t *testing.T) {
	for _, c := range []struct{ file, complaint string }{
		{"../secret.csv", "is not the path of a file in the scenario's folder"},
		{"/etc/passwd", "is not the path of a file in the scenario's folder"},
		{"C:x.csv", "is not the path of a file in the scenario's folder"},
		{`data\\rtt.csv`, "is not the path of a file in the scenario's folder"},
		{"missing.csv", "does not exist in the scenario's folder"},
		{"data", "is not a regular file"},
		{"pipe.csv", "is not a regular file"},
		{"rubbish.csv", "rubbish.csv:"},
		{"numbers.csv", "where a duration is expected"},
	} {
		text := strings.Replace(recorded, "data/rtt.csv", c.file, 1)
		_, err := decode.FileIn(folder(), "a.yaml", []byte(text), nil, toys())
		if err == nil || !strings.Contains(err.Error(), c.complaint) {
			t.Errorf("%s: %v\nwant: … %s …", c.file, err, c.complaint)
		}
	}
	_, err := decode.File("stdin", []byte(recorded), nil, toys())
	if err == nil || !strings.Contains(err.Error(), "this scenario has no folder") {
		t.Errorf("without a folder: %v", err)
	}
}

// A file that is wrong is one error, however often it is named, and whatever
// would follow from it.
func TestWrongFilesAreOneError(t *testing.T) {
	for _, text := range []string{
		strings.ReplaceAll(recorded, "data/rtt.csv", "rubbish.csv"),
		recorded + "clocks: {offset: 'empirical(\"missing.csv\")', drift: 'empirical(\"missing.csv\")'}\n",
	} {
		_, err := decode.FileIn(folder(), "a.yaml", []byte(text), nil, toys())
		if all, ok := errors.AsType[*document.Errors](err); !ok || len(all.List) != 1 {
			t.Errorf("%v", err)
		}
	}
}
