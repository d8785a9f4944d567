package cli

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"nines/experiments/internal/answer"
	"nines/sim/tier"
)

// A review keeps its verdict exactly if it has told it before the interruption.
func TestAnInterruptedReviewLeavesItsPage(t *testing.T) {
	tier.Middle(t)
	amongInputs(t)
	for _, goal := range []string{"90%", "99.999%"} {
		flags := " risks.yaml --set systems.web.service=50ms --budget 100ms --format csv --json -j 1 -o out --goal " + goal
		year, whole := afresh(t, 0, "year"+flags), afresh(t, 0, "review"+flags)
		if whole.code != year.code {
			t.Errorf("review exits with %d, and year with %d", whole.code, year.code)
		}
		seen, later := make(map[bool]bool), whole.polls-year.polls
		for _, n := range []int64{year.polls / 2, year.polls + later/10, year.polls + later*2/3} {
			got := afresh(t, n, "review"+flags)
			if got.polls < n { // parallel.Unless asks more often on a busy machine
				continue
			}
			var r answer.Review
			page, err := os.ReadFile("out/report.html")
			if err != nil || got.code != Interrupted || json.Unmarshal([]byte(got.out), &r) != nil || !r.Unfinished {
				t.Fatalf("at poll %d: %v, %+v", n, err, got)
			}
			told := strings.Contains(got.err, "its goal of")
			seen[told] = true
			if r.Interrupted == told || r.Met != (told && whole.code == Met) || strings.Contains(string(page), "The design meets") != r.Met {
				t.Errorf("at poll %d: %+v", n, got)
			}
			if again := interruptedAt(0, "explain ./out"); again.code != Met || !strings.Contains(again.out, "Interrupted") {
				t.Errorf("its folder opens with %+v", again)
			}
		}
		if len(seen) != 2 {
			t.Errorf("it was not interrupted both before and after the verdict: %v", seen)
		}
	}
}
