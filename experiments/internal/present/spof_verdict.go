package present

import (
	"cmp"
	"slices"
	"strconv"

	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present/language"
	"nines/sim/words"
)

// spofSentences returns the verdict on a variant, and then what qualifies it. The JUnit case of a variant has
// them too.
func (w wording) spofSentences(r *spof.Result) []string {
	all := slices.Concat(w.findings(r), []string{w.collapseWarning(r), w.flappingWarning(r)}, w.regionWarnings(r))
	if r.SurvivesAll() {
		all = append(all, w.unevaluatedSites(r))
		if i := slices.IndexFunc(r.Losses, losesWrites); i >= 0 {
			all = append(all, w.say("Acknowledged writes are lost if {1} fails.", w.lossName(r.Losses[i])))
		}
	}
	if r.Status != spof.Found {
		all = append(all, w.longOutageWarning(r), w.lesserHarm(r))
	}
	return all
}

func losesWrites(l *spof.Loss) bool { return l.Single() && l.LostWrites > 0 }

// findings returns the sentences that state the verdict and name any lasting outages. The first is the
// headline and is never empty; the others may be.
func (w wording) findings(r *spof.Result) []string {
	switch fatal := w.fatalRegions(r); {
	case r.Status == spof.Found:
		return slices.Concat(w.pointFindings(r.Singles(spof.Stops)), []string{w.defaultBalancerNote(r), fatal}, w.concentratedPodFindings(r))
	case r.Status == spof.Unknown:
		pods := w.concentratedPodFindings(r)
		if r.Withheld {
			pods = w.podFindings(r.PodLosses())
		}
		return append([]string{w.say("Undecided whether there is a single point of failure: {1}.", w.Part("doubt", r.Why)), fatal}, pods...)
	case fatal != "": // first, because a reader might stop at "No single point of failure"
		return append([]string{fatal, w.say("No single machine or site causes such an outage.")}, w.podFindings(r.PodLosses())...)
	case r.PodLosses() != nil:
		return append(w.podFindings(r.PodLosses()), w.say("No machine or site failure caused a lasting outage."))
	}
	return []string{w.say("No single point of failure: no machine or site failure caused a lasting outage.")}
}

// pointFindings names the single points of failure, and says what the first one does.
func (w wording) pointFindings(points []*spof.Loss) []string {
	first, names := points[0], w.lossNames(points, namesInVerdict)
	headline := w.say("1 single point of failure: {1}.", names)
	if len(points) > 1 {
		headline = w.say("{1} single points of failure: {2}.", strconv.Itoa(len(points)), names)
	}
	all := []string{headline, w.say("If {1} fails, requests from {2} fail until it is repaired.", w.lossName(first), w.affectedWorkloads(first))}
	if first.Behind != "" {
		all = append(all, w.say("The requests get a response, but their asynchronous work does not complete in {1}.", w.quote(first.Behind)))
	}
	return all
}

// lesserHarm describes the worst machine or site failure short of a lasting outage: one with lasting
// errors, or else the slowest recovery. It may return "".
func (w wording) lesserHarm(r *spof.Result) string {
	if partly := r.Singles(spof.Degrades); partly != nil {
		name, harm := w.lossName(partly[0]), w.lastingErrors(partly[0])
		text := w.say("But if {1} fails, {2}.", name, harm)
		if w.longOutageWarning(r) != "" { // the previous sentence already begins with "But"
			text = w.say("And if {1} fails, {2}.", name, harm)
		}
		if len(partly) > 1 {
			text = language.Join(text, w.say("Some requests also keep failing if {1} fails.", w.anyOf(partly[1:], namesInAside)))
		}
		return text
	}
	isAllClear := r.Status == spof.None && r.Regions(spof.Stops) == nil && r.PodLosses() == nil
	if brief := r.Singles(spof.Recovers); brief != nil && isAllClear {
		slowest := slices.MaxFunc(brief, func(a, b *spof.Loss) int { return cmp.Compare(a.Recovered, b.Recovered) })
		return w.say("The slowest recovery took {1}, after {2} failed.", roundedDuration(slowest.Recovered), w.lossName(slowest))
	}
	return ""
}

// longOutageWarning warns of machine and site failures that cause a long but temporary outage. It skips those that
// findings already reports as losing all pods, and returns "" if none remain.
func (w wording) longOutageWarning(r *spof.Result) string {
	var losses []*spof.Loss
	var loads []string
	for _, l := range r.Losses {
		isTold := l.AllPodsOf != nil && l.Outcome == spof.Recovers && (l.Gathered != nil || r.SurvivesAll())
		down := l.Outages() // the workloads that have such an outage
		needsWarning := l.Single() && down != nil && !isTold
		if needsWarning {
			losses = append(losses, l)
			for _, h := range down {
				loads = words.Once(loads, h.Load)
			}
		}
	}
	switch names := w.anyOf(losses, namesInSentence); {
	case losses == nil:
		return ""
	case len(loads) > 1:
		return w.say("But nearly all requests of a workload fail for a minute or more if {1} fails.", names)
	case loads[0] == "": // the scenario has only one
		return w.say("But nearly all requests fail for a minute or more if {1} fails.", names)
	default:
		return w.say("But nearly all requests of {1} fail for a minute or more if {2} fails.", w.quote(loads[0]), names)
	}
}

// fatalRegions names the regions whose failure causes a lasting outage, or returns "".
func (w wording) fatalRegions(r *spof.Result) string {
	fatal := r.Regions(spof.Stops)
	if fatal == nil {
		return ""
	}
	text := w.say("If {1} fails, requests from {2} fail until it is restored.", w.lossName(fatal[0]), w.affectedWorkloads(fatal[0]))
	if len(fatal) > 1 {
		text = language.Join(text, w.say("There is also a lasting outage if {1} fails.", w.anyOf(fatal[1:], namesInVerdict)))
	}
	return text
}

// regionWarnings qualifies "no single point of failure" if a region failure is undecided or causes
// lasting errors.
func (w wording) regionWarnings(r *spof.Result) (sentences []string) {
	if r.Status != spof.None {
		return nil
	}
	if open := r.Regions(spof.Undecided); open != nil {
		sentences = append(sentences, w.say("The impact of losing {1} is undecided: {2}.", w.lossName(open[0]), w.Part("doubt", open[0].Why)))
	}
	if partly := r.Regions(spof.Degrades); partly != nil {
		sentences = append(sentences, w.say("If {1} fails, {2}.", w.lossName(partly[0]), w.lastingErrors(partly[0])))
	}
	return sentences
}

// unevaluatedSites names the site and the regions that have all the users. It is empty if there are none.
func (w wording) unevaluatedSites(r *spof.Result) string {
	places := slices.Concat(r.Singles(spof.Unjudged), r.Regions(spof.Unjudged))
	switch names := w.capital(w.lossNames(places, namesInSentence)); len(places) {
	case 0:
		return ""
	case 1:
		return w.say("{1} is not evaluated, because all clients are located there.", names)
	default:
		return w.say("{1} are not evaluated, because all clients are located there.", names)
	}
}
