package present

import (
	"fmt"
	"strconv"
	"strings"

	"nines/experiments/internal/failure/spof"
	"nines/sim/words"
)

// This file names the failures (spof.Loss) that nines spof simulates. Gathered is set if earlier outages
// had concentrated pods on the node or site that fails. Its Crowding is set if those are only some of the
// pods of a deployment.

// How many names a sentence lists before it only counts the rest. The limits keep the answer on one screen.
const (
	namesInAside    = 2 // in a secondary clause or a table cell
	namesInSentence = 3
	namesInSummary  = 4 // in a one-line summary that is little more than the list
	namesInVerdict  = 6 // in the main finding
)

// lossName names what fails, for a sentence: db.1, site "a", or pool.2 with all pods of "web".
func lossName(l *spof.Loss) string {
	if l.Gathered == nil {
		return targetName(l)
	}
	if c := l.Gathered.Crowding; c != nil {
		return fmt.Sprintf("%s with %d of %d pods of %q", targetName(l), c.Pods, c.Of, c.Deployment)
	}
	return targetName(l) + " with all pods of " + listUpTo(words.Quoted(l.AllPodsOf), namesInAside)
}

// lossLabel is lossName without quotation marks, for the label of a row.
func lossLabel(l *spof.Loss) string { return strings.ReplaceAll(lossName(l), `"`, "") }

// targetName names the machine, system, site or region that fails, without mentioning its pods.
func targetName(l *spof.Loss) string {
	switch l.Sort {
	case spof.Site:
		return "site " + strconv.Quote(l.Target)
	case spof.Region:
		return "region " + strconv.Quote(l.Region)
	case spof.System:
		return "all of " + strconv.Quote(l.Target)
	}
	return l.Target
}

func eachLoss(losses []*spof.Loss, name func(*spof.Loss) string) (names []string) {
	for _, l := range losses {
		names = append(names, name(l))
	}
	return names
}

// lossNames lists up to limit failures, joined by "and".
func lossNames(losses []*spof.Loss, limit int) string {
	return listUpTo(eachLoss(losses, lossName), limit)
}

// lossLabels is lossNames for a table cell or a label.
func lossLabels(losses []*spof.Loss) string {
	return listUpTo(eachLoss(losses, lossLabel), namesInSummary)
}

// lossNamesWithOr lists up to limit failures, joined by "or". In a condition, "and" would suggest that they
// must happen together.
func lossNamesWithOr(losses []*spof.Loss, limit int) string {
	names := eachLoss(losses, lossName)
	if others := len(names) - limit; others > 1 {
		names = append(names[:limit], fmt.Sprintf("any of %d others", others))
	}
	return words.List(names, "or")
}

// affectedWorkloads lists the workloads, or their request types, that a failure stops.
func affectedWorkloads(l *spof.Loss) string {
	var names []string
	for _, name := range l.Affected {
		names = append(names, spof.QuoteAffected(name))
	}
	return listUpTo(names, namesInSentence)
}

// lastingErrors states the steady-state error rate of the worst-affected workload.
func lastingErrors(l *spof.Loss) string {
	var from string
	if len(l.Affected) > 0 { // a stored result may lack it
		from = " from " + spof.QuoteAffected(l.Affected[0])
	}
	return percent(l.Failing) + "% of requests" + from + " keep failing"
}

// ofWorkload names the workload that a percentage refers to. Results omit the name if the scenario has
// only one workload.
func ofWorkload(name string) string {
	if name == "" {
		return ""
	}
	return " of " + strconv.Quote(name)
}
