package answer

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
)

// ranked joins the caveats of a scenario's file with those of its results.
func ranked(lists ...caveat.List) caveat.List { return slices.Concat(lists...).Ranked() }

// onlyOfRuns are the caveats about a scenario's measurement window, which year and spof do not use.
var onlyOfRuns = []caveat.Code{caveat.MissedPeak, caveat.TooManyOperations}

// withoutWindow returns the caveats of a file, except those about its measurement window.
func withoutWindow(file *experiments.File) caveat.List { return file.Caveats.Without(onlyOfRuns...) }

// RemarksWithoutWindow returns the warnings of a freshly decoded file, except those about its measurement
// window. It relies on the order of file.Remarks: first the remarks on data files and ranges, then one
// warning for each other caveat.
func RemarksWithoutWindow(file *experiments.File) []string {
	others := file.Caveats.Without(caveat.DoubtfulData)
	ofInputs := file.Remarks[:len(file.Remarks)-len(others.Warnings())]
	return slices.Concat(ofInputs, others.Without(onlyOfRuns...).Warnings())
}

// unanimous returns the verdict that all variants have, or else Open.
func unanimous[T any](variants []T, verdict func(T) caveat.Verdict) caveat.Verdict {
	first := verdict(variants[0])
	if slices.ContainsFunc(variants, func(v T) bool { return verdict(v) != first }) {
		return caveat.Open
	}
	return first
}
