package sketch_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/lab/sketch"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

var (
	registry = systems.Builtin()
	palette  = sketch.NewPalette(registry)
)

// commented has comments, synonyms, blocks, inheritance and endpoints.
const commented = `# Ours.
sites: {a: 0, b: 0}
systems:
  web:  # the front
    kind: service
    replicas: 2  # guess
    endpoints:
      home: {calls: {api: {}, search: {with: api}}}
      buy: {calls: {api: {do: write}, again: {to: api, do: read}}}
  api: {kind: service, machines: {b: 1, a: 1}, calls: {db: {timeout: 1s}}}
  search: {like: api, threads: 4}  # a copy
  db: {kind: postgres, replicas: 2, settings: {bootstrap: {dcs: {ttl: 40}}}}
load:
  users: {calls: web, rate: 5/s, asks: {home: 90%, buy: 10%}}
faults:
  wear: {crash: each(db), mtbf: 30d, mttr: 1h}  # measured
  slip: {kill: api, follows: wear, for: 1m}
measure: {duration: 10s, report: [yield(users), lost(db)]}
`

type failer interface{ Fatal(args ...any) }

func look(t failer, source sketch.Source) sketch.View {
	view, err := sketch.Look(source, registry)
	if err != nil {
		t.Fatal(err, "\n", source.Text)
	}
	return view
}

func lesson(name string) string {
	raw, _ := registry.Open(experiments.Lessons, name)
	return string(raw)
}

func apply(t *testing.T, text string, actions ...sketch.Action) sketch.Source {
	t.Helper()
	source := sketch.Source{Name: "design", Text: text}
	for _, a := range actions {
		edit, err := sketch.Apply(source, a, registry)
		if err != nil {
			t.Fatalf("%+v: %v\n%s", a, err, source.Text)
		}
		source = edit.Source
	}
	return source
}

type act = sketch.Action

func TestChangingOneOfSomeCopiedSettings(t *testing.T) {
	const copied = "systems:\n  db:\n    kind: postgres\n    settings: |\n      ttl=40\n      loop_wait=5\nload: {users: {calls: db, rate: 5/s}}\nmeasure: {to: 1s}\n"
	source := apply(t, copied, act{Do: "setting", Part: "systems.db", Key: "ttl", Value: "60"})
	if look(t, source); !strings.Contains(source.Text, "ttl: 60") || !strings.Contains(source.Text, "loop_wait: 5") {
		t.Error(source.Text)
	}
}

