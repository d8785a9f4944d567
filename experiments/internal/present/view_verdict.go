package present

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
)

// This file words the verdict on a yearly estimate. BadMinutes is the yearly downtime, and Budget the error
// budget. Omitted is the allowance for failures too rare to appear in the trials. Losses counts incidents
// of data loss a year. Rules are the expectations other than the availability goal. Doubt is the largest
// uncertainty behind an undecided goal. NoAllClear is set if the scenario may lack calls between services,
// which rules out "met".
//
// yearView.year has the numbers that the goal applies to. yearView.original has both those for responses
// and those that include asynchronous work (Fulfilled).

// verdictSection returns the top of the report: the verdict, the key numbers and the largest causes, with
// any further entries from the caller.
func (v yearView) verdictSection(s *experiments.Scenario, further ...layout.Term) layout.Section {
	verdict := layout.Verdict{Tone: v.tone(), Headline: v.headline(), Text: v.qualification(), Numbers: v.numbers()}
	if v.year.Variant != "" {
		verdict.Subject = v.say("Variant {1}", v.year.Variant)
	}
	terms := layout.Terms{{Label: v.say("Largest causes"), Text: v.causes(s)}, {Label: v.say("Why undecided"), Text: v.whyUndecided()}}
	terms = append(terms, further...)
	terms = append(terms, layout.Term{Label: v.say("Assumed rates"), Text: v.assumedBreakEven()})
	return layout.Section{Blocks: []layout.Block{verdict, terms}}
}

// tone returns the colour of the verdict, or "" if there is no goal and no expectation is missed or
// undecided.
func (v yearView) tone() layout.Tone {
	missed, undecided := v.original.Verdict()
	noVerdict := v.year.Goal == 0 && !missed && !undecided
	if noVerdict {
		return ""
	}
	return toneOf(!undecided, missed)
}

// headline states everything that decides the exit code: the verdict on the goal, and each expectation
// that is not met.
func (v yearView) headline() string {
	y, goal := v.year, exactPercent(v.year.Goal)
	var text string
	leadsWithFinding := y.Goal == 0 && v.singlePointMachines() != nil && !y.Unmodelled()
	switch {
	case y.missingCallsSentence() != "" && leadsWithFinding: // the leading caveats name the missing calls
		return paragraph(v.worstFinding(), v.say("There may be more, because calls may be missing from the scenario."))
	case y.missingCallsSentence() != "":
		return paragraph(v.Text(y.missingCallsSentence()), v.worstFinding())
	case y.Goal == 0:
		text = paragraph(v.worstFinding(), v.say("No availability goal was set."))
	case y.Missed:
		text = v.say("The design misses its goal of {1}.", goal)
	case y.Met:
		text = v.say("The design meets its goal of {1}.", goal)
	default:
		text = v.say("It is undecided whether the design meets its goal of {1}.", goal)
	}
	for _, r := range y.Rules {
		if r.Missed {
			text = paragraph(text, v.say("It violates the expectation {1}.", r.Text))
		} else if !r.Met {
			text = paragraph(text, v.say("The expectation {1} is undecided.", r.Text))
		}
	}
	return text
}

// qualification returns the sentences without which the headline could mislead: an interruption, which
// requests count, and the leading caveats (those that could overturn the verdict).
func (v yearView) qualification() string {
	var sentences []string
	if v.year.Interrupted {
		sentences = append(sentences, v.say("Interrupted: this is what was known so far."))
	} else if v.unfinished {
		sentences = append(sentences, v.say("Interrupted: the verdict is final, but the rest is incomplete."))
	}
	if len(v.year.Loads) > 0 {
		sentences = append(sentences, v.say("Only the requests of {1} count.", v.list(v.quoteEach(v.year.Loads))))
	}
	if deciding := decidingInputRanges(v.year); deciding != nil {
		sentences = append(sentences, v.say("The verdict depends on the guessed value of {1}.", v.list(deciding)))
	}
	if v.original.asyncWorkAddsDowntime() && v.original.YieldOnly {
		fulfilled, _ := v.availability(v.original.Fulfilled)
		sentences = append(sentences, v.say("The goal counts only responses; including asynchronous work, {1} of the requests complete.", fulfilled))
	} else if v.original.asyncWorkAddsDowntime() {
		answered, _ := v.availability(v.original.Result)
		sentences = append(sentences, v.say("Late or lost asynchronous work counts as downtime; {1} of the requests get a successful response within the deadline.", answered))
	}
	leading, _ := v.caveats.Split()
	said := leading.Only(caveat.NoFailureRate).Parts()
	unsaid := slices.DeleteFunc(slices.Clone(v.neverCrash), func(part string) bool { return slices.Contains(said, part) })
	if len(unsaid) > 0 && !v.year.Missed {
		sentences = append(sentences, v.say("Assumed never to crash: {1}. --assume-rates gives them typical rates.", v.list(v.quoteEach(unsaid))))
	}
	return paragraph(append(sentences, leading.In(v))...)
}

