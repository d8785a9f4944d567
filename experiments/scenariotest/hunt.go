package scenariotest

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/hunt"
)

// Hunt runs a scenario in so many worlds, each with other faults at other times, and fails if one
// breaks a rule: see package hunt. It then shows the smallest scenario that still breaks the rule,
// and how to run that world alone.
//
//	func TestStore(t *testing.T) { scenariotest.Hunt(t, vocabulary(), text, 100) }
func Hunt(t *testing.T, registry *experiments.Registry, text string, worlds uint64) {
	t.Helper()
	file := Decode(t, registry, text)
	for world := uint64(1); world <= worlds; world++ {
		passed := t.Run(fmt.Sprintf("world=%d", world), func(t *testing.T) {
			result, err := hunt.Hunt(file, hunt.Options{Registry: registry, Seed: world, Worlds: 1})
			if err != nil {
				t.Fatal(err)
			}
			if found := result.Found; found != nil {
				t.Errorf("%s: %s\nto repeat it:  go test -run '^%s$'\nthe smallest scenario that fails:\n%s",
					cmp.Or(found.Rule, "the run ends with an error"), found.Why, strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^"), found.YAML())
			}
		})
		if !passed {
			return // the next one would most likely be the same again
		}
	}
}
