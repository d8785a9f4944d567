package report

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/text"
)

// faultRow is a row under a timeline.
type faultRow struct {
	label    string
	episodes []*experiments.Episode // to draw
	remark   string                 // printed after them
}

// faultTiming is when a fault was active, in the variants that have it at the same times.
type faultTiming struct {
	band     string // equal for times that a timeline cannot tell apart
	variants []string
	episodes []*experiments.Episode // of the first of these variants
	effect   string                 // empty if it differs among them
}

// rowsPerFault limits the rows of one fault, unless the output is verbose. A random fault may have other
// times in every variant, and so many rows would push the timeline off the screen.
const rowsPerFault = 2

// faultRows returns the rows of the faults that occur in any of the runs. If a fault has more timings
// than rows, its last row says which variants are not drawn.
func (a *answer) faultRows(runs []*experiments.Observation) (rows []faultRow) {
	var faults []string
	for _, o := range runs {
		for _, f := range o.Scenario.Faults {
			faults = words.Once(faults, f.Name)
		}
	}
	for _, fault := range faults {
		timings := a.style.faultTimings(fault, runs)
		drawn := len(timings)
		if drawn > rowsPerFault && !a.style.Verbose {
			drawn = rowsPerFault - 1
		}
		for _, t := range timings[:drawn] {
			rows = append(rows, faultRow{a.faultLabel(fault, t.variants, len(runs)), t.episodes, t.effect})
		}
		var omitted []string
		for _, t := range timings[drawn:] {
			omitted = append(omitted, t.variants...)
		}
		if omitted != nil {
			rows = append(rows, faultRow{label: a.faultLabel(fault, omitted, len(runs)), remark: a.language.Text("at other times; -v shows them")})
		}
	}
	return rows
}

// faultTimings groups the runs in which a fault occurs by when it was active.
func (s Style) faultTimings(fault string, runs []*experiments.Observation) (timings []faultTiming) {
	// The width of the real axis depends on the labels, so the times are compared at the greatest width.
	x := axis{runs[0].Scenario.Window.From, runs[0].Scenario.Window.To, sparkMax}
	for _, o := range runs {
		episodes := x.episodes(o, fault)
		if episodes == nil {
			continue
		}
		band := s.band(x, episodes)
		i := slices.IndexFunc(timings, func(t faultTiming) bool { return t.band == band })
		if i < 0 {
			timings = append(timings, faultTiming{band, []string{o.Scenario.Name}, episodes, effect(episodes)})
			continue
		}
		timings[i].variants = append(timings[i].variants, o.Scenario.Name)
		if timings[i].effect != effect(episodes) {
			timings[i].effect = ""
		}
	}
	return timings
}

// faultLabel names a row that holds for some variants of a timeline with so many runs: "cut" if it holds
// for all, or else "cut (abd, 2 more)". A label may take half of the width. Variants whose names do not
// fit are counted instead, because shortened names could be mistaken for each other.
func (a *answer) faultLabel(fault string, variants []string, runs int) string {
	room := max(labelMax, a.style.Columns()/2) - padding
	if len(variants) == runs {
		return text.Trim(a.rowName("faults", fault), room)
	}
	fewestNames := a.fit(variants, a.style.Columns())
	if named := fault + " (" + fewestNames + ")"; variants[0] != "" && text.StringWidth(named) <= room {
		return named
	}
	count := " (" + a.language.Text(words.Count(len(variants), "variant")) + ")"
	return text.Trim(fault, room-text.StringWidth(count)) + count
}

// episodes returns the occurrences of a fault in a run that reach into the axis.
func (x axis) episodes(o *experiments.Observation, fault string) (episodes []*experiments.Episode) {
	for _, p := range o.Episodes {
		if p.Fault == fault && p.From < x.to && p.To > x.from {
			episodes = append(episodes, p)
		}
	}
	return episodes
}

// bands draws when each fault was on, and says what it did.
func (a *answer) bands(rows []faultRow, x axis, labelWidth int) {
	for _, row := range rows {
		line := text.Pad(row.label, labelWidth, ' ')
		bar := a.style.band(x, row.episodes)
		if bar != "" {
			line += a.style.paint(yellow, bar) + "  "
		}
		fits := text.StringWidthWithoutEscSequences(line+row.remark) <= a.style.Columns()
		switch {
		case fits || bar == "": // without a bar, the remark is all that the row says
			line += row.remark
		case a.style.Verbose && row.remark != "":
			line += "\n" + strings.Repeat(" ", labelWidth) + row.remark
		}
		a.lines(line)
	}
}

// band draws episodes on the axis. An episode fills every column that it touches, but gives up its end
// where that would hide the pause before the next one, so that a flapping fault does not look constant.
func (s Style) band(x axis, episodes []*experiments.Episode) string {
	line := []rune(strings.Repeat(" ", x.columns))
	for n, p := range episodes {
		if p.Missed {
			continue
		}
		first, last := x.column(p.From), x.column(p.To-1)
		if n+1 < len(episodes) && !episodes[n+1].Missed && episodes[n+1].From > p.To {
			pause := x.column(episodes[n+1].From) - 1
			last = max(first, min(last, pause-1))
		}
		for i := first; i <= last; i++ {
			line[i] = []rune(s.glyphs().fault)[0]
		}
	}
	return strings.TrimRight(string(line), " ")
}

// effect says what one episode did, or how many there were.
func effect(episodes []*experiments.Episode) string {
	if len(episodes) == 1 {
		return episodes[0].Effect()
	}
	return words.Count(len(episodes), "occurrence")
}
