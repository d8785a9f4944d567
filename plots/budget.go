package plots

import (
	"cmp"
	"math"
	"slices"
)

// Budget shows totals against a limit, and below them the parts of one total. The parts have
// a scale of their own, so they can be read even if the limit is far away.
type Budget struct {
	Title, Caption string
	Provenance     Provenance
	Limit          float64 // a dashed line; 0: there is none

	TotalsLabel, PartsLabel string // with the unit
	Totals, Parts           []Row
	Bounds                  []Row // totals of which only High is known
	PartBounds              []Row // parts of which only High is known
	Shares                  []BudgetShare

	Names map[string]string // what is drawn instead of the name of a row; the table keeps the name
}

// BudgetShare is a further panel of a Budget, to which the limit does not apply.
type BudgetShare struct {
	Name  string // the kind of its rows in the table
	Label string // with the unit
	Rows  []Row
}

func (b Budget) compose(width float64) *sheet {
	p := newPage(b.Title, b.Provenance, width)
	bars := func(rows []Row) (all []bar) {
		for _, r := range rows {
			all = append(all, Axis{}.bar(cmp.Or(b.Names[r.Name], r.Name), r.Value, b.Provenance))
		}
		return all
	}
	limit, label := b.labels()
	totals := bars(b.Totals)
	for i, r := range b.Totals {
		if totals[i].isDrawn() {
			totals[i].words = label(r.Value.Value)
		}
	}
	bounds := func(rows []Row) (all []bar) {
		for _, r := range rows {
			bound := Axis{}.bar(cmp.Or(b.Names[r.Name], r.Name), exact(min(r.Value.High, b.longestBound())), b.Provenance)
			bound.words, bound.isBound, bound.isCut = "≤ "+label(r.Value.High), true, r.Value.High > b.longestBound()
			all = append(all, bound)
		}
		return all
	}
	p.lying(Axis{Label: b.TotalsLabel, High: b.Limit}, append(totals, bounds(b.Bounds)...), limit)
	if parts := append(bars(b.Parts), bounds(b.PartBounds)...); len(parts) > 0 {
		p.y += panelGap
		p.lying(Axis{Label: b.PartsLabel}, parts, limit)
	}
	for _, s := range b.Shares {
		p.y += panelGap
		p.lying(Axis{Label: s.Label}, bars(s.Rows), bar{})
	}
	return p.close(b.Provenance, b.Caption)
}

// longestBound returns where the bar of a bound is cut off, so that it does not flatten the totals.
func (b Budget) longestBound() float64 {
	const timesLargest = 2
	largest := b.Limit
	for _, r := range b.Totals {
		for _, v := range []float64{r.Value.Value, r.Value.High} {
			if drawable(v) {
				largest = max(largest, v)
			}
		}
	}
	if largest <= 0 {
		return math.Inf(1)
	}
	return timesLargest * largest
}

// labels returns the limit, and what prints a total or a bound. Both are rounded, and keep their order.
func (b Budget) labels() (limit bar, label func(float64) string) {
	var values []float64
	for _, r := range b.Totals {
		values = append(values, r.Value.Value)
	}
	for _, r := range b.Bounds {
		values = append(values, r.Value.High)
	}
	n := digitsBeside(b.Limit, values)
	limits := []float64{b.Limit, roundedTo(b.Limit, n)}
	limit.at, limit.words = b.Limit, significant(b.Limit, n)
	return limit, func(x float64) string { return significant(x, digitsBeside(x, limits)) }
}

// budgetLine draws a limit across lying bars, with its value above the frame.
func (p *page) budgetLine(f frame, x scale, limit bar) {
	at, words := x.at(limit.at), "error budget: "+limit.words
	p.add(path{points: []point{{at, f.top}, {at, f.bottom}}, stroke: ink, width: 1.2, dashes: dashes[1]})
	p.write(named, words, min(at, p.right()-named.room(words)/2), f.top-4, 0.5)
}

// table returns one row for each bar, and one for the limit.
func (b Budget) table() [][]string {
	rows := [][]string{{"kind", "name", "value", "low", "high", "n"}}
	if b.Limit != 0 {
		rows = append(rows, []string{"budget", "", cell(b.Limit), "", "", ""})
	}
	for _, r := range b.Totals {
		rows = append(rows, slices.Concat([]string{"total", r.Name}, r.Value.cells(b.Provenance)))
	}
	for _, r := range b.Bounds {
		rows = append(rows, []string{"bound", r.Name, "", "", cell(r.Value.High), ""})
	}
	for _, r := range b.Parts {
		rows = append(rows, slices.Concat([]string{"part", r.Name}, r.Value.cells(b.Provenance)))
	}
	for _, r := range b.PartBounds {
		rows = append(rows, []string{"part-bound", r.Name, "", "", cell(r.Value.High), ""})
	}
	for _, s := range b.Shares {
		for _, r := range s.Rows {
			rows = append(rows, slices.Concat([]string{s.Name, r.Name}, r.Value.cells(b.Provenance)))
		}
	}
	return rows
}
