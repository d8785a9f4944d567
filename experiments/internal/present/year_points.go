package present

import (
	"maps"
	"slices"
	"strings"

	"nines/experiments/report"
	"nines/experiments/year"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file presents single points (configurations) of sweep --year. A point is refused if it could not be
// estimated.

// CurvesDocument is the JSON of Curves. Each point repeats what it came from, so that it can
// be read like the document of nines year.
type CurvesDocument struct {
	*Curves
	Points []stampedPoint `json:"points"`
}

// stampedPoint is one configuration in the JSON, with the version, scenario and seed that produced it.
type stampedPoint struct {
	YearPoint
	Years *year.Years `json:"years,omitempty"` // hides the zeros of a refused point
	Stamp
	Scenario string      `json:"scenario"`
	Hash     string      `json:"scenarioHash"`
	Seed     report.Seed `json:"seed"`
}

// Document returns what is stored, and what --json prints.
func (c *Curves) Document() CurvesDocument {
	d := CurvesDocument{Curves: c}
	for _, p := range c.Points {
		var years *year.Years
		if p.Result != nil {
			years = &p.Years
		}
		d.Points = append(d.Points, stampedPoint{p, years, c.Stamp, c.Scenario, c.Hash, c.Seed})
	}
	return d
}

// terms returns the variant of a point, if it has one, and "path=value" for each axis.
func (y YearPoint) terms() (terms []string) {
	if y.Variant != "" {
		terms = append(terms, y.Variant)
	}
	for _, path := range slices.Sorted(maps.Keys(y.Coordinates)) {
		terms = append(terms, path+"="+y.Coordinates[path])
	}
	return terms
}

func (y YearPoint) fullName() string { return strings.Join(y.terms(), ", ") }

// TellPoint prints the year of one point, as the year command does.
func (c *Curves) TellPoint(p *Page, i int) {
	y := c.Points[i]
	if name := y.fullName(); name != "" {
		p.Verbatim(p.Wrap(name+":", p.Style.Width))
	}
	if y.Result == nil {
		p.Heading(p.Wrap("No estimate: "+y.Refused+".", p.Style.Width))
	} else {
		one := []OneYear{y.OneYear}
		// OfScenario keeps only the warnings about the scenario file, which apply to every point.
		p.years(one, ranked(c.RankedCaveats.OfScenario(), yearCaveats(one)))
	}
}

// PointsSoFar prints the finished configurations of an interrupted sweep. The curves are incomplete, so it
// reports no thresholds.
func (p *Page) PointsSoFar(c *Curves) {
	p.Heading(p.Wrap(withLeadingCaveats(interruptedNote, c.RankedCaveats), p.Style.Width))
	p.Line("")
	rows := []table.Row{{"", c.downtimeName() + " a year", "goal"}}
	for _, y := range c.Points {
		rows = append(rows, table.Row{y.fullName(), formatEstimate(y.downtime(), roundingLimits(y.Budget)...), goalWord(y.Goal, y.Met, y.Missed)})
	}
	p.fitTable(rows)
	p.notes(caveatsBelowTable(c.RankedCaveats))
}
