package hunt_test

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/hunt"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/sim"
	"nines/sim/tier"
)

// each runs a test for each scenario in a folder of testdata.
func each(t *testing.T, folder string, test func(t *testing.T, text string)) {
	paths, _ := filepath.Glob(filepath.Join("testdata", folder, "*.yaml"))
	if paths == nil {
		t.Fatal("no scenario in", folder)
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(strings.TrimSuffix(filepath.Base(path), ".yaml"), func(t *testing.T) {
			focus.Text(t, string(text))
			t.Parallel()
			test(t, string(text))
		})
	}
}

func hunted(t *testing.T, text string, o hunt.Options, settings ...string) *hunt.Result {
	t.Helper()
	if o.Seed = 1; o.Registry == nil {
		o.Registry = systems.Builtin()
	}
	result, err := hunt.Hunt(scenariotest.Decode(t, o.Registry, text, settings...), o)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// fails tells whether a run of a file, with its own seed, does not meet its expectation.
func fails(t *testing.T, text string, settings ...string) bool {
	t.Helper()
	file := scenariotest.Decode(t, systems.Builtin(), text, settings...)
	o, err := file.Variants[0].Run(sim.Options{Seed: file.Study.Seed})
	if err != nil {
		t.Fatal(err)
	}
	x := o.Scenario.Expectations[0]
	return !x.MetBy(x.Expression.Evaluate(o))
}

// worldsToFind is the number of worlds within which every deliberate bug must show.
const worldsToFind = 3000

// found hunts, and demands a file that fails. It must also fail beside another system and load.
func found(t *testing.T, text string, settings ...string) *hunt.Found {
	t.Helper()
	f := hunted(t, text, hunt.Options{Worlds: worldsToFind}, settings...).Found
	if f == nil {
		t.Fatal("nothing was found")
	}
	t.Logf("world %d: %s\n%s", f.World, f.Why, f.YAML())
	if !fails(t, string(f.YAML())) {
		t.Error("the file does not fail")
	}
	if !fails(t, string(f.YAML()), "systems.other={kind: register, replicas: 2}", "load.others={calls: other, open: 10/s}") {
		t.Error("the file does not fail with more machines in the world")
	}
	return f
}

// A hunt finds each deliberate bug, and leaves at most three faults and three operations.
func TestBroken(t *testing.T) {
	each(t, "broken", func(t *testing.T, text string) {
		if strings.Contains(t.Name(), "rare") && !scenariotest.Long() {
			t.Skip("takes hundreds of worlds: NINES_LONG=1")
		}
		if !strings.HasSuffix(t.Name(), "/paused-lock") {
			tier.Middle(t)
		}
		operations := 3
		if strings.HasSuffix(t.Name(), "-ties") {
			operations = 4 // two writes at once, and a read of each
		}
		if f := found(t, text); f.Faults > 3 || f.Operations > operations {
			t.Errorf("%d faults and %d operations", f.Faults, f.Operations)
		}
	})
}

// The lesson shop charges twice without idempotency keys, and with keys that a retry outlasts.
func TestDoubleCharge(t *testing.T) {
	raw, _ := systems.Builtin().Open(experiments.Lessons, "shop")
	text, _, _ := strings.Cut(string(raw), "  replications:")
	text = strings.Replace(text, "conclusion:", "#", 1)
	if !scenariotest.Long() {
		t.Skip("shrinking the whole lesson takes seconds: NINES_LONG=1")
	}
	focus.Text(t, string(raw))
	for _, settings := range [][]string{
		{"study.variants={two-phase: ~, saga: ~, keys: ~}"},
		{"study.variants={calls: ~, two-phase: ~, saga: ~}", "systems.pay.idempotency=1s", "expect=[at-most-once(pay)]"},
	} {
		if f := found(t, text, settings...); !strings.Contains(f.Why, "charge of order") || f.Faults > 2 || f.Operations > 1 {
			t.Errorf("%d faults and %d operations: %s", f.Faults, f.Operations, f.Why)
		}
	}
}

// With safe settings no world breaks a rule, and clients are served after healing.
func TestSafe(t *testing.T) {
	tier.Middle(t)
	worlds := int64(30)
	if scenariotest.Long() {
		worlds = 10_000
		if focus.Limited() {
			worlds = 4000 // 2,000 of them with tactics
		}
	}
	each(t, "safe", func(t *testing.T, text string) {
		r := hunted(t, text, hunt.Options{Worlds: worlds})
		if r.Found != nil {
			t.Fatalf("world %d: %s\n%s", r.World, r.Why, r.YAML())
		}
		t.Log(r.Rules)
		for _, rule := range r.Rules {
			if rule.Judged < worlds*9/10 {
				t.Errorf("%s was judged in only %d worlds", rule.Text, rule.Judged)
			}
		}
	})
}

// What hunts have found in the systems of nines stays mended.
func TestMended(t *testing.T) {
	each(t, "mended", func(t *testing.T, text string) {
		if fails(t, text) {
			t.Error("it fails again")
		}
	})
}

const store = `
systems: {store: {kind: primary, replicas: 3}}
load: {users: {calls: store, open: 20/s, keys: uniform(3)}}
measure: {to: 10s}
`

// Each sort of rule and of load is hunted, and leaves a file with what it needs.
func TestWhatIsLeft(t *testing.T) {
	tier.Middle(t)
	const amnesia = "faults.m={monkey: store.1, kinds: [amnesia]}"
	for name, c := range map[string]struct {
		has      string
		settings []string
	}{
		"no progress":    {"recovers(users, 2m)", []string{"systems.store.failover=false", amnesia, "load.users.open=5/s"}},
		"thin load":      {"recovers(users, 2m)", []string{"systems.store.failover=false", amnesia, "load.users={open: ~, closed: {clients: 1, think: 500ms}}"}},
		"own limit":      {"recovers(users, 5s)", []string{"systems.store.failover=false", amnesia, "expect=['recovers(users, 5s)']"}},
		"ordered links":  {"session: ", []string{"links.default.session=true"}},
		"fewer machines": {"replicas: 3", []string{"systems.store.replicas=7"}},
		"lost writes":    {"lost(store) = 0", []string{"systems.store.ack=none", "expect=[lost(store) = 0, yield(users) = 100%]"}},
		"closed load":    {"script:", []string{"load.users={open: ~, closed: {clients: 5, think: 100ms}}"}},
		"sessions":       {"script:", []string{"systems.store.reads=any", "load.users.users=3", "expect=[read-your-writes(store)]"}},
		"a share":        {"open: 20/s", []string{"faults.m={monkey: store, kinds: [crash]}", "expect=[lost(store) = 0, yield(users) >= 90%]"}},
		"named monkey":   {"m: {crash: store.", []string{"faults.m={monkey: store, kinds: [crash], at-once: 1}", "expect=[lost(store) = 0, 'yield(users, during m) = 100%']"}},
		"own faults":     {"amnesia: store", []string{"systems.store={kind: register}", "faults.f={amnesia: store, at: 3s, for: 1s}"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if f := found(t, store, c.settings...); !strings.Contains(string(f.YAML()), c.has) {
				t.Errorf("the file lacks %q", c.has)
			}
		})
	}
}

// restless panics when it is started again.
type restless struct{}

func (restless) Start(env *nodes.Env) {
	if env.Monotonic() > 0 {
		panic("not again")
	}
}

func (restless) Receive(*nodes.Env, nodes.ID, nodes.Message) {}

func TestAPanicIsFound(t *testing.T) {
	registry := scenariotest.Registry(systems.Store("primary", "It panics.", func() nodes.Protocol { return restless{} }))
	f := hunted(t, store, hunt.Options{Registry: registry, Worlds: 10}, "faults.m={monkey: store, kinds: [crash]}").Found
	if f == nil || f.Rule != "" || f.Faults != 1 || !strings.Contains(f.Why, "not again") {
		t.Errorf("found %+v", f)
	}
}

func TestAPanicOfAMeasureIsAnError(t *testing.T) {
	registry := systems.Builtin()
	registry.Measures = append(registry.Measures, &experiments.Measure{
		Name: "fragile", Unit: experiments.Judgement,
		Evaluate: func(*experiments.Observation, experiments.Arguments) experiments.Quantity { panic("no verdict") },
	})
	file := scenariotest.Decode(t, registry, store, "expect=[fragile()]")
	_, err := hunt.Hunt(file, hunt.Options{Registry: registry, Seed: 1, Worlds: 8, Workers: 4})
	if err == nil || !strings.HasPrefix(err.Error(), "fault schedule 1: panic: no verdict") {
		t.Errorf("the error is %v", err)
	}
}

func TestWorkersChangeNothing(t *testing.T) {
	tier.Middle(t)
	one, four := hunted(t, store, hunt.Options{Workers: 1, Probe: true}), hunted(t, store, hunt.Options{Workers: 4, Probe: true})
	if string(one.YAML()) != string(four.YAML()) || !reflect.DeepEqual(one.Coverage, four.Coverage) {
		t.Errorf("with one worker:\n%s%+v\nwith four:\n%s%+v", one.YAML(), one.Coverage, four.YAML(), four.Coverage)
	}
}

// A register that orders writes by counters reads no clock, and has no leader.
func TestCoverage(t *testing.T) {
	r := hunted(t, store, hunt.Options{Worlds: 20, Probe: true}, "systems.store={kind: register}", "faults.m={monkey: store, kinds: [crash, clock-jump]}")
	for _, s := range r.Struck {
		if s.Probed == 0 || (s.Mattered > 0) != (s.Kind == "crash") || s.Met["leader"] > 0 || s.Met["request"] == 0 {
			t.Errorf("%+v", s)
		}
	}
	if len(r.Struck) != 2 {
		t.Errorf("%+v", r.Struck)
	}
}

// A scenario that mentions progress is still judged for both safety and progress.
func TestBothJudgementsStay(t *testing.T) {
	for rules, settings := range map[int][]string{
		4: {"expect=['recovers(users,2s)']"}, // and three promises
		2: {"expect=[linearizable(store)]", "measure.report=['recovers(users, 2s)']"},
	} {
		if r := hunted(t, store, hunt.Options{Worlds: 1}, settings...); len(r.Rules) != rules {
			t.Errorf("%s: the rules are %v", settings, r.Rules)
		}
	}
}
