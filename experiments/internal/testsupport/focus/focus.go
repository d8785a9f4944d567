package focus

import (
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"

	"gonum.org/v1/gonum/stat/distuv"
)

const (
	variable  = "NINES_KINDS"
	otherKind = "it has no kind that " + variable + " names"
)

// Limited tells whether only some kinds are tested.
func Limited() bool { return os.Getenv(variable) != "" }

// Selection returns the kinds that are tested.
func Selection() (kinds.Selection, error) {
	if !Limited() {
		return nil, nil
	}
	return kinds.Select(systems.Builtin(), strings.Split(os.Getenv(variable), ",")...)
}

func selection(t testing.TB) kinds.Selection {
	t.Helper()
	selected, err := Selection()
	if err != nil {
		t.Fatal(variable+":", err)
	}
	return selected
}

// Kind skips a test unless a kind is selected.
func Kind(t testing.TB, kind *experiments.System) {
	t.Helper()
	if !selection(t).Has(kind.Kind) {
		t.Skip(otherKind)
	}
}

// Scenarios skips a test unless one of its scenarios has a system of a selected kind.
func Scenarios(t testing.TB, scenarios ...*experiments.Scenario) {
	t.Helper()
	if !slices.ContainsFunc(scenarios, selection(t).Matches) {
		t.Skip(otherKind)
	}
}

// Text is Scenarios for the variants in the text of a file.
func Text(t testing.TB, text string) {
	t.Helper()
	if Limited() {
		Scenarios(t, scenariotest.Decode(t, systems.Builtin(), text).Variants...)
	}
}

// falseAlarmMax is how often TooFew may reject a random selection from cases that are good enough.
const falseAlarmMax = 0.01

// TooFew tells whether less than a required percentage of the cases were good. The cases of a few
// kinds are a small sample, where one bad case says little, so they get a binomial test instead.
func TooFew(good, tried, percent int) bool {
	if !Limited() {
		return 100*good < percent*tried
	}
	chance := distuv.Binomial{N: float64(tried), P: float64(percent) / 100}
	return chance.CDF(float64(good)) < falseAlarmMax
}
