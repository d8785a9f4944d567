package laws_test

import (
	"os"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/internal/testsupport/laws"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/golden"
	"nines/sim/tier"
)

const (
	hintsFile    = "testdata/witnesses.txt"
	hintsHeading = "# Where each key was seen to act. These lines only shorten the search; go test -rewrite adds to them.\n" +
		"# kind and key | value | weather | replication | kind of the helper | other keys\n"
)

// hold checks laws with the hints that are on file.
func hold(t *testing.T, suite *laws.Suite, all ...experiments.Law) {
	raw, err := os.ReadFile(hintsFile)
	if err != nil {
		t.Fatal(err)
	}
	hints := laws.ParseHints(string(raw))
	suite.Use(hints)
	for _, law := range all {
		t.Run(string(law), func(t *testing.T) {
			for _, problem := range suite.Check(law) {
				t.Error(problem)
			}
		})
	}
	if golden.Rewriting() {
		suite.Remember(hints)
		if err := os.WriteFile(hintsFile, []byte(hintsHeading+hints.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// inParallel lets a test run beside others, unless they all write the file of hints.
func inParallel(t *testing.T) {
	if !golden.Rewriting() {
		t.Parallel()
	}
}

func TestEveryKind(t *testing.T) {
	inParallel(t)
	registry := systems.Builtin()
	held := tier.Size(t, []experiments.Law{experiments.Health}, laws.All)
	for _, kind := range registry.Systems {
		t.Run(kind.Kind, func(t *testing.T) {
			focus.Kind(t, kind)
			inParallel(t)
			hold(t, laws.New(registry, kind, scenariotest.Long()), held...)
		})
	}
}

func TestEveryProduct(t *testing.T) {
	inParallel(t)
	registry := systems.Builtin()
	held := tier.Size(t, []experiments.Law{experiments.Health}, laws.All)
	for _, p := range product.All(registry) {
		t.Run(p.Name, func(t *testing.T) {
			focus.Kind(t, p.Kind)
			inParallel(t)
			hold(t, laws.OfProduct(registry, p, scenariotest.Long()), held...)
		})
	}
}

func TestPoliciesOfLoads(t *testing.T) {
	hold(t, laws.OfLoads(systems.Builtin(), scenariotest.Long()), experiments.Effect, experiments.Defaults)
}
