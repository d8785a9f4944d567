package schema_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/schema"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/experiments/systems"
	"nines/sim/tier"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"
)

// registry has two kinds of a program's own. One has the name of a product.
var registry = func() *experiments.Registry {
	reg := systems.Builtin()
	for _, name := range []string{"own/kind", "memcached"} {
		own := *reg.System("tickets")
		own.Kind, reg.Systems = name, append(reg.Systems, &own)
	}
	return reg
}()

func compile(reg *experiments.Registry) *jsonschema.Schema {
	c := jsonschema.NewCompiler()
	if err := c.AddResource("nines.json", must(jsonschema.UnmarshalJSON(bytes.NewReader(schema.JSON(reg))))); err != nil {
		panic(err)
	}
	return c.MustCompile("nines.json")
}

var builtin = sync.OnceValue(func() *jsonschema.Schema { return compile(systems.Builtin()) })

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// validate reads a text as plain YAML, as an editor does.
func validate(s *jsonschema.Schema, text string) error {
	var tree yaml.Node
	if err := yaml.Unmarshal([]byte(text), &tree); err != nil {
		return err
	}
	textKeys(&tree)
	var value map[string]any
	if err := tree.Decode(&value); err != nil {
		return err
	}
	return s.Validate(value)
}

func textKeys(n *yaml.Node) {
	for i, inner := range n.Content {
		if n.Kind == yaml.MappingNode && i%2 == 0 && inner.Value != "<<" {
			inner.Tag = "!!str"
		}
		textKeys(inner)
	}
}

func accept(t *testing.T, name, text string) {
	t.Helper()
	if err := validate(builtin(), text); err != nil {
		t.Errorf("%s: %v", name, err)
	}
}

func TestAcceptsWhatShips(t *testing.T) {
	for _, folder := range []string{experiments.Lessons, experiments.References} {
		for _, name := range registry.Shipped(folder) {
			raw, _ := registry.Open(folder, name)
			accept(t, name, string(raw))
		}
	}
	for _, p := range product.All(systems.Builtin()) {
		accept(t, p.Name, "systems: {s: "+p.Example+"}")
	}
	for _, f := range registry.Faults {
		accept(t, f.Name, "faults: {f: "+f.Example+"}")
	}
	for _, part := range decode.Parts() {
		accept(t, part.Name, part.Example)
	}
}

func TestAcceptsTheManual(t *testing.T) {
	fenced, whole, found := regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$"), regexp.MustCompile(`(?ms)^systems:.*^measure:`), 0
	for _, page := range slices.Concat(must(filepath.Glob("../../../docs/*/*.md")), must(filepath.Glob("../../../docs/*/*/*.md")), []string{"../../../README.md"}) {
		for _, block := range fenced.FindAllStringSubmatch(string(must(os.ReadFile(page))), -1) {
			if block[1] != "go" && whole.MatchString(block[2]) {
				found++
				accept(t, page, block[2])
			}
		}
	}
	if found == 0 {
		t.Error("the manual has no scenario")
	}
}

func TestAcceptsStoredScenarios(t *testing.T) {
	tier.Middle(t)
	for _, name := range registry.Shipped(experiments.Lessons) {
		raw, _ := registry.Open(experiments.Lessons, name)
		accept(t, name, string(document.Print(must(decode.File(name, raw, nil, systems.Builtin())).Tree)))
	}
}

