// Package tails forces rare, long draws, such as a record that takes minutes or a sync that stalls.
//
// A run that is short beside a year misses such a draw, but its chance is known. [Install] makes a
// copy of a scenario for one world, in which each distribution of time with a rare tail is behind a
// [Tap]. The tap counts the draws, divides the tail into a few [Band]s, and can be armed to return a
// given length once. So the harm of a band in a year is
//
//	draws a year × the band's chance × the harm of one forced draw
//
// # How the taps get there
//
// A scenario cannot be decoded again without its file, and the table of a kind can print its values
// but does not hand them out. So the options are copied by reflection, which needs no help from
// their kind. Only what leads to a tap is copied. All else is shared with the original, and keeps its
// identity.
//
// Reflection does not see into functions. A kind that draws through a closure which it has made
// while it was decoded bypasses its tap. Such draws, and those of a distribution that package dist does
// not know, come only by chance.
package tails
