package present

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/report"
	"nines/plots"
)

// CurveAxis is an axis of a study, with the lines that run along it.
type CurveAxis struct {
	Path        string       `json:"path"` // empty: the study has no axis, and the values are its variants
	Label       string       `json:"label"`
	Values      []string     `json:"values"`           // as they were written, in the order of their places
	Places      []float64    `json:"places,omitempty"` // rising, distributions by their means; nil: the values have no order
	Unit        string       `json:"unit,omitempty"`
	Logarithmic bool         `json:"logarithmic,omitempty"`
	Subject     string       `json:"subject,omitempty"` // begins a condition: "the MTTF of a machine is"
	With        []string     `json:"with,omitempty"`    // the axes that move in lockstep with it
	Labels      *CurveLabels `json:"labels,omitempty"`
	Lines       []CurveLine  `json:"lines"`
}

// CurveLabels are the words of the scenario's own figure against an axis.
type CurveLabels struct {
	Title   string            `json:"title,omitempty"`
	X       string            `json:"x,omitempty"`
	Y       []string          `json:"y,omitempty"`
	Names   map[string]string `json:"names,omitempty"`
	Caption string            `json:"caption,omitempty"`
}

// CurveLine is the points of a variant that differ in one axis only.
type CurveLine struct {
	Name      string     `json:"name"`
	Points    []int      `json:"points"` // an index for each value of the axis; -1: the study skips it
	Crossings []Crossing `json:"crossings,omitempty"`
}

// Crossing is where the estimate passes the goal. Low and High are where the ends of its interval
// do. They are nil if that is not among the values that were tried.
type Crossing struct {
	Value        float64  `json:"value"`
	Low          *float64 `json:"low"`
	High         *float64 `json:"high"`
	After        int      `json:"after"` // the index of the value below it
	ReachedAbove bool     `json:"reachedAbove"`
}

// along lays the points along an axis, with a line for each variant and value of the others.
func (c *Curves) along(file *experiments.File, of experiments.Axis, others []experiments.Axis) CurveAxis {
	axis, place := figures.Along(of)
	label, unit, _ := strings.Cut(axis.Label, ", ")
	a := CurveAxis{Path: of.Path, Label: label, Unit: cmp.Or(axis.Unit, unit), Logarithmic: axis.Scale == plots.Logarithmic, Labels: labelsOf(file, of.Path)}
	a.Values = slices.SortedFunc(slices.Values(of.Values), func(x, y string) int { return cmp.Compare(place[x], place[y]) })
	if axis.Categories == nil {
		a.Subject = subjectOf(file, of.Path)
		for _, value := range a.Values {
			a.Places = append(a.Places, place[value])
		}
	}
	for _, other := range file.Study.Axes {
		if other.Path != a.Path && c.distinct(other) > c.distinct() && c.distinct(of, other) == c.distinct(of) {
			a.With = append(a.With, other.Path)
		}
	}
	for _, group := range groupedBy(indices(len(c.Points)), func(i int) string { return c.Points[i].key(others) }) {
		l := CurveLine{Name: c.Points[group[0]].name(others), Points: slices.Repeat([]int{-1}, len(a.Values))}
		for _, i := range group {
			l.Points[slices.Index(a.Values, c.Points[i].Coordinates[a.Path])] = i
		}
		l.Crossings = a.crossings(c.on(l))
		a.Lines = append(a.Lines, l)
	}
	return a
}

// variantAxis sets the variants of a study without an axis side by side.
func (c *Curves) variantAxis(file *experiments.File) CurveAxis {
	a := CurveAxis{Labels: labelsOf(file, ""), Lines: []CurveLine{{Points: indices(len(c.Points))}}}
	for _, p := range c.Points {
		a.Values = append(a.Values, cmp.Or(p.name(file.Study.Axes), "the design"))
	}
	return a
}

func indices(n int) (all []int) {
	for i := range n {
		all = append(all, i)
	}
	return all
}

