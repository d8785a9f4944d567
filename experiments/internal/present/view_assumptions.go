package present

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
	"nines/sim/words"
)

// This file lists the inputs of a yearly estimate. A risk is a fault with a failure rate: either Life (time
// to failure) or Every (time between occurrences). A load is a workload, either open-loop (Open) or
// closed-loop (Closed).

// assumptionsSection lists the inputs of the estimate, how far they are from changing the verdict, and the
// caveats that are not shown beside the verdict.
func (v yearView) assumptionsSection() layout.Section {
	section := layout.Section{Title: v.say("Assumptions")}
	section.Add(layout.Heading(v.say("Failure rates")))
	if s := v.scenario; s != nil {
		section.Add(layout.At(layout.Summary, v.faultsTable(s), layout.Paragraph(v.neverCrashNote(s))), layout.At(layout.Detail, layout.Note(v.ratesNote())))
	}
	section.Add(v.rangesTable(), v.halvesTable())
	section.Add(notes(slices.Concat(v.rangeNotes(v.year), v.halfNotes(), v.assumedNotes(v.year.Assumed), []string{v.assumedBreakEven()}, v.breakEvenNotes())...)...)
	if s := v.scenario; s != nil {
		section.Add(layout.At(layout.Summary, layout.Heading(v.say("Workloads")), v.workloadList(s)))
	}
	section.Add(layout.Heading(v.say("Limits of the simulation")), layout.List(laterCaveats(v.caveats).EachIn(v.Language)))
	section.Add(layout.At(layout.Summary, v.method()).Or(notes(v.shortMethod()...)...))
	return section
}

// assumedNotes says which rates were assumed, in one sentence for all targets that share a rate.
func (w wording) assumedNotes(all []rates.Assumption) (texts []string) {
	for _, alike := range grouping.By(all, func(a rates.Assumption) string { return a.MTBF + " " + a.MTTR }) {
		var targets []string
		for _, a := range alike {
			targets = words.Once(targets, a.Targets)
		}
		who := w.upTo(targets, namesInVerdict)
		if len(targets) == 1 && targets[0] == "each("+allMachines+")" {
			who = w.say("each machine")
		}
		texts = append(texts, w.say("Assumed for {1}: a failure every {2} that lasts {3}, on average.", who, alike[0].MTBF, alike[0].MTTR))
	}
	return texts
}

// faultsTable lists the faults that have a failure rate, and those that they trigger. Other faults do not
// enter the estimate, and a caveat names them.
func (v yearView) faultsTable(s *experiments.Scenario) layout.Table {
	t := layout.Table{Columns: titled(v.say("Fault"), v.say("How often"), v.say("Lasts"), v.say("Source"), v.say("Break-even rate"))}
	for _, f := range s.Faults {
		followsRisk := f.Follows != "" && !f.Off() && faultrate.Has(*s.Fault(f.Follows))
		if !faultrate.Has(f) && !followsRisk {
			continue
		}
		var lasts layout.Cell
		if mean, ends := f.Length(); ends {
			lasts.Text = v.meanTime(mean)
		}
		name := layout.Cell{Text: f.Name, Detail: f.Kind.Name + ": " + f.Target.Text}
		t.Add(name, v.frequency(f), lasts, v.source(f, s), v.breakEvenCell(f))
	}
	return t
}

// frequency returns the "How often" cell of a fault.
func (v yearView) frequency(f experiments.Fault) (c layout.Cell) {
	switch {
	case f.Follows != "":
		c.Text = v.say("after {1}", v.quote(f.Follows))
		if f.Chance != nil {
			c.Detail = v.say("in {1} of the cases", exactPercent(*f.Chance))
		}
		return c
	case f.Life != nil:
		c.Text = v.say("every {1}", v.meanTime(f.Life.Mean()))
	default:
		c.Text = v.say("every {1}", v.meanTime(f.Every.Mean()))
	}
	switch {
	case f.Hits != nil:
		c.Detail = v.say("hits each target with a probability of {1}", exactPercent(*f.Hits))
	case f.Together > 0:
		c.Detail = v.say("for each target; {1} of failures also hit a second target", exactPercent(f.Together))
	case f.Target.Each:
		c.Detail = v.say("for each target")
	}
	return c
}

// source says where the rate of a fault comes from.
func (v yearView) source(f experiments.Fault, s *experiments.Scenario) layout.Cell {
	isOfFault := func(r experiments.Range) bool { return strings.HasPrefix(r.Path, "faults."+f.Name+".") }
	switch {
	case f.Assumed:
		return layout.Cell{Text: v.say("assumed by nines"), Detail: v.say("a guess, not a measurement"), Tone: layout.Open}
	case faultrate.FitOf(s, f.Name) != nil:
		return layout.Cell{Text: v.say("fitted to records"), Detail: faultrate.FitOf(s, f.Name).Source}
	case slices.ContainsFunc(s.Ranges, isOfFault):
		return layout.Cell{Text: v.say("guessed in the scenario"), Detail: v.say("the middle of a range"), Tone: layout.Open}
	case f.Availability > 0:
		return layout.Cell{Text: v.say("given in the scenario"), Detail: v.say("as an availability of {1}", exactPercent(f.Availability))}
	}
	return layout.Cell{Text: v.say("given in the scenario")}
}

