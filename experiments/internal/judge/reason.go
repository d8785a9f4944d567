package judge

import (
	"regexp"
	"strings"

	"nines/experiments/internal/vocabulary/fates"
)

// displayedReasons maps the stored wording of reasons to that of the manual.
var displayedReasons = strings.NewReplacer(
	fates.UntestedReason, "nearly all requests were declined",
	fates.WaitingReason, "asynchronous work is still pending",
	"no fault was left after", "all faults had ended by",
	"and there was no answer:", "and the request did not succeed:",
	"report missing", "reply missing",
	"reports missing", "replies missing",
)

// failedWorkload matches the name of the workload in the reason of the measure recovers.
var failedWorkload = regexp.MustCompile(`operations of ([^\s"]+) failed$`)

// DisplayReason words the Reason of a Quantity for a reader. The stored reason keeps its wording,
// so that one mapping serves the results folders of every release.
func DisplayReason(reason string) string {
	return failedWorkload.ReplaceAllString(displayedReasons.Replace(reason), `requests from "$1" failed`)
}