func TestActions(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct {
		actions []act
		want    []string // with a ! before what must be gone
	}{
		{[]act{{Do: "rename", Part: "systems.api", Value: "core"}}, []string{"{core: {}, search: {with: core}}", "again: {to: core,", "  core: {kind", "{like: core,", "kill: core", "!api"}},
		{[]act{{Do: "rename", Part: "systems.db", Value: "exponential"}}, []string{"each(exponential), mtbf: 30d", "lost(exponential)"}},
		{[]act{{Do: "rename", Part: "load.users", Value: "顾客"}}, []string{"顾客: {calls: web", "yield(顾客)"}},
		{[]act{{Do: "remove", Part: "systems.db"}}, []string{"!db", "!faults", "# measured", "report: [yield(users)]"}},
		{[]act{{Do: "remove", Part: "systems.api"}}, []string{"home: {calls: {search: {}}}", "buy: {calls: {}}", "!like", "threads: 4", "!slip"}},
		{[]act{{Do: "remove", Part: "systems.web"}}, []string{"users: {calls: api, rate: 5/s}"}},
		{[]act{{Do: "set", Part: "systems.api", Key: "cores", Value: "2"}}, []string{"cores: 2}", "cores: ~"}},
		{[]act{{Do: "disconnect", Part: "systems.search", To: "db"}}, []string{"calls: ~", "calls: {db: {timeout: 1s}}"}},
		{[]act{{Do: "connect", Part: "systems.web", Value: "db"}}, []string{"search: {with: api}, db: {}}", "do: read}, db: {}}"}},
		{[]act{{Do: "call", Part: "systems.web", To: "api", Key: "retry", Value: "1"}}, []string{"{api: {retry: 1}", "{do: write, retry: 1}", "do: read, retry: 1}"}},
		{[]act{{Do: "setting", Part: "systems.db", Key: "ttl", Value: "60"}}, []string{"{dcs: {ttl: 60}}"}},
		{[]act{{Do: "place", Part: "systems.web", Key: "b", Value: "3"}}, []string{"replicas: {a: 1, b: 3}  # guess"}},
		{[]act{{Do: "place", Part: "systems.api", Key: "a", Value: "2"}}, []string{"machines: {b: 1, a: 2}"}},
		{[]act{{Do: "rate", Part: "systems.db", Key: "life", Value: "1y"}}, []string{"mtbf: 1y, mttr: 1h}  # measured"}},
		{[]act{{Do: "rate", Part: "systems.db", Key: "life"}}, []string{"!wear", "!slip"}},
		{[]act{{Do: "rate", Key: "life", Value: "2y"}, {Do: "zones", Value: "a，c"}}, []string{"{a: 0, c: 0}", "c-fails: {crash: c, life: exponential(2y)", "!b-fails", "machines: {c: 1, a: 1}", "replicas: 2  # guess"}},
		{[]act{{Do: "zones", Value: "a, b, c"}, {Do: "place", Part: "systems.api", Value: "4"}}, []string{"machines: {b: 2, a: 2}", "replicas: 2, settings"}},
		{[]act{{Do: "place", Part: "systems.db", Value: "3"}, {Do: "zones", Value: "a, b, c"}}, []string{"replicas: {a: 2, b: 1}"}},
		{[]act{{Do: "zones", Value: "b"}}, []string{"{b: 0}", "machines: {b: 2}"}},
		{[]act{{Do: "zones"}}, []string{"!sites", "machines: 2,"}},
		{[]act{{Do: "add", Value: "mysql", Part: "systems.db"}, {Do: "add", Value: "redis", Part: "systems.db"}}, []string{"db-2: {pass-answer: false}, redis: {do: read}"}},
		{[]act{{Do: "add", Value: "memcached", Part: "systems.db"}, {Do: "add", Value: "sqs", Part: "systems.db"}, {Do: "assume"}}, []string{"{timeout: 1s}, jobs: {", "!jobs-fails"}},
		{[]act{{Do: "keep"}, {Do: "zones", Value: "x, b"}}, []string{"design-1: {sites: ~, sites.a: 0, sites.b: 0,"}},
		{[]act{{Do: "zones", Value: "b, a"}}, []string{"  b: 0\n  a: 0", "replicas: {a: 1, b: 1}"}},
		{[]act{{Do: "zones", Value: "b, x"}}, []string{"machines: {b: 1, x: 1}"}},
		{[]act{{Do: "add", Value: "memcached", Part: "systems.db"}, {Do: "remove", Part: "systems.cache"}}, []string{"calls: {db: {timeout: 1s}}", "!cache"}},
		{[]act{{Do: "goal", Value: "0.9995"}}, []string{">= 99.95%"}},
		{[]act{{Do: "add", Value: "service"}, {Do: "connect", Part: "systems.api-2", Value: "web"}}, []string{"calls: {web: {do: home}}"}},
		{[]act{{Do: "add", Value: "memcached", Part: "systems.db"}}, []string{"calls: {cache: {timeout: 1s, fallback: db}}", "machines: 1, calls: {db: {}}}"}},
		{[]act{{Do: "add", Value: "memcached"}, {Do: "connect", Part: "systems.api", Value: "cache"}, {Do: "connect", Part: "systems.cache", Value: "db"}}, []string{"calls: {cache: {timeout: 1s, fallback: db}}"}},
		{[]act{{Do: "set", Part: "systems.web", Key: "endpoints.buy.service", Value: "5ms"}}, []string{"do: read}}, service: 5ms}"}},
		{[]act{{Do: "assume"}}, []string{"web-fails", "search-fails", "!db-fails"}},
		{[]act{{Do: "goal", Value: "99.95"}, {Do: "add", Value: "users"}}, []string{"[fulfilled(users+users-2) >= 99.95%]"}},
		{[]act{{Do: "goal", Value: "99%"}, {Do: "keep"}, {Do: "add", Value: "users"}}, []string{"current: [fulfilled(users+users-2) >= 99%]", "design-1: [fulfilled(users) >= 99%]"}},
		{[]act{{Do: "keep"}, {Do: "spread", Part: "systems.api"}}, []string{"machines: {b: 1, a: 1}", "design-1: {}"}},
		{[]act{{Do: "keep"}, {Do: "place", Part: "systems.api", Key: "b"}}, []string{"machines: {a: 1}", "systems.api.machines: ~, systems.api: {machines: {b: 1, a: 1}}"}},
		{[]act{{Do: "keep"}, {Do: "disconnect", Part: "systems.web", To: "api"}, {Do: "forget"}}, []string{"!study", "again: {to: api"}},
		{[]act{{Do: "keep"}, {Do: "add", Value: "redis"}, {Do: "remove", Part: "systems.redis"}}, []string{"design-1: {}"}},
		{[]act{{Do: "disconnect", Part: "systems.search", To: "db"}, {Do: "remove", Part: "systems.db"}}, []string{"search: {like: api, threads: 4}"}},
		{[]act{{Do: "keep"}, {Do: "rename-variant", Value: "mine"}}, []string{"mine: {}\n    design-1: {}"}},
		{[]act{{Do: "title", Value: "<b>: #1"}}, []string{`title: "<b>: #1"`}},
	} {
		text := apply(t, commented, c.actions...).Text
		for _, want := range c.want {
			if gone, must := strings.CutPrefix(want, "!"); strings.Contains(text, gone) == must {
				t.Errorf("%+v: want %s in\n%s", c.actions, want, text)
			}
		}
	}
}

