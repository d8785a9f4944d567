package answer

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments/decode"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/systems"
)

// RemarksWithoutWindow relies on the decoder's order, so this scenario has a remark from each source.
func TestOnlyRemarksAboutTheWindowAreDropped(t *testing.T) {
	const scenario = "title: caf\xe9 au lait" + `
systems: {web: {kind: service, service: guess(1ms)}}
load:
  users: {calls: web, open: {peak: 300/s, trough: 10%}}
  batch: {calls: web, open: {file: d.csv, column: requests per minute, step: 1s, per: 1s}}
faults: {wear: {crash: each(web), life: exponential(90d), repair: exponential(1h..4h)}}
measure: {to: 10s}
`
	folder := fstest.MapFS{"d.csv": {Data: []byte("requests per minute\n10\n30\n")}}
	file, err := decode.FileIn(folder, "s.yaml", []byte(scenario), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	for _, code := range []caveat.Code{caveat.DoubtfulData, caveat.MissedPeak, caveat.Guessed, caveat.GuessedEncoding} {
		if file.Caveats.Only(code) == nil {
			t.Errorf("no caveat %s among %q", code, file.Remarks)
		}
	}
	want := slices.DeleteFunc(slices.Clone(file.Remarks), func(remark string) bool { return strings.Contains(remark, "of its peak") })
	if got := RemarksWithoutWindow(file); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
