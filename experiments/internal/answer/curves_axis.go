package answer

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
)

// CurveAxis is an axis of a study, with the lines that run along it.
type CurveAxis struct {
	Path        string       `json:"path"` // empty: the study has no axis, and the values are its variants
	Label       string       `json:"label"`
	Values      []string     `json:"values"`           // as they were written, in the order of their places
	Places      []float64    `json:"places,omitempty"` // ascending numeric positions (the mean of a distribution); nil for categories
	Unit        string       `json:"unit,omitempty"`
	Logarithmic bool         `json:"logarithmic,omitempty"`
	Subject     string       `json:"subject,omitempty"` // begins a condition: "the MTTF of a machine is"
	With        []string     `json:"with,omitempty"`    // the axes that move in lockstep with it
	Labels      *CurveLabels `json:"labels,omitempty"`
	Lines       []CurveLine  `json:"lines"`
}

// CurveLabels are the title and labels from the scenario's own figure for an axis.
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

// Crossing is the axis value at which the estimated downtime equals the error budget. Low and High bound
// it: they are where the ends of the confidence interval cross. Each is nil if it lies outside the values
// tried.
type Crossing struct {
	Value        float64  `json:"value"`
	Low          *float64 `json:"low"`
	High         *float64 `json:"high"`
	After        int      `json:"after"`        // the index of the value below it
	ReachedAbove bool     `json:"reachedAbove"` // higher values reach the goal, and lower ones do not
}

// DescribeAxis returns an axis of a study as a figure would lay it out: with its words, values and places,
// and without its lines.
type DescribeAxis func(*experiments.File, experiments.Axis) CurveAxis

// arrangeAlong arranges the configurations along an axis, with one line for each combination of a variant and
// values of the other axes.
func (c *Curves) arrangeAlong(file *experiments.File, a CurveAxis, others []experiments.Axis) CurveAxis {
	of := experiments.Axis{Path: a.Path}
	a.Labels = labelsOf(file, a.Path)
	for _, other := range file.Study.Axes {
		inLockstep := other.Path != a.Path && c.countDistinct(other) > c.countDistinct() && c.countDistinct(of, other) == c.countDistinct(of)
		if inLockstep {
			a.With = append(a.With, other.Path)
		}
	}
	for _, group := range grouping.By(indices(len(c.Points)), func(i int) string { return c.Points[i].GroupKey(others) }) {
		l := CurveLine{Name: c.Points[group[0]].name(others), Points: slices.Repeat([]int{-1}, len(a.Values))}
		for _, i := range group {
			l.Points[slices.Index(a.Values, c.Points[i].Coordinates[a.Path])] = i
		}
		l.Crossings = a.Crossings(c.PointsOn(l))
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

// indices returns 0, 1, ..., n-1.
func indices(n int) (all []int) {
	for i := range n {
		all = append(all, i)
	}
	return all
}

// PointsOn returns the configuration at each axis value of a line, or a zero YearPoint where the study skips
// that value.
func (c *Curves) PointsOn(l CurveLine) []YearPoint {
	points := make([]YearPoint, len(l.Points))
	for k, i := range l.Points {
		if i >= 0 {
			points[k] = c.Points[i]
		}
	}
	return points
}

// labelsOf returns the labels of OwnFigure, or nil.
func labelsOf(file *experiments.File, path string) *CurveLabels {
	if f, ok := OwnFigure(file, path); ok {
		return &CurveLabels{f.Title, f.Labels.X, f.Labels.Y, f.Labels.Names, f.Labels.Caption}
	}
	return nil
}

// OwnFigure returns the first figure that the scenario itself defines for availability against the axis path.
func OwnFigure(file *experiments.File, path string) (experiments.Figure, bool) {
	if file == nil || len(file.Figures) == 0 || file.Tree.Get("figures") == nil { // default figures do not count
		return experiments.Figure{}, false
	}
	for _, f := range file.Figures {
		isCurve := f.Kind == experiments.FigureCurve || f.Kind == experiments.FigureNines
		// fulfilled is the yield that also requires a request's asynchronous work to complete.
		isShare := slices.ContainsFunc(f.Y, func(y string) bool { return IsWholeRunMeasure(y, "yield") || IsWholeRunMeasure(y, "fulfilled") })
		if plotsAvailability := isCurve && isShare; plotsAvailability && f.X == path {
			return f, true
		}
	}
	return experiments.Figure{}, false
}

// IsCount reports whether the values are unitless integers, such as numbers of replicas. These are not
// interpolated, because the availability of four replicas does not lie between that of three and five.
func (a CurveAxis) IsCount() bool {
	return a.Unit == "" && !slices.ContainsFunc(a.Places, func(x float64) bool { return x != math.Trunc(x) })
}

// rank orders the axes by how well they suit the x axis: one that the scenario plots, then continuous
// ones, then counts, then categories.
func (a CurveAxis) rank() int {
	return slices.Index([]bool{a.Labels != nil, !a.IsCount(), a.Places != nil, true}, true)
}

// IsConsecutive reports whether the values are counts with none skipped, such as 3, 4, 5.
// The axis must have Places.
func (a CurveAxis) IsConsecutive() bool {
	n := len(a.Places)
	return a.IsCount() && a.Places[n-1]-a.Places[0] < float64(n)
}

// isConsistentWith reports whether a stored axis is consistent with the stored configurations. Text and figures
// index both without further checks.
func (a CurveAxis) isConsistentWith(points []YearPoint) bool {
	isEmpty := len(a.Lines) == 0 || len(a.Values) == 0
	if isEmpty || !a.hasValidPlaces() {
		return false
	}
	for _, l := range a.Lines {
		if !a.lineFits(l, points) {
			return false
		}
	}
	for i, p := range points {
		value := p.Coordinates[a.Path]
		lacksAxis := value == "" && !slices.ContainsFunc(a.Lines, func(l CurveLine) bool { return slices.Contains(l.Points, i) })
		if a.Path != "" && !lacksAxis && !slices.Contains(a.Values, value) {
			return false
		}
	}
	return true
}

// hasValidPlaces reports whether the positions, if any, match the values, ascend and suit the scale.
func (a CurveAxis) hasValidPlaces() bool {
	for k, x := range a.Places {
		ascends := k == 0 || a.Places[k-1] < x
		suitsScale := x > 0 || !a.Logarithmic
		if !ascends || !suitsScale {
			return false
		}
	}
	return a.Places == nil || len(a.Places) == len(a.Values)
}

// lineFits reports whether a stored line refers to existing configurations, and each of its crossings
// lies between one that reaches the goal and one that does not.
func (a CurveAxis) lineFits(l CurveLine, points []YearPoint) bool {
	if len(l.Points) != len(a.Values) {
		return false
	}
	if last := slices.Max(l.Points); last < 0 || last >= len(points) {
		return false
	}
	hasResult := func(k int) bool {
		return k >= 0 && k < len(a.Places) && l.Points[k] >= 0 && points[l.Points[k]].Result != nil
	}
	for _, x := range l.Crossings {
		if !hasResult(x.After) || !hasResult(x.After+1) {
			return false
		}
		below, above := points[l.Points[x.After]], points[l.Points[x.After+1]]
		if above.EstimateMeetsGoal() != x.ReachedAbove || below.EstimateMeetsGoal() == x.ReachedAbove {
			return false
		}
	}
	return true
}
