package lab

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/lab/sketch"
)

// A block is unreadable while both of its machines are down, each for 1 hour in 1,001.
const computedScenario = `
sites: {rack: {racks: 2, machines: 1}}
systems: {fs: {kind: hdfs, fidelity: stripes, copies: 2}}
load: {users: {calls: fs, open: 1/s}}
faults: {wear: {crash: each(fs.datanode), mtbf: 1000h, mttr: 1h}}
measure: {to: 1y, report: [unreadable(fs), yield(users)]}
expect: [intact(fs)]
`

func TestComputedValuesAreShown(t *testing.T) {
	source := Source{Name: "test", Text: computedScenario}
	outcome, err := Conclude(source, registry, func(Interim) {})
	if err != nil {
		t.Fatal(err)
	}
	var titles []string
	for _, e := range outcome.Estimates {
		titles = append(titles, e.Title.English)
		if e.Runs != 0 || e.Title.Chinese == e.Title.English {
			t.Errorf("%+v claims runs, or is not translated", e)
		}
	}
	if want := []string{"Share of time unreadable", "Share of time degraded"}; !slices.Equal(titles, want) {
		t.Fatalf("the estimates are of %q, want %q", titles, want)
	}
	value := outcome.Estimates[0].Value.English
	if !strings.HasSuffix(value, "e-6") && !strings.HasSuffix(value, "e-7") {
		t.Errorf("unreadable is %s, want about 1e-6", value)
	}
	if !strings.Contains(outcome.Conclusion.English, "not the same as served") || strings.Contains(outcome.Conclusion.Chinese, "time") {
		t.Errorf("the conclusion is %+v", outcome.Conclusion)
	}
}

func TestAComputedScenarioOpensWithoutAVerdict(t *testing.T) {
	s := sitDown(t, computedScenario)
	s.reach(Move{To: 1e12})
	overview, err := Survey(Source{Name: "test", Text: computedScenario}, registry, func(Overview) {})
	if err != nil || len(overview.Charts)+len(overview.Records[0].Verdicts)+len(overview.Records[0].Totals) > 0 {
		t.Errorf("an empty world has %+v, and the error %v", overview, err)
	}
	request, _ := json.Marshal(sketch.Source{Text: computedScenario})
	reply := string(EngineCalls(registry).Answer("design", request, nil))
	if strings.Contains(reply, "internal error") {
		t.Errorf("the designer says %s", reply)
	}
}
