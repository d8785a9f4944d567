package present

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present/architecture"
	"nines/experiments/internal/present/layout"
	"nines/sim/words"
)

// This file builds the HTML report of nines spof. A spof.Loss is one simulated failure. Its outcome Stops
// is a lasting outage, and Degrades means lasting errors. Singles selects machine and site failures by
// outcome. A Fragile failure leaves the system at risk of overload collapse. StrictStatus also counts
// region failures.

// Page returns the HTML report, which lists every failure. worst is a run of the top-ranked failure for
// the diagram, or nil.
func (w *Weaknesses) Page(file *experiments.File, worst *experiments.Observation) []byte {
	src := Source{File: file}
	d := src.document("Single points of failure", w.Stamp, w.Seed)
	d.Sections = append(d.Sections, w.comparisonSection())
	for i, r := range w.All() {
		alone := Weaknesses{Result: r, Strict: w.Strict, Interrupted: w.Interrupted}
		// Rank the caveats of this variant alone. OnPage drops those about data files.
		alone.Qualify(file)
		alone.Warnings, alone.RankedCaveats = w.Warnings, alone.RankedCaveats.OnPage()
		verdict := alone.verdictSection()
		verdict.ID = variantID(i)
		scenario, seen := src.variant(r.Variant), (*experiments.Observation)(nil)
		if r == w.Result && worst != nil {
			scenario, seen = worst.Scenario, worst
		}
		d.Sections = append(d.Sections, verdict, weakPartsSection(r, scenario, seen), alone.lossesSection())
	}
	d.Sections = append(d.Sections, src.scenarioSection())
	return d.HTML()
}

// tone returns the colour of the verdict. It is Bad exactly if a single point of failure was found, and
// Good only if there are no lasting errors, long outages, lost deployments or risks of collapse either.
func (w *Weaknesses) tone() layout.Tone {
	doubtful := slices.Concat(w.Singles(spof.Degrades), w.Regions(spof.Degrades), w.Fragile(), w.Flapping(), w.PodLosses())
	isSound := w.StrictStatus() == spof.None && len(doubtful) == 0 && w.Collapse == nil && longOutageWarning(w.Result) == ""
	return toneOf(isSound && !w.Interrupted, w.Verdict() == spof.Found)
}

// comparisonSection is empty unless there are several variants.
func (w *Weaknesses) comparisonSection() (s layout.Section) {
	t := layout.Table{Columns: []string{"Variant", "Single points of failure"}}
	for i, r := range w.Variants {
		alone := Weaknesses{Result: r, Strict: w.Strict}
		t.Rows = append(t.Rows, []layout.Cell{{Text: r.Variant, Link: variantID(i)}, {Text: summary(r), Tone: alone.tone()}})
	}
	if t.Rows != nil {
		s.Add(t)
	}
	return s
}

// verdictSection returns the verdict on one variant, with its warnings and notes.
func (w *Weaknesses) verdictSection() (s layout.Section) {
	sentences := spofSentences(w.Result)
	if w.Interrupted {
		sentences = slices.Insert(sentences, 1, interruptedNote)
	}
	verdict := layout.Verdict{Tone: w.tone(), Headline: sentences[0], Text: withLeadingCaveats(strings.Join(sentences[1:], " "), w.RankedCaveats)}
	if w.Variant != "" {
		verdict.Subject = "Variant " + w.Variant
	}
	s.Add(verdict, layout.Terms{{Label: "Warning", Text: strings.Join(w.Warnings, "\n")}})
	s.Add(layout.List(slices.Concat(spofNotes(w.Result), reviewCommandHint(w.Result))))
	return s
}

// weakPartsSection draws the architecture of a variant and marks its weak systems. seen is a run of its
// top-ranked failure, or nil.
func weakPartsSection(r *spof.Result, s *experiments.Scenario, seen *experiments.Observation) layout.Section {
	section := layout.Section{Title: "Architecture"}
	if !architecture.Drawable(s) {
		return section
	}
	g := architecture.Of(s, seen)
	for _, system := range s.Systems {
		isPart := func(l *spof.Loss) bool { return l.System == system.Name }
		if slices.ContainsFunc(r.Singles(spof.Stops), isPart) {
			g.Mark(system.Name, architecture.Weak, "has a single point of failure")
		}
		if slices.ContainsFunc(r.Singles(spof.Degrades), isPart) {
			g.Mark(system.Name, architecture.Doubtful, "a crash causes lasting errors")
		}
	}
	caption := "Who calls whom. ■ is a machine."
	if g.Balancers() {
		caption += " ◆ is a load balancer."
	}
	if seen != nil {
		for _, system := range r.Losses[0].AllPodsOf {
			g.HitAll(system)
		}
		caption += " The diagram shows one run in which " + lossName(r.Losses[0]) + " fails: hollow symbols are machines that are down, and thick arrows mark failed calls."
	}
	section.Add(layout.Picture{Wide: g.Wide(), Narrow: g.Narrow(), Alt: g.String(), Caption: caption})
	return section
}

// lossesSection lists each failure with the command that reproduces it, and then the lower-ranked caveats.
func (w *Weaknesses) lossesSection() layout.Section {
	s := layout.Section{Title: "Impact of each failure"}
	t := layout.Table{Columns: []string{"What fails", "Requests lost in " + roundedDuration(w.Horizon), "Outcome", "Runs"}}
	commands := layout.Folded{Title: "Commands to reproduce each failure"}
	for _, l := range w.Losses {
		fate := layout.Cell{Text: outcomeText(l)}
		if l.Sort != spof.System { // not the loss of all machines of a system
			fate.Tone = map[spof.Outcome]layout.Tone{spof.Stops: layout.Bad, spof.Degrades: layout.Open, spof.Undecided: layout.Open}[l.Outcome]
		}
		t.Rows = append(t.Rows, []layout.Cell{{Text: lossLabel(l)}, harmCell(l), fate, {Text: words.Grouped(l.Runs)}})
		commands.Blocks = append(commands.Blocks, layout.Note("Failure of "+lossName(l)), layout.Code(l.Command))
	}
	if t.Rows == nil {
		s.Add(layout.Paragraph("No failure was simulated."))
	} else {
		s.Add(t, layout.Note("Each failure is compared with a fault-free run of the same requests. Ranges are 95% confidence intervals. "+
			"Losing all machines of a system at once does not count as a single point of failure."), commands)
	}
	s.Add(layout.List(caveatsBelowTable(w.RankedCaveats)))
	return s
}

// harmCell shows the share of requests lost as a number and a bar. It is empty if the failure was not
// evaluated.
func harmCell(l *spof.Loss) (c layout.Cell) {
	if l.Outcome == spof.Unjudged {
		return c
	}
	h := l.Cost()
	c.Text, c.Bar = percent(h.Value)+"%"+ofWorkload(worstWorkload(l)), &layout.Bar{Value: float64(h.Value)}
	if l.Runs > 1 && h.Low < h.High {
		c.Detail = percent(h.Low) + " to " + percent(h.High)
		c.Bar.Low, c.Bar.High = float64(h.Low), float64(h.High)
	}
	return c
}
