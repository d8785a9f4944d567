package faultrate

import (
	"fmt"

	"nines/experiments"
)

// Has tells whether a fault has a rate.
func Has(f experiments.Fault) bool {
	_, wild := f.Harm.(experiments.Monkey)
	return (f.Life != nil || f.Every != nil) && f.Until == 0 && !wild && !f.Off() && !SparesAll(f)
}

// SparesAll tells whether a fault is a shock with hits: 0%, as at the first point of a curve.
func SparesAll(f experiments.Fault) bool { return f.Hits != nil && *f.Hits == 0 }

// CheckReplays returns an error if a fault plays a log. It has no rate, and a year without it would look too good.
func CheckReplays(scenarios ...*experiments.Scenario) error {
	for _, s := range scenarios {
		for _, f := range s.Faults {
			if f.Replay != nil {
				return fmt.Errorf("the fault %q replays a log, which only nines run and an ordinary sweep can do. "+
					"To estimate a year, fit failure rates to the log: in the place of replay, write records: {file: outages.csv, fleet: 400}, "+
					"with the number of all machines as the fleet", f.Name)
			}
		}
	}
	return nil
}
