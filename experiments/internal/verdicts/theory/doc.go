// Package theory suggests closed forms for a scenario that names none.
//
// Release 6678434 guessed which closed forms apply, and showed them unasked. It guessed
// wrong at times, so a scenario now names its own. An old scenario file has no mark of its
// age, and must not lose its theory in silence. So every file that might be one gets a
// remark with the lines to write. The conditions here are wider than the old guesses, and
// the author decides whether the stated assumption holds.
package theory
