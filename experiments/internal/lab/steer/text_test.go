package steer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/lab/steer"
	"nines/sim"
)

func Example() {
	text := `sites: {A: 2, B: 3}
systems: {store: {kind: register}}
load: {users: {calls: store, open: 5/s}} # anywhere
measure: {to: 20s}
`
	file, _ := decode.File("mine.yaml", []byte(text), nil, registry)
	world := file.Variants[0].Build(sim.Options{Seed: file.Study.Seed})
	defer world.Engine.Close()
	_ = world.Engine.Run(sim.Start.Add(3195 * time.Millisecond))

	edit, _, _ := steer.Apply(text, file, []*experiments.World{world}, steer.Action{Do: "crash", Machines: []string{"A1"}}, registry)
	fmt.Print(edit.Text, "line ", edit.Line, ", at ", edit.At)
	// Output:
	// sites: {A: 2, B: 3}
	// systems: {store: {kind: register}}
	// load: {users: {calls: store, open: 5/s}} # anywhere
	// faults:
	//   crash-1: {crash: store.A1, at: 3.2s}
	// measure: {to: 20s}
	// line 5, at 3.200 s
}

type actions = []steer.Action

// variants returns a text with a fault x and some variants.
func variants(fault string, lines ...string) string {
	return three + "faults:\n  x: " + fault + "\nstudy:\n  variants:\n    " + strings.Join(lines, "\n    ") + "\n"
}

const (
	pause    = "{pause: A1, at: 0.5s, for: 9s}"
	synonyms = `systems:
  web: {kind: service, replicas: 2, calls: [store]}
  store: {kind: register, machines: 3}
load: {users: {calls: web, rate: 1/s}}
faults:
  x: {pause: store.1, at: 0.5s, duration: 9s}
  wear: {crash: each(web), mtbf: 30d, mttr: 1h}
measure: {duration: 20s, report: [availability(users)]}
`
	service = `systems:
  store: {kind: service, endpoints: {home: {do: read}, order: {do: write}}}
load: {users: {calls: store, open: 1/s, deadline: 3s}}
measure: {to: 20s}
`
)

