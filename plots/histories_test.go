package plots

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestReadableHistories(t *testing.T) {
	figures := map[string]Figure{"no history": Histories{}, "no operation": Histories{Panels: []History{{Users: []string{"idle"}}}}}
	for _, word := range []string{"read x: nothing", strings.Repeat("long", 30)} {
		crowded := History{Name: word, Users: []string{word, "Bob"}}
		for i := range 12 {
			from := time.Duration(i*i) * time.Millisecond
			crowded.Operations = append(crowded.Operations, Operation{Lane: i % 2, From: from, To: from + time.Microsecond, Label: word, Thread: i % 3, Failed: i == 5})
			crowded.Verdicts = append(crowded.Verdicts, Verdict{Text: fmt.Sprint(word, i), IsMarked: i == 3})
		}
		instant := History{Users: []string{"Ann"}, Operations: []Operation{{Label: word}}}
		figures[word] = Histories{Mark: word, Panels: []History{crowded, instant}}
		figures["an instant of "+word] = Histories{Panels: []History{instant}}
	}
	assertReadable(t, figures)
}

// Operations that would touch get tiers, and keep their times.
func TestCallsKeepTheirTimes(t *testing.T) {
	panel := History{Users: []string{"Ann", "Bob"}, Operations: []Operation{
		{From: 300, To: 400, Label: "c"}, {From: 0, To: 200, Label: "a"}, {From: 100, To: 150, Label: "b"}, {Lane: 1, To: 400, Label: "other"},
	}}
	x := newTimeScale(0, 400, 0, 400)
	calls, tiers := Histories{}.calls(panel, 0, x)
	var got []string
	for _, c := range calls {
		got = append(got, fmt.Sprintf("%s %.0f–%.0f in %d", c.Label, c.left, c.right, c.tier))
	}
	if want := []string{"a 0–200 in 0", "b 100–150 in 1", "c 300–400 in 0"}; !slices.Equal(got, want) || tiers != 2 {
		t.Errorf("%d tiers have %q, want %q", tiers, got, want)
	}
}
