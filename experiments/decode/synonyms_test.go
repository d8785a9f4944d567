package decode_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// twoSpellings has «synonym|what it stands for» wherever a key or a measure can be named.
const twoSpellings = `
conclusion: "The availability (in time) was {a: «availability|yield»(users)}."
systems:
  web: {kind: service, «replicas|machines»: 3, calls: «[api, {db: {timeout: 1s}}]|{api: {}, db: {timeout: 1s}}»}
  api: {kind: service, endpoints: {home: {calls: «auth|{auth: {}}»}}}
  auth: {kind: service, rate-limit: {rate: 500/s}}
  twin: {like: auth, «replicas|machines»: 2}
  db: {kind: primary, «machines|replicas»: 2}
  topic: {kind: log, «machines|brokers»: 3, replicas: 2}
  array: {kind: raid, level: 1, disks: 2}
load:
  users: {calls: «[web]|web», «rate|open»: 10/s, surge: [{at: 1s, «duration|for»: 1s, times: 2}]}
  more: {like: users, «rate|open»: 5/s}
faults:
  wear: {crash: each(db), «mtbf: 30d..60d|life: exponential(30d..60d)», «mttr: 1h|repair: exponential(1h)»}
  whole: {crash: web, «mttf|life»: "weibull(1.2, 9d)", «duration|for»: 1m}
  disks: {fail: each(disk), «mttf: 9y|life: exponential(9y)», «mttr: 1d|repair: exponential(1d)»}
measure: {«duration|to»: 6s, report: [«throughput|goodput»(users+more), mtbf(users)]}
study:
  primary: «availability|yield»(users)
  variants:
    a: {load.users.«rate|open»: 20/s, measure.report: [«throughput|goodput»(more)]}
    b: {systems: {db: {«machines|replicas»: 3}}, faults.whole.«duration|for»: ~, faults.new: {kill: db, at: 1s, «duration|for»: 1s}}
  axes: {«faults.wear.mttr: [1h, 2h]|faults.wear.repair: [exponential(1h), exponential(2h)]», systems.web.«replicas|machines»: [2, 3]}
  lockstep: [[faults.wear.«mttr|repair», systems.web.«replicas|machines»]]
  skip: [{variant: b, faults.wear.«mttr: 2h|repair: exponential(2h)»}]
expect: {a: ["«availability|yield»(users, reads) >= 99%"]}
reference: [{measure: «throughput|goodput»(users), formula: load.users.«rate|open» * (1 + load.users.surge.1.«duration|for» / measure.«duration|to»), relative: 9%, source: x}]
mutant: {half: {load.users.«rate|open»: 1/s}}
figures: [{x: faults.wear.«mttr|repair», y: [«availability|yield»(users)]}, {y: «availability|yield»}]
challenge:
  task: Try.
  goal: [«availability|yield»(users) > 9%]
  may: {systems.web.«replicas|machines»: any, faults.wear.«mttr: {from: 1m}|repair: {from: exponential(1m)}»}
`

var spelling = regexp.MustCompile(`«(.*?)\|(.*?)»`)

func TestSynonymsChangeNoHash(t *testing.T) {
	tier.Middle(t)
	reg := systems.Builtin()
	want := scenariotest.Decode(t, reg, spelling.ReplaceAllString(twoSpellings, "$2"))
	texts := []string{spelling.ReplaceAllString(twoSpellings, "$1")}
	for _, at := range spelling.FindAllStringSubmatchIndex(twoSpellings, -1) { // each alone
		texts = append(texts, spelling.ReplaceAllString(twoSpellings[:at[0]]+twoSpellings[at[2]:at[3]]+twoSpellings[at[1]:], "$2"))
	}
	for i, text := range texts {
		got := scenariotest.Decode(t, reg, text)
		if document.Hash(got.Tree) != document.Hash(want.Tree) || got.Written.String() != want.Written.String() {
			t.Errorf("spelling %d: %v", i, document.Differences(want.Tree, got.Tree))
		}
		a, b := got.Variants[0], want.Variants[0]
		if a.Expectations[0].Text != b.Expectations[0].Text || a.References[0] != b.References[0] || len(got.Points) != 3 {
			t.Errorf("spelling %d: %q, %v, %d points", i, a.Expectations[0].Text, a.References, len(got.Points))
		}
		if i == 0 && (!strings.Contains(got.Renamed, "availability is shown as yield") || want.Renamed != "") {
			t.Errorf("renamed: %q and %q", got.Renamed, want.Renamed)
		}
	}
}

const guessed = `
systems:
  web: {kind: service, replicas: 3, calls: [rate, duration]}
  rate: {kind: service}
  duration: {kind: service}
  machines: {like: web, calls: rate}
  replicas: {like: machines, calls: {duration: {}}}
load: {rate: {calls: web, rate: 10/s}, availability: {like: rate}}
faults: {mttr: {crash: rate, at: 1s, duration: 1s}}
measure: {duration: 5s, report: ["availability(availability, during mttr)"]}
`

