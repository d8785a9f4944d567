package language_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/check"
	"nines/workloads/history"

	"github.com/jedib0t/go-pretty/v6/text"
)

const zh = language.Chinese

func lesson(t *testing.T, name string, settings ...string) *experiments.File {
	t.Helper()
	raw, _ := systems.Builtin().Open(experiments.Lessons, name)
	f, err := decode.File(name, raw, settings, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func execute(t *testing.T, f *experiments.File, o run.Options) *run.Result {
	t.Helper()
	r, err := run.Execute(f, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestParse(t *testing.T) {
	for tag, want := range map[string]language.Language{"en": language.English, "zh": zh, "zh-CN": zh, "zh_cn": zh, "zh-TW": "", "fr": "", "": ""} {
		if got, err := language.Parse(tag); (err != nil) != (want == "") || err == nil && got != want {
			t.Errorf("%q is %q, %v", tag, got, err)
		}
	}
}

// sentences are what the program composes, with the translation; empty: it stays English.
var sentences = [][2]string{
	{"0% of requests from \"left\" succeeded within the deadline during \"cut\" with abd and majority-lww, and 100% with one.",
		"cut 期间，left 的请求可用性为 0%（abd 和 majority-lww）和 100%（one）。"},
	{"30,000 calls from \"users\" had the result \"failed\" with none, 90 with resilience4j and 10 with gobreaker.",
		"users 失败的调用次数平均为 30,000（none）、90（resilience4j）和 10（gobreaker）。"},
	{"87% of requests from \"users\" succeeded within the deadline, and 0% during cut.", "users 的请求可用性为 87%；cut 期间为 0%。"},
	{"linearizable(store) was violated in 2 of 6 runs.", "linearizable(store) 的结果为 6 次运行中违反 2 次。"},
	{"2 of 4 configurations meet yield(users) >= 99%: db.replicas=3, db.replicas=5.", "4 个参数点中有 2 个满足 yield(users) >= 99%：db.replicas=3、db.replicas=5。"},
	{"the machine was up, the partition was not healed, and there was no answer: too few replicas answered",
		"机器在运行，网络分区尚未结束，而请求没有得到结果：应答的副本太少"},
	{"line 7: faults.cut.for may not be changed: 20s → 0s", "第 7 行：不允许修改 faults.cut.for：20s → 0s"},
	{"cut: yield(left, during cut) >= 99% is not met (result: 0%)", "未满足试验 cut 的 yield(left, during cut) >= 99%，实际为 0%"},
	{`capacity(fs) of "copies", "rs-6-3", "lrc" and 2 more: exact`, "capacity(fs)（copies、rs-6-3、lrc 及另外 2 个）：精确值"},
	{"store.A1 is down already", "store.A1 已经宕机"},
	{"1 variant", "1 个方案"}, // in the label of a fault's row, if the name does not fit
	{"simulation against theory: 3 of 3 formulas agree", "仿真与理论对比：3 个解析解中 3 个一致"},
	{"calls(users, failed), 0 to 2000, run 0 of each variant, 0s to 46m", "各方案首次运行中的 calls(users, failed)，范围 0 至 2000，时间 0s 至 46m"},
	{"line 1: this is not UTF-8; save the file as UTF-8", "第 1 行：文件的编码不是 UTF-8；请以 UTF-8 编码重新保存"},
	{`line 5: no key; "：" is a full-width character: type the ASCII ": " instead`, "第 5 行：no key；“：”是全角字符：请改用半角的“: ”"},
	{"response time of reads", "reads 的请求耗时"}, // a name is no word
	{"5.282 s: since 2.000 s, 108 requests from \"left\" failed because of fault \"cut\": 100 were left without a response, 1 was refused",
		"5.282 s：自 2.000 s 起，left 有 108 个请求因故障 cut 而未成功：100 个始终没有响应，1 个被拒绝"},
	{"11:06:41.010: system \"store\": suspicion at store.2 until the end", "11:06:41.010：store 的 store.2：怀疑主节点宕机，持续到运行结束"},
	{"1.000 s: fault \"bad\" begins: {errors: web, at: 1s} hits web.1", "1.000 s：故障 bad 开始：{errors: web, at: 1s} 作用于 web.1"},
	{`unknown key "read"; did you mean "reads"?`, "未知的键“read”；是不是想写“reads”？"},
	{"reads", ""},
	{"Backup", ""},
	{"0% of requests from \"left\" succeeded within the deadline, unless it rained.", ""},
	{"The mean response time of the shop was 5 ms.", ""},
	{"What they are told. Mostly lies.", ""},
	{"\xff{name}", ""},
}

func TestLabelsOfOperations(t *testing.T) {
	for english, want := range map[string]string{
		"write 9 to key 1 → ok": "向键 1 写 9 → 成功",
		"write a → ok":          "写 a → 成功",
		"read key 1 → 9":        "读键 1 → 返回 9",
	} {
		if got := zh.Part("arrow", english); got != want {
			t.Errorf("%s became %s, want %s", english, got, want)
		}
	}
}

func TestSentences(t *testing.T) {
	for _, s := range sentences {
		got, whole := zh.Lookup(s[0])
		if whole != (s[1] != "") || whole && got != s[1] || !whole && got != s[0] {
			t.Errorf("%s\nbecame %s\nwant   %s", s[0], got, s[1])
		}
		if got := language.English.Text(s[0]); got != s[0] {
			t.Errorf("%q became %q in English", s[0], got)
		}
	}
}

// A student's copy keeps the translation of the paragraphs that are not changed.
func TestEditedLesson(t *testing.T) {
	got, whole := zh.Lookup("Dynamo uses all three\ntogether (DeCandia et al. 2007).\n\nDynamo uses\n  all four.\n")
	if want := "Dynamo 同时使用这三种机制（DeCandia 等，2007）。\n\nDynamo uses\n  all four.\n"; got != want || whole {
		t.Errorf("got %q, %v", got, whole)
	}
}

// The author's conclusion is said only while the expectations are met, in any language.
func TestConclusion(t *testing.T) {
	r := execute(t, lesson(t, "raft"), run.Options{Seed: 1, Replications: 3})
	number := regexp.MustCompile(`\d+`).FindString(report.Conclusion(r))
	if got := zh.Conclusion(r); !strings.HasPrefix(got, "旧的领导者平均接收了 "+number+" 次") {
		t.Errorf("%s\nbecame %s", report.Conclusion(r), got)
	}
	if got := language.English.Conclusion(r); got != report.Conclusion(r) || !strings.HasPrefix(got, "The isolated leader") {
		t.Errorf("afterwards, English has %s", got)
	}
	r = execute(t, lesson(t, "raft", "faults.cut.for=0s", "measure.to=3s"), run.Options{Seed: 1, Replications: 2})
	if got := zh.Conclusion(r); got != "被覆盖的条目数平均为 0（basic 和 check-quorum）。" {
		t.Errorf("%s\nbecame %s", report.Conclusion(r), got)
	}
}

// reasons returns what the checkers say of random histories of one key.
func reasons() (all []string) {
	draws := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		var h history.History
		free := make([]sim.Time, 3)
		for id := range 6 {
			client := draws.IntN(len(free))
			op := history.Op{ID: ask.ID(id + 1), Client: uint64(client), Verb: ask.Read, Result: ask.Value(draws.IntN(4)), Outcome: ask.OK}
			if id < 3 && draws.IntN(8) > 0 {
				op.Verb, op.Arg, op.Result = []*ask.Verb{ask.Write, ask.Write, ask.Write, ask.CompareAndSet}[draws.IntN(4)], ask.Value(id+1), ask.Nil
				op.Outcome = []ask.Outcome{ask.OK, ask.OK, ask.OK, ask.Fail}[draws.IntN(4)]
			}
			op.Invoke = free[client] + sim.Time(1+draws.IntN(9))
			op.Return = op.Invoke + sim.Time(1+draws.IntN(9))
			free[client], h = op.Return, append(h, op)
		}
		slices.SortStableFunc(h, func(a, b history.Op) int { return int(a.Invoke - b.Invoke) })
		for _, rule := range check.Rules() {
			all = append(all, rule.Judge(h, 0).Reason.String())
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// A reason keeps all its operations and values.
func TestReasons(t *testing.T) {
	all := reasons()
	if len(all) < 100 {
		t.Fatalf("only %d reasons", len(all))
	}
	for _, reason := range all {
		if got, whole := zh.Lookup(reason); !whole || !slices.Equal(digits(got), digits(reason)) {
			t.Errorf("%s\nbecame %s", reason, got)
		}
	}
}

// digits returns the numbers of a text, sorted.
func digits(text string) []string {
	return slices.Sorted(slices.Values(regexp.MustCompile(`\d+(\.\d+)?`).FindAllString(text, -1)))
}

func TestWrap(t *testing.T) {
	const paragraph = "在网络分区的少数派一侧，需要多数派的存储（abd）响应了 99.9% 的请求；“容错”指 majority-lww 能承受什么。"
	for columns := 16; columns <= 60; columns++ {
		wrapped := zh.Wrap(paragraph, columns)
		for line := range strings.SplitSeq(wrapped, "\n") {
			if text.StringWidth(line) > columns || strings.ContainsAny(string([]rune(line)[0]), "，。；）” ") || strings.HasSuffix(line, "（") {
				t.Errorf("in %d columns, a line is %q", columns, line)
			}
		}
		bare := strings.NewReplacer(" ", "", "\n", "")
		if bare.Replace(wrapped) != bare.Replace(paragraph) || !strings.Contains(wrapped, "99.9%") || !strings.Contains(wrapped, "majority-lww") {
			t.Errorf("in %d columns: %s", columns, wrapped)
		}
	}
}
