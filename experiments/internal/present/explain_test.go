package present

import (
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/present/search"
	"nines/experiments/internal/scenarios/intro"
	"nines/experiments/internal/scenarios/product"
	"nines/experiments/report"
	"nines/experiments/systems"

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

func TestProductsFitOnAScreen(t *testing.T) {
	c := Catalog{systems.Builtin()}
	for _, one := range product.All(c.Registry) {
		p := NewPage(nil, report.Style{Width: 80}, "nines")
		p.Explain(c, c.Called(one.Name))
		if screen := p.String(); strings.Count(screen, "\n") > 23 || text.LongestLineLen(screen) > 80 ||
			slices.ContainsFunc(one.Settings, func(s product.Setting) bool { return !strings.Contains(screen, s.Name) }) {
			t.Errorf("this is too large, or lacks a setting:\n%s", screen)
		}
	}
	one := product.Find(c.Registry, "cassandra")
	long := strings.Repeat("many words ", 100)
	one.About, one.Measured, one.Settings = long, long, slices.Repeat(one.Settings, 9)
	one.Differences = slices.Repeat([]experiments.Difference{{Text: long}}, 9)
	p := NewPage(nil, report.Style{Width: 80}, "nines")
	if p.productScreen(one); strings.Count(p.String(), "\n") > screenLines || !strings.Contains(p.String(), "the first 2 of 9") {
		t.Errorf("long texts are not cut:\n%s", p)
	}
}

func TestSearch(t *testing.T) {
	entries := Catalog{systems.Builtin()}.searchable()
	index := search.New(entries)
	for query, want := range map[string]string{
		"SLA": "nines", "zero downtime": "downtime", "fail-over": "failover", "hinted handoff": "cassandra", "memory leak": "leak", "write skew": "write skew",
		"服务熔断": "breaker", "校验盘": "parity-disk", "single point of failure": "spof",
		"一致性哈希": "num_tokens", "json schema": "schema", "synonyms": "synonyms",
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