// neverCrashNote names the machines and sites without a crash rate, except those that a caveat already names.
func (v yearView) neverCrashNote(s *experiments.Scenario) string {
	gaps, said := rates.Missing(s), v.caveats.Only(caveat.NoFailureRate).Parts()
	var parts []string
	for _, selector := range gaps.Machines {
		if selector == allMachines {
			parts = append(parts, v.say("single machines"))
		} else if !slices.Contains(said, selector) {
			parts = append(parts, v.part(selector))
		}
	}
	for _, site := range gaps.Sites {
		parts = append(parts, v.say("site {1}", v.quote(site)))
	}
	if parts == nil {
		return ""
	}
	return v.say("Assumed never to crash: {1}. --assume-rates gives them typical rates.", v.list(parts))
}

// allMachines is the fault selector that matches every machine.
const allMachines = "all"

// rateOf says in a few words how large a load is.
func (v yearView) rateOf(l experiments.Load) string {
	switch {
	case l.Open != nil && l.Open.Curve != nil: // the rate varies over time
		return v.say("up to {1} requests/s", roughPlain(l.Open.PerSecond))
	case l.Open != nil:
		return v.say("{1} requests/s", roughPlain(l.Open.PerSecond))
	case l.Closed != nil:
		return v.say("clients: {1}", words.Grouped(l.Closed.Clients))
	}
	return v.say("a script")
}

// workloadList describes each open-loop workload and when its requests count as failed. Other workloads do not
// enter the estimate, and a caveat names them.
func (v yearView) workloadList(s *experiments.Scenario) (all layout.List) {
	for _, l := range s.Loads {
		if l.Open == nil {
			continue
		}
		sentences := []string{v.say("Workload {1} sends {2} to {3}. A request fails unless it succeeds within {4}.", v.quote(l.Name), v.rateOf(l), v.part(l.Calls), sim.FormatDuration(l.Deadline))}
		if l.FulfilWithin > 0 {
			sentences = append(sentences, v.say("Its asynchronous work must complete within {1}.", sim.FormatDuration(l.FulfilWithin)))
		}
		for _, surge := range l.Open.Surges {
			if surge.Every > 0 {
				every, length := sim.FormatDuration(surge.Every), sim.FormatDuration(surge.For)
				sentences = append(sentences, v.say("Every {1}, the rate is {2} times as high for {3}.", every, roughPlain(surge.Times), length))
			}
		}
		all = append(all, language.Join(sentences...))
	}
	return all
}

// method says what the numbers rest on, and what they leave out.
func (v yearView) method() layout.List {
	_, _, allowance := v.total()
	all := layout.List{
		v.say("The numbers come from {1} simulations of a model, weighted by how often each fault occurs. They are not measurements of the real system.", words.Grouped(v.year.Episodes)),
		language.Join(v.say("An overload collapse (metastable failure) is an overload that continues after its trigger has ended."), v.stressTest()),
		v.unseenAllowance(allowance),
	}
	if e := v.year.LossInterval; e != nil {
		_, interval := v.estimate(*e)
		all = append(all, v.say("Data loss counts incidents that lose acknowledged writes. Its 95% confidence interval is {1} a year; a larger --budget narrows it.", cmp.Or(interval, digits.Rough(v.year.Losses))))
	}
	return all
}

// shortMethod is method for a terminal.
func (v yearView) shortMethod() []string {
	allowance := v.say(`"Unobserved" is an allowance for failures too rare to appear in the trials.`)
	if hasOnlyBounds(v.year.Result) {
		allowance = language.Join(allowance, v.say("The range of availability includes it."))
	}
	if v.year.Goal > 0 && answer.IsFarBelowUpperBound(v.year.Result) { // see numbersInWords
		allowance = language.Join(allowance, v.say("The error budget is {1} minutes.", v.errorBudget()))
	}
	trials := v.say("Ranges are 95% confidence intervals, from {1} trials (simulated incidents). More: nines explain risks", words.Grouped(v.year.Episodes))
	return []string{v.stressTest(), allowance, trials}
}

// stressTest reports the stress tests for overload collapse: which systems were paused, the outcome,
// and what "met" therefore assumes. Results of 1.0.0 and earlier have no failure modes and get no note.
func (v yearView) stressTest() string {
	var systems []string
	var tested, collapsed int
	for _, m := range v.year.Modes {
		for _, system := range m.Stalled {
			systems = words.Once(systems, system)
		}
		if len(m.Stalled) > 0 {
			tested++
		}
		if m.Collapses != "" {
			collapsed++
		}
	}
	switch {
	case len(v.year.Modes) == 0:
		return ""
	case tested == 0:
		return v.say("No stress test for overload collapse (metastable failure) was run.")
	}
	paused, modes := v.upTo(v.quoteEach(systems), namesInSentence), v.say("1 failure mode")
	if tested > 1 {
		modes = v.say("{1} failure modes", strconv.Itoa(tested))
	}
	note := v.say("A stress test in which nines pauses {1} caused no overload collapse in {2}.", paused, modes)
	if collapsed > 0 {
		note = v.say("A stress test in which nines pauses {1} caused an overload collapse in {2} of {3}.", paused, strconv.Itoa(collapsed), modes)
	}
	if v.year.Met && collapsed < tested {
		return language.Join(note, v.say(`"Met" assumes that a design which passes this stress test never collapses spontaneously.`))
	}
	return note
}

// unseenAllowance explains the upper bound on downtime from failures that no simulation sampled.
func (w wording) unseenAllowance(minutes string) string {
	return w.say("Overload collapses and failures too rare to appear in the simulations could add up to {1} minutes of downtime a year. This assumes that an operator ends each collapse (--rescue, by default after 30 minutes). A goal counts as met only if the error budget also covers this allowance.", minutes)
}
