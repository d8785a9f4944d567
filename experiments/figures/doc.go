// Package figures draws what a scenario asks for under figures, from its runs.
//
//	figures: [{kind: plane, fault: cut, y: yield(left), x: stale(left)}]
//	    │
//	    ▼                        metrics ──▶ curve, nines, bars, plane, frontier
//	experiments.Figure ── runs ──┤ series ──▶ timeline, distribution
//	                             │ first run ──▶ tasks, routes, history
//	                             └ pairs ──▶ differences
//	                                              │
//	                        plots.Figure ◀────────┘ ──▶ plots/1-plane-yield-stale.svg, .csv
//
// It depends on the runs alone, not on how or where they were made: a figure
// that is drawn later, from a results folder, is the same to the byte.
//
// The smallest program:
//
//	drawn, missing := figures.Draw(result)
//	for _, d := range drawn {
//		err := d.Write(file(d.FileName(figures.SVG)), figures.SVG, plots.Style{})
//		…
//	}
//
// # One picture, several sheets
//
// A study has dimensions: the variants, and each axis. A figure shows some of
// them, as lines and along an axis; by all others it is divided into sheets,
// for what differs in two ways at once explains nothing; only where a few lines
// or bars are all that there is do they share one sheet. Axes that advance in
// lockstep count as one. Measures of different units do not share an axis.
//
// What the runs do not show is missing, and said: a plain run varies no axis.
//
// # What is pooled
//
// A time line adds up its buckets over the replications; from six on, each has
// the interval of a ratio of sums. Faults are shaded where the schedule says
// when they strike. Where that is drawn, each run has its own times, and a
// shade would be that of one run only: they are named instead.
//
// A curve has the values and the intervals of the summary. Where nothing failed, that
// is 100 %. The bound of about 3/n is about runs, not requests, so only the table has it.
//
// Differences are paired by replication, and those of one picture are a family
// (Holm 1979).
//
// # Axes and words
//
// The values of an axis stand by size if all are times, shares, rates, sizes, numbers or counts of
// machines. Distributions stand at their means, unless two means are equal or one is infinite.
// Anything else is a name. Each scale suits its values, unless the author chooses one
// (experiments.View).
//
// A picture has words, such as "Partition length (s)". Its table has the names of the scenario,
// because scripts read it. An author's labels (experiments.Labels) replace both.
//
// # Tasks and routes
//
// A measure of your own needs Tasks and Phases for the first, and Hauls for the second. Above 24
// machines, tasks keeps the 5 that ended last and an even sample of 10; above 3,000 tasks on them,
// fewer. Above 36 machines, routes draws a site as one block, and above 20 sites neighbours share
// one; totals stay exact. The folder and the CSV have only what is drawn. Systems that share a
// machine count as one, with the name of the first. If all sites have "rack" in their names, the
// words are "same rack" and "other rack".
//
// # Histories
//
// A check of your own needs History. A history of more than 30 operations is not drawn, because
// a part of it would not explain the verdicts.
//
// # Glossary
//
//   - picture: what one entry under figures asks for
//   - sheet: one figure of it, with files of its own
//   - facet: the points of the study that a sheet shows
//   - track: one line of a time line
package figures
