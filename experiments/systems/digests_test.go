package systems_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/sim/golden"
	"nines/sim/tier"
)

// The table has the digest of "nines run LESSON --replications 1". A line changes only with a
// commit that says why, and with a row in docs/upgrading.md.
func TestLessonsKeepTheirDigests(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	var table strings.Builder
	for _, name := range slices.Sorted(slices.Values(registry.Shipped(experiments.Lessons))) {
		raw, _ := registry.Open(experiments.Lessons, name)
		file, err := decode.File(name, raw, nil, registry)
		if err != nil {
			t.Fatal(err)
		}
		result, err := run.Execute(file, run.Options{Seed: file.Study.Seed, Replications: 1})
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(&table, "%s %016x\n", name, result.Digest)
	}
	golden.Equal(t, "testdata/digests.txt", table.String())
}
