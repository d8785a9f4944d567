package faultrate

import "nines/experiments"

// Has tells whether a fault has a rate.
func Has(f experiments.Fault) bool {
	_, wild := f.Harm.(experiments.Monkey)
	return (f.Life != nil || f.Every != nil) && f.Until == 0 && !wild && !f.Off() && !SparesAll(f)
}

// SparesAll tells whether a fault is a shock with hits: 0%, as at the first point of a curve.
func SparesAll(f experiments.Fault) bool { return f.Hits != nil && *f.Hits == 0 }
