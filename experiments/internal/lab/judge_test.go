package lab

import (
	"fmt"
	"nines/experiments/internal/present/language"
	"strings"
	"testing"
)

// flaky is a teacher's challenge. In its second trial a call fails if all its tries do.
const flaky = `systems:
  web: {kind: service}
links: {default: 1ms}
load:
  users: {calls: web, open: 20/s, arrivals: constant, retry: 0} # whom it is about
faults:
  outage: {crash: web, at: 4s, for: 0s}
measure: {to: 5s}
study:
  variants:
    plain: {}
    other: {load.users.open: 10/s}
challenge:
  task: Serve everybody.
  may: {load.users.retry: {from: 0, to: 9}}
  trials: {calm: {}, flaky: {systems.web.errors: 10%}}
  replications: 1
  goal: [yield(users) = 100%]
`

// judged returns the mark of a challenge with some words replaced, and the marks that were told before.
func judged(t *testing.T, challenge string, replaced ...string) (final Mark, told []Mark) {
	t.Helper()
	a := Attempt{Challenge: Source{Name: "mine", Text: challenge}, Text: strings.NewReplacer(replaced...).Replace(challenge)}
	final, err := Judge(a, registry, func(m Mark) { told = append(told, m) })
	if err != nil {
		t.Fatal(err)
	}
	return final, told
}

func TestAPassIsToldAtOnceAndThenTriedWithOtherSeeds(t *testing.T) {
	m, told := judged(t, flaky, "retry: 0", "retry: 6")
	if m.Status != "passed" || m.Warnings != nil || m.Confirming {
		t.Errorf("%+v", m)
	}
	for i, early := range told[:3] { // after each of two runs, and before any other seed
		if early.Confirming != (i == 2) || (early.Status == "passed") != (i == 2) || early.Total == 0 {
			t.Errorf("mark %d: %+v", i, early)
		}
	}
	if last := told[len(told)-1]; last.Done != 58 || last.Total != 59 || len(last.Goals) != 2 {
		t.Errorf("last: %+v", last)
	}
	if m, told = judged(t, flaky); m.Status != "failed" || len(told) != 2 {
		t.Errorf("%+v after %d marks", m, len(told))
	}
}

// With two retries, one of a hundred calls fails in a tenth of the runs.
func TestALuckyPassGetsAWarning(t *testing.T) {
	passes := 0
	for seed := range 5 {
		m, _ := judged(t, strings.Replace(flaky, "study:\n", fmt.Sprintf("study:\n  seed: %d\n", seed), 1), "retry: 0", "retry: 2")
		if m.Status != "passed" {
			continue
		}
		if passes++; len(m.Warnings) != 1 || !strings.HasPrefix(string(m.Warnings[0]), "flaky: yield(users) = 100% is not met with") || !strings.Contains(language.Chinese.Text(string(m.Warnings[0])), "种子") {
			t.Errorf("seed %d: %+v", seed, m)
		}
	}
	if passes == 0 {
		t.Error("no seed is lucky")
	}
}

func TestWhatIsRefusedCanBeTakenBack(t *testing.T) {
	solved := []string{"retry: 0", "retry: 6", "study:\n", "study:\n  seed: 7\n"}
	clicks := []string{
		"faults:\n", "  by-hand: {calls: web, script: [{at: 1s, read: 1}]}\nfaults:\n  crash-1: {crash: web, at: 2s}\n",
		"for: 0s", "for: 1s", "default: 1ms", "default: 2ms", "load.users.open: 10/s", "load.users.open: 5/s",
	}
	for _, challenge := range []string{flaky, strings.Replace(flaky, "links: {default: 1ms}\n", "", 1)} {
		m, _ := judged(t, challenge, append(clicks, solved...)...)
		if want := strings.NewReplacer(solved...).Replace(challenge); m.Status != "refused" || m.Kept != want {
			t.Errorf("%s %v, kept:\n%s", m.Status, m.Reasons, m.Kept)
		}
	}
	for _, rest := range [][]string{nil, {"retry: 0", "retry: 10"}} { // no solution, and one out of bounds
		if m, _ := judged(t, flaky, append(clicks, rest...)...); m.Status != "refused" || m.Kept != "" {
			t.Errorf("%v: %s, kept:\n%s", rest, m.Status, m.Kept)
		}
	}
}