func TestSynonymsInChanges(t *testing.T) {
	for _, c := range []struct{ settings, path, want string }{
		{"", "systems.web.calls", "rate duration"},
		{"", "systems.machines.calls", "rate"}, // a list replaces what is inherited
		{"", "systems.replicas.calls", "rate duration"},
		{"systems.web.calls=[duration]", "systems.web.calls", "duration"},
		{"study.variants={a: {systems.web.calls: duration, systems.web.calls.duration.timeout: 1s}}", "systems.web.calls", "duration"},
		{"systems.web.calls.rate=~", "systems.web.calls", "duration"},
		{"systems.web.machines=4;systems.web.replicas=5", "systems.replicas.machines", "5"},
		{"systems.web.replicas=~", "systems.web.machines", "1"},
		{"load.rate.open=7/s", "load.rate.open", "7/s"},
		{"faults.mttr={for: ~, mttr: 2s}", "faults.mttr.repair", "exponential(2s)"},
		{"systems.web.kind=raft;systems.replicas=~;systems.machines=~", "systems.web.replicas", "3"},
		{"study.variants={a: {systems.rate: {kind: raft, machines: 5}}}", "systems.rate.replicas", "5"},
		{"study={variants: {a: {systems.rate.kind: raft}, b: {}}, axes: {systems.rate.machines: [5]}}", "systems.rate.replicas", "5"},
		{"systems.db={like: web, kind: cassandra, machines: 4}", "systems.db.replicas", "4"},
	} {
		f := scenariotest.Decode(t, systems.Builtin(), guessed, strings.FieldsFunc(c.settings, func(r rune) bool { return r == ';' })...)
		for _, f := range []*experiments.File{f, scenariotest.Decode(t, systems.Builtin(), string(document.Print(f.Tree)))} {
			n := f.Points[0].Scenario.Resolved
			for step := range strings.SplitSeq(c.path, ".") {
				n = n.Get(step)
			}
			if n == nil {
				t.Fatalf("%s: there is no %s", c.settings, c.path)
			}
			got := n.Text
			for _, e := range n.Entries {
				got += " " + e.Key.Text
			}
			if strings.TrimSpace(got) != c.want {
				t.Errorf("%s: %s is %s, want %s", c.settings, c.path, got, c.want)
			}
		}
	}
}

func TestASizeThatAnotherKindDropsGetsAWarning(t *testing.T) {
	for _, text := range []string{
		strings.Replace(guessed, "rate: {kind: service}", "rate: {like: web, kind: raft}", 1),
		strings.Replace(guessed, "rate: {kind: service}", "rate: {kind: service, machines: 3}", 1) + "study: {variants: {a: {systems.rate.kind: raft}}}",
	} {
		if w := scenariotest.Decode(t, systems.Builtin(), text).Warnings; len(w) != 1 || !strings.Contains(w[0], "write replicas: 3") {
			t.Errorf("%q", w)
		}
	}
}

// ownKeys is a kind or a fault of a user, with keys that are synonyms elsewhere.
type ownKeys struct {
	experiments.Options
	replicas, duration int64
	calls              string
}

func (o *ownKeys) Params() []param.Param {
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Places().Replicas)},
		{Name: "replicas", Value: param.Int(&o.replicas, 1)},
		{Name: "duration", Value: param.Int(&o.duration, 1)},
		{Name: "calls", Value: param.Text(&o.calls)},
	}
}

func TestOwnWordsWinOverSynonyms(t *testing.T) {
	reg := systems.Builtin()
	kind, harm, crash, measure := *reg.System("service"), *reg.Fault("crash"), *reg.Fault("crash"), *reg.Measure("uptime", nil)
	own := func() *ownKeys { return &ownKeys{Options: reg.System("service").New()} }
	kind.Kind, kind.New = "database", func() experiments.Options { return own() }
	harm.Name, harm.New = "own", func() param.Grouped { return own() }
	crash.Name, measure.Name = "mtbf", "availability"
	reg.Systems, reg.Faults, reg.Measures = append(reg.Systems, &kind), append(reg.Faults, &harm, &crash), append(reg.Measures, &measure)
	const text = `
systems: {db: {kind: database, machines: 2, replicas: 7, calls: x}, array: {kind: raid, level: 1, disks: 2}}
load: {users: {calls: db, open: 1/s}, array: {calls: array, open: 1/s}}
faults: {a: {own: db, at: 1s, for: 1s, duration: 4}, b: {mtbf: db, at: 1s}}
measure: {to: 5s, report: [availability(users), throughput(array)]}
study: {variants: {v: {faults.a.duration: 5, systems.db.replicas: 8}}}
links: {default: 1ms}
`
	f := scenariotest.Decode(t, reg, text)
	doc, _ := document.Parse("", []byte(text))
	respelled, _, err := decode.Respell(doc.Root, reg)
	if changes := document.Differences(doc.Root, f.Written); changes != nil || respelled != doc.Root || err != nil {
		t.Errorf("changed: %v, %v", changes, err)
	}
	s := f.Variants[0]
	if s.Asked[0].Measure != &measure || !slices.Contains(reg.System("raid").Measures, s.Asked[1].Measure) ||
		s.Faults[0].Harm.(*ownKeys).duration != 5 || s.Systems[0].Options.(*ownKeys).replicas != 8 {
		t.Errorf("a synonym has won: %v", s.Resolved)
	}
}

func TestAThroughputMayBeARate(t *testing.T) {
	f := scenariotest.Decode(t, systems.Builtin(), guessed+"expect: [throughput(rate) = 120/min ± 1/s]")
	if x := f.Variants[0].Expectations[0]; x.Value != 2 || x.Tolerance != 1 {
		t.Errorf("got %v ± %v, want 2 ± 1", x.Value, x.Tolerance)
	}
}
