package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file compares two results of sweep --year. A point is one configuration of the sweep. Its terms are
// its variant and a "path=value" for each axis. BadMinutes is the yearly downtime; that of Fulfilled also
// counts incomplete asynchronous work. Omitted is the allowance for failures too rare to appear in the
// trials.

// YearSide is one side of a comparison of years.
type YearSide struct {
	Name     string      `json:"name"`
	Scenario string      `json:"scenario"`
	Hash     string      `json:"hash"`
	Seed     report.Seed `json:"seed"`
	points   []answer.YearPoint
	caveats  caveat.List
	chosen   string // the terms that selected the points, with ", " around each
}

// SideOf selects the configurations that match every term of choice, such as "three, faults.wear.life=30d".
// An empty choice selects all. The side is called name in the output.
func SideOf(c *answer.Curves, name, choice string) (YearSide, error) {
	s := YearSide{Name: name, Scenario: c.Scenario, Hash: c.Hash, Seed: c.Seed, chosen: ", " + choice + ", "}
	var known []string
	for _, y := range c.Points {
		rest := s.chosen // it is not split, because a value may have commas
		for _, term := range y.Terms() {
			rest, known = strings.Replace(rest, ", "+term+", ", ", ", 1), words.Once(known, term)
		}
		if choice == "" || rest == ", " {
			s.points = append(s.points, y)
		}
	}
	if s.points == nil {
		return s, fmt.Errorf("%s has no variant or configuration %q; there are: %s", name, choice, cmp.Or(strings.Join(known, "; "), "none with a name"))
	}
	chosen := *c
	chosen.Points = s.points
	// Rebuild the caveats from the chosen points and the warnings about the scenario file.
	chosen.Qualify(&experiments.File{Caveats: c.RankedCaveats.OfScenario()})
	s.caveats = chosen.RankedCaveats
	return s, nil
}

// key returns the text by which a configuration is paired with one of the other side. It omits what is
// being compared: the variant if each side has only one, and any axis that both sides fix.
func (s YearSide) key(y answer.YearPoint, other YearSide) string {
	fixes := func(s YearSide, path string) bool { return strings.Contains(s.chosen, ", "+path+"=") }
	single := func(s YearSide) bool { return s.points[0].Variant == s.points[len(s.points)-1].Variant }
	if single(s) && single(other) {
		y.Variant = ""
	}
	return strings.Join(slices.DeleteFunc(y.Terms(), func(term string) bool {
		path, _, _ := strings.Cut(term, "=")
		fixedByBoth := fixes(s, path) && fixes(other, path)
		isOnlyPair := len(s.points)+len(other.points) == 2
		return fixedByBoth || isOnlyPair
	}), ", ")
}

// YearComparison is what compare --json prints of two folders of sweep --year.
type YearComparison struct {
	A      YearSide   `json:"a"`
	B      YearSide   `json:"b"`
	Paired bool       `json:"paired"` // always false, because single trials are not stored
	Points []yearPair `json:"points"`
	OnlyA  []string   `json:"onlyA"`
	OnlyB  []string   `json:"onlyB"`
	Notes  []string   `json:"notes"`

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"`
}

// yearPair compares a configuration of side A with its counterpart of side B.
type yearPair struct {
	A        string           `json:"a"`
	B        string           `json:"b"`
	Measures []yearDifference `json:"measures"` // empty if a side has no estimate; the last one decides
	key      string
}

// yearDifference compares the yearly minutes of one measure. It is significant if the range of the
// difference excludes 0.
type yearDifference struct {
	Measure     string        `json:"measure"`
	A           year.Estimate `json:"a"`
	B           year.Estimate `json:"b"`
	Difference  year.Estimate `json:"difference"` // B minus A
	Significant bool          `json:"significant"`
	Reversible  bool          `json:"reversible"` // significant, but unobserved failures could reverse it
}

// differenceOf bounds b minus a by the opposite ends of their confidence intervals. Adding the errors in
// quadrature would be wrong: the two results may share trials, and part of each interval is a worst-case
// bound, not sampling error.
func differenceOf(measure string, a, b *year.Result) yearDifference {
	x, y := a.BadMinutes, b.BadMinutes
	d := year.Estimate{Value: stats.Round(y.Value - x.Value), Low: stats.Round(y.Low - x.High), High: stats.Round(y.High - x.Low)}
	significant := d.Low > 0 || d.High < 0
	withinAllowance := d.Low <= a.Omitted.BadMinutes && -d.High <= b.Omitted.BadMinutes
	return yearDifference{Measure: measure, A: x, B: y, Difference: d, Significant: significant, Reversible: significant && withinAllowance}
}

