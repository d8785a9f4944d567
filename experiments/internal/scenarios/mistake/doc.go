// Package mistake says what kind of mistake an error in a scenario is, and what was probably meant.
//
// The decoder leaves out errors that only follow from others, and adds hints to some. It goes by
// the fields of an [Error], never by its words. Wrap such an error with %w, so that [Of] finds it.
package mistake
