// Package digits keeps rounding from contradicting a verdict.
//
// An availability of 99.897% misses a goal of 99.9%, but with two decimals it reads 99.90%.
// Whatever prints a number beside its limit in a text asks [Format.Enough] how
// many digits it needs. The printed number is then below, at or above the limit exactly if the
// real one is.
package digits
