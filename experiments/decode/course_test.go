package decode_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/course/grade"
	"nines/experiments/systems"
)

const exercise = `systems: {web: {kind: service, check: {interval: 1s}, machines: 2}}
load: {users: {calls: web, open: 20/s, retry: 1}}
faults: {down: {crash: web, at: 1s}}
measure: {to: 3s}
study: {variants: {plain: {}, big: {systems.web: {machines: 3}}}}
question: {ask: "Up?", choices: [Yes, No], answer: 2, variants: [big]}
challenge:
  task: Stay up.
  variant: plain
  goal: ["yield(users, before down) >= 99%"]
  trials: {early: {}, late: {faults.down.at: 2s}}
  may: {systems.web.machines: {from: 1, to: 5}}
`

func TestMistakesInAQuestionOrChallengeHaveTheirPlace(t *testing.T) {
	registry := systems.Builtin()
	for _, c := range [][3]string{
		{"answer: 2", "answer: 3", "6:52: "},
		{"[Yes, No]", "[Yes]", "6:33: a question needs from 2"},
		{"[Yes, No]", "[No, No]", "6:38: this choice is listed twice"},
		{"[big]", "[bigg]", `did you mean "big"`},
		{"[big]", "{bigg: three machines}", `did you mean "big"`},
		{`"Up?"`, `""`, "6:17: the text is empty"},
		{"plain: {}", "plain: {question.answer: 1}", "question applies to the whole scenario"},
		{"5}}\n", "5}}\ntour: [{at: dawn, say: Now.}]", `13:13: there is no fault or event "dawn"; did you mean "down"`},
		{"5}}\n", "5}}\ntour: [{at: end of down}]", "13:8: "},
		{"5}}\n", "5}}\ntour: [{at: end, say: Now., open: db}]", `there is no system "db"`},
		{"5}}\n", "5}}\ntour: [{at: opened, say: Now., variant: bigg}]", `did you mean "big"`},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., after: 3}]", "13:38: "},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., follow: {load: users, verb: wrte}}]", `13:59: there is no operation "wrte"; did you mean "write"`},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., show: [plain, bigg]}]", `13:45: there is no variant "bigg"; did you mean "big"`},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., show: []}]", "13:37: the lab shows one or two variants"},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., show: [plain, big, own], define: {own: {}}}]", "13:37: the lab shows one or two variants"},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., show: [big, big]}]", "13:43: this variant is listed twice"},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., show: big, variant: plain}]", `13:51: the variant "plain" is not on screen`},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., variant: own, define: {own: {}}}]", `13:40: the variant "own" is not on screen`},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., define: {big: {}}}]", `13:40: there is already a variant "big"`},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., define: {own: 3}}]", "13:45: expected a map"},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., key: -1}]", "13:36: "},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., key: 1, follow: {load: users}}]", "13:36: a moment that follows a request"},
		{"5}}\n", "5}}\ntour: [{at: start, say: Now., key: 1, define: {own: {systems.db: {kind: register}}}}]", "13:36: the scenario has several systems"},
		{"5}}\n", "5}}\nlabels: {fault: {down: crash}}", `did you mean "faults"`},
		{"5}}\n", "5}}\nlabels: {faults: [crash]}", "13:18: expected a map"},
		{"variant: plain", "variant: plan", "9:12: "},
		{"variant: plain", "variant: big", "9:12: variant \"big\" overrides systems.web.machines"},
		{"before down", "before dawn", "10:"},
		{`["yield(users, before down) >= 99%"]`, "[]", "10:9: a goal needs"},
		{`["yield(users, before down) >= 99%"]`, "{early: [yield(users) > 0%]}", "late"},
		{"faults.down.at", "faults.dawn.at", "11:"},
		{"faults.down.at", "challenge.task", "challenge applies to the whole scenario"},
		{"systems.web.machines", "study.replications", "12:9: students cannot change"},
		{"systems.web.machines", "systems.wab.machines", "12:9: "},
		{"systems.web.machines", "systems.web.check.intervall", "12:9: unknown key"},
		{"systems.web.machines", "load.users.retry.times", "12:9: load.users.retry is a text"},
		{"to: 5", "to: 5s", "the range from 1 to 5s is empty"},
		{"to: 5", "to: many", "is not a valid bound"},
		{"{from: 1, to: 5}", "5", "12:31: expected any"},
		{"{systems.web.machines: {from: 1, to: 5}}", "[]", "12:8: students must be allowed"},
	} {
		file, err := decode.File("a.yaml", []byte(strings.Replace(exercise, c[0], c[1], 1)), nil, registry)
		if err == nil {
			err = grade.Check(file, registry)
		}
		if err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s: %v", c[1], err)
		}
	}
}

