package present

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/words"
)

// modesSection has the downtime and data loss of each failure mode, and the evidence on each expectation.
func (v yearView) modesSection() layout.Section {
	s := layout.Section{Title: v.say("Failure modes")}
	s.Add(v.modesTable(), layout.Paragraph(v.singleYears()), layout.Paragraph(v.lossNote()))
	s.Add(layout.At(layout.Summary, layout.Note(language.Join(
		v.say("Downtime is weighted by requests: 10 minutes in which half of them fail count as 5."),
		v.say("Ranges are 95% confidence intervals. A row for overlapping faults shows only the additional downtime that the overlap causes."),
	))), v.rulesTable())
	return s
}

// modeCells is a row of the table of failure modes.
type modeCells struct{ name, times, impact, downtime, share, loss layout.Cell }

func (c modeCells) row() layout.Row {
	return layout.Row{Cells: []layout.Cell{c.name, c.times, c.impact, c.downtime, c.share, c.loss}}
}

// modesTable is the one table of failure modes. Its rows add up to the total below them. No mode counts twice.
func (v yearView) modesTable() layout.Table {
	shareTitle := v.say("Of error budget")
	if v.year.Goal == 0 {
		shareTitle = v.say("Of all downtime")
	}
	t := layout.Table{HasFindings: true, Columns: []layout.Column{
		{Title: v.say("Fault"), Holds: layout.Words},
		{Title: v.say("Times a year"), Holds: layout.Numbers, Priority: layout.Important},
		{Title: v.say("Impact each time"), Holds: layout.Words, Priority: layout.Summary},
		{Title: v.say("Downtime, min a year"), Holds: layout.Numbers},
		{Title: shareTitle, Holds: layout.Numbers, Priority: layout.Screen},
		{Title: v.say("Data loss"), Holds: layout.Words, Priority: layout.Summary},
	}}
	rows, most := v.yearRows(v.year.Result), v.year.BadMinutes.Value
	for _, row := range rows {
		most = max(most, row.BadMinutes.Value)
	}
	for _, row := range rows {
		t.Rows = append(t.Rows, v.modeRow(row.Mode, most))
		t.Rows = append(t.Rows, v.partRows(row.parts, most)...)
	}
	for _, m := range v.year.Modes {
		if isFaultFreeAndUp(m) && m.Losses > 0 { // it has no downtime, and so no row yet
			t.Rows = append(t.Rows, v.modeRow(m, most))
		}
	}
	t.Rows = append(t.Rows, v.totalRows(most)...)
	return t
}

// modeRow shows a failure mode, or a sum of several. most is the largest downtime in the table.
func (v yearView) modeRow(m year.Mode, most float64) layout.Row {
	c := modeCells{impact: v.effect(m), loss: v.dataLoss(m)}
	c.name = layout.Cell{Text: v.Part("mode", cmp.Or(m.RiskName, m.Name)), Detail: v.target(m)}
	if m.PerYear > 0 {
		c.times.Text = roughPlain(m.PerYear)
	}
	if m.Tried {
		down := clampSmallNegative(m.BadMinutes, v.year.Result)
		c.downtime, c.share.Text = v.downtimeCell(down, most), shareOfBudget(v.year.Result, down.Value)
	} else {
		high := digits.Rough(m.BadMinutes.High, answer.BudgetLimits(v.year.Result)...)
		c.downtime = layout.Cell{Text: v.say("not simulated"), Detail: v.say("at most {1}", high)}
	}
	row := c.row()
	row.Key = m.Name
	return row
}

// partRows lists the first modes of a sum on the page. One with a major share of the data losses is always
// listed, and in a summary too.
func (v yearView) partRows(parts []year.Mode, most float64) (rows []layout.Row) {
	const partsOnPage = 6
	for _, m := range parts {
		row := v.modeRow(m, most)
		row.IsPart, row.Priority = true, layout.Detail
		if m.Losses > majorShare*v.year.Losses {
			row.Priority = layout.Summary
		} else if len(rows) >= partsOnPage || isMinorOverlap(m.Risk, v.year.Result) {
			continue
		}
		rows = append(rows, row)
	}
	return rows
}

