package cli

import (
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/present"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/year"
	"nines/sim/words"
)

// needsMessages refuses a command that simulates, if one of its scenarios is computed. An empty world
// would meet every goal.
func needsMessages(command string, scenarios ...*experiments.Scenario) error {
	i := slices.IndexFunc(scenarios, (*experiments.Scenario).Computed)
	if i < 0 {
		return nil
	}
	return misused("nines %s needs requests and messages, but with %s none are simulated\n"+
		"to get its measures, use nines run, or nines sweep without --year; for nines %[1]s, remove that setting", command, computed.Setting(scenarios[i]))
}

// chosenVariants returns the variant of a name, or all if the name is empty. An unknown one is reported later.
func chosenVariants(file *experiments.File, variant string) []*experiments.Scenario {
	variants, _ := variantsOf(file, variant)
	return variants
}

// computedInstead returns the settings that turn all points of a file into computed ones, or nil if
// there are none. It tries them, because a variant or an axis may override them.
func (a *app) computedInstead(file *experiments.File) []string {
	settings := computed.Settings(file.Variants[0])
	if settings == nil || len(rates.Assumed(file.Variants[0])) > 0 { // only a year can add assumed rates
		return nil
	}
	changed, err := decode.File(file.Name, document.Print(file.Tree), settings, a.registry)
	isSimulated := func(s *experiments.Scenario) bool { return !s.Computed() }
	if err != nil || slices.ContainsFunc(changed.Scenarios(), isSimulated) {
		return nil
	}
	return settings
}

// alternative is the command that computes a scenario whose year may have no estimate. It is empty if
// there is none.
type alternative string

// alternativeTo returns that of a scenario as the user has named and changed it.
func (a *app) alternativeTo(file *experiments.File, command, name string, settings []string) alternative {
	more := a.computedInstead(file)
	if more == nil {
		return ""
	}
	args := []string{command, name}
	for _, setting := range slices.Concat(settings, more) {
		args = append(args, "--set", setting)
	}
	return alternative(commandLine(args...))
}

// giveUp returns what lets a study end early, which it may only if the user has a better way and has
// not asked for the whole budget.
func (c alternative) giveUp(spend bool) func(*year.Result) bool {
	if c == "" || spend {
		return nil
	}
	return answer.LacksEstimate
}

// tell prints the command below an answer that lacks an estimate.
func (c alternative) tell(page *present.Page) {
	if c != "" {
		page.Line("\nWithout --budget, nines stops as soon as an estimate is out of reach.")
		page.Line("%s:\n  %s", words.Capital(otherMethod), c)
	}
}

// warnOf is tell for a command whose output is JSON.
func (a *app) warnOf(c alternative) {
	if c != "" {
		a.printWarnings("an estimate is missing; " + otherMethod + ":  " + string(c))
	}
}

// after adds the command to an error that says why a scenario has no year.
func (c alternative) after(err error) error {
	_, isRefusal := errors.AsType[year.Refusal](err)
	if c == "" || !isRefusal {
		return err
	}
	return fmt.Errorf("%w\n%s:  %s", err, otherMethod, c)
}

const otherMethod = "this command leaves out the requests, and computes how often the data is unavailable"