func TestAChallengeChangesNoRun(t *testing.T) {
	registry := systems.Builtin()
	read := func(text string, settings ...string) (tree *document.Node, measures int) {
		f, err := decode.File("a.yaml", []byte(text), settings, registry)
		if err != nil {
			t.Fatal(err)
		}
		return f.Tree, len(f.Variants[0].Measures)
	}
	bare, _, _ := strings.Cut(exercise, "question:")
	with, measures := read(exercise)
	if without, want := read(bare); measures != want || len(document.Differences(without, with)) != 2 {
		t.Errorf("%d measures, not %d; %v", measures, want, document.Differences(without, with))
	}
	// What a student or a setting takes away from under the challenge is no mistake, and the kept tree can be read.
	read(strings.Replace(exercise, "{down: {", "{out: {", 1))
	tree, _ := read(exercise, "study.variants.plain=~")
	if tree, _ = read(string(document.Print(tree))); tree.Get("challenge") != nil {
		t.Error("a challenge that does not fit is kept")
	}
	if tree, _ = read(exercise, "study.variants.big=~"); tree.Get("question") != nil {
		t.Error("a question about a variant that is gone is kept")
	}
	if _, err := decode.File("a.yaml", []byte(exercise), []string{"challenge.variant=none"}, registry); err == nil {
		t.Error("a wrong setting of the challenge is no error")
	}
}

func TestALabelOfWhatIsGoneStopsNothing(t *testing.T) {
	bare, _, _ := strings.Cut(exercise, "question:")
	for _, c := range []struct {
		labels   string
		settings []string
		kept     int
		remark   string
	}{
		{"{down: crash}", nil, 1, ""},
		{"{down: crash, dawn: deleted}", nil, 1, ""},
		{"{dawn: crash}", nil, 0, `labels.faults: there is no fault "dawn"; did you mean "down"?`},
		{"{down: crash}", []string{"faults.down=~"}, 0, ""},
		{"{sale: rush}", []string{"load.users.surge={name: sale, at: 1s, for: 1s, times: 2}"}, 1, ""},
	} {
		f, err := decode.File("a.yaml", []byte(bare+"labels: {faults: "+c.labels+"}"), c.settings, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		if kept := course.LabelsOf(f.Tree).Faults; len(kept) != c.kept || strings.Join(f.Remarks, "") != c.remark {
			t.Errorf("%s with %q keeps %v, and remarks %q", c.labels, c.settings, kept, f.Remarks)
		}
	}
}

func TestAnAnswerNeedsTheAuthorsExpectations(t *testing.T) {
	registry := systems.Builtin()
	raw, _ := registry.Open(experiments.Lessons, "raft")
	for setting, want := range map[string]bool{"faults.cut.for=1s": false, "expect=[lost(store) = 0]": true} {
		f, err := decode.File("raft", raw, []string{setting}, registry)
		if err != nil || course.QuestionOf(f).Unbacked != want {
			t.Errorf("%s: %v", setting, err)
		}
	}
}

// A key at the top is moved into its part, which then exists only as the decoder has made it.
func TestAnErrorInAPartThatWasNotWrittenHasAPlace(t *testing.T) {
	_, err := decode.File("a.yaml", []byte("systems: {web: {kind: service}}\nfrom: 1s\n"), nil, systems.Builtin())
	if err == nil || !strings.Contains(err.Error(), `a.yaml:2:7: missing key "to"`) {
		t.Error(err)
	}
}