// All actions of a case are clicked at 1s. want is the line of the last, or a part of its error.
var cases = []struct {
	name, text string
	shown      []string
	actions    actions
	want, also string
}{
	{name: "box", text: three, actions: actions{on("pause", "A1", "B1")}, want: "pause-1: {pause: store.A1+store.B1, at: 1.01s}"},
	{name: "synonym", text: synonyms, actions: actions{set("load.users.open", "2/s")}, want: "{calls: web, rate: 2/s}", also: "replicas: 2, calls: [store]"},
	{name: "synonym of a mean", text: synonyms, actions: actions{set("faults.wear.repair", "exponential(2h)"), set("faults.wear.mttf", "9d")}, want: "mtbf: 9d, mttr: 2h}"},
	{name: "synonym of no mean", text: synonyms, actions: actions{set("faults.wear.repair", "2h")}, want: "mtbf: 30d, repair: 2h}"},
	{name: "synonym of a length", text: synonyms, actions: actions{on("restart", "store.1")}, want: "duration: 510ms}", also: "availability(users)"},
	{name: "into a list", text: synonyms, actions: actions{set("systems.web.calls.store.timeout", "1s")}, want: "calls: {store: {timeout: 1s}}}"},
	{name: "order", text: three, actions: actions{link("cut", "A", "B"), link("cut", "C")}, want: "cut-2: {partition: C, at: 1.02s}"},
	{name: "isolate", text: three, actions: actions{on("cut", "A1"), on("heal", "A1")}, want: "cut-1: {partition: store.A1, at: 1.01s, for: 10ms}"},
	{name: "at once", text: three, actions: actions{on("crash", "A1"), on("restart", "A1")}, want: "crash-1: {crash: store.A1, at: 1.01s, for: 10ms}"},
	{name: "up", text: three, actions: actions{on("restart", "A1")}, want: "restart-1: {crash: store.A1, at: 1.01s, for: 100ms}"},
	{name: "step", text: three, actions: actions{asks("write", "B"), asks("read", "")}, want: "- {at: 1.03s, read: 77}", also: "\n  by-hand:\n    calls: store\n"},
	{name: "fault after a step that waits", text: three + "faults: {x: {partition: A, at: 0s}}", actions: actions{asks("read", "A"), asks("read", "B"), on("crash", "C1")}, want: "at: 1.54s}}"},
	{name: "no machine there", text: strings.Replace(three, "C: 1", "C: 0", 1), actions: actions{asks("read", "C"), asks("write", "C")}, want: "user: 1, write: 77}", also: "    at: C\n"},
	{name: "endpoint", text: service, actions: actions{asks("write", "")}, want: "deadline: 3s, script: [{at: 1.01s, write: 77, endpoint: order}]"},
	{name: "quotes", text: strings.NewReplacer("A:", "'no':", "B:", "北京:", "\n", " # 注\r\n").Replace(three), actions: actions{link("cut", "no", "北京")}, want: `cut-1: {partition: ["no", 北京], at: 1.01s}`, also: "# 注\r\nfaults:\r\n"},
	{name: "zones", text: strings.Replace(three, "{A: 1, B: 1, C: 1}", "{east: {a: 1, b: 1}, west: {c: 1}}", 1),
		actions: actions{link("cut", "east", "west"), asks("read", "west"), link("heal", "west", "east")}, want: "cut-1: {partition: [east, west], at: 1.01s, for: 20ms}", also: "site: c,"},
	{name: "site", text: three + "faults:\n  x: {crash: A+B, at: 0s}", actions: actions{on("restart", "A1")}, want: "x: {crash: A+B, at: 0s, for: 1.01s}", also: "ends for all"},
	{name: "first of many", text: three + "faults:\n  x: {crash: A, at: 0s, for: 4s, every: 5s}", actions: actions{on("restart", "A1")}, want: "for: 1.01s, every: 5s}", also: "recurs"},
	{name: "repair", text: three + "faults:\n  x: {crash: A, at: 0s, repair: 1h}", actions: actions{on("restart", "A1")}, want: "x: {crash: A, at: 0s, for: 1.01s}"},

	{name: "base", text: variants(pause, "a: {}", "b: {faults.x.for: 0s}"), actions: actions{on("restart", "A1")}, want: "x: {pause: A1, at: 0.5s, for: 510ms}", also: "for: 0s"},
	{name: "override", text: variants(pause, "b: {faults.x.for: 5s}"), actions: actions{on("restart", "A1")}, want: "b: {faults.x.for: 510ms}", also: "for: 9s"},
	{name: "fault of a variant", text: variants(pause, "b: {faults.y: {crash: B, at: 0s}}"), actions: actions{on("restart", "B1")}, want: "b: {faults.y: {crash: B, at: 0s, for: 1.01s}}"},
	{name: "machine of a variant", text: variants(pause, "a: {}", "b: {sites.D: 1}", "c: {sites.D: 2}"), shown: []string{"a", "b"},
		actions: actions{on("crash", "D1"), on("restart", "D1")}, want: "b: {sites.D: 1, faults.crash-1: {crash: store.D1, at: 1.01s, for: 10ms}}", also: "c: {sites.D: 2, faults.crash-1: {crash: store.D1, at: 1.01s, for: 10ms}}"},
	{name: "site of a variant", text: variants(pause, "b: {sites.D: 1}", "a: {}"), actions: actions{asks("read", "B"), asks("read", "D")}, want: "load.by-hand-2: {calls: store, script: [{at: 1.03s, site: D, read: 77}]}}", also: "a: {}"},
	{name: "short variant", text: variants(pause, "a: {}", "b: {measure.to: 600ms}"), actions: actions{on("crash", "B1")}, want: "a: {faults.crash-1: {crash: store.B1, at: 1.01s}}"},
	{name: "no faults", text: variants(pause, "a: {faults: ~}"), actions: actions{on("crash", "B1")}, want: "a: {faults: ~, faults.crash-1: {crash: store.B1, at: 1.01s}}"},
	{name: "axis", text: three + "study:\n  axes: {sites.C: [0, 1], load.users.open: [1/s, 2/s]}", actions: actions{on("crash", "C1")}, want: "crash-1: {crash: store.C1, at: 1.01s}", also: "skip:\n    - {sites.C: 0}\n"},

	{name: "seed", text: three, actions: actions{set("study.seed", "7")}, want: "seed: 7"},
	{name: "seed of variants", text: variants(pause, "a: {}"), actions: actions{set("study.seed", "7")}, want: "seed: 7"},
	{name: "same", text: three, actions: actions{set("measure.to", "20s")}, want: "measure: {to: 20s}"},
	{name: "slider of a variant", text: variants(pause, "b: {load.users: {open: 3/s}}"), actions: actions{set("load.users.open", "9/s")}, want: "b: {load.users: {open: 9/s}}", also: "open: 2/s"},
	{name: "key of another kind", text: variants(pause, "a: {}", "b: {systems.store: {kind: raft}}"), actions: actions{set("systems.store.protocol", "lww")}, want: "protocol: lww"},

	{name: "unknown", text: three, actions: actions{on("melt")}, want: `error: there is no action "melt"`},
	{name: "nobody", text: three, actions: actions{on("crash")}, want: "error: no machine"},
	{name: "client", text: three, actions: actions{on("crash", "load users")}, want: `error: "load users" is not a machine`},
	{name: "twice", text: three, actions: actions{on("crash", "A1"), on("crash", "A1")}, want: "error: A1 is down already"},
	{name: "no site", text: three, actions: actions{link("cut", "A", "Z")}, want: `error: there is no site "Z"`},
	{name: "not cut", text: three, actions: actions{link("cut", "A", "B"), link("heal", "A", "C")}, want: "error: this link is not partitioned"},
	{name: "late", text: strings.Replace(three, "20s", "1s", 1), actions: actions{asks("read", "A")}, want: "error: it is too late: the measurement ends at 1s"},
	{name: "second of many", text: three + "faults: {x: {crash: A, at: 0s, for: 0.5s, every: 0.9s}}", actions: actions{on("restart", "A1")}, want: "error: fault \"x\" has occurred several times"},
	{name: "no reads", text: strings.Replace(three, "register, protocol: abd, quorum-timeout: 500ms", "queue", 1), actions: actions{asks("read", "")}, want: "error: system \"store\" does not support the operation read"},
	{name: "bad value", text: three, actions: actions{set("load.users.open", "fast")}, want: "error: the scenario does not allow this"},
	{name: "bad path", text: three, actions: actions{set("measure.to.x", "1")}, want: "error: measure.to.x cannot be set"},
}

