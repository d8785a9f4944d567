package report

import (
	"strings"

	"nines/experiments"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/text"
)

// faultRow is the row of one fault under a timeline.
type faultRow struct {
	name     string
	episodes []*experiments.Episode
}

// faultRows returns a row for each fault that occurs in any of the runs, taken from the first run that
// has it. If the row does not hold for all variants, its name says so.
func (a *answer) faultRows(runs []*experiments.Observation) (rows []faultRow) {
	// The width of the real axis depends on the names, so the rows are compared at the greatest width.
	x := axis{runs[0].Scenario.Window.From, runs[0].Scenario.Window.To, sparkMax}
	drawn := make(map[string]bool)
	for _, o := range runs {
		for _, f := range o.Scenario.Faults {
			episodes := x.episodes(o, f.Name)
			if episodes == nil || drawn[f.Name] {
				continue
			}
			drawn[f.Name] = true
			alike := 0
			for _, other := range runs {
				if others := x.episodes(other, f.Name); others != nil && a.style.band(x, others) == a.style.band(x, episodes) {
					alike++
				}
			}
			rows = append(rows, faultRow{a.faultLabel(f.Name, o.Scenario.Name, alike, len(runs)), episodes})
		}
	}
	return rows
}

// faultLabel names a row that was taken from one variant, and holds for so many of all. It never
// shortens the variant's name, because the rest could match another variant.
func (a *answer) faultLabel(fault, variant string, holdsFor, all int) string {
	const room = labelMax - 1
	if holdsFor == all {
		return fault
	}
	if named := fault + " (" + variant + ")"; holdsFor == 1 && variant != "" && text.StringWidth(named) <= room {
		return named
	}
	count := " (" + a.language.Text(words.Count(holdsFor, "variant")) + ")"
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
func (a *answer) bands(rows []faultRow, x axis, label int) {
	for _, row := range rows {
		bar, remark := a.style.band(x, row.episodes), effect(row.episodes)
		line := text.Pad(text.Trim(row.name, label-1), label, ' ') + a.style.paint(yellow, bar)
		if label+text.StringWidth(bar)+2+text.StringWidth(remark) <= a.style.Columns() {
			line += "  " + remark
		} else if a.style.Verbose {
			line += "\n" + strings.Repeat(" ", label) + remark
		}
		a.lines(line)
	}
}

// band draws episodes on the axis.
func (s Style) band(x axis, episodes []*experiments.Episode) string {
	line := []rune(strings.Repeat(" ", x.columns))
	for _, p := range episodes {
		if p.Missed {
			continue
		}
		for i := x.column(p.From); i <= x.column(p.To-1); i++ {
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
