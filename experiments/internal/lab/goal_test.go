package lab

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
)

func challengeIn(t *testing.T, text string) *Challenge {
	t.Helper()
	o, err := NewSession(registry).Open(Source{Name: "mine", Text: text})
	if err != nil {
		t.Fatal(err)
	}
	return o.Challenge
}

func TestGoalsAreSaidInWords(t *testing.T) {
	const scenario = `systems: {db: {kind: primary}, other: {kind: quorum}}
load: {left: {calls: db, open: 5/s}, right: {calls: other, open: 5/s}}
faults: {cut: {crash: db.1, at: 1s, for: 1s}}
measure: {to: 9s}
labels: {load: {left: users}, faults: {cut: partition}}
challenge: {task: Try., may: [systems.db.lease], goal: ["GOAL"]}`
	for goal, want := range map[string]Text{
		"yield(left, during cut) >= 99%": {"Availability (users, during partition): at least 99%", "可用性（用户、网络分区期间）：至少 99%"},
		"availability(right)>90%":        {"Availability (right): more than 90%", "可用性（right）：高于 90%"},
		"yield(left) = 50% ± 1%":         {"Availability (users): 50% ± 1%", "可用性（用户）：50% ± 1%"},
		"latency(left, reads) < 5ms":     {"Mean latency of reads (users): less than 5ms", "读请求延迟均值（用户）：低于 5ms"},
		"outages(left, 5s) = 2":          {"Outages (users, tau = 5s): exactly 2", "服务中断次数（用户、tau = 5s）：恰好 2"},
		"lost(db) = 0":                   {"Acknowledged writes lost (db): none allowed", "丢失的已确认写入数（db）：必须为零"},
		"rto(left, cut) <= 2s":           {"Recovery time (users, median): at most 2s", "恢复时间（用户、中位数）：最多 2s"},
		"linearizable(db)":               {"Operations are linearizable (db)", "操作满足线性一致性（db）"},
		"not causal(left)":               {"This must be violated: Operations are causally consistent (users)", "必须违反以下性质：操作满足因果一致性（用户）"},
		"recovers(left, 3s)":             {"Clients are served again within 3s after the last fault (users)", "最后一次故障结束后 3s 内，客户端恢复得到服务（用户）"},
		"yield(nobody) >= 99%":           {"yield(nobody) >= 99%", "yield(nobody) >= 99%"},
	} {
		got := challengeIn(t, strings.Replace(scenario, "GOAL", goal, 1)).Goals
		if len(got) != 1 || got[0].Words != want {
			t.Errorf("%s is %q, want %q", goal, got, want)
		}
	}
}

// The page finds the words for a result by its trial and its text.
func TestGoalsAreThoseOfTheMark(t *testing.T) {
	text := flaky + "  machines: 3\n"
	mark, _ := judged(t, text)
	goals := challengeIn(t, text).Goals
	isSame := func(g Goal, result Expectation) bool { return g.Trial == result.Variant && g.Text == result.Text }
	if len(goals) != 3 || !slices.EqualFunc(goals, mark.Goals, isSame) {
		t.Errorf("the goals are %v, and the results %v", goals, mark.Goals)
	}
}

func TestEveryStatementIsTranslated(t *testing.T) {
	for name, statement := range statements {
		if language.Chinese.Format(statement, "") == language.English.Format(statement, "") {
			t.Errorf("%s: zh/goals.txt lacks:\n< %s", name, statement)
		}
	}
}

func TestShippedChallengesShowNoCode(t *testing.T) {
	code := regexp.MustCompile(`\w\(|[<>=]|The check “`)
	// A task may give the value for a field in braces, but no key of the scenario.
	value, key := regexp.MustCompile(`\{.*?\}`), regexp.MustCompile(`"[a-z-]+"|[a-z]: (\{|\d|true|false|")`)
	for _, name := range course.Lessons {
		raw, _ := registry.Open(experiments.Lessons, name)
		c := challengeIn(t, string(raw))
		if found := key.FindString(value.ReplaceAllString(c.Task.English, "{}")); found != "" {
			t.Errorf("%s: the task has %s, although the lab has a field for each setting", name, found)
		}
		var seen []Goal
		for _, g := range c.Goals {
			firstWord, _, _ := strings.Cut(g.Words.English, " ")
			if code.MatchString(g.Words.English) || strings.HasPrefix(g.Words.Chinese, firstWord) {
				t.Errorf("%s: %s is %q", name, g.Text, g.Words)
			}
			g.Text = ""
			if slices.Contains(seen, g) {
				t.Errorf("%s: two goals are %q", name, g.Words)
			}
			seen = append(seen, g)
		}
	}
}