// totalRows returns the sum of all failure modes, and the allowance for failures that no trial has shown.
func (v yearView) totalRows(most float64) []layout.Row {
	r := v.year.Result
	share := func(minutes float64) layout.Cell { return layout.Cell{Text: shareOfBudget(r, minutes)} }
	all := modeCells{name: layout.Cell{Text: v.say("all faults"), Strong: true}, downtime: v.totalCell(most), share: share(r.BadMinutes.Value), loss: v.totalDataLoss()}
	rows := []layout.Row{all.row()}
	if v.original.CountsAsyncWork() {
		failed := v.original.BadMinutes
		rows = append(rows, modeCells{name: layout.Cell{Text: v.say("of which failed requests")}, downtime: v.downtimeCell(failed, most), share: share(failed.Value)}.row())
	}
	_, _, allowance := v.total()
	unseen := modeCells{name: layout.Cell{Text: v.say("unobserved collapses")}, downtime: layout.Cell{Text: v.say("at most {1}", allowance)}}
	if r.OmittedIsCalm { // most of the allowance is for fault-free operation
		unseen.name.Text = v.say("unobserved rare failures")
	}
	// If the goal is missed anyway, the allowance's share of the error budget does not matter.
	if onlyConfirms := r.Missed && len(r.Modes) > 0; r.Goal > 0 && !onlyConfirms {
		unseen.share = share(r.Omitted.BadMinutes)
	}
	return append(rows, unseen.row())
}

// totalCell is downtimeCell for the whole year.
func (v yearView) totalCell(most float64) layout.Cell {
	c := v.downtimeCell(v.year.BadMinutes, most)
	c.Text, c.Detail, _ = v.total()
	return c
}

// totalDataLoss is dataLoss for the whole year.
func (v yearView) totalDataLoss() layout.Cell {
	return v.dataLoss(year.Mode{Risk: year.Risk{Losses: v.year.Losses}, Tried: true, LostIn: answer.LosingStores(v.year.Modes)})
}

// downtimeCell shows downtime as a number and a bar. most is the largest value in the column, and sets the
// scale.
func (v yearView) downtimeCell(e year.Estimate, most float64) (c layout.Cell) {
	const roomForInterval = 1.2
	c.Text, c.Detail = v.downtime(e)
	if full := roomForInterval * most; full > 0 {
		c.Bar = &layout.Bar{Value: e.Value / full, Low: e.Low / full, High: e.High / full}
	}
	return c
}

// effect describes the impact of one occurrence. It is empty for fault-free operation, merged rows and
// unsimulated modes.
func (v yearView) effect(m year.Mode) (c layout.Cell) {
	isSimulatedFault := m.PerYear != 0 && m.RiskName != "" && m.Tried
	if !isSimulatedFault {
		return c
	}
	switch {
	case m.BadMinutes.Value <= 0 && m.Meeting:
	case m.BadMinutes.Value <= 0:
		c.Text = v.say("no failed request seen")
	case !failsUntilRepair(m):
		c.Text = v.say("{1} of downtime", roughTime(answer.DowntimeSecondsEach(m)))
	case v.original.CountsAsyncWork():
		c.Text = v.say("{1} of the requests fail or are left unfinished for {2}", roughPercent(m.Failing), roughTime(m.Seconds))
	case m.Failing >= nearlyAll:
		c.Text = v.say("all requests fail for {1}", roughTime(m.Seconds))
	default:
		c.Text = v.say("{1} of the requests fail for {2}", roughPercent(m.Failing), roughTime(m.Seconds))
	}
	if m.Collapses != "" {
		c.Detail = v.say("risks overload collapse if {1} pauses", v.quote(m.Collapses))
	}
	return c
}

// nearlyAll is the smallest share that rounds to 100%.
const nearlyAll = 0.995

// failsUntilRepair reports whether requests fail for the whole duration of a failure mode, so that duration
// times failing share is about the downtime of one occurrence.
func failsUntilRepair(m year.Mode) bool {
	machinesDiffer := m.Machines > 1 && len(m.SinglePoints) > 0 && !answer.IsSinglePoint(m)
	if machinesDiffer { // no single occurrence resembles the mean
		return false
	}
	const mismatchMax = 0.25 // heuristic: close enough for a mental check
	return math.Abs(float64(m.Seconds*m.Failing)-answer.DowntimeSecondsEach(m)) <= mismatchMax*answer.DowntimeSecondsEach(m)
}

