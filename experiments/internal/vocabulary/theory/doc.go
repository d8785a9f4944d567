// Package theory suggests analytical formulas for a scenario that lists none under "reference".
//
// Release 6678434 guessed which formulas apply, and always showed them. It sometimes guessed wrong,
// so a scenario now lists its own. Nothing marks a file as written for that release, and such a file
// must not silently lose its analytical results. So every file that might be one gets a note with
// the lines to add. The conditions here are looser than the old guesses: each suggestion states its
// assumption, and the scenario's author decides whether it holds.
package theory
