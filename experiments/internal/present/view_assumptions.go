package present

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/words"
)

// This file lists the inputs of a yearly estimate. A risk is a fault with a failure rate: either Life (time
// to failure) or Every (time between occurrences). A flip is the value of an input at which the verdict
// changes. BadMinutes is the yearly downtime, and Budget the error budget. Judged returns the numbers that
// the goal applies to, which may count incomplete asynchronous work as downtime. A load is a workload,
// either open-loop (Open) or closed-loop (Closed).

// assumptionsSection lists the inputs of the estimate, and the caveats that are not shown beside the
// verdict.
func (v yearView) assumptionsSection(s *experiments.Scenario) layout.Section {
	section := layout.Section{Title: v.say("Assumptions")}
	section.Add(layout.Heading(v.say("Failure rates")), v.faultsTable(s), layout.Note(v.ratesNote()), layout.Paragraph(v.neverCrashNote(s)), v.guessesTable())
	section.Add(layout.Heading(v.say("Workloads")), v.workloadList(s))
	_, later := v.caveats.Split()
	section.Add(layout.Heading(v.say("Limits of the simulation")), layout.List(append(later.EachIn(v), v.method()...)))
	return section
}

// faultsTable lists the faults that have a failure rate, and those that they trigger. Other faults do not
// enter the estimate, and a caveat names them.
func (v yearView) faultsTable(s *experiments.Scenario) layout.Table {
	t := layout.Table{Columns: []string{v.say("Fault"), v.say("How often"), v.say("Lasts"), v.say("Source"), v.say("Break-even rate")}}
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
		t.Rows = append(t.Rows, []layout.Cell{name, v.frequency(f), lasts, v.source(f, s), v.breakEvenCell(f)})
	}
	return t
}

// meanTime formats a duration in units up to years, as an MTTF needs.
func (w wording) meanTime(nanoseconds float64) string {
	seconds := nanoseconds / float64(time.Second)
	const day = 24 * 60 * 60
	switch years, days := seconds/modes.Year, seconds/day; {
	case roughValue(years) > 1:
		return w.say("{1} years", roughPlain(years))
	case roughValue(days) > 1:
		return w.say("{1} days", roughPlain(days))
	}
	return roughTime(seconds)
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
	if f.Together > 0 {
		c.Detail = v.say("for each target; {1} of failures also hit a second target", exactPercent(f.Together))
	} else if f.Target.Each {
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
	case slices.ContainsFunc(s.Ranges, isOfFault):
		return layout.Cell{Text: v.say("guessed in the scenario"), Detail: v.say("the middle of a range"), Tone: layout.Open}
	case f.Availability > 0:
		return layout.Cell{Text: v.say("given in the scenario"), Detail: v.say("as an availability of {1}", exactPercent(f.Availability))}
	}
	return layout.Cell{Text: v.say("given in the scenario")}
}

// knowsBreakEvenRates reports whether break-even rates are meaningful: there is a goal, and a finished estimate
// that is not far below its upper bound (see isFarBelowUpperBound).
func (v yearView) knowsBreakEvenRates() bool {
	return v.year.Goal > 0 && !v.year.Interrupted && !isFarBelowUpperBound(v.year.Result)
}

// breakEvenCell returns the break-even cell of a fault: the failure rate, or share of correlated failures, at which
// downtime would equal the error budget.
func (v yearView) breakEvenCell(f experiments.Fault) (c layout.Cell) {
	var details []string
	for _, flip := range v.year.Flips {
		if flip.Fault != f.Name || !v.knowsBreakEvenRates() {
			continue
		}
		low := flip.At
		if isBreakEvenRange(flip.At, flip.Margin) {
			low -= flip.Margin
		}
		if flip.Input == "together" {
			details = append(details, v.say("{1} of failures also hitting a second target", v.valueOrSpan(roughPercent(low), roughPercent(flip.At))))
			continue
		}
		least, most := low/flip.Now, flip.At/flip.Now // the break-even rate over the current one
		shortestGap := v.meanTime(meanGapAtRate(f, most))
		c.Text = v.say("every {1}, or less often", shortestGap)
		if least > 0 {
			c.Text = v.say("every {1}", v.valueOrSpan(shortestGap, v.meanTime(meanGapAtRate(f, least))))
		}
		details = append(details, v.say("{1} times as often", v.valueOrSpan(roughFactor(least), roughFactor(most))))
	}
	for _, flip := range v.year.PossibleFlips {
		if flip.Fault == f.Name && v.knowsBreakEvenRates() {
			c.Text = v.say("every {1}, or more often", v.meanTime(meanGapAtRate(f, flip.At/flip.Now)))
		}
	}
	c.Detail = v.list(details)
	if len(details) == 2 {
		c.Detail = v.say("{1}, or {2}", details[0], details[1])
	}
	return c
}

func (w wording) valueOrSpan(low, high string) string { return cmp.Or(w.span(low, high), high) }

// meanGapAtRate returns the MTTF or period, in nanoseconds, at which a fault would occur factor times as often.
// The repair time is part of each cycle and stays the same.
func meanGapAtRate(f experiments.Fault, factor float64) float64 {
	if f.Life == nil {
		return f.Every.Mean() / factor
	}
	repair, _ := f.Length()
	return max(0, (f.Life.Mean()+repair)/factor-repair)
}

