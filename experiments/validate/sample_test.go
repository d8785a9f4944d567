package validate_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// A fitted row is no evidence, so it does not count for its kind.
func TestEveryKindIsInTheSample(t *testing.T) {
	tier.Middle(t)
	var sampled []*experiments.Scenario
	isFitted := func(c experiments.Closed) bool { return c.Origin == "fitted" }
	for _, name := range kinds.Sample(systems.Builtin()) {
		of, row, isRow := strings.Cut(name, "/")
		table := shippedTable(t, of)
		if isRow && !slices.Contains(table.Rows(), row) {
			t.Errorf("the sample has %s, but the rows are %v", name, table.Rows())
		}
		for _, s := range table.File.Variants {
			listed := !isRow || s.Name == row
			if listed && !slices.ContainsFunc(s.Closed(), isFitted) {
				sampled = append(sampled, s)
			}
		}
	}
	for _, kind := range systems.Builtin().Systems {
		if !slices.ContainsFunc(sampled, kinds.Selection{kind.Kind}.Matches) {
			t.Errorf("no row of the sample has the kind %s: list one in its references/quick.txt", kind.Kind)
		}
	}
}

func TestAKindWithoutAListGivesItsFirstTable(t *testing.T) {
	registry := &experiments.Registry{Systems: []*experiments.System{
		{Kind: "bare"},
		{Kind: "unlisted", Files: fstest.MapFS{"references/a.yaml": {}, "references/b.yaml": {}}},
		{Kind: "listed", Files: fstest.MapFS{"references/c.yaml": {}, "references/quick.txt": {Data: []byte("c/x\r\nc/y\n")}}},
	}}
	if got, want := kinds.Sample(registry), []string{"a", "c/x", "c/y"}; !slices.Equal(got, want) {
		t.Errorf("the sample is %q, want %q", got, want)
	}
}