// name calls a point by its variant and some of its coordinates: "three (wear.repair=1h)".
func (p YearPoint) name(axes []experiments.Axis) string {
	var parts []string
	for _, a := range axes {
		parts = append(parts, report.ShortPath(a.Path)+"="+p.Coordinates[a.Path])
	}
	if p.Variant == "" || parts == nil {
		return p.Variant + strings.Join(parts, ", ")
	}
	return p.Variant + " (" + strings.Join(parts, ", ") + ")"
}

// on returns a point for each value of a line's axis. It is empty where the study has none.
func (c *Curves) on(l CurveLine) []YearPoint {
	points := make([]YearPoint, len(l.Points))
	for k, i := range l.Points {
		if i >= 0 {
			points[k] = c.Points[i]
		}
	}
	return points
}

func labelsOf(file *experiments.File, path string) *CurveLabels {
	for _, f := range file.Figures {
		isCurve := f.Kind == experiments.FigureCurve || f.Kind == experiments.FigureNines
		isShare := slices.ContainsFunc(f.Y, func(y string) bool { return isWhole(y, "yield") || isWhole(y, "fulfilled") })
		if isCurve && isShare && f.X == path && file.Tree.Get("figures") != nil {
			return &CurveLabels{f.Title, f.Labels.X, f.Labels.Y, f.Labels.Names, f.Labels.Caption}
		}
	}
	return nil
}

// subjectOf names the fault only if the sentence could be about another one.
func subjectOf(file *experiments.File, path string) string {
	steps, s := strings.Split(path, "."), file.Points[0].Scenario
	general := report.ShortPath(path) + " is"
	if len(steps) != 3 || steps[0] != "faults" {
		return general
	}
	name, fault := steps[1], "fault "+strconv.Quote(steps[1])
	subjects := map[string]string{
		"life":   "the time until " + fault + " occurs is",
		"repair": "a repair of " + fault + " takes",
		"every":  "the time between occurrences of " + fault + " is",
		"for":    fault + " lasts",
	}
	if !slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return f.Name != name && (f.Life != nil || f.Mend != nil) }) {
		subjects["repair"] = "a repair takes"
		crash := s.Resolved.Get("faults").Get(name).Get("crash")
		if crash != nil && slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool { return crash.Text == "each("+p.Name+")" }) {
			subjects["life"] = "the MTTF of a machine is"
		}
	}
	return cmp.Or(subjects[steps[2]], general)
}

// counts tells whether the values are whole things. Nothing is interpolated between those, because
// four replicas do not lie between three and five.
func (a CurveAxis) counts() bool {
	return a.Unit == "" && !slices.ContainsFunc(a.Places, func(x float64) bool { return x != math.Trunc(x) })
}

// rank is lowest for the axis that suits an answer best.
func (a CurveAxis) rank() int {
	return slices.Index([]bool{a.Labels != nil, !a.counts(), a.Places != nil, true}, true)
}

// fits tells whether a stored axis can be one of some points.
func (a CurveAxis) fits(points []YearPoint) bool {
	ok := len(a.Lines) > 0 && len(a.Values) > 0 && (a.Places == nil || len(a.Places) == len(a.Values))
	for k, x := range a.Places {
		ok = ok && (k == 0 || a.Places[k-1] < x) && (x > 0 || !a.Logarithmic)
	}
	for _, l := range a.Lines {
		ok = ok && len(l.Points) == len(a.Values) && slices.Max(l.Points) >= 0 && slices.Max(l.Points) < len(points)
		has := func(k int) bool {
			return k >= 0 && k < len(a.Places) && l.Points[k] >= 0 && points[l.Points[k]].Result != nil
		}
		for _, x := range l.Crossings {
			ok = ok && has(x.After) && has(x.After+1) && points[l.Points[x.After+1]].reaches() == x.ReachedAbove && points[l.Points[x.After]].reaches() != x.ReachedAbove
		}
	}
	return ok && (a.Path == "" || !slices.ContainsFunc(points, func(p YearPoint) bool { return !slices.Contains(a.Values, p.Coordinates[a.Path]) }))
}
