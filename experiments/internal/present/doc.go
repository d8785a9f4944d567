// Package present words results, and draws them.
//
//	answer.Answer ──▶ Document ──▶ package layout ──▶ terminal, HTML, Markdown, the lab
//	              ├─▶ Figure
//	              └─▶ JUnit
//	runs, registry ─▶ Page ──▶ text
//
// It opens no file and knows neither flags nor the environment, so a terminal
// and a browser can share it. The caller says how wide a text may be, and
// where it goes.
//
// # Answers
//
// Each answer is worded once, by its view, as a document whose parts have priorities. Whatever decides if a
// number is fit to show is asked in that one place, or belongs to package answer, which also explains the
// terms. The files view*.go word one variant's year, for year, review and sweep --year alike.
//
// Sentences are made by wording.say, which translates a template before it fills it. Those of find without
// --most, of hunt and of the curves are English only.
//
// # Availability curves
//
// The summary of sweep --year describes the first axis whose values are quantities, or else the
// first whose values are counts. Curves that cross the goal come first. Without a goal, the summary
// names the worst and the best configuration, and a heat map shows nines instead of verdicts. A
// third axis gives one heat map per value. Where completed work (the measure fulfilled) decides the
// goal, all numbers refer to that measure.
//
// The analytical curve is the scenario's first reference for yield or fulfilled over the whole run.
// Its tolerance applies only to plain runs. With several workloads, the reference must be written
// for those that the yearly estimate counts.
//
// The value at which a curve crosses the goal is interpolated between two neighbouring values:
//
//   - If a third value confirms a power law, with an exponent within 20%, the interpolation is
//     logarithmic.
//   - Otherwise the curve is assumed to lie between its chord and the neighbouring secants, and the
//     summary names the conservative end of that range.
//   - The interval of the crossing covers these ranges for both edges of the confidence band. The
//     summary says "may reach" if the goal could be missed more than 25% away from the crossing.
//   - With only two values, the summary names the one that meets the goal, and the interval spans both.
//   - If a curve crosses several times, or has a gap on the side that meets the goal, the summary
//     lists the values instead.
//
// A configuration is shown without its estimate if its confidence interval contains the error
// budget and extends to ten times the estimate.
//
// # Glossary
//
//   - page: a buffer of human-readable output
//   - subject: anything with a name that can be listed and explained
//   - topic: a subject that is a text in the folder texts
package present
