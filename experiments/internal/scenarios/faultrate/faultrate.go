package faultrate

import "nines/experiments"

// Has tells whether a fault has a rate.
func Has(f experiments.Fault) bool {
	_, wild := f.Harm.(experiments.Monkey)
	return (f.Life != nil || f.Every != nil) && f.Until == 0 && !wild && !f.Off()
}
