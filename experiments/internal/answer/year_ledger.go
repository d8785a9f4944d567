package answer

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/year"
	"nines/sim/words"
)

// NoFault asks for the ledger of the time without faults.
const NoFault = "none"

// CheckLedger refuses a name that can mean no failure mode, before any work is done. A name is that of a
// fault, NoFault, or the name of one mode, which begins with that of its fault. It may be empty.
func CheckLedger(name string, variants []*experiments.Scenario) error {
	known := []string{NoFault}
	for _, s := range variants {
		for _, f := range s.Faults {
			if faultrate.Has(f) {
				known = words.Once(known, f.Name)
			}
		}
		for _, l := range s.Loads {
			if l.Open != nil && l.Open.Surges != nil { // a surge is a risk too, and the study gives it its name
				return nil
			}
		}
	}
	if name == "" || name == modes.CalmName || slices.ContainsFunc(known, func(fault string) bool { return isModeOf(name, fault) }) {
		return nil
	}
	return fmt.Errorf("no fault with a rate is called %q; want %s", name, words.List(known, "or"))
}

// isModeOf tells whether the name of a mode begins with that of a fault.
func isModeOf(mode, fault string) bool {
	rest, found := strings.CutPrefix(mode, fault)
	return found && (rest == "" || strings.ContainsAny(rest[:1], ":, "))
}

// HasLedgers tells whether any variant has one.
func (y *AllYears) HasLedgers() bool {
	return slices.ContainsFunc(y.All(), func(one OneYear) bool { return one.Ledgers != nil })
}

// ledgersOf returns those of the mode that has a name, or else of all modes whose name begins with it.
func ledgersOf(study *year.Study, name string) []estimate.Audit {
	if name == "" {
		return nil
	}
	if name == NoFault {
		name = modes.CalmName
	}
	if all := study.Audit(func(mode string) bool { return mode == name }); all != nil {
		return all
	}
	return study.Audit(func(mode string) bool { return isModeOf(mode, name) })
}
