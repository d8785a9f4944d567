package present

import (
	"cmp"
	"slices"

	"nines/experiments/internal/failure/spof"
	"nines/sim/words"
)

// This file explains the findings of nines spof. Unchecked names the affected systems that have no health check.

// spofNotes returns the likely causes, useful flags, and a warning if the baseline itself has errors.
func (w wording) spofNotes(r *spof.Result) (texts []string) {
	if r.Status == spof.Found && r.Why != "" {
		texts = append(texts, w.say("There may be more: {1}.", w.Part("doubt", r.Why)))
	}
	if r.Status != spof.Found && r.Regions(spof.Stops) != nil {
		texts = append(texts, w.say("With --strict, a lasting outage after a region failure gives exit code 1."))
	}
	if r.Singles(spof.Undecided) != nil || r.Regions(spof.Undecided) != nil {
		texts = append(texts, w.say("Use --watch to set how long each failure is observed."))
	}
	texts = slices.Concat(texts, w.causeNotes(r), w.collapseNotes(r), w.baselineNotes(r))
	if r.StrictStatus() == spof.Found || r.Singles(spof.Degrades) != nil {
		texts = append(texts, w.say("To simulate remedies and see how much downtime each saves, use nines review."))
	}
	return texts
}

// baselineNotes warns if requests fail without any failure.
func (w wording) baselineNotes(r *spof.Result) []string {
	const healthyYield = 0.999 // a baseline with three nines needs no comment
	worst := spof.LoadYield{Yield: r.Baseline}
	if len(r.Baselines) > 0 {
		worst = slices.MinFunc(r.Baselines, func(a, b spof.LoadYield) int { return cmp.Compare(a.Yield, b.Yield) })
	}
	switch {
	case worst.Yield >= healthyYield || r.Horizon == 0:
		return nil
	case worst.Load == "":
		return []string{w.say("Even with no failure, only {1}% of the requests succeed.", percent(worst.Yield))}
	}
	return []string{w.say("Even with no failure, only {1}% of the requests of {2} succeed.", percent(worst.Yield), w.quote(worst.Load))}
}

// defaultBalancerNote explains single points of failure that are implicit load balancers, which users will
// not find in their scenario. It returns "" if there are none.
func (w wording) defaultBalancerNote(r *spof.Result) string {
	blamed := slices.DeleteFunc(r.Singles(spof.Stops), func(l *spof.Loss) bool { return !l.DefaultBalancer })
	switch len(blamed) {
	case 0:
		return ""
	case 1:
		return w.say("The machine {1} is the load balancer that nines puts in front of {2} by default.", blamed[0].Target, w.quote(blamed[0].System))
	}
	return w.say("The machines {1} are load balancers that nines puts in front of their services by default.", w.lossNames(blamed, namesInSentence))
}

// causeNotes explains why machine and site failures cause lasting errors, and which setting would help.
func (w wording) causeNotes(r *spof.Result) (texts []string) {
	partly := r.Singles(spof.Degrades)
	if slices.ContainsFunc(slices.Concat(r.Singles(spof.Stops), partly), func(l *spof.Loss) bool { return l.DefaultBalancer }) {
		texts = append(texts, w.say("By default, a service has one load balancer per site. For a redundant pair, set `balancers: 2`. For client-side load balancing, set `balancer: caller`."))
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
		texts = append(texts, w.say("Some requests keep failing if {1} fails: there is no active health check for {2}, so a crashed machine still receives requests. To add a health check, set `check: 5s`.",
			w.anyOf(explained, namesInSentence), w.upTo(w.quoteEach(systems), namesInSentence)))
	}
	if unexplained != nil {
		texts = append(texts, w.say("Some requests keep failing if {1} fails: the cause may be a load balancer without health checks, too little remaining capacity, or an unreplicated dependency that only some requests need.",
			w.anyOf(unexplained, namesInSentence)))
	}
	return texts
}
