package present

import (
	"strings"
	"testing"

	"nines/experiments/document"
	"nines/experiments/hunt"
	"nines/experiments/report"
)

func TestEachWorldOfAHuntIsAccountedFor(t *testing.T) {
	var out strings.Builder
	p := NewPage(&out, report.Style{Width: 100}, "nines")
	p.Covered(&hunt.Coverage{Worlds: 1200, Rules: []hunt.Rule{{Text: "rule", Worlds: 1000, Judged: 970}}})
	if want := "held in 970 schedules; could not be checked in 30; did not apply in 200"; !strings.Contains(p.String(), want) {
		t.Errorf("the answer lacks %q:\n%s", want, p.String())
	}
}

func TestACounterexampleExplainsItsNotation(t *testing.T) {
	const bridge, script = "In a bridge", "In a script"
	for scenario, want := range map[string]string{
		"faults: {f: {bridge: [A1, A2, A3], at: 1s}}":          bridge,
		"load: {users: {script: [{at: 1s, write: 0}]}}":        script,
		"faults: {bridge: {partition: [A1, A2 + A3], at: 1s}}": "",
	} {
		parsed, err := document.Parse(FoundFile, []byte(scenario))
		if err != nil {
			t.Fatal(err)
		}
		p := NewPage(nil, report.Style{Width: 100}, "nines")
		p.Found(&Witness{Text: string(document.Print(parsed.Root)), Hunted: Hunted{Found: new(FoundWorld)}}, "")
		for _, hint := range []string{bridge, script} {
			if strings.Contains(p.String(), hint) != (hint == want) {
				t.Errorf("want only the hint %q:\n%s", want, p)
			}
		}
	}
}
