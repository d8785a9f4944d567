package present

import (
	"strings"
	"testing"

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
