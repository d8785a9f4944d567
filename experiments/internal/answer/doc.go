// Package answer holds what the commands year, review, spof, find, hunt and sweep --year have found: each
// answer as a value, with its verdict and its stored form. The command line and the lab both call it.
//
//	Estimator, Reviewer, spof, find, hunt ──▶ Answer ─┬─▶ Verdict ──▶ exit code
//	                 a results folder ──▶ Read… ──┘   ├─▶ JSON, which the folder stores
//	                                                  └─▶ package present, which words it
//
// The package makes no sentences. The English that it holds is part of a stored format: the names of
// configurations, and the values within caveats. Labels for figures come from the caller.
//
// The JSON of an answer is a promise. A reader checks all that the wording relies on, because a folder
// may be damaged or a stranger's, and fills in what older formats lack. Each answer has a method Qualify,
// which gives it the ranked caveats that all its outputs show.
//
// # Glossary
//
//   - BadMinutes: the yearly downtime, weighted by the share of requests that fail.
//   - Budget: the error budget, the downtime that the goal allows.
//   - Omitted: the allowance for failures too rare to appear in the trials.
//   - Judged: the numbers that the goal applies to. They may count incomplete asynchronous work as downtime.
//   - Rules: the expectations other than the availability goal.
//   - Losses: incidents of data loss a year.
//   - flip: the value of an input at which the verdict changes; its break-even value.
//   - Doubt: the largest uncertainty behind an undecided goal.
//   - Unknown.What: something that matters but was not simulated.
//   - NoAllClear: why "met" is ruled out, if the scenario may lack calls between services.
//   - point: one configuration of a sweep. A line joins the points that differ in only one axis.
package answer
