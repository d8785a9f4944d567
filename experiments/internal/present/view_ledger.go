package present

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
)

// Ledgers returns the evidence that year --ledger has asked for. A terminal prints it after the answer, in full.
func Ledgers(y *answer.AllYears) (d layout.Document) {
	for _, v := range (yearsView{AllYears: y, wording: english}).variants() {
		d.Add(v.ledgerSections(layout.Essential)...)
	}
	return d
}

func (v yearView) ledgerSections(priority layout.Priority) (all []layout.Section) {
	for _, a := range v.year.Ledgers {
		s := layout.Section{Title: v.say("Ledger"), Priority: priority}
		s.Add(layout.Lead(v.ledgerLead(a)), layout.Paragraph(v.ledgerMethod(a)), v.termsTable(a.Terms))
		for _, i := range tellingTrials(a.Trials) {
			s.Add(v.chargesTable(a, i))
		}
		all = append(all, s)
	}
	if all != nil {
		all[len(all)-1].Add(layout.Note(language.Join(
			v.say("Times count from the first fault. A request counts one deadline after it was sent, and failures that are usual without a fault are subtracted."),
			v.say("Shown are the first trial, the worst, the most uncertain and the worst soak; --json has all."),
		)))
	}
	return all
}

func (v yearView) ledgerLead(a estimate.Audit) string {
	name := v.quote(v.Part("mode", a.Mode))
	if v.year.Variant != "" {
		name = v.inVariants(name, []string{v.year.Variant})
	}
	if a.Seconds == modes.Year {
		return v.say("Ledger of {1}: {2} minutes of downtime a year.", name, roughPlain(a.Minutes))
	}
	if a.Seconds == 0 { // its faults follow each other, and are never in force together
		return v.say("Ledger of {1}: {2} times a year, with {3} minutes of downtime a year in all.", name, roughPlain(a.PerYear), roughPlain(a.Minutes))
	}
	return v.say("Ledger of {1}: {2} times a year, for {3} on average, with {4} minutes of downtime a year in all.", name, roughPlain(a.PerYear), roughTime(a.Seconds), roughPlain(a.Minutes))
}

// ledgerMethod says how the downtime of a mode follows from its trials.
func (w wording) ledgerMethod(a estimate.Audit) string {
	if len(a.Trials) == 0 {
		return w.say("It was not simulated.")
	}
	text := w.say("That is the mean of its trials.")
	if a.Seconds != modes.Year {
		each := chargedSeconds(60 * a.Minutes / a.PerYear)
		text = w.say("That is {1} s each time: the mean of its trials, corrected for the duration of their faults.", each)
	}
	if a.Soaked == nil {
		return text
	}
	return language.Join(text, w.say("In their skipped time, the share of failures is replaced by that of the soaks: {1}.", roughPercent(*a.Soaked)))
}

// withTriesMerged has one entry for all tries of each rare draw.
func withTriesMerged(entries []estimate.Entry) (all []estimate.Entry) {
	place := make(map[ledger.RareDraw]int)
	for _, e := range entries {
		if e.Draw == nil {
			all = append(all, e)
			continue
		}
		draw := *e.Draw
		i, known := place[draw]
		if !known {
			i, place[draw] = len(all), len(all)
			all = append(all, estimate.Entry{Basis: e.Basis, Draw: &ledger.RareDraw{Path: draw.Path, Length: draw.Length}})
		}
		sum := &all[i]
		sum.Downtime, sum.Less, sum.More = sum.Downtime+e.Downtime, sum.Less+e.Less, sum.More+e.More
		if !e.Work { // each try has one entry for its answers
			sum.Draw.Times += draw.Times
		}
	}
	return all
}

// withQuietBatchesMerged has one entry for each stretch of a soak in which nothing has failed.
func withQuietBatchesMerged(entries []estimate.Entry) (all []estimate.Entry) {
	isQuiet := func(e estimate.Entry) bool { return e.Basis == ledger.Counted && e.Amount == estimate.Amount{} }
	for _, e := range entries {
		if last := len(all) - 1; last >= 0 && isQuiet(all[last]) && isQuiet(e) {
			all[last].For += e.For
		} else {
			all = append(all, e)
		}
	}
	return all
}

// termsTable has the terms of a mode's confidence interval that are not 0.
func (w wording) termsTable(terms []estimate.Term) layout.Table {
	meanings := map[string]string{
		"samplingError":     w.say("chance in the trials and in how often the faults meet"),
		"fewTrials":         w.say("what further trials could show"),
		"unsampledFailures": w.say("failures too rare for the requests that were simulated"),
		"soakError":         w.say("chance in the soaks"),
		"untriedIncidents":  w.say("targets and repair times without a trial"),
		"guessedDowntime":   w.say("downtime that is assumed for these, or that an overlap may save"),
		"unsimulatedTime":   w.say("the bounds of the charges, and what soaks show beyond the trials"),
		"unprovokedTime":    w.say("no stress test yet; outside the interval"),
		"unseenOutages":     w.say("allowance for unobserved failures; outside the interval"),
	}
	t := layout.Table{Columns: []layout.Column{
		{Title: w.say("Term of the interval"), Holds: layout.Words},
		{Title: w.say("Min a year"), Holds: layout.Numbers},
		{Title: w.say("Meaning"), Holds: layout.Words},
	}}
	for _, term := range terms {
		if bounds := lessAndMore(term.Below, term.Above); bounds != "" {
			t.Add(layout.Cell{Text: term.Name}, layout.Cell{Text: bounds}, layout.Cell{Text: meanings[term.Name]})
		}
	}
	return t
}

