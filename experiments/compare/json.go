package compare

import (
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
)

// Document is what `compare --json` prints. Shares are fractions of one and
// spans are in seconds; what is not defined is null.
type Document struct {
	A      SideDocument    `json:"a"`
	B      SideDocument    `json:"b"`
	Paired bool            `json:"paired"`
	Worlds int64           `json:"worlds"` // that both met, at each point
	Points []PointDocument `json:"points"`
	OnlyA  []string        `json:"onlyA"`
	OnlyB  []string        `json:"onlyB"`
	Notes  []string        `json:"notes"`

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"`
}

// SideDocument says what a side is.
type SideDocument struct {
	Name         string        `json:"name"`
	Scenario     string        `json:"scenario"`
	Hash         string        `json:"hash"`
	Seed         report.Seed   `json:"seed"`
	Replications int64         `json:"replications"`
	Digest       report.Digest `json:"digest"`
}

// PointDocument compares two points.
type PointDocument struct {
	A        string            `json:"a"`
	B        string            `json:"b"`
	Measures []MeasureDocument `json:"measures"`
}

// MeasureDocument compares a measure. Of a judgement, values are shares of
// violated runs.
type MeasureDocument struct {
	Measure       string         `json:"measure"`
	Primary       bool           `json:"primary"`
	A             stats.Interval `json:"a"`
	B             stats.Interval `json:"b"`
	Quotient      bool           `json:"quotient"`   // the difference is B over A
	Difference    stats.Interval `json:"difference"` // B minus A
	P             stats.Number   `json:"p"`
	Adjusted      stats.Number   `json:"adjusted"` // p, for the number of comparisons
	Significant   bool           `json:"significant"`
	Correlation   stats.Number   `json:"correlation"`
	VarianceRatio stats.Number   `json:"varianceRatio"` // null: infinite
}

// Document collects the comparison for other programs.
func (c *Comparison) Document() *Document {
	d := &Document{
		A: c.A.document(), B: c.B.document(), Paired: c.Paired, Worlds: c.Worlds,
		OnlyA: append([]string{}, c.OnlyA...), OnlyB: append([]string{}, c.OnlyB...), Notes: append(c.collapses(), c.Notes()...),
		RankedCaveats: c.caveats(),
	}
	if !c.Paired {
		d.Worlds = 0
	}
	for _, p := range c.Points {
		point := PointDocument{A: c.A.Result.Variants[p.a].Name(), B: c.B.Result.Variants[p.b].Name(), Measures: []MeasureDocument{}}
		for _, m := range p.Measures {
			point.Measures = append(point.Measures, m.document())
		}
		d.Points = append(d.Points, point)
	}
	return d
}

func (s Side) document() SideDocument {
	r := s.Result
	return SideDocument{s.Name, r.File.Name, s.Hash(), report.Seed(r.Seed), r.Replications, report.Digest(r.Digest)}
}

func (m Measure) document() MeasureDocument {
	d, unit, difference := m.Difference, m.Expression.Unit(), m.Difference.Difference
	if !m.isQuotient() {
		difference = report.InBaseUnit(difference, unit)
	}
	return MeasureDocument{
		Measure: m.Expression.Text, Primary: m.IsPrimary, Quotient: m.isQuotient(), Difference: difference,
		A: report.InBaseUnit(m.A.Interval, unit), B: report.InBaseUnit(m.B.Interval, unit),
		P: stats.Number(d.P), Adjusted: stats.Number(d.Adjusted), Significant: d.Significant(),
		Correlation: stats.Number(d.Correlation), VarianceRatio: stats.Number(d.VarianceRatio),
	}
}
