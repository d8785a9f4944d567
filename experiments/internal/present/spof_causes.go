package present

import (
	"slices"

	"nines/experiments/internal/verdicts/spof"
	"nines/sim/words"
)

// defaultBalancers says what the blamed machines are that the scenario does not name. It is empty if there are none.
func defaultBalancers(r *spof.Result) string {
	blamed := slices.DeleteFunc(r.Singles(spof.Stops), func(l *spof.Loss) bool { return !l.DefaultBalancer })
	switch len(blamed) {
	case 0:
		return ""
	case 1:
		return "The machine " + blamed[0].Target + " is the load balancer that nines puts in front of " + blamed[0].System + " by default."
	}
	return "The machines " + lossNames(blamed, 3) + " are load balancers that nines puts in front of their services by default."
}

// causeNotes says why single losses do lasting harm, as far as that is known.
func causeNotes(r *spof.Result) (notes []string) {
	partly := r.Singles(spof.Degrades)
	if slices.ContainsFunc(slices.Concat(r.Singles(spof.Stops), partly), func(l *spof.Loss) bool { return l.DefaultBalancer }) {
		notes = append(notes, "By default, each site of a service has one balancer. For a pair, write balancers: 2. If callers choose the machine themselves, write balancer: caller.")
	}
	// A site also takes machines that no request needs. So a system is blamed only if the loss of
	// one of its machines does harm by itself.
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
		notes = append(notes, "Some requests fail for good without "+lossNames(explained, 3)+": there is no health check for "+some(systems, 3)+
			", so a dead machine still gets requests. To add one, write check: 5s.")
	}
	if unexplained != nil {
		notes = append(notes, "Some requests fail for good without "+lossNames(unexplained, 3)+
			": the cause may be a balancer without health checks, too few machines for the load, or something with one copy that only some requests need.")
	}
	return notes
}

// reviewNotes points to the command that tries remedies, if a loss needs one.
func reviewNotes(r *spof.Result) []string {
	if r.StrictStatus() != spof.Found && r.Singles(spof.Degrades) == nil {
		return nil
	}
	return []string{"To simulate remedies and see what each saves, use nines review."}
}