// lessAndMore prints by how much a number may be off; "" if it is certain.
func lessAndMore(less, more float64) string {
	var parts []string
	if less != 0 {
		parts = append(parts, signed(-less))
	}
	if more != 0 {
		parts = append(parts, signed(more))
	}
	return strings.Join(parts, " ")
}

func signed(x float64) string {
	if x < 0 {
		return "-" + roughPlain(-x)
	}
	return "+" + roughPlain(x)
}

// tellingTrials returns the places of those that a reader would look at first.
func tellingTrials(all []estimate.AuditedTrial) (places []int) {
	choose := func(ofSoaks bool, size func(estimate.AuditedTrial) float64) {
		best := -1
		for i, t := range all {
			if t.Soak == ofSoaks && (best < 0 || size(t) > size(all[best])) {
				best = i
			}
		}
		if best >= 0 && !slices.Contains(places, best) {
			places = append(places, best)
		}
	}
	downtime := func(t estimate.AuditedTrial) float64 { return t.Downtime }
	choose(false, func(estimate.AuditedTrial) float64 { return 0 })
	choose(false, downtime)
	choose(false, func(t estimate.AuditedTrial) float64 { return t.More + t.Less })
	choose(true, downtime)
	return places
}

// chargesTable is the ledger of trial i.
func (w wording) chargesTable(a estimate.Audit, i int) layout.Table {
	trial, number := a.Trials[i], w.say("Trial {1} of {2}", strconv.Itoa(i+1), strconv.Itoa(len(a.Trials)))
	caption := w.say("{1}: a fault of {2}", number, clockTime(trial.Seconds))
	entries := trial.Entries
	switch {
	case trial.Soak:
		caption = w.say("{1}: a soak of {2}", number, clockTime(trial.Seconds))
		entries = withTriesMerged(withQuietBatchesMerged(entries))
	case a.Seconds == modes.Year:
		caption = w.say("{1}: a sample that stands for the year", number)
	}
	t := layout.Table{Caption: caption, Columns: []layout.Column{
		{Title: w.say("From"), Holds: layout.Numbers},
		{Title: w.say("For"), Holds: layout.Numbers},
		{Title: w.say("Faults"), Holds: layout.Numbers},
		{Title: w.say("Downtime, s"), Holds: layout.Numbers},
		{Title: w.say("Bounds, s"), Holds: layout.Numbers},
		{Title: w.say("How it is known"), Holds: layout.Words},
	}}
	for _, e := range entries {
		var from, length, faults string
		if e.For > 0 {
			from, length, faults = clockTime(e.At), clockTime(e.For), strconv.Itoa(e.Faults)
		}
		t.Add(slices.Concat([]layout.Cell{{Text: from}, {Text: length}, {Text: faults}}, amountCells(e.Amount), []layout.Cell{{Text: w.howKnown(e)}})...)
	}
	t.Add(slices.Concat(make([]layout.Cell, 3), amountCells(trial.Amount), []layout.Cell{{Text: w.say("sum"), Strong: true}})...)
	return t
}

func amountCells(a estimate.Amount) []layout.Cell {
	return []layout.Cell{{Text: chargedSeconds(a.Downtime)}, {Text: lessAndMore(a.Less, a.More)}}
}

// chargedSeconds keeps enough digits for a reader to add the charges up.
func chargedSeconds(seconds float64) string {
	const large = 1000
	if math.Abs(seconds) >= large {
		return strconv.FormatFloat(seconds, 'f', 0, 64)
	}
	return strings.Replace(strconv.FormatFloat(seconds, 'f', 2, 64), "-0.00", "0.00", 1)
}

// clockTime prints seconds as a clock does, so that the times of a ledger can be added up.
func clockTime(seconds float64) string {
	const minute, hour, day = 60, 3600, 86400
	if seconds >= 2*day {
		return roughTime(seconds)
	}
	whole := int64(math.Round(seconds))
	return fmt.Sprintf("%d:%02d:%02d", whole/hour, whole%hour/minute, whole%minute)
}

// howKnown words the basis of a charge, its cause, and the run that it belongs to.
func (w wording) howKnown(e estimate.Entry) string {
	text := map[ledger.Basis]string{
		ledger.Counted:  w.say("counted at the real load"),
		ledger.Probed:   w.say("probed at a thin load"),
		ledger.Sampled:  w.say("sampled in windows at the real load"),
		ledger.Skipped:  w.say("skipped, at the share of a sample"),
		ledger.Forced:   w.say("forced"),
		ledger.Computed: w.say("computed"),
		ledger.Unknown:  w.say("not simulated"),
	}[e.Basis]
	if d := e.Draw; d != nil {
		if e.Downtime == 0 && e.More > 0 {
			text = w.say("not simulated")
		} else if d.Times > 0 {
			text = w.say("forced, {1} s each time", chargedSeconds(e.Downtime/d.Times))
		}
		text = w.say("{1}: {2}", text, w.say("a rare draw of {1} at {2}, which comes {3} times in so long a soak", roughTime(d.Length.Seconds()), d.Path, roughPlain(d.Times)))
	} else if e.Cause != "" {
		text = w.say("{1}: {2}", text, w.Part("unseen", e.Cause))
	}
	if e.Work {
		text = w.say("asynchronous work, {1}", text)
	}
	return w.withDetail(text, map[ledger.Run]string{
		ledger.EarlierFaults: w.say("run with only the earlier faults"),
		ledger.LastFault:     w.say("run with only the last fault"),
		ledger.NoFault:       w.say("run without a fault"),
	}[e.Run])
}
