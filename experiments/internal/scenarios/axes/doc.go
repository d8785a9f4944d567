// Package axes reads the values of a study's axis as numbers. Figures and tables both ask it, so a
// value has the same place in all of them.
//
//	1s, 2s, 5s                         times
//	1%, 5%                             shares
//	exponential(7d), exponential(30d)  times: a distribution stands at its mean
//	random(1, api), random(2, api)     numbers of machines
//	one, quorum, all                   categories, which have no numbers
//
// An axis is numeric only if all its values are of one dimension, and no two of them are equal.
package axes
