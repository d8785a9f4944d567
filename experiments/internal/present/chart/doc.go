// Package chart chooses the axes, the labels and the legend of a figure. The figures of sweep and of
// sweep --year both ask it, so the same values give the same picture.
//
//	values of a study's axis ── Style.Along ──▶ x: its scale, range and label
//	estimates of a measure ─── Style.Scaled ──▶ y: the same
//	variants and settings ──── Style.Series ──▶ what a legend says
//	                                │
//	                           Style.Apply ──▶ the author's labels and names
//
// # Two kinds of words
//
// A picture has words: "Partition length (s)", "30 days". The table of a figure names the same things
// as the scenario does, "cut.for, ns" and "wear.life=exponential(30d)", because scripts read it. An
// author's own labels and names replace both.
//
// # Scales
//
// Shares that span tens of per cent are linear, those that differ above 90 % are nines, and
// positive values that span a factor of twenty are logarithmic. An author's scale wins. A range that
// begins at 0 rules out logarithms.
package chart