// availability formats the yearly availability and its confidence interval. If only bounds are known,
// value is a range that allows for unobserved failures, and interval is empty.
func (w wording) availability(r *year.Result) (value, interval string) {
	a := r.Availability
	if hasOnlyBounds(r) {
		a.Low = max(0, a.Low-r.Omitted.BadMinutes/year.Minutes)
	}
	d := digits.ForPercent(decimals(100*(1-a.Low)), roundingLimits(r.Goal), a.Value, a.Low, a.High)
	const decimalsMax = 8
	roundsTo100 := func() bool { return !hasOnlyBounds(r) && digits.Percent(a.Value, d) == digits.Percent(1, d) }
	for d < decimalsMax && roundsTo100() { // a design with downtime must not show 100%
		d++
	}
	text := func(share float64) string { return digits.Percent(share, d) + "%" }
	if hasOnlyBounds(r) {
		return w.say("{1} to {2}", text(a.Low), text(a.High)), ""
	}
	return text(a.Value), w.span(text(a.Low), text(a.High))
}

// hasOnlyBounds reports whether a point estimate would mislead, because the simulations observed no
// downtime or only a small part of what is possible.
func hasOnlyBounds(r *year.Result) bool { return isFarBelowUpperBound(r) || r.BadMinutes.Value <= 0 }

func (v yearView) errorBudget() string { return printedBudget(v.year.Budget, []OneYear{v.year}) }

// numbers returns the key figures at the top of the report.
func (v yearView) numbers() []layout.Number {
	y := v.year
	share, shares := v.availability(y.Result)
	if shares != "" {
		shares = v.say("95% confidence interval: {1}", shares)
	}
	down, downs := v.downtime(y.BadMinutes)
	all := []layout.Number{
		{Label: v.say("Availability"), Value: share, Detail: shares},
		{Label: v.say("Downtime a year"), Value: v.say("{1} min", down), Detail: downs},
	}
	if y.Goal > 0 {
		allowed := v.say("the downtime that the goal allows")
		all = append(all, layout.Number{Label: v.say("Error budget"), Value: v.say("{1} min", v.errorBudget()), Detail: allowed})
	}
	if y.Losses > 0 || y.LossInterval != nil {
		loss := v.dataLoss(v.totalDataLoss())
		if loss.Tone != layout.Bad {
			loss.Detail = v.say("which does not rule it out")
		}
		all = append(all, layout.Number{Label: v.say("Data loss"), Value: loss.Text, Detail: loss.Detail})
	}
	return all
}

// numbersInWords states availability, downtime and error budget for the terminal. If much is still
// unsimulated, it says so instead, and leaves out the error budget.
func (v yearView) numbersInWords() string {
	share := v.withInterval(v.availability(v.year.Result))
	down, _ := v.downtime(v.year.BadMinutes)
	if isFarBelowUpperBound(v.year.Result) && v.year.BadMinutes.Value > 0 {
		return v.say("Availability is only known to be {1}. The failures simulated so far cause {2} minutes of downtime a year.", share, down)
	}
	if v.year.Goal == 0 {
		return v.say("Availability is {1}: {2} minutes of downtime a year.", share, down)
	}
	return v.say("Availability is {1}: {2} minutes of downtime a year, with an error budget of {3} minutes.", share, down, v.errorBudget())
}

func (w wording) withInterval(value, interval string) string {
	if interval == "" {
		return value
	}
	return w.say("{1} ({2})", value, interval)
}

// causes names the largest modes, a line for each. It is empty if the simulations have shown too little to tell.
func (v yearView) causes(s *experiments.Scenario) string {
	const namedMax = 3
	r := v.year.Result
	var sentences []string
	for i, m := range r.Modes[:min(namedMax, len(r.Modes))] {
		isLarge := i == 0 || m.BadMinutes.Value > majorShare*r.BadMinutes.Value
		isMeasured := m.Tried && !hasOnlyBounds(r)
		if isLarge && isMeasured {
			down, _ := v.downtime(m.BadMinutes)
			sentences = append(sentences, v.capital(v.say("{1}: {2} minutes a year.", v.event(m, s), down)))
		}
	}
	return strings.Join(sentences, "\n")
}

