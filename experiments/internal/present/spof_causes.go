package present

import (
	"slices"
	"strconv"

	"nines/experiments/internal/failure/spof"
	"nines/sim/words"
)

// This file explains the findings of nines spof. A spof.Loss is one simulated failure. Its outcome Stops is
// a lasting outage, and Degrades means lasting errors. Singles selects machine and site failures by
// outcome. Unchecked names the affected systems that have no health check. StrictStatus also counts region
// failures.

// defaultBalancerNote explains single points of failure that are implicit load balancers, which users will
// not find in their scenario. It returns "" if there are none.
func defaultBalancerNote(r *spof.Result) string {
	blamed := slices.DeleteFunc(r.Singles(spof.Stops), func(l *spof.Loss) bool { return !l.DefaultBalancer })
	switch len(blamed) {
	case 0:
		return ""
	case 1:
		return "The machine " + blamed[0].Target + " is the load balancer that nines puts in front of " + strconv.Quote(blamed[0].System) + " by default."
	}
	return "The machines " + lossNames(blamed, namesInSentence) + " are load balancers that nines puts in front of their services by default."
}

// causeNotes explains why machine and site failures cause lasting errors, and which setting would help.
func causeNotes(r *spof.Result) (notes []string) {
	partly := r.Singles(spof.Degrades)
	if slices.ContainsFunc(slices.Concat(r.Singles(spof.Stops), partly), func(l *spof.Loss) bool { return l.DefaultBalancer }) {
		notes = append(notes, "By default, a service has one load balancer per site. For a redundant pair, set `balancers: 2`. For client-side load balancing, set `balancer: caller`.")
	}
	// A site failure also takes down machines that no request needs. A missing health check is therefore
	// blamed only if crashing one machine of that system causes lasting errors on its own.
	var systems []string
	for _, l := range partly {
		if slices.Contains(l.Unchecked, l.System) {
			systems = words.Once(systems, l.System)
		}
	}
	var explained, unexplained []*spof.Loss
	for _, l := range partly {
		if slices.ContainsFunc(l.Unchecked, func(system string) bool { return slices.Contains(systems, system) }) {
			explained = append(explained, l)
		} else {
			unexplained = append(unexplained, l)
		}
	}
	if explained != nil {
		notes = append(notes, "Some requests keep failing if "+lossNamesWithOr(explained, namesInSentence)+" fails: there is no active health check for "+listUpTo(words.Quoted(systems), namesInSentence)+
			", so a crashed machine still receives requests. To add a health check, set `check: 5s`.")
	}
	if unexplained != nil {
		notes = append(notes, "Some requests keep failing if "+lossNamesWithOr(unexplained, namesInSentence)+
			" fails: the cause may be a load balancer without health checks, too little remaining capacity, or an unreplicated dependency that only some requests need.")
	}
	return notes
}

// reviewCommandHint points to the command that tries remedies, if a loss needs one.
func reviewCommandHint(r *spof.Result) []string {
	if r.StrictStatus() != spof.Found && r.Singles(spof.Degrades) == nil {
		return nil
	}
	return []string{"To simulate remedies and see how much downtime each saves, use nines review."}
}
