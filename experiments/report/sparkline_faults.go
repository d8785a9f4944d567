package report

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/text"
)

// faultRow is a row under a timeline: when a fault was on, in the variants that have it at the same times.
type faultRow struct {
	fault    string
	variants []string
	episodes []*experiments.Episode // of the first of these variants
}

// rowsPerFault limits the rows of one fault. A random fault may have other times in every variant, and so
// many rows would push the timeline off the screen. Such a fault keeps only its first row.
const rowsPerFault = 2

// faultRows returns the rows of the faults that occur in any of the runs.
func (s Style) faultRows(runs []*experiments.Observation) (rows []faultRow) {
	// The width of the real axis depends on the labels, so the rows are compared at the greatest width.
	x := axis{runs[0].Scenario.Window.From, runs[0].Scenario.Window.To, sparkMax}
	var faults []string
	for _, o := range runs {
		for _, f := range o.Scenario.Faults {
			faults = words.Once(faults, f.Name)
		}
	}
	for _, fault := range faults {
		var distinct []faultRow
		for _, o := range runs {
			episodes := x.episodes(o, fault)
			if episodes == nil {
				continue
			}
			looksAlike := func(row faultRow) bool { return s.band(x, row.episodes) == s.band(x, episodes) }
			if i := slices.IndexFunc(distinct, looksAlike); i >= 0 {
				distinct[i].variants = append(distinct[i].variants, o.Scenario.Name)
			} else {
				distinct = append(distinct, faultRow{fault, []string{o.Scenario.Name}, episodes})
			}
		}
		if len(distinct) > rowsPerFault {
			distinct = distinct[:1]
		}
		rows = append(rows, distinct...)
	}
	return rows
}

// faultLabels names the rows of a timeline with so many runs. The label of a row that does not hold for
// all of them says so, and may take half of the width: shortened names could be mistaken for each other.
func (a *answer) faultLabels(rows []faultRow, runs int) (labels []string) {
	room := max(labelMax, a.style.Columns()/2) - padding
	for _, row := range rows {
		named := row.fault + " (" + row.variants[0] + ")"
		switch {
		case len(row.variants) == runs:
			labels = append(labels, text.Trim(row.fault, room))
		case len(row.variants) == 1 && row.variants[0] != "" && text.StringWidth(named) <= room:
			labels = append(labels, named)
		default:
			count := " (" + a.language.Text(words.Count(len(row.variants), "variant")) + ")"
			labels = append(labels, text.Trim(row.fault, room-text.StringWidth(count))+count)
		}
	}
	return labels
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
func (a *answer) bands(rows []faultRow, names []string, x axis, label int) {
	for i, row := range rows {
		bar, remark := a.style.band(x, row.episodes), effect(row.episodes)
		line := text.Pad(names[i], label, ' ') + a.style.paint(yellow, bar)
		if label+text.StringWidth(bar)+2+text.StringWidth(remark) <= a.style.Columns() {
			line += "  " + remark
		} else if a.style.Verbose {
			line += "\n" + strings.Repeat(" ", label) + remark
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
