package present

import (
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/present/search"
	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/report"
	"nines/experiments/systems"
	"nines/sim/tier"

	"github.com/jedib0t/go-pretty/v6/text"
)

func TestEachKindIsIntroduced(t *testing.T) {
	c := Catalog{systems.Builtin()}
	for _, s := range c.Registry.Systems {
		in, err := intro.Written(s)
		if err != nil && in.Example == "" && len(s.New().Params()) <= intro.KeysMax {
			continue // the plain introduction has all its keys
		}
		f, wrong := decode.File(s.Kind, []byte(in.Example), nil, c.Registry)
		if err != nil || wrong != nil {
			t.Error(err, wrong)
			continue
		}
		if len(f.Warnings) > 0 || len(in.Keys) > intro.KeysMax || !strings.Contains(in.Example, "kind: "+s.Kind) || text.LongestLineLen(in.Example) > screenColumns-2 {
			t.Errorf("%s has %d keys, the warnings %q and the example\n%s", s.Kind, len(in.Keys), f.Warnings, in.Example)
		}
	}
}

func TestAnExampleDefinesItsWords(t *testing.T) {
	c := Catalog{systems.Builtin()}
	for kind, hasWorkload := range map[string]bool{"service": true, "mapreduce": false} {
		p := NewPage(nil, report.Style{Width: 80}, "nines")
		if p.introduce(c, c.Registry.System(kind)); strings.Contains(p.String(), "open-loop request rate") != hasWorkload {
			t.Errorf("the introduction of %s is\n%s", kind, p)
		}
	}
}

func TestOwnKindIsIntroduced(t *testing.T) {
	for _, name := range []string{"own", "log"} {
		c := Catalog{systems.Builtin()}
		own := *c.Registry.System("raft")
		own.Kind, c.Registry.Systems = name, append(c.Registry.Systems, &own)
		p := NewPage(nil, report.Style{}, "nines")
		if p.introduce(c, &own); !strings.Contains(p.String(), "{mine: {kind: "+name+"}}") || !strings.Contains(p.String(), "\nreplicas ") {
			t.Errorf("the introduction of %s is\n%s", name, p)
		}
		if _, err := decode.File(name, []byte(intro.Plain(&own).Example), nil, c.Registry); err != nil {
			t.Error(err)
		}
	}
}

// firstScreen returns what a terminal gets. That must fit 80x24, and begin what a pipe gets.
func firstScreen(t *testing.T, write func(*Page)) string {
	t.Helper()
	printed := func(oneScreen bool) string {
		var out strings.Builder
		p := NewPage(&out, report.Style{Width: 80, Unicode: true}, "nines")
		p.OneScreen = oneScreen
		write(p)
		if err := p.Print(); err != nil {
			t.Fatal(err)
		}
		return out.String()
	}
	screen := printed(true)
	if strings.Count(screen, "\n") > 23 || text.LongestLineLen(screen) > 80 || !strings.HasPrefix(printed(false), screen) {
		t.Errorf("this is too large, or is not how the full text begins:\n%s", screen)
	}
	return screen
}

func TestKindsBeginWithAScreen(t *testing.T) {
	tier.Middle(t)
	c := Catalog{systems.Builtin()}
	for _, s := range c.Registry.Systems {
		found := ofKind("system", c.Called(s.Kind))
		screen := firstScreen(t, func(p *Page) { p.Explain(c, found) })
		for _, want := range []string{"kind: " + s.Kind, "nines run " + s.Kind + ".yaml", "\nmain key ", "nines explain " + s.Kind + " -v"} {
			if !strings.Contains(screen, want) {
				t.Errorf("%q is missing:\n%s", want, screen)
			}
		}
	}
}

func TestProductsFitOnAScreen(t *testing.T) {
	tier.Middle(t)
	c := Catalog{systems.Builtin()}
	for _, one := range product.All(c.Registry) {
		found := c.Called(one.Name)
		firstScreen(t, func(p *Page) { p.Explain(c, found) })
		p := NewPage(nil, report.Style{Width: 80}, "nines")
		p.Verbose = true
		if p.Explain(c, found); slices.ContainsFunc(one.Settings, func(s product.Setting) bool { return !strings.Contains(p.String(), s.Name) }) {
			t.Errorf("a setting is missing:\n%s", p)
		}
	}
	one := product.Find(c.Registry, "cassandra")
	long := strings.Repeat("many words ", 100)
	one.About, one.Measured, one.Settings = long, long, slices.Repeat(one.Settings, 9)
	one.Differences = slices.Repeat([]experiments.Difference{{Text: long}}, 9)
	p := NewPage(nil, report.Style{Width: 80}, "nines")
	if p.productScreen(one); strings.Count(p.String(), "\n") > screenLines || !strings.Contains(p.String(), "9 known limitations") {
		t.Errorf("long texts are not cut:\n%s", p)
	}
}

func TestSearch(t *testing.T) {
	entries := Catalog{systems.Builtin()}.searchable()
	index := search.New(entries)
	for query, want := range map[string]string{
		"SLA": "nines", "zero downtime": "downtime", "fail-over": "failover", "hinted handoff": "cassandra", "memory leak": "leak", "write skew": "write skew",
		"patroni": "postgres", "innodb": "mysql", "哨兵": "redis",
		"服务熔断": "breaker", "校验盘": "parity-disk", "single point of failure": "spof",
		"一致性哈希": "num_tokens", "json schema": "schema", "synonyms": "synonyms",
		"bad minutes": "risks", "error budget": "nines", "confidence interval": "statistics", "workload": "load", "standby": "primary",
		"asynchronous work": "fulfilled", "weather": "determinism", "common random numbers": "determinism", "counterexample": "hunting",
		"metastable failure": "metastable", "closed form": "formulas", "failure mode": "risks", "getting started": "modelling",
	} {
		found := index.Find(query).Entries
		if !slices.ContainsFunc(found[:min(len(found), 3)], func(e search.Entry) bool {
			return strings.ReplaceAll(e.Name, "-", " ") == strings.ReplaceAll(want, "-", " ")
		}) {
			t.Errorf("%s is not among the first three for %q", want, query)
		}
	}
	for _, query := range []string{"", "the", "?!", "quux", "no-such-thing", "banana bread", "香蕉"} {
		if r := index.Find(query); !r.Empty() {
			t.Errorf("%q finds %s", query, r.Entries[0].Name)
		}
	}
	terms, err := os.ReadFile("search/terms.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(terms)) {
		_, leads, ok := strings.Cut(strings.TrimSpace(line), " > ")
		for lead := range strings.SplitSeq(leads, ", ") {
			if ok && !slices.ContainsFunc(entries, func(e search.Entry) bool { return e.Name == lead || e.Kind+" "+e.Name == lead }) {
				t.Errorf("a term leads to %q, which names nothing", lead)
			}
		}
	}
}
