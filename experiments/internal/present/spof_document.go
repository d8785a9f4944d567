package present

import (
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present/architecture"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
)

// This file and those beside it word the answer of nines spof, the search for single points of failure. A
// spof.Loss is one simulated failure. Its outcome Stops is a lasting outage, and Degrades means lasting errors.
// Singles selects machine and site failures by outcome. Regions does the same for region failures, which only
// StrictStatus counts.
//
// A Fragile failure leaves the system at risk of overload collapse. PodLosses take down all pods of a
// deployment. Gathered is set if earlier outages had concentrated pods on the node or site that fails. Cost
// is the share of requests that the worst-affected workload (load) loses within Horizon. Withheld means
// undecided only because the scenario may lack calls.

// spofView words the answer for all variants, or for one of them alone.
type spofView struct {
	wording
	src Source
	*answer.Weaknesses
}

func (v spofView) alone(r *spof.Result) spofView { return spofView{v.wording, v.src, v.Alone(r)} }

func (v spofView) document() layout.Document {
	d := v.src.document(v.say("Single points of failure"), v.Stamp, v.Seed)
	d.Add(v.comparisonSection())
	for i, r := range v.All() {
		one, leads := v.alone(r), r.Variant == v.Variant
		d.Add(ofVariant(i, leads, one.verdictSection(), one.architectureSection(leads), one.lossesSection())...)
	}
	d.Add(v.src.scenarioSection())
	return d
}

// comparisonSection is empty unless there are several variants.
func (v spofView) comparisonSection() (s layout.Section) {
	if v.Variants == nil {
		return s
	}
	t := layout.Table{Columns: []layout.Column{{Title: v.say("Variant")}, {Title: v.say("Single points of failure"), Holds: layout.Words}}}
	for i, r := range v.Variants {
		t.Add(layout.Cell{Text: r.Variant, Link: variantID(i)}, layout.Cell{Text: v.summary(r), Tone: v.alone(r).tone()})
	}
	s.Add(t, layout.At(layout.Summary).Or(v.insteadOfOtherVariants(v.RankedCaveats, v.Variant)...))
	return s
}

// tone returns the colour of the verdict. It is Bad exactly if a single point of failure was found, and
// Good only if there are no lasting errors, long outages, lost deployments or risks of collapse either.
func (v spofView) tone() layout.Tone {
	doubtful := slices.Concat(v.Singles(spof.Degrades), v.Regions(spof.Degrades), v.Fragile(), v.Flapping(), v.PodLosses())
	isSound := v.StrictStatus() == spof.None && len(doubtful) == 0 && v.Collapse == nil && v.longOutageWarning(v.Result) == ""
	return toneOf(answer.StatusOf(isSound && !v.Interrupted, v.Verdict() == answer.Missed))
}

// verdict returns that on the variant that leads, without its caveats.
func (v spofView) verdict() layout.Verdict {
	sentences := v.spofSentences(v.Result)
	verdict := layout.Verdict{Tone: v.tone(), Headline: sentences[0], Text: language.Join(sentences[1:]...), Gist: v.gist(), Facts: v.facts()}
	if v.Interrupted {
		verdict.Headline = language.Join(v.interrupted(), verdict.Headline)
	}
	if v.Variant != "" {
		verdict.Subject = v.say("Variant {1}", v.quote(v.Variant))
	}
	return verdict
}

// verdictSection returns the verdict on one variant, and what can be done.
func (v spofView) verdictSection() layout.Section {
	s, verdict := layout.Section{Topic: layout.OnVerdict}, v.verdict()
	verdict.Text = language.Join(verdict.Text, leadingCaveats(v.RankedCaveats).In(v.Language))
	s.Add(verdict, layout.List(v.spofNotes(v.Result)))
	return s
}

