package importer

import (
	"fmt"
	"slices"

	"nines/experiments"
)

// This file warns about a scenario that fails without any fault. A load is a group of simulated clients. Its yield is
// its availability: Num successful requests out of Den sent.

// The shares of a load's requests that may fail in a run without faults before there is a warning.
const (
	guessedFailuresMax = 0.01
	tracedFailuresMax  = 0.5 // lower error rates may be real, and Fit compares them with the traces
)

func yieldOf(load string) string { return "yield(" + load + ")" }

// warnOfFailures adds a warning if too many requests of a load failed in the fault-free run, or if an untraced
// load sent none.
func (out *Import) warnOfFailures(load string, yield experiments.Quantity) {
	isTraced := slices.ContainsFunc(out.entries, func(e entry) bool { return e.load == load && e.Requests > 0 })
	if yield.Den == 0 {
		if !isTraced { // for a traced load, the fit already says "undecided"
			out.Warnings = append(out.Warnings, fmt.Sprintf("workload %q sent no request in the test run: use nines run to see whether its requests succeed", load))
		}
		return
	}
	allowed, remedy := guessedFailuresMax, "correct the guessed calls, times and load"
	if isTraced {
		allowed, remedy = tracedFailuresMax, "check the guesses, and whether the traces show a healthy system"
	}
	if failing := 1 - float64(yield.Num)/float64(yield.Den); failing > allowed {
		out.Warnings = append(out.Warnings, fmt.Sprintf("%.0f%% of the requests from %q fail even without a fault: %s", 100*failing, load, remedy))
	}
}
