package report_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/systems"
)

const concluded = `
systems: {store: {kind: register, replicas: 3}}
load:    {users: {calls: store, open: 20/s}}
faults:  {down: {crash: store, at: 2s, for: 2s}}
measure: {to: 8s, report: [yield(users)]}
study:   {variants: {down: {}, up: {faults.down.for: 0s}}, replications: 2, primary: "yield(users, during down)"}
`

// What the author says is printed while it is true of the runs. Otherwise, and where
// nothing is said, the primary measure is put into words.
func TestConclusions(t *testing.T) {
	const said = `conclusion: "Of {up: yield(users)} nothing was left but {down: yield(users, during down)}."` + "\n"
	const primary = "0% of requests from \"users\" succeeded within the deadline during \"down\" in variant \"down\"."
	for name, c := range map[string]struct {
		text  string
		study bool
		want  string
	}{
		"said":            {said, false, "Of 100% nothing was left but 0%."},
		"said in vain":    {said + "expect: {down: [yield(users) = 100%]}\n", false, primary},
		"nothing said":    {"", false, primary},
		"goal missed":     {"expect: [\"yield(users, during down) >= 50%\"]\n", true, "No configuration is shown to meet yield(users, during down) >= 50%. The nearest is \"down\" (store.replicas=1), with 0%."},
		"goal met by all": {"expect: [\"yield(users, during down) <= 50%\"]\n", true, "All 2 configurations meet yield(users, during down) <= 50%."},
	} {
		text := concluded + c.text
		if c.study {
			text = strings.Replace(text, "variants: {down: {}, up: {faults.down.for: 0s}}", "variants: {down: {}}, axes: {systems.store.replicas: [1, 3]}", 1)
		}
		if got := conclude(t, text, c.study); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// conclude runs a scenario and returns what it says.
func conclude(t *testing.T, text string, study bool) string {
	t.Helper()
	f, err := decode.File("concluded", []byte(text), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	r, err := run.Execute(f, run.Options{Seed: 1, Study: study})
	if err != nil {
		t.Fatal(err)
	}
	return report.Conclusion(r)
}

// Whoever asks for a judgement alone gets it, and not what the time line needs.
func TestConclusionIsOfWhatWasAsked(t *testing.T) {
	text := strings.NewReplacer("[yield(users)]", "[linearizable(store)]", `, primary: "yield(users, during down)"`, "").Replace(concluded)
	const want = "linearizable(store) was violated in 0 of 2 runs in variants \"down\" and \"up\"."
	if got := conclude(t, text, false); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// A comma tells where the variants of one value end.
func TestConclusionOfVariantsThatAgree(t *testing.T) {
	text := strings.Replace(concluded, "up: {faults.down.for: 0s}", "same: {}, one: {faults.down.crash: store.1}", 1)
	if got := conclude(t, text, false); !strings.Contains(got, "in variants \"down\" and \"same\", and ") {
		t.Error(got)
	}
}

// What a conclusion quotes is checked like everything else, and the error is where it is.
func TestWrongConclusions(t *testing.T) {
	for text, want := range map[string]string{
		"{up: yield(users)":    "conclusion.yaml:7:16: the brace is not closed",
		"{yield(users)}":       "conclusion.yaml:7:16: name the variant, as in {down: yield(users)}",
		"{upp: yield(users)}":  `conclusion.yaml:7:16: there is no variant "upp"`,
		"{up: yield(user)}":    `there is no workload "user"`,
		"so {up: yeld(users)}": `conclusion.yaml:7:24: there is no measure "yeld"`,
	} {
		_, err := decode.File("conclusion.yaml", []byte(concluded+`conclusion: "a `+text+"\"\n"), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}
