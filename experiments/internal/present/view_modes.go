package present

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/present/layout"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file tabulates failure modes: a fault (RiskName) with the machines that it hits. A failure mode is a
// Meeting if its faults overlap, and Tried if it was simulated. BadMinutes is the yearly downtime. Losses
// counts incidents of data loss a year. Doubt is the largest uncertainty behind an undecided goal.
// Years.Bad is the 95th percentile of yearly downtime, and Years.Meeting the share of years within the
// error budget.

// modesOnPage is how many failure modes the report lists individually. Modes that stand out are listed
// even beyond it.
const modesOnPage = 10

// modesSection has the downtime and data loss of each failure mode, and the scenario's other measures of the year.
func (v yearView) modesSection() layout.Section {
	s := layout.Section{Title: v.say("Failure modes")}
	s.Add(v.modesTable(modesOnPage), layout.Paragraph(v.singleYears()), layout.Note(paragraph(
		v.say("Downtime is weighted by requests: 10 minutes in which half of them fail count as 5."),
		v.say("Ranges are 95% confidence intervals. A row for overlapping faults shows only the additional downtime that the overlap causes."),
	)), v.rulesTable(), v.sharesTable())
	for _, note := range ratioMeasureNotes(v.year) {
		s.Add(layout.Note(v.Text(note)))
	}
	return s
}

// modesTable shows the frequency, impact, downtime and data loss of each row of modeRows.
func (v yearView) modesTable(named int) layout.Table {
	t := layout.Table{Columns: []string{v.say("Fault"), v.say("Times a year"), v.say("Impact each time"), v.say("Downtime, min a year"), v.say("Data loss")}}
	rows := v.modeRows(named)
	var most float64
	for _, m := range rows {
		most = max(most, m.BadMinutes.Value)
	}
	for _, m := range rows {
		// Part translates the fault's name, and target describes the machines that it hits.
		name, times := layout.Cell{Text: cmp.Or(v.Part("mode", m.RiskName), m.Name), Detail: v.target(m)}, layout.Cell{}
		if m.PerYear > 0 {
			times.Text = roughPlain(m.PerYear)
		}
		down := v.downtimeCell(clampSmallNegative(m.BadMinutes, v.year.Result), most)
		if !m.Tried {
			down = layout.Cell{Text: v.say("not simulated"), Detail: v.say("at most {1}", rough(m.BadMinutes.High))}
		}
		t.Rows = append(t.Rows, []layout.Cell{name, times, v.effect(m), down, v.dataLoss(m)})
	}
	return t
}

// modeRows returns the first failure modes, up to the number named, and any that stand out. Then come
// one total for the other simulated modes and one for the unsimulated ones. No mode counts twice, so the
// rows add up to the yearly total.
func (v yearView) modeRows(named int) (rows []year.Mode) {
	r := v.year.Result
	var tried, untried []year.Mode
	for i, m := range r.Modes {
		isDoubt := r.Doubt != nil && r.Doubt.Mode == i
		standsOut := isDoubt || m.Losses > majorShare*r.Losses || math.Abs(m.BadMinutes.Value) > majorShare*r.BadMinutes.Value
		isCleanBaseline := isFaultFree(m) && m.BadMinutes.High == 0 && m.Losses == 0
		switch {
		case standsOut:
			rows = append(rows, m)
		case isCleanBaseline: // needs no row
		case len(rows) < named && !isMinorOverlap(m.Risk, r):
			rows = append(rows, m)
		case m.Tried:
			tried = append(tried, m)
		default:
			untried = append(untried, m)
		}
	}
	for _, others := range [][]year.Mode{tried, untried} {
		if others != nil {
			rows = append(rows, v.sumOf(others))
		}
	}
	return rows
}

// sumOf merges failure modes into one row, which has an already translated Name and no RiskName. A single
// mode is returned unchanged.
func (v yearView) sumOf(some []year.Mode) year.Mode {
	if len(some) == 1 {
		return some[0]
	}
	sum := sumOfModes(some, v.year.Result)
	sum.Name = v.say("{1} kinds of overlapping faults", words.Grouped(len(some)))
	if slices.ContainsFunc(some, func(m year.Mode) bool { return !m.Meeting }) {
		sum.Name = v.say("{1} other failure modes", words.Grouped(len(some)))
	}
	for _, m := range some {
		sum.Losses += m.Losses
	}
	sum.LostIn = losingStores(some)
	return sum
}

// totalDataLoss returns the data loss of the whole year in the form of a Mode, so that dataLoss can format it.
func (v yearView) totalDataLoss() year.Mode {
	return year.Mode{Risk: year.Risk{Losses: v.year.Losses}, Tried: true, LostIn: losingStores(v.year.Modes)}
}

// losingStores returns the systems that lose data in any of the failure modes.
func losingStores(some []year.Mode) (stores []string) {
	for _, m := range some {
		for _, store := range m.LostIn {
			stores = words.Once(stores, store)
		}
	}
	return stores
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
		c.Text = v.say("{1} of downtime", roughTime(downtimeSecondsEach(m)))
	case v.original.countsAsyncWork():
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

// singleYears describes how downtime varies from year to year. It returns "" if the estimate is
// unreliable.
func (v yearView) singleYears() string {
	y, limits := v.year, budgetRoundingLimits(v.year.Result)
	unreliable := y.Unknown.What != "" || y.Interrupted
	if unreliable || y.Years.Bad <= 0 {
		return ""
	}
	text := v.say("These are averages. A typical year has {1} minutes of downtime, and one year in 20 has more than {2}.",
		rough(y.Years.Median, limits...), rough(y.Years.Bad, limits...))
	if y.Goal == 0 {
		return text
	}
	return paragraph(text, v.say("{1} of the years stay within the error budget.", exactPercent(math.Floor(1000*y.Years.Meeting)/1000)))
}

// rulesTable shows the verdict and the evidence for each expectation that was evaluated over the year.
func (v yearView) rulesTable() layout.Table {
	t := layout.Table{Columns: []string{v.say("Expectation of the scenario"), v.say("Verdict"), v.say("Evidence")}}
	for _, r := range v.year.Rules {
		evidence := layout.Cell{Detail: v.Text(r.Why)}
		switch {
		case r.Share != nil: // an expectation on a share of requests, with the threshold Limit
			evidence.Text = formatAvailability(*r.Share, roundingLimits(r.Limit)...)
		case r.Mean != nil:
			evidence.Text = v.say("the average over the year")
		default:
			evidence.Text = v.say("violated in {1} of {2} simulations", words.Grouped(r.Broken), words.Grouped(r.Episodes))
		}
		t.Rows = append(t.Rows, []layout.Cell{{Text: r.Text}, v.outcome(r.Met, r.Missed), evidence})
	}
	return t
}

// sharesTable shows the yearly estimates of the scenario's other percentage measures.
func (v yearView) sharesTable() layout.Table {
	t := layout.Table{Columns: []string{v.say("Other measure"), v.say("Over the year")}}
	for _, s := range estimatedShares([]OneYear{v.year}) {
		t.Rows = append(t.Rows, []layout.Cell{{Text: v.Text(s.Label), Detail: s.Measure}, {Text: shareCell(s.Estimate)}})
	}
	return t
}
