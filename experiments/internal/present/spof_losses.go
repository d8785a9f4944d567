package present

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/words"
)

// lossesSection lists each failure with the command that reproduces it, and then the lower-ranked caveats.
func (v spofView) lossesSection() layout.Section {
	s, shown := layout.Section{Title: v.say("Impact of each failure")}, spof.Shown(v.Losses)
	later := layout.List(laterCaveats(v.RankedCaveats).EachIn(v.Language))
	if shown == nil {
		s.Add(layout.Paragraph(v.say("No failure was simulated.")), later)
		return s
	}
	commands := layout.Folded{Title: v.say("Commands to reproduce each failure")}
	for _, l := range v.Losses {
		commands.Blocks = append(commands.Blocks, layout.Note(v.say("Failure of {1}", v.lossName(l))), layout.Code(l.Command))
	}
	method := v.say("Each failure is compared with a fault-free run of the same requests. Ranges are 95% confidence intervals. Losing all machines of a system at once does not count as a single point of failure.")
	s.Add(v.lossesTable(shown), later, layout.Note(v.definitions(shown)))
	s.Add(layout.At(layout.Summary, layout.Note(method)).Or(layout.Note(v.say("Ranges are 95% confidence intervals. More: nines explain spof"))))
	s.Add(layout.At(layout.Detail, commands).Or(layout.Code("rerun   " + shown[0].Command)))
	return s
}

// lossesTable has a row for each failure. Only the page has more than those that are shown.
func (v spofView) lossesTable(shown []*spof.Loss) layout.Table {
	t := layout.Table{HasFindings: true, More: v.moreInReport, Columns: []layout.Column{
		{Title: v.say("What fails"), Holds: layout.Words},
		{Title: v.say("Requests lost in {1}", roundedDuration(v.Horizon))},
		{Title: v.say("Outcome"), Holds: layout.Words},
		{Title: v.say("Runs"), Priority: layout.Detail},
	}}
	for _, l := range v.Losses {
		fate := layout.Cell{Text: v.outcomeText(l)}
		if l.Sort != spof.System { // not the loss of all machines of a system
			fate.Tone = map[spof.Outcome]layout.Tone{spof.Stops: layout.Bad, spof.Degrades: layout.Open, spof.Undecided: layout.Open}[l.Outcome]
		}
		row := layout.Row{Key: LossKey(l), Cells: []layout.Cell{{Text: v.lossLabel(l)}, v.harmCell(l), fate, {Text: words.Grouped(l.Runs)}}}
		if !slices.Contains(shown, l) {
			row.Priority = layout.Detail
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// LossKey is the key of a failure's row.
func LossKey(l *spof.Loss) string { return english.lossLabel(l) }

// harmCell shows the share of requests lost as a number and a bar. It is empty if the failure was not
// evaluated.
func (w wording) harmCell(l *spof.Loss) (c layout.Cell) {
	if l.Outcome == spof.Unjudged {
		return c
	}
	h := l.Cost()
	c.Text, c.Bar = w.shareOfWorkload(h.Value, worstWorkload(l)), &layout.Bar{Value: float64(h.Value)}
	if l.Runs > 1 && h.Low < h.High {
		c.Detail = w.span(percent(h.Low), percent(h.High))
		c.Bar.Low, c.Bar.High = float64(h.Low), float64(h.High)
	}
	return c
}

// outcomeText returns the "outcome" cell of a failure: its steady state, followed by any side effects.
func (w wording) outcomeText(l *spof.Loss) string {
	text := w.steadyState(l)
	if l.Showing < l.Runs && l.Outcome != spof.Recovers { // only some runs had this outcome
		text = w.say("{1}, in {2} of {3} runs", text, words.Grouped(l.Showing), words.Grouped(l.Runs))
	}
	for _, effect := range w.sideEffects(l) {
		if effect != "" {
			text = w.say("{1}; {2}", text, effect)
		}
	}
	return text
}

func (w wording) steadyState(l *spof.Loss) string {
	switch l.Outcome {
	case spof.Stops:
		return w.say("lasting outage for {1}", w.affectedWorkloads(l))
	case spof.Degrades:
		return w.lastingErrors(l)
	case spof.Recovers:
		return w.say("recovers within {1}", roundedDuration(l.Recovered))
	case spof.Undecided:
		return w.say("undecided after {1}", roundedDuration(l.Watched))
	case spof.Unjudged: // all clients are at the failed site or region
		return w.say("not evaluated")
	}
	return w.say("no additional failed requests")
}

// sideEffects returns a clause for each. Some may be empty.
func (w wording) sideEffects(l *spof.Loss) []string {
	all := []string{w.collapseClause(l)}
	if l.Behind != "" && l.Outcome != spof.Undecided {
		all = append(all, w.say("asynchronous work incomplete in {1}", w.quote(l.Behind)))
	}
	if isDegraded(l) {
		all = append(all, w.say("{1} degraded", w.shareOfWorkload(l.Degraded, l.DegradedLoad)))
	}
	if l.LostWrites == 1 {
		all = append(all, w.say("loses 1 acknowledged write"))
	} else if l.LostWrites > 1 {
		all = append(all, w.say("loses {1} acknowledged writes", words.Grouped(l.LostWrites)))
	}
	if l.Equals != nil && l.Outcome == spof.Stops { // equivalent machines, which were not simulated
		all = append(all, w.say("likewise for {1}", w.upTo(l.Equals, namesInAside)))
	}
	if l.Along != nil { // workloads whose clients are at the failed site
		all = append(all, w.say("excludes {1} (located there)", w.upTo(w.quoteEach(l.Along), namesInAside)))
	}
	return all
}

func isDegraded(l *spof.Loss) bool { return l.Degraded > 0 && l.Outcome != spof.Stops }

// definitions explains the terms that the shown rows and the caveats use.
func (v spofView) definitions(shown []*spof.Loss) (text string) {
	isController := func(part string) bool { return strings.HasSuffix(part, ".controller") }
	if slices.ContainsFunc(v.RankedCaveats.Only(caveat.NeverFails).Parts(), isController) {
		text = v.say(`A ".controller" is the deployment controller that manages a service's pods.`)
	}
	if slices.ContainsFunc(shown, isDegraded) {
		text = language.Join(text, v.say(`"Degraded" requests succeed, but through a fallback or without an optional call.`))
	}
	return text
}

// percent formats a share as a percentage without the sign. It prints 0 or 100 only if that is exact.
func percent(share stats.Number) string {
	switch p := 100 * float64(share); {
	case p == 0 || p == 100:
		return fmt.Sprint(p)
	case p < 1:
		return fmt.Sprintf("%.2f", max(p, 0.01))
	default:
		return fmt.Sprintf("%.1f", min(p, 99.9))
	}
}

// roundedDuration formats a duration to whole seconds, or to tenths below 10s. It never prints zero.
func roundedDuration(seconds stats.Number) string {
	d := time.Duration(float64(seconds) * 1e9)
	if d >= 10*time.Second {
		return sim.FormatDuration(d.Round(time.Second))
	}
	return sim.FormatDuration(max(100*time.Millisecond, d.Round(100*time.Millisecond)))
}

// worstWorkload returns the name of the worst-affected workload, or "" if all are affected equally.
func worstWorkload(l *spof.Loss) string {
	worst := l.WorstLoad()
	if slices.ContainsFunc(l.Loads, func(h spof.LoadHarm) bool { return h.Cost().Value < worst.Cost().Value }) {
		return worst.Load
	}
	return ""
}
