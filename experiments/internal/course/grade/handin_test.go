package grade_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course/grade"
	"nines/experiments/param"
	"nines/experiments/run"
)

const shop = `title: A shop
sites: {a: 0, b: 0}
x-quick: &quick 2ms
systems:
  web: {kind: service, machines: {a: 1}, service: *quick, calls: {db: {timeout: 100ms}, pay: {}}}
  db: {kind: service, machines: {b: 1}, service: 'empirical("db.csv")', errors: 0%}
  pay: {kind: service, machines: {b: 1}, service: *quick}
load:
  users: {calls: web, open: 20/s, deadline: 1s, reads: 70%}
faults:
  down: {crash: a, at: 1s, for: 1s}
measure: {to: 3s}
study: {variants: {plain: {}, slow: {systems.db.errors: 1%}}}
challenge:
  task: Stay up.
  variant: plain
  goal: [yield(users) >= 99%]
  machines: 4
  replications: 2
  may:
    systems.web.machines: any
    systems.web.service: any
    systems.web.calls.db: any
    systems.web.calls.db.timeout: {from: 10ms, to: 1s}
    systems.web.calls.db.retry.times: {to: 3}
    systems.web.order: [fifo]
`

func teachers(t *testing.T, text string, reg *experiments.Registry) *experiments.File {
	t.Helper()
	folder := fstest.MapFS{"db.csv": {Data: []byte("time (ms)\n1\n2\n")}, "other.csv": {Data: []byte("time (ms)\n0\n")}}
	f, err := decode.FileIn(folder, "shop.yaml", []byte(text), nil, reg)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func solved(text string) string {
	return strings.Replace(text, "machines: {a: 1}", "machines: {b: 1}", 1)
}

func judge(f *experiments.File, text string) grade.Grade {
	return grade.Judge(f, "mine.yaml", []byte(text), registry, run.Options{Seed: 1})
}

func edited(t *testing.T, old, new string) string {
	t.Helper()
	if !strings.Contains(solved(shop), old) {
		t.Fatalf("there is no %q", old)
	}
	return strings.Replace(solved(shop), old, new, 1)
}

func TestWhatMeansTheSameGetsTheSameGrade(t *testing.T) {
	f := teachers(t, shop, registry)
	want := judge(f, solved(shop))
	if want.Status != grade.Passed || !slices.Equal(want.Changes, []string{"systems.web.machines.a: 1 → nothing", "systems.web.machines.b: nothing → 1"}) {
		t.Fatalf("%+v", want)
	}
	texts := []string{string(document.Print(teachers(t, solved(shop), registry).Tree)), "\ufeff" + strings.ReplaceAll(solved(shop), "\n", " # why\r\n")}
	for _, c := range [][2]string{
		{"at: 1s, for: 1s", "for: 1000ms, at: 1.0s"},
		{"20/s, deadline: 1s, reads: 70%", "1200/min, deadline: 1s, reads: 0.7"},
		{"yield(users) >= 99%", "yield( users )>=99.0%"},
		{"service: *quick}", "service: 2ms, order: fifo}"},
		{", errors: 0%", ""},
		{"plain: {}", "plain: "},
		{"study: {", "study: {seed: 7, replications: 10, "},
		{"title: A shop", "title: 商店\nlesson: Mine.\nfigures: []\nquestion: 7"},
		{"Stay up.", "别停机。"},
		{"measure:", "expect: [yield(users) >= 1%]\nmeasure:"},
	} {
		texts = append(texts, edited(t, c[0], c[1]))
	}
	for _, text := range texts {
		if g := judge(f, text); g.Status != want.Status || g.Digest != want.Digest || !slices.Equal(g.Changes, want.Changes) {
			t.Errorf("%+v for\n%s", g, text)
		}
	}
}

func TestOtherChangesAreRefused(t *testing.T) {
	f := teachers(t, shop, registry)
	for _, c := range [][3]string{
		{"for: 1s", "for: 1ms", "line 11: faults.down.for may not be changed: 1s → 1ms"},
		{"{crash: a, at: 1s, for: 1s}", "~", "faults.down may not be changed"},
		{"faults:\n  down: {crash: a, at: 1s, for: 1s}\n", "", "faults may not be removed"},
		{", reads: 70%", "", "load.users.reads may not be removed"},
		{"reads: 70%", "reads: 70%, to: 1s", "load.users.to may not be added"},
		{"measure:", "load.users.open: 1/s\nmeasure:", `"load.users.open" may not be added`},
		{"&quick 2ms", "&quick 0ms", "systems.pay.service may not be changed"},
		{"pay: {kind: service,", "pay: {like: db, kind: service,", "systems.pay.like may not be added"},
		{"load:", "  more: {kind: service}\nload:", "systems.more may not be added"},
		{"{a: 0, b: 0}", "{a: 0, b: 0, c: 0}", "sites.c may not be added"},
		{"{a: 0, b: 0}", "{b: 0, a: 0}", "sites may not be reordered"},
		{"db: {timeout: 100ms}, pay: {}", "pay: {}, db: {timeout: 100ms}", "calls may not be reordered"},
		{"plain: {}", "plain: {faults.down.for: 0s}", `study.variants.plain."faults.down.for" may not be added: write your values outside of study`},
		{"study: {", "study: {replications: 1, ", "study.replications may not be changed"},
		{">= 99%", ">= 9%", "challenge.goal may not be changed"},
		{"  may:", "  may:\n    faults: any", "challenge.may.faults may not be added"},
		{"measure:", "files: {db.csv: \"time (ms)\\n0\\n\"}\nmeasure:", `files."db.csv" may not be changed`},
		{"timeout: 100ms", "timeout: 1d", "is 1d, but must be from 10ms to 1s"},
		{"timeout: 100ms", "timeout: 100", "is 100 without a unit, but must be from 10ms to 1s"},
		{"timeout: 100ms", "", "timeout was removed"},
		{"timeout: 100ms", "timeout: 100ms, retry: {times: 4}", "is 4, but must be at most 3"},
		{"timeout: 100ms", "timeout: 100ms, retry: 99", "write systems.web.calls.db.retry as a map"},
		{"web: {", "web: {order: lifo, ", "is lifo, but must be fifo"},
	} {
		if g := judge(f, edited(t, c[0], c[1])); g.Status != grade.Refused || g.Goals != nil || !strings.Contains(strings.Join(g.Reasons, "\n"), c[2]) {
			t.Errorf("%q: %+v", c[1], g)
		}
	}
}

func TestWhatCannotBeRunIsInvalid(t *testing.T) {
	f := teachers(t, shop, registry)
	for _, c := range [][2]string{
		{"", "the file is empty"},
		{"[1, 2]", "not a scenario"},
		{"\x00\x1b[2J\xff", ""},
		{strings.Repeat("# more\n", 600_000), "4 MiB"},
		{edited(t, "machines: {b: 1}", "machines: {z: 1}"), "line 5: "},
		{edited(t, "service: *quick,", `service: 'empirical("other.csv")',`), "this scenario has no folder"},
	} {
		g := judge(f, c[0])
		if all := strings.Join(g.Reasons, ""); g.Status != grade.Invalid || !strings.Contains(all, c[1]) || all != document.Printable(all) {
			t.Errorf("%.40q: %+v", c[0], g)
		}
	}
}

func TestOnlyWhatIsMetPasses(t *testing.T) {
	f := teachers(t, shop, registry)
	if g := judge(f, edited(t, "machines: {b: 1}", "machines: {b: 3}")); g.Status != grade.Failed || g.Goals[0].Found != "5" || g.Goals[1].Status != "met" {
		t.Errorf("too many machines: %+v", g)
	}
	stop := run.Options{Interrupted: func() bool { return true }}
	if g := grade.Judge(f, "mine.yaml", []byte(solved(shop)), registry, stop); g.Status != grade.Undecided {
		t.Errorf("stopped: %+v", g)
	}
	near := strings.Replace(shop, ">= 99%", ">= 66%", 1) // a third of the time is down
	if g := judge(teachers(t, near, registry), near); g.Status != grade.Undecided || g.Goals[1].Status != "undecided" {
		t.Errorf("too close to tell: %+v", g)
	}
}

// brittle is a kind whose options panic when they are read after the teacher's file.
type brittle struct {
	experiments.Options
	broken *bool
}

func (b brittle) Params() []param.Param {
	if *b.broken {
		panic("broken")
	}
	return b.Options.Params()
}

func TestAPanicIsAGrade(t *testing.T) {
	own, kind, broken := *registry, *registry.System("service"), false
	kind.Kind, kind.New = "brittle", func() experiments.Options { return brittle{registry.System("service").New(), &broken} }
	own.Systems = append(slices.Clone(own.Systems), &kind)
	text := strings.Replace(shop, "pay: {kind: service", "pay: {kind: brittle", 1)
	f := teachers(t, text, &own)
	broken = true
	if g := grade.Judge(f, "mine.yaml", []byte(text), &own, run.Options{}); g.Status != grade.Invalid || g.Reasons[0] != "panic: broken" {
		t.Errorf("%+v", g)
	}
}