// CompareYears pairs the configurations of two sides, and compares each pair. It fails if there is no
// pair.
func CompareYears(a, b YearSide) (*YearComparison, error) {
	c := &YearComparison{A: a, B: b, OnlyA: []string{}, OnlyB: []string{}, Notes: []string{}}
	c.RankedCaveats = caveat.Across([]string{"A", "B"}, []caveat.List{a.caveats, b.caveats}).Ranked()
	left := slices.Clone(b.points)
	for _, x := range a.points {
		key := a.key(x, b)
		if i := slices.IndexFunc(left, func(y answer.YearPoint) bool { return b.key(y, a) == key }); i >= 0 {
			c.pair(key, x, left[i])
			left = slices.Delete(left, i, i+1)
		} else {
			c.OnlyA = append(c.OnlyA, x.FullName())
		}
	}
	for _, y := range left {
		c.OnlyB = append(c.OnlyB, y.FullName())
	}
	if c.Points == nil {
		return nil, fmt.Errorf("%s and %s have no configuration in common; to compare two variants, or two configurations, name one of each, as in DIR:VARIANT or 'DIR:VARIANT, PATH=VALUE'", a.Name, b.Name)
	}
	if alone := len(c.OnlyA) + len(c.OnlyB); alone > 0 {
		c.Notes = append(c.Notes, "Only one side has "+words.Some(words.Quoted(slices.Concat(c.OnlyA, c.OnlyB)), namesInAside)+".")
	}
	return c, nil
}

// pair appends the comparison of two configurations, and notes on what their minutes do not show.
func (c *YearComparison) pair(key string, a, b answer.YearPoint) {
	p := yearPair{a.FullName(), b.FullName(), []yearDifference{}, key}
	if a.Result == nil || b.Result == nil {
		c.Notes = words.Once(c.Notes, "No estimate: "+cmp.Or(a.Refused, b.Refused)+".")
	} else {
		p.Measures = append(p.Measures, differenceOf("badMinutes", a.Result, b.Result))
		if a.AsyncWorkAddsDowntime() || b.AsyncWorkAddsDowntime() {
			p.Measures = append(p.Measures, differenceOf("unfulfilledMinutes", cmp.Or(a.Fulfilled, a.Result), cmp.Or(b.Fulfilled, b.Result)))
		}
	}
	for i, y := range []answer.YearPoint{a, b} {
		if y.Result != nil && y.Losses > 0 {
			c.Notes = words.Once(c.Notes, "AB"[i:i+1]+" loses acknowledged data. That is not counted as downtime.")
		}
	}
	c.Points = append(c.Points, p)
}

// Document words the comparison.
func (c *YearComparison) Document() layout.Document {
	t := layout.Table{Columns: []layout.Column{
		{Title: "minutes a year", Holds: layout.Words},
		{Title: "A", Holds: layout.Numbers, Priority: layout.Screen},
		{Title: "B", Holds: layout.Numbers, Priority: layout.Screen},
		{Title: "B - A", Holds: layout.Numbers},
	}}
	unit, texts := downtimeUnit, c.Notes
	var fewer, more int
	for _, pair := range c.Points {
		name := strings.ReplaceAll(pair.key, "faults.", "")
		if len(pair.Measures) == 0 {
			t.Add(cells(name, "", "", "refused")...)
		}
		var last yearDifference
		for i, d := range pair.Measures {
			last = d
			if i > 0 {
				name, unit = "unfulfilled", unfulfilledUnit
			}
			t.Add(cells(name, digits.Rough(d.A.Value), digits.Rough(d.B.Value), d.String())...)
			if d.Reversible {
				texts = words.Once(texts, "* Unobserved failures could reverse this difference.")
			}
		}
		if last.Difference.High < 0 {
			fewer++
		} else if last.Significant {
			more++
		}
	}
	opening := layout.Lead(leadingCaveats(c.RankedCaveats).After(c.opening(fewer, more, unit)))
	texts = append(texts, "~: not significant. The range of B - A combines the opposite ends of both 95% confidence intervals.")
	return plain(append([]layout.Block{opening, t}, notes(append(texts, laterCaveats(c.RankedCaveats).Strings()...)...)...)...)
}

// opening returns the opening sentence. fewer and more count the pairs in which B has significantly fewer
// or more minutes than A.
func (c *YearComparison) opening(fewer, more int, unit string) string {
	word, count, rest := "fewer", fewer, ""
	switch {
	case fewer+more == 0:
		return fmt.Sprintf("No significant difference in %s between %s (A) and %s (B).", unit, c.A.Name, c.B.Name)
	case fewer == 0:
		word, count = "more", more
	case more > 0:
		rest = fmt.Sprintf(", and more in %d", more)
	}
	if len(c.Points) > 1 {
		rest = fmt.Sprintf(" in %d of %d configurations%s", count, len(c.Points), rest)
	}
	return fmt.Sprintf("%s (B) has %s %s than %s (A)%s.", c.B.Name, word, unit, c.A.Name, rest)
}

// String formats the difference and its range. "~" replaces an insignificant value, and "*" marks a
// reversible one.
func (d yearDifference) String() string {
	signed := func(x float64) string { return []string{"-", "", "+"}[1+cmp.Compare(x, 0)] + digits.Rough(math.Abs(x)) }
	value := signed(d.Difference.Value)
	if !d.Significant {
		value = "~"
	} else if d.Reversible {
		value += "*"
	}
	return fmt.Sprintf("%s [%s, %s]", value, signed(d.Difference.Low), signed(d.Difference.High))
}
