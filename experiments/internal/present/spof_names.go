package present

import (
	"fmt"
	"strconv"
	"strings"

	"nines/experiments/internal/failure/spof"
	"nines/experiments/stats"
)

// lossName names what fails, for a sentence: db.1, site "a", or pool.2 with all pods of "web". The Crowding of
// gathered pods is set if those are only some of the pods of a deployment.
func (w wording) lossName(l *spof.Loss) string {
	if l.Gathered == nil {
		return w.targetName(l)
	}
	if c := l.Gathered.Crowding; c != nil {
		return w.say("{1} with {2} of {3} pods of {4}", w.targetName(l), fmt.Sprint(c.Pods), fmt.Sprint(c.Of), w.quote(c.Deployment))
	}
	return w.say("{1} with all pods of {2}", w.targetName(l), w.deployments(l, namesInAside))
}

// lossLabel is lossName without quotation marks, for the label of a row.
func (w wording) lossLabel(l *spof.Loss) string { return strings.ReplaceAll(w.lossName(l), `"`, "") }

// targetName names the machine, system, site or region that fails, without mentioning its pods.
func (w wording) targetName(l *spof.Loss) string {
	switch l.Sort {
	case spof.Site:
		return w.say("site {1}", w.quote(l.Target))
	case spof.Region:
		return w.say("region {1}", w.quote(l.Region))
	case spof.System:
		return w.say("all of {1}", w.quote(l.Target))
	}
	return l.Target
}

// deployments lists up to limit of those that lose all their pods in a failure.
func (w wording) deployments(l *spof.Loss, limit int) string {
	return w.upTo(w.quoteEach(l.AllPodsOf), limit)
}

func eachLoss(losses []*spof.Loss, name func(*spof.Loss) string) (names []string) {
	for _, l := range losses {
		names = append(names, name(l))
	}
	return names
}

// lossNames lists up to limit failures, joined by "and".
func (w wording) lossNames(losses []*spof.Loss, limit int) string {
	return w.upTo(eachLoss(losses, w.lossName), limit)
}

// lossLabels is lossNames for a table cell or a label.
func (w wording) lossLabels(losses []*spof.Loss) string {
	return w.upTo(eachLoss(losses, w.lossLabel), namesInSummary)
}

// anyOf lists up to limit failures, joined by "or". In a condition, "and" would suggest that they must happen
// together.
func (w wording) anyOf(losses []*spof.Loss, limit int) string {
	names := eachLoss(losses, w.lossName)
	if others := len(names) - limit; others > 1 {
		names = append(names[:limit], w.say("any of {1} others", strconv.Itoa(others)))
	}
	if len(names) < 2 {
		return w.list(names)
	}
	last := len(names) - 1
	return w.say("{1} or {2}", w.series(names[:last]), names[last])
}

// affected quotes a stored workload, which may be followed by a request type in parentheses.
func (w wording) affected(name string) string {
	workload, requests, _ := strings.Cut(name, " (")
	return w.withDetail(w.quote(workload), strings.TrimSuffix(requests, ")"))
}

// affectedWorkloads lists the workloads, or their request types, that a failure stops.
func (w wording) affectedWorkloads(l *spof.Loss) string {
	var names []string
	for _, name := range l.Affected {
		names = append(names, w.affected(name))
	}
	return w.upTo(names, namesInSentence)
}

// lastingErrors states the steady-state error rate of the worst-affected workload.
func (w wording) lastingErrors(l *spof.Loss) string {
	if len(l.Affected) == 0 { // a stored result may lack it
		return w.say("{1}% of requests keep failing", percent(l.Failing))
	}
	return w.say("{1}% of requests from {2} keep failing", percent(l.Failing), w.affected(l.Affected[0]))
}

// shareOfWorkload formats a share of requests. Results omit the name of the workload if the scenario has
// only one.
func (w wording) shareOfWorkload(share stats.Number, workload string) string {
	if workload == "" {
		return percent(share) + "%"
	}
	return w.say("{1}% of {2}", percent(share), w.quote(workload))
}
