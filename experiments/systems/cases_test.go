package systems_test

import (
	"os"
	"path/filepath"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// The cases are public questions and plain scenarios whose right outcome is known. Each file
// names its source and expects that outcome.
func TestCasesHaveTheirKnownOutcome(t *testing.T) {
	tier.Middle(t)
	paths, _ := filepath.Glob("testdata/cases/*.yaml")
	if len(paths) == 0 {
		t.Fatal("there are no cases")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			raw, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			f, err := decode.File(path, raw, nil, systems.Builtin())
			if err != nil {
				t.Fatal(err)
			}
			result, err := run.Execute(f, run.Options{Seed: 1, Study: true})
			if err != nil {
				t.Fatal(err)
			}
			if len(result.Claims()) == 0 {
				t.Error("nothing is expected")
			}
			for _, claim := range result.Claims() {
				if claim.Status != run.Met {
					t.Errorf("%s of %q is %v", claim.Text, claim.Variant, claim.Status)
				}
			}
		})
	}
}