func TestActionsOnShippedTexts(t *testing.T) {
	if text := apply(t, lesson("three-tier"), act{Do: "rename", Part: "systems.db", Value: "orders"}).Text; !strings.Contains(text, "systems.orders.replicas: any") || !strings.Contains(text, "point: [orders.b1, orders.c1]") {
		t.Errorf("got\n%s", text)
	}
	if text := apply(t, palette.Templates[3].Text, act{Do: "zones", Value: "eu, ap"}).Text; strings.Contains(text, "regions: {") {
		t.Errorf("ap is not its own region in\n%s", text)
	}
	if _, err := sketch.Apply(sketch.Source{Text: lesson("edge")}, act{Do: "connect", Part: "systems.cdn", Value: "cdn"}, registry); err == nil {
		t.Error("a cache calls itself")
	}
	text := apply(t, palette.Templates[3].Text, act{Do: "zones", Value: "europe, us"}).Text
	for _, want := range []string{"regions: {europe: eu}", "replicas: {europe: 2, us: 1}", "at: europe", "europe-fails: {crash: europe"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %s in\n%s", want, text)
		}
	}
}

func TestRefusals(t *testing.T) {
	for a, want := range map[act]string{
		{Do: "rename", Part: "systems.db", Value: "api"}:                   "the name \"api\" is in use",
		{Do: "rename", Part: "systems.db", Value: "<b>"}:                   "is not a valid name",
		{Do: "connect", Part: "systems.db", Value: "api"}:                  `so connect "api" to "db"`,
		{Do: "add", Part: "systems.web", Value: "cache"}:                   "choose a database",
		{Do: "split", Part: "systems.api"}:                                 "must call two services",
		{Do: "connect", Part: "systems.api", Value: "users"}:               "only a system can be called",
		{Do: "disconnect", Part: "load.users", To: "web"}:                  "must call one system",
		{Do: "place", Part: "systems.db", Value: "0"}:                      "at least one machine",
		{Do: "set", Part: "systems.api", Key: "service", Value: "5"}:       "unit",
		{Do: "rate", Part: "systems.db", Key: "life", Value: "frequently"}: "frequently",
		{Do: "goal", Value: "100%"}:                                        "below 100%",
		{Do: "goal", Value: "1"}:                                           "below 100%",
		{Do: "forget"}:                                                     "the only design",
		{Do: "remove", Part: "faults.wear"}:                                "no part",
	} {
		if _, err := sketch.Apply(sketch.Source{Text: commented}, a, registry); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", a, err, want)
		}
	}
}

// checkServes demands that nearly all work of a design is done, and that nothing is amiss.
func checkServes(t *testing.T, text string) {
	t.Helper()
	file, err := decode.File("design", []byte(text), []string{"measure={to: 5s, drain: 10s}"}, registry)
	if err != nil {
		t.Fatal(err)
	} else if file.Warnings != nil {
		t.Errorf("%q\n%s", file.Warnings, text)
	}
	s := file.Variants[0]
	seen, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if done, all := s.Expectations[0].Expression.Evaluate(seen).Parts(); done < 0.98*all || all < 5 {
		t.Errorf("%v of %v requests are fulfilled in\n%s", done, all, text)
	}
}

func TestTemplatesServe(t *testing.T) {
	for _, template := range palette.Templates[1:] {
		checkServes(t, template.Text)
	}
}

func TestEachItemServesBehindEachCaller(t *testing.T) {
	tier.Middle(t)
	for _, callers := range [][]string{nil, {"service"}, {"service", "rabbitmq", "service"}, {"service", "kafka", "service"}, {"service", "sqs"}, {"service", "kafka"}} {
		for _, item := range palette.Items[1:] {
			if item.Name == "cache" { // it cannot end a chain
				continue
			}
			source := sketch.Source{Text: palette.Templates[0].Text}
			for _, name := range append(slices.Clone(callers), item.Name) {
				source = apply(t, source.Text, act{Do: "add", Value: name, Part: source.Part})
			}
			source = apply(t, source.Text, act{Do: "add", Value: "users"})
			if parts := look(t, source).Parts; parts[len(parts)-1].Layer != len(callers)+1 {
				t.Errorf("the parts are no chain:\n%s", source.Text)
			}
			checkServes(t, source.Text)
		}
	}
}

func TestEachPartOfEachLessonHasAForm(t *testing.T) {
	tier.Middle(t)
	for _, name := range []string{"boutique", "shop", "hdfs", "raid", "word-count", "flash-sale"} {
		source := sketch.Source{Name: name, Text: lesson(name)}
		for _, p := range look(t, source).Parts {
			if source.Part = p.Path; len(look(t, source).Form) < 2 {
				t.Errorf("%s of %s has only a name", p.Path, name)
			}
		}
	}
}
