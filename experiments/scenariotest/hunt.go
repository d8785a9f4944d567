package scenariotest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/hunt"
	"nines/experiments/internal/verdicts/caveat"
)

// Hunt runs a scenario in so many worlds, each with other faults at other times, and fails if one
// breaks a rule: see package hunt. It then shows the smallest scenario that still breaks the rule,
// and how to run that world alone. It also fails if a rule that the scenario expects could be judged in
// fewer than half of the worlds.
//
//	func TestStore(t *testing.T) { scenariotest.Hunt(t, vocabulary(), text, 100) }
func Hunt(t *testing.T, registry *experiments.Registry, text string, worlds uint64) {
	t.Helper()
	file := Decode(t, registry, text)
	var ran []hunt.Coverage
	for world := uint64(1); world <= worlds; world++ {
		passed := t.Run(fmt.Sprintf("world=%d", world), func(t *testing.T) {
			result, err := hunt.Hunt(file, hunt.Options{Registry: registry, Seed: world, Worlds: 1})
			if err != nil {
				t.Fatal(err)
			}
			ran = append(ran, result.Coverage)
			if found := result.Found; found != nil {
				t.Errorf("%s: %s\nto repeat it:  go test -run '^%s$'\nthe smallest scenario that fails:\n%s",
					cmp.Or(found.Rule, "the run ends with an error"), found.Why, strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^"), found.YAML())
			}
		})
		if !passed {
			return // the next one would most likely be the same again
		}
	}
	if worlds == 0 || uint64(len(ran)) < worlds { // -run has chosen some
		return
	}
	if ran[0].Skipped != nil {
		t.Log(caveat.New(caveat.RulesNotHunted, ran[0].Skipped).Statement())
	}
	for _, r := range untested(ran) {
		t.Errorf("%s could be checked in only %d of %d fault schedules: try a longer run, or more operations", r.Text, r.Judged, r.Worlds)
	}
}

// untested returns the expected rules that several hunts together have judged too rarely.
func untested(hunts []hunt.Coverage) (rules []hunt.Rule) {
	for _, c := range hunts {
		for _, r := range c.Rules {
			if i := slices.IndexFunc(rules, func(sum hunt.Rule) bool { return sum.Text == r.Text }); i >= 0 {
				rules[i].Worlds += r.Worlds
				rules[i].Judged += r.Judged
			} else if r.Expected {
				rules = append(rules, r)
			}
		}
	}
	return slices.DeleteFunc(rules, hunt.Rule.Tested)
}