// dataLoss shows how often a failure mode loses acknowledged writes. It is empty if no system stores data.
// It never says 0, because the simulations may have missed a rare loss.
func (v yearView) dataLoss(m year.Mode) (c layout.Cell) {
	switch {
	case m.Losses > 0:
		c.Text, c.Tone = v.say("{1} a year", roughPlain(m.Losses)), layout.Bad
		if m.LostIn != nil {
			c.Detail = v.say("incidents in {1}", v.list(v.quoteEach(m.LostIn)))
		}
	case m.LostIn != nil: // overlapping faults, whose rate counts only what the overlap adds
		c = layout.Cell{Text: v.say("seen"), Detail: v.say("in {1}; no rate is known", v.list(v.quoteEach(m.LostIn))), Tone: layout.Bad}
	case v.year.LossInterval == nil: // no system stores data
	case !m.Tried:
		c.Text = v.say("not simulated")
	default:
		c.Text = v.say("none seen")
	}
	return c
}

// lossNote says how often data is lost. If no loss was seen and something is met, it says what the trials
// cannot rule out.
func (v yearView) lossNote() string {
	y := v.year
	if y.Losses == 0 {
		somethingIsMet := y.Met || slices.ContainsFunc(y.Rules, func(r year.Rule) bool { return r.Met })
		if y.LossInterval == nil || answer.LosingStores(y.Modes) != nil || !somethingIsMet {
			return ""
		}
		return v.say("No data loss was seen, which does not rule out up to {1} losses a year.", digits.Rough(y.LossInterval.High))
	}
	if countsLostWork := v.original.CountsAsyncWork() && len(y.Modes) > 0; countsLostWork {
		return v.lossRate()
	}
	return language.Join(v.lossRate(), v.say("Data loss is not counted as downtime."))
}

// lossRate says how often data is lost, unless the verdict does.
func (v yearView) lossRate() string {
	if leading, _ := v.caveats.Split(); leading.Only(caveat.DataLoss) != nil {
		return ""
	}
	rate := digits.Rough(v.year.Losses)
	if v.year.LossInterval != nil { // old folders lack it
		rate = v.withDetail(v.estimate(*v.year.LossInterval))
	}
	return v.say("Acknowledged data is lost about {1} times a year.", rate)
}

// singleYears describes how downtime varies from year to year. It returns "" if the estimate is
// unreliable.
func (v yearView) singleYears() string {
	y, limits := v.year, answer.BudgetLimits(v.year.Result)
	if !y.IsComplete() || y.Years.Bad <= 0 {
		return ""
	}
	text := v.say("These are averages. A typical year has {1} minutes of downtime, and one year in 20 has {2} or more.",
		digits.Rough(y.Years.Median, limits...), digits.Rough(y.Years.Bad, limits...))
	if y.Goal == 0 || y.NoAllClear != "" {
		return text
	}
	return language.Join(text, v.say("{1} of the years stay within the error budget.", exactPercent(math.Floor(1000*y.Years.Meeting)/1000)))
}

// rulesTable shows the verdict and the evidence for each expectation that was evaluated over the year.
func (v yearView) rulesTable() layout.Table {
	t := layout.Table{Columns: []layout.Column{
		{Title: v.say("Expectation of the scenario"), Holds: layout.Words}, {Title: v.say("Verdict")}, {Title: v.say("Evidence"), Holds: layout.Words},
	}}
	for _, r := range v.year.Rules {
		evidence := layout.Cell{Detail: v.Text(r.Why)}
		switch {
		case r.Share != nil && v.withholdsAvailability():
		case r.Share != nil: // an expectation on a share of requests, with the threshold Limit
			evidence.Text = answer.FormatAvailability(*r.Share, answer.RoundingLimits(r.Limit)...)
		case r.Mean != nil:
			evidence.Text = v.say("the average over the year")
		default:
			evidence.Text = v.say("violated in {1} of {2} simulations", words.Grouped(r.Broken), words.Grouped(r.Episodes))
		}
		t.Add(layout.Cell{Text: r.Text}, v.outcome(r.Met, r.Missed), evidence)
	}
	return t
}