// gist returns the most serious finding in a few words.
func (v spofView) gist() string {
	r := v.Result
	partly := r.Singles(spof.Degrades)
	allRecover := partly == nil && r.Singles(spof.Undecided) == nil
	switch {
	case r.Status == spof.Found && len(r.Points) == 1:
		return v.say("Single point of failure: {1}", v.lossLabels(r.Singles(spof.Stops)))
	case r.Status == spof.Found:
		return v.say("Single points of failure: {1}", v.lossLabels(r.Singles(spof.Stops)))
	case r.Regions(spof.Stops) != nil:
		return v.say("Lasting outage after losing {1}", v.anyOf(r.Regions(spof.Stops), namesInSentence))
	case r.PodLosses() != nil && allRecover:
		l := r.PodLosses()[0]
		return v.say("Loses every pod of {1} along with {2}", v.deployments(l, namesInAside), v.targetName(l))
	case v.src.Running && allRecover:
		return v.say("No lasting outage in the first {1} of {2} failures", strconv.Itoa(len(r.Losses)), strconv.Itoa(len(r.Losses)+len(r.Untried)))
	case r.Status == spof.Unknown:
		return v.say("Undecided")
	case partly != nil:
		return v.say("Lasting errors after losing {1}", v.lossName(partly[0]))
	case len(r.Fragile()) > 0:
		return v.say("Risks overload collapse after losing {1}", v.lossName(r.Fragile()[0]))
	}
	return v.say("No single point of failure")
}

// facts returns what must be shown wherever the gist is.
func (v spofView) facts() (facts []string) {
	if slices.ContainsFunc(v.Losses, losesWrites) {
		facts = append(facts, v.say("can lose acknowledged writes"))
	}
	if v.src.Running && v.Status == spof.Found {
		facts = append(facts, v.say("failures simulated: {1} of {2}", strconv.Itoa(len(v.Losses)), strconv.Itoa(len(v.Losses)+len(v.Untried))))
	}
	return append(facts, v.unreachedFacts(v.RankedCaveats)...)
}

// summary returns a variant's cell in the table that compares variants.
func (w wording) summary(r *spof.Result) string {
	switch partly, fatal := r.Singles(spof.Degrades), r.Regions(spof.Stops); {
	case r.Status == spof.Found:
		return w.lossLabels(r.Singles(spof.Stops))
	case fatal != nil && r.Status == spof.Unknown:
		return w.say("undecided, but a lasting outage if {1} fails", w.anyOf(fatal, namesInSentence))
	case fatal != nil:
		return w.say("none, but a lasting outage if {1} fails", w.anyOf(fatal, namesInSentence))
	case r.Status == spof.Unknown:
		return w.say("undecided: {1}", w.Part("doubt", r.Why))
	case partly != nil:
		return w.say("none, but if {1} fails, {2}", w.lossName(partly[0]), w.lastingErrors(partly[0]))
	case r.PodLosses() != nil:
		l := r.PodLosses()[0]
		return w.say("none, but every pod of {1} is lost if {2} fails", w.deployments(l, namesInAside), w.targetName(l))
	case len(r.Fragile()) > 0:
		return w.say("none, but a risk of overload collapse if {1} fails", w.anyOf(r.Fragile(), namesInSentence))
	case len(r.Flapping()) > 0:
		return w.say("none, but a health check or circuit breaker may flap if {1} fails", w.anyOf(r.Flapping(), namesInSentence))
	}
	return w.say("none")
}

// architectureSection draws the variant and marks its weak systems. For the variant that leads, it shows a
// run of the top-ranked failure.
func (v spofView) architectureSection(leads bool) layout.Section {
	section, s := layout.Section{Title: v.say("Architecture"), Priority: layout.Detail}, v.src.variant(v.Variant)
	var seen *experiments.Observation
	if leads && v.src.Worst != nil {
		s, seen = v.src.Worst.Scenario, v.src.Worst
	}
	if s == nil || !architecture.Drawable(s) {
		return section
	}
	g := architecture.Of(s, seen)
	for _, system := range s.Systems {
		isPart := func(l *spof.Loss) bool { return l.System == system.Name }
		if slices.ContainsFunc(v.Singles(spof.Stops), isPart) {
			g.Mark(system.Name, architecture.Weak, v.say("has a single point of failure"))
		}
		if slices.ContainsFunc(v.Singles(spof.Degrades), isPart) {
			g.Mark(system.Name, architecture.Doubtful, v.say("a crash causes lasting errors"))
		}
	}
	caption := v.say("Who calls whom. ■ is a machine.")
	if g.Balancers() {
		caption = language.Join(caption, v.say("◆ is a load balancer."))
	}
	if seen != nil {
		for _, system := range v.Losses[0].AllPodsOf {
			g.HitAll(system)
		}
		caption = language.Join(caption, v.say("The diagram shows one run in which {1} fails: hollow symbols are machines that are down, and thick arrows mark failed calls.", v.lossName(v.Losses[0])))
	}
	section.Add(layout.Picture{Wide: g.Wide(), Narrow: g.Narrow(), Alt: g.String(), Caption: caption})
	return section
}
