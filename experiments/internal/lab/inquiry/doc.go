// Package inquiry answers the three questions of the lab's designer with the answers of review, spof
// and find --most, and imports what is dropped on the page. Their words are those of the commands.
//
// Each answer names the command that gives its numbers. A browser is several times slower than a
// terminal, so a question tells what it knows on the way. None says "met" or "none" before that is final: the
// page can then stop the work at any time, and keep the last one.
//
// The estimates of a year are those of one study, from its first trials on. A design without
// failure rates, such as an import, is reviewed with typical ones.
//
// A finding can be played. A loss is played as spof runs it. A failure mode strikes once, hits a
// machine of its class, and is repaired after a minute. A bottleneck is played at the lowest load that
// missed the goal.
//
// # The smallest program
//
//	answer, err := inquiry.Ask(inquiry.Question{Sort: "spof", Name: "design", Text: text}, registry, func(inquiry.Progress) {})
//
// # Glossary
//
//   - finding: a loss, a failure mode or a bottleneck.
//   - mark: what a finding says of a system or a zone, for the call graph.
package inquiry
