package present

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/failure/spof"
	"nines/sim/words"
)

// This file describes simulated failures (spof.Loss) that take down all pods of a deployment. Gathered is
// set if earlier outages had concentrated pods on the node or site that fails.

// podFindings describes the first of the ranked failures that take down all pods of a deployment, and how
// to prevent it. Any sentence but the first may be empty.
func podFindings(losses []*spof.Loss) []string {
	if len(losses) == 0 {
		return nil
	}
	worst := losses[0]
	return []string{podsPlace(worst), podsHarm(worst), otherDeployments(losses), podsRemedy(worst)}
}

// concentratedPodFindings is a shorter podFindings, for use after a more serious finding. It covers only pods
// concentrated by earlier outages, which a reader cannot see in the scenario.
func concentratedPodFindings(r *spof.Result) []string {
	return podFindings(slices.DeleteFunc(r.PodLosses(), func(l *spof.Loss) bool { return l.Gathered == nil }))
}

// podsPlace says where all the pods run, and which earlier outages moved them there.
func podsPlace(l *spof.Loss) string {
	if l.Gathered == nil {
		return fmt.Sprintf("Every pod of %s runs on %s.", listUpTo(words.Quoted(l.AllPodsOf), namesInSentence), targetName(l))
	}
	var earlier []string
	for _, name := range l.Gathered.After {
		if isMachine := strings.Contains(name, "."); !isMachine {
			name = "site " + strconv.Quote(name)
		}
		earlier = append(earlier, name)
	}
	return fmt.Sprintf("All pods of %s end up on %s after an outage of %s.", listUpTo(words.Quoted(l.AllPodsOf), namesInSentence), targetName(l), listUpTo(earlier, namesInSentence))
}

// podsHarm says for how long requests fail when the pods are lost. It returns "" for lasting errors, which
// another sentence reports (see lesserHarm).
func podsHarm(l *spof.Loss) string {
	switch {
	case l.Outcome == spof.Degrades:
		return ""
	case l.Outcome == spof.Harmless:
		return "No request failed when those pods were lost."
	case l.Outages() != nil:
		return "If those pods are lost, nearly all requests of a workload fail for " + roundedDuration(l.Recovered) + "."
	}
	return "If those pods are lost, requests fail for " + roundedDuration(l.Recovered) + "."
}

// otherDeployments names the deployments that lose all pods in some failure other than the first, or
// returns "".
func otherDeployments(losses []*spof.Loss) string {
	var others []string
	for _, l := range losses {
		for _, name := range l.AllPodsOf {
			if !slices.Contains(losses[0].AllPodsOf, name) {
				others = words.Once(others, name)
			}
		}
	}
	if others == nil {
		return ""
	}
	return "A single failure can also take down every pod of " + listUpTo(words.Quoted(others), namesInSentence) + "."
}

func podsRemedy(l *spof.Loss) string {
	switch {
	case l.Gathered == nil:
		return "Run at least two pods, and keep them apart."
	case l.Sort == spof.Site:
		return "To keep them apart, set deploy.anti-affinity to zone."
	}
	return "To keep them apart, set deploy.anti-affinity to node."
}