func TestActionsBecomeLines(t *testing.T) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			l := open(t, c.text, c.shown...).run(time.Second)
			last := len(c.actions) - 1
			for _, a := range c.actions[:last] {
				l.click(a)
			}
			edit, err := l.try(c.actions[last])
			got := fmt.Sprint("error: ", err)
			if err == nil {
				got = line(edit)
			}
			if !strings.Contains(got, c.want) || !strings.Contains(edit.Text+"\n"+edit.Note, c.also) {
				t.Errorf("got %s\n%s\n%s", got, edit.Text, edit.Note)
			}
		})
	}
}

func TestAStepAfterGoingBackIsInOrder(t *testing.T) {
	l := open(t, three).run(5 * time.Second)
	l.do(asks("read", "A"))
	l.run(time.Second).do(asks("write", "B"))
	if ops := l.run(6 * time.Second).byHand(0); len(l.file.Variants[0].Loads) != 2 || ops[1].Result != ops[0].Arg {
		t.Errorf("the read does not see the earlier write\n%s", l.text)
	}
}

func TestNoSliderForWhatVariantsAreComparedBy(t *testing.T) {
	l := open(t, variants(pause, "a: {}", "b: {faults.x.for: 0s}"))
	l.click(on("restart", "B1"))
	offered := func(path string, shown ...string) bool {
		return slices.ContainsFunc(steer.Sliders(l.file, shown), func(s steer.Slider) bool { return s.Path == path })
	}
	if !offered("faults.x.for", "a") || !offered("faults.x.for", "b") || offered("faults.x.for", "a", "b") || offered("faults.restart-1.for", "a") {
		t.Error(steer.Sliders(l.file, []string{"a", "b"}))
	}
}
