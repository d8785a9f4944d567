package schedule_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"nines/experiments/internal/scenarios/schedule"
)

func ExampleParse() {
	sessions, _ := schedule.Parse("r1(x) w2(y=y+1) w1(x=read-5) c2 a1", time.Second)
	for _, s := range sessions {
		fmt.Println(s.Number, s.Begins, schedule.Format(s.Statements))
	}
	// Output:
	// 1 0s r(k0) w(k0=read-5)@2s a@4s
	// 2 1s w(k1=k1+1) c@2s
}

func TestFormatIsReadBack(t *testing.T) {
	const want = "r(k0) l(k17) w(k3) w(k3=-4) w(k3=k3+0)@1.5s w(k17=read-2) c@2s"
	for _, text := range []string{want, "r(x), l(17);\n\tw(a) w(a = -4) w(3=a+0)@1500ms w(17 = read - 2) c@2s"} {
		statements, err := schedule.ParseTransaction(text)
		if got := schedule.Format(statements); err != nil || got != want {
			t.Errorf("%s: got %s, %v", text, got, err)
		}
	}
}

func TestWrongSchedules(t *testing.T) {
	for text, want := range map[string]string{
		"":                       "expected 1 to 1000 steps",
		"r1(x) r(x) c1":          "step 2, r(x): the step needs a transaction number",
		"r1(x) c1 r1(y)":         "step 3, r1(y): its transaction has already ended",
		"r1(x) r2(x) c1":         "transaction 2 never ends",
		"r1[x] c1":               "a step looks like",
		"r1(x c1":                "step 1, r1(x: a step looks like",
		"r1(x)) c1":              "a step looks like",
		"q1(x) c1":               "a step is r",
		"n1 c1":                  "no predicates",
		"r1(x=1) c1":             "only a write has a value",
		"r1(x) c1(x)":            "takes no key",
		"r1(stock) c1":           `"stock" is not a key`,
		"w1(x=y+1) c1":           "a change of the same key",
		"w1(x=1.5) c1":           "a whole number",
		"w1(x=read+1) c1":        "has not read that key",
		"r1(x)@1s c1":            "cannot set its own time",
		"w1(x=1e99999999999) c1": "a whole number",
	} {
		if _, err := schedule.Parse(text, time.Second); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