// ratesNote explains the break-even column, or why it is empty.
func (v yearView) ratesNote() string {
	var flips string
	switch y := v.year; {
	case y.Goal == 0:
		flips = v.say("With --goal, this table also shows the failure rate at which the verdict would change.")
	case !v.knowsBreakEvenRates():
		flips = v.say("The estimate is too rough to tell at which failure rate the verdict would change.")
	case len(y.Flips)+len(y.PossibleFlips) > 0:
		flips = v.say("The break-even rate is the failure rate at which the estimated downtime equals the error budget, with all other rates unchanged. It is a range where failures that were not simulated could lower it. An empty cell means that the simulated failure modes give no such rate; the others may.")
	case y.BadMinutes.Value > y.Budget:
		flips = v.say("No single failure rate changes the verdict: whichever fault is removed, the downtime still exceeds the error budget.")
	default:
		flips = v.say("No single failure rate changes the verdict, as long as faults seldom overlap. This counts only the failure modes that were simulated.")
	}
	return paragraph(v.say("The times are averages (MTBF and MTTR)."), flips)
}

// assumedBreakEven says by what common factor all assumed failure rates must change to change the verdict. It
// returns "" if no rate is assumed or no factor is known.
func (v yearView) assumedBreakEven() string {
	switch factor := v.year.AssumedFactor; {
	case len(v.year.Assumed) == 0 || !v.knowsBreakEvenRates():
	case isBreakEvenRange(factor, v.year.AssumedMargin):
		return v.Text(assumedBreakEvenRange(v.year))
	case factor > 1:
		return v.say("The downtime would exceed the error budget if all assumed failures occurred {1} times as often.", roughFactor(factor))
	case factor > 0:
		return v.say("The downtime would fit the error budget if all assumed failures occurred {1} times as often.", roughFactor(factor))
	case v.year.Missed:
		return v.say("Lower assumed rates would not meet the goal either.")
	}
	return ""
}

// neverCrashNote names the machines and sites without a crash rate, except those that a caveat already names.
func (v yearView) neverCrashNote(s *experiments.Scenario) string {
	gaps, said := rates.Missing(s), v.caveats.Only(caveat.NoFailureRate).Parts()
	var parts []string
	for _, selector := range gaps.Machines {
		if selector == allMachines {
			parts = append(parts, v.say("single machines"))
		} else if !slices.Contains(said, selector) {
			parts = append(parts, v.quote(selector))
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

// guessesTable shows, for each value guessed as a range, the downtime at both ends and the value at which
// the verdict changes.
func (v yearView) guessesTable() layout.Table {
	t := layout.Table{Columns: []string{v.say("Guess"), v.say("At its low end"), v.say("At its high end"), v.say("The goal is missed")}}
	for _, r := range v.year.Ranges {
		var flip layout.Cell
		if f := r.Flip; f != nil {
			flip = layout.Cell{Text: v.say("below {1}", f.Value), Detail: v.span(f.Low, f.High)}
			if f.MissedAbove {
				flip.Text = v.say("above {1}", f.Value)
			}
		}
		t.Rows = append(t.Rows, []layout.Cell{{Text: rangedInputName(r), Detail: r.Text}, v.rangeEnd(r.Low), v.rangeEnd(r.High), flip})
	}
	return t
}

// rangeEnd shows the downtime and the verdict at one end of a guessed range.
func (v yearView) rangeEnd(end year.Trial) layout.Cell {
	if end.BadMinutes == nil {
		return layout.Cell{Text: v.say("not simulated"), Detail: v.Text(end.Why)}
	}
	c := layout.Cell{Text: v.say("downtime: {1} min a year", v.withInterval(v.downtime(*end.Judged())))}
	if v.year.Goal > 0 {
		c.Detail = v.outcome(end.Met, end.Missed).Text
	}
	return c
}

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
		sentences := []string{v.say("Workload {1} sends {2} to {3}. A request fails unless it succeeds within {4}.", v.quote(l.Name), v.rateOf(l), v.quote(l.Calls), sim.FormatDuration(l.Deadline))}
		if l.FulfilWithin > 0 {
			sentences = append(sentences, v.say("Its asynchronous work must complete within {1}.", sim.FormatDuration(l.FulfilWithin)))
		}
		for _, surge := range l.Open.Surges {
			if surge.Every > 0 {
				every, length := sim.FormatDuration(surge.Every), sim.FormatDuration(surge.For)
				sentences = append(sentences, v.say("Every {1}, the rate is {2} times as high for {3}.", every, roughPlain(surge.Times), length))
			}
		}
		all = append(all, paragraph(sentences...))
	}
	return all
}

// method says what the numbers rest on, and what they leave out.
func (v yearView) method() []string {
	y := v.year
	_, unseen := downtimeAndAllowance(y.Result)
	collapses := []string{v.say("An overload collapse (metastable failure) is an overload that continues after its trigger has ended.")}
	for _, note := range stressTestNotes(y.Result) {
		collapses = append(collapses, v.Text(note))
	}
	all := []string{
		v.say("The numbers come from {1} simulations of a model, weighted by how often each fault occurs. They are not measurements of the real system.", words.Grouped(y.Episodes)),
		paragraph(collapses...),
		v.unseenAllowance(unseen),
	}
	if y.LossInterval != nil {
		_, interval := v.estimate(*y.LossInterval)
		all = append(all, v.say("Data loss counts incidents that lose acknowledged writes. Its 95% confidence interval is {1} a year; a larger --budget narrows it.", cmp.Or(interval, rough(y.Losses))))
	}
	return all
}

// unseenAllowance explains the upper bound on downtime from failures that no simulation sampled.
func (w wording) unseenAllowance(minutes string) string {
	return w.say("Overload collapses and failures too rare to appear in the simulations could add up to {1} minutes of downtime a year. This assumes that an operator ends each collapse (--rescue, by default after 30 minutes). A goal counts as met only if the error budget also covers this allowance.", minutes)
}
