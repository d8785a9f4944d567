package present

import (
	"strings"
	"testing"

	"nines/experiments/document"
	"nines/experiments/hunt"
	"nines/experiments/internal/answer"
)

func TestEachWorldOfAHuntIsAccountedFor(t *testing.T) {
	coverage := hunt.Coverage{Worlds: 1200, Rules: []hunt.Rule{{Text: "rule", Worlds: 1000, Judged: 970}}}
	text := onScreen(&answer.Witness{Hunted: answer.Hunted{Coverage: coverage}})
	if want := "held in 970 schedules; could not be checked in 30; did not apply in 200"; !strings.Contains(text, want) {
		t.Errorf("the answer lacks %q:\n%s", want, text)
	}
}

func TestACounterexampleExplainsItsNotation(t *testing.T) {
	const bridge, script = "In a bridge", "In a script"
	for scenario, want := range map[string]string{
		"faults: {f: {bridge: [A1, A2, A3], at: 1s}}":          bridge,
		"load: {users: {script: [{at: 1s, write: 0}]}}":        script,
		"faults: {bridge: {partition: [A1, A2 + A3], at: 1s}}": "",
	} {
		parsed, err := document.Parse(answer.FoundFile, []byte(scenario))
		if err != nil {
			t.Fatal(err)
		}
		text := onScreen(&answer.Witness{Text: string(document.Print(parsed.Root)), Hunted: answer.Hunted{Found: new(answer.FoundWorld)}})
		for _, hint := range []string{bridge, script} {
			if strings.Contains(text, hint) != (hint == want) {
				t.Errorf("want only the hint %q:\n%s", want, text)
			}
		}
	}
}
