package experiments_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
)

func guessed(inputs string) []byte {
	return []byte("systems: {web: {kind: service, machines: 2}}\nload: {users: {calls: web, open: 1/s}}\nmeasure: {to: 1s}\n" +
		"faults: {wear: {crash: each(web),\n  " + inputs + "}}")
}

func TestARangeStandsForItsMiddleAndIsKept(t *testing.T) {
	raw := guessed("life: weibull(1..1.5, 30d..90d), repair: 30m .. 1.5h, together: 0.1%..0.2%")
	for range 2 {
		f, err := decode.File("a.yaml", raw, nil, systems.Builtin())
		if err != nil || len(f.Remarks) != 4 {
			t.Fatal(f, err)
		}
		s := f.Variants[0]
		end, err := s.Ranges[1].At(1)
		if err != nil {
			t.Fatal(err)
		}
		want := `{crash: each(web), life: "weibull(1.25, 60d)", repair: 1h, together: 0.0015}`
		if s.Faults[0].String() != want || end.Faults[0].String() != strings.Replace(want, "60d", "90d", 1) {
			t.Errorf("the middle is %v, and the end %v", &s.Faults[0], &end.Faults[0])
		}
		raw = document.Print(f.Tree)
	}
}

func TestWrongRanges(t *testing.T) {
	for inputs, want := range map[string]string{
		"life: exponential(9d..3d)":    "5:21: a range goes from a smaller",
		"life: 1..4h":                  "5:9: a range needs",
		"life: 1h..4":                  "5:9: a range needs",
		"life: 1h..":                   "5:9: a range needs",
		"life: 1h...4h":                "5:9: a range needs",
		"life: 1h..2h..3h":             "5:9: a range needs",
		"life: 1..4":                   "5:9: ",
		"life: 1d, together: 1%..120%": "5:23: 120%",
	} {
		_, err := decode.File("a.yaml", guessed(inputs), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) || strings.Count(err.Error(), "a.yaml:") != 1 {
			t.Errorf("%s: %v", inputs, err)
		}
	}
}