// Each line is right without its ¤, and wrong with a letter in the place of any one.
const slips = `title¤: x
x¤-anchors: {a: 1}
sites: {east: {racks: 2, machines¤: 3}, B: 1}
clocks: {offset¤: normal(0, 1ms)}
links: {default¤: {loss¤: 1%, latency: lognormal(1ms, 0.4)}, local: 1ms, A/B: {paths¤: {p: {jitter¤: 1ms}, q: 2ms}}}
systems: {a: {kind¤: service¤, replicas¤: 3, cores: ¤3, cancel: true¤, calls: {b: {retry¤: {times¤: 2}}, c: {retry: 2}, d: }}}
systems: {a: {kind: service, calls: [b, c]}, b: {kind: service, calls: c, on¤: a, threads: "3"}}
systems: {a: {like¤: b, threads¤: ~, calls: {c: {timeout¤: 1s}}}}
systems: {a: {kind: register, protocol: quorum¤, repair: false¤}, b: {kind: raid, level: 5¤}}
systems: {a: {kind: cassandra¤, tokens¤: 4, settings¤: {consistency: QUORUM, unknown: {x: 1}}}}
systems: {a: {kind: own/kind, clerks¤: 2}, b: {kind: memcached, clerks¤: 2}}
{products¤: {mine: {kind: raft, title: Mine}}, systems: {a: {kind: mine, replicas¤: 3, settings: {x: 1}}}}
load: {u: {rate¤: 5/s, surge: {duration¤: 1s}}, v: {open: {peak¤: 5/s}, surge: [{at¤: 0}]}}
load: {u: {closed: {think¤: 1s}, breaker¤: {}}, v: {script: [{at¤: 1s, delete¤: 1}]}}
faults: {f: {crash¤: a, mtbf¤: 1d, mttr¤: 1h..2h}, g: {release: a, errors¤: 5%}, h: {fail: a, repair: {time¤: 1h}}}
measure: {duration¤: 1s, run: steady¤}
study: {seed¤: 1, precision: {at-most¤: 9}, axes: {load¤.u.open¤: [1/s]}, variants: {v: {systems.a.threads¤: 1, measure.to¤: 1s}}}
study: {variants: {v: {systems.a: {threads¤: 1}, faults.f: {for¤: 1s}, load: {u: {open¤: 1/s}}}}}
study: {axes: {systems.a: [{kind: raft}], links.A/B.loss¤: [1%], systems.a.detector.timeout¤: [1s], systems.a.settings.x.y: [1]}}
mutant: {m: {systems.a.calls.b.retry: {times¤: 1}, systems.a.replicas.A: 1, systems.a.calls: [b], load.u.breaker¤: ~}}
figures: [{kind¤: bars¤, y: yield(users, reads, during cut)}, {title¤: }]
reference: [{expected¤: 1}]
reference: {variant: [{expected¤: 1}]}
study: {variants: {a: {axes¤: {faults¤.cut.for: [1s]}}}}
question: {ask¤: x}
challenge: {may¤: {systems.a.threads: {from¤: 1}}}`

func TestRejectsSlips(t *testing.T) {
	s := compile(registry)
	for line := range strings.SplitSeq(slips, "\n") {
		parts := strings.Split(line, "¤")
		if err := validate(s, strings.Join(parts, "")); err != nil {
			t.Errorf("%s: %v", line, err)
		}
		for i := 1; i < len(parts); i++ {
			if wrong := strings.Join(parts[:i], "") + "q" + strings.Join(parts[i:], ""); validate(s, wrong) == nil {
				t.Errorf("accepted: %s", wrong)
			}
		}
	}
	for _, wrong := range []string{"systems: {a: {kind: raft, threads: 1}}", "systems: {a: {kind: raft, settings: {}}}", "faults: {f: {crash: a, factor: 2}}", "measure: {to: 5}"} {
		if validate(s, wrong) == nil {
			t.Errorf("accepted: %s", wrong)
		}
	}
}

func TestEveryKey(t *testing.T) {
	tier.Middle(t)
	var try func(around string, table []param.Param)
	try = func(around string, table []param.Param) {
		if wrong := fmt.Sprintf(around, "quux: 1"); validate(builtin(), wrong) == nil {
			t.Errorf("accepted: %s", wrong)
		}
		for _, p := range table {
			for _, value := range append([]string{p.Default, p.Value.Instead}, p.Value.Choices...) {
				right := fmt.Sprintf(around, p.Name+": "+value)
				accept(t, right, right)
			}
			if p.Value.Named {
				try(fmt.Sprintf(around, p.Name+": {name: {%s}}"), p.Value.Inner)
			} else if p.Value.Inner != nil {
				try(fmt.Sprintf(around, p.Name+": {%s}"), p.Value.Inner)
			}
		}
	}
	for _, s := range systems.Builtin().Systems {
		try("systems: {s: {kind: "+s.Kind+", %s}}", s.New().Params())
	}
	for _, f := range registry.Faults {
		try("faults: {f: {"+f.Name+": all, %s}}", f.New().Params())
	}
}
