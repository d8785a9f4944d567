// Package estimate turns the trials of the failure modes into the downtime of a year, with bounds
// that hold at all times. It simulates nothing.
//
//	|← Unknown.Less ←|← Guessed ←|← margin ← Minutes → margin →|→ Untried →|→ Unknown.More →| Omitted
//	Low                                                                                  High
//
// The margins are a confidence interval for the sum of the modes. The other parts are worst cases.
// A goal is missed if Low is above the downtime that it allows, and met if High and Omitted together
// are within it. terms.go has one function for each part, and docs/evidence/year-method.md explains them.
//
// The smallest program is
//
//	var table estimate.Table
//	table.Update(failureModes)
//	interval := table.Estimate(estimate.Yield).Interval(0.95)
//
// # Glossary
//
//   - row: a mode with its trials.
//   - sample: a trial of a randomly drawn incident. A stress is no sample.
//   - soak: a trial that holds the lasting state of a sample at the real load.
//   - measure: the share whose downtime is estimated, such as the yield.
//   - line: the estimate of a row for one measure.
package estimate