// event names a failure mode by what happens, such as outages of site "a", because the name of its fault
// may say little. Anything but a plain crash falls back to cause.
func (v yearView) event(m year.Mode, s *experiments.Scenario) string {
	f := s.Fault(m.Cause.Fault)
	isCrash := f != nil && f.Kind.Traits.IsPlainCrash() && !f.Periodic() && isOneFault(m)
	if !isCrash {
		return v.cause(m)
	}
	hitsWholeSystem := m.System != "" && f.Target.Text == m.System && !f.Target.Each
	switch {
	case siteOf(m, s) != "":
		return v.say("outages of site {1}", v.quote(siteOf(m, s)))
	case hitsWholeSystem:
		return v.say("outages of {1}", v.quote(m.System))
	case m.System != "":
		return v.say("crashes of {1}", v.target(m))
	}
	return v.cause(m)
}

// siteOf returns the site or region that the fault of a failure mode hits as a whole, or "".
func siteOf(m year.Mode, s *experiments.Scenario) string {
	if f := s.Fault(m.Cause.Fault); f != nil && rates.IsPlace(s, f.Target.Text) {
		return f.Target.Text
	}
	return m.Site
}

// isOneFault reports whether a failure mode is a single fault, with no overlapping, correlated or
// follow-up fault.
func isOneFault(m year.Mode) bool {
	return m.PerYear > 0 && !m.Meeting && !m.Cause.Twice && m.Cause.With == ""
}

// whyUndecided says what keeps the goal undecided, and what would decide it.
func (v yearView) whyUndecided() string {
	if v.original.adviceRepeatsMissingCalls() {
		return ""
	}
	r, advice := v.original.undecidedResult(), v.Text(v.year.Advice)
	leading, _ := v.caveats.Split()
	if v.year.Interrupted || slices.Contains(leading.Sentences(), v.year.Advice) {
		advice = ""
	}
	if r == nil {
		return cmp.Or(advice, v.ruleDoubt())
	}
	m := r.Modes[r.Doubt.Mode]
	doubt := v.say("The largest uncertainty, {1} minutes of downtime a year, comes from {2}: {3}.", rough(r.Doubt.Minutes), v.cause(m), v.whyDoubted(r.Doubt, m))
	return paragraph(doubt, advice)
}

// ruleDoubt says why the first undecided expectation is undecided. It returns "" unless a finished
// estimate is undecided overall.
func (v yearView) ruleDoubt() string {
	endedUndecided := v.tone() == layout.Open && !v.year.Interrupted
	for _, r := range v.year.Rules {
		if r.Why != "" && endedUndecided {
			return v.say("{1}: {2}", r.Text, v.Text(r.Why))
		}
	}
	return ""
}

// whyDoubted says why the downtime of a failure mode is uncertain.
func (v yearView) whyDoubted(d *year.Doubt, m year.Mode) string {
	switch {
	case !m.Tried:
		return v.say("it was not simulated")
	case d.Kind == year.NeverSeen:
		return v.say("its simulations may have missed a rare failure or overload collapse")
	case d.Kind == year.FewTrials:
		return v.say("it has had too few simulations")
	}
	return v.Part("uncertain", whyDoubted(d, m)) // translates the wording of nines year
}

// outcome returns a table cell that says met, missed or undecided.
func (w wording) outcome(met, missed bool) layout.Cell {
	return layout.Cell{Text: w.Part("verdict", verdictWord(met, missed)), Tone: toneOf(met, missed)}
}

// verdictCell combines the verdicts on the goal and on the other expectations. It is empty if there is no
// verdict.
func (v yearView) verdictCell() layout.Cell {
	tone, y := v.tone(), v.year
	goalIsClear := (y.Met || y.Goal == 0) && y.NoAllClear == ""
	switch {
	case tone == "":
		return layout.Cell{}
	case tone == layout.Bad && !y.Missed:
		return layout.Cell{Text: v.say("expectation violated"), Tone: tone}
	case tone == layout.Open && goalIsClear:
		return layout.Cell{Text: v.say("expectation undecided"), Tone: tone}
	}
	return v.outcome(v.tone() == layout.Good, v.tone() == layout.Bad)
}

// comparison has a row for each variant.
func (w wording) comparison(all []yearView) layout.Table {
	t := layout.Table{Columns: []string{w.say("Variant"), w.say("Verdict"), w.say("Availability"), w.say("Downtime, min a year"), w.say("Data loss")}}
	var most float64
	for _, v := range all {
		most = max(most, v.year.BadMinutes.Value)
	}
	for i, v := range all {
		share, _ := w.availability(v.year.Result)
		name := layout.Cell{Text: v.year.Variant, Link: variantID(i)}
		t.Rows = append(t.Rows, []layout.Cell{name, v.verdictCell(), {Text: share}, v.downtimeCell(v.year.BadMinutes, most), v.dataLoss(v.totalDataLoss())})
	}
	return t
}
