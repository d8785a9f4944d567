package answer

import (
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
)

// Curves is what sweep --year --json prints.
type Curves struct {
	Stamp
	Scenario string      `json:"scenario"`
	Hash     string      `json:"scenarioHash"`
	Seed     report.Seed `json:"seed"`
	Axes     []CurveAxis `json:"axes"` // the independent axes that all variants vary; the first is the x axis of the answer
	Points   []YearPoint `json:"points"`
	Results  string      `json:"results,omitempty"` // the folder; not in its own file

	VariantAxes []CurveAxis `json:"variantAxes,omitempty"` // those that only some variants vary
	OwnValues   []string    `json:"ownValues,omitempty"`   // the paths of the axes whose values a variant lists itself

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"` // of all points

	Strict bool `json:"-"` // a configuration that has only bounds is undecided
}

// NewCurves arranges the estimates of a study along its axes. It copies everything that text and figures
// need from the file, so that a stored result can be shown without its scenario.
func NewCurves(file *experiments.File, points []YearPoint, describe DescribeAxis) *Curves {
	c := &Curves{Points: slices.Clone(points)}
	scenarios := make(map[string]*experiments.Scenario)
	for _, p := range file.Points {
		point := YearPoint{OneYear: OneYear{Variant: p.Variant}, Coordinates: report.NewCoordinates(p.Coordinates)}
		scenarios[point.GroupKey(file.Study.Axes)] = p.Scenario
	}
	for i, p := range points {
		c.Points[i].NoEstimate = !p.Estimated()
		if s := scenarios[p.GroupKey(file.Study.Axes)]; s != nil {
			c.Points[i].Reference = referenceOf(s, p.Result != nil && p.Judged() != p.Result)
		}
	}
	c.arrange(file, describe)
	c.Qualify(file) // sets RankedCaveats
	c.RankedCaveats = c.RankedCaveats.With(c.referenceCaveats()...).Ranked()
	return c
}

// countDistinct counts the different combinations of a variant and values on the given axes.
func (c *Curves) countDistinct(axes ...experiments.Axis) int {
	return len(grouping.By(c.Points, func(p YearPoint) string { return p.GroupKey(axes) }))
}

// freeAxes returns the axes that vary independently. It omits those that have one value or move in
// lockstep with earlier axes.
func (c *Curves) freeAxes(all []experiments.Axis) (free []experiments.Axis) {
	for i, a := range all {
		if c.countDistinct(all[:i+1]...) > c.countDistinct(all[:i]...) {
			free = append(free, a)
		}
	}
	return free
}

// IsWholeRunMeasure reports whether measure is name(...) over the whole run, with no second argument such
// as "during cut".
func IsWholeRunMeasure(measure, name string) bool {
	return strings.HasPrefix(measure, name+"(") && !strings.Contains(measure, ",")
}

// referenceOf returns the scenario's first reference formula for yield or fulfilled, or nil. It prefers
// fulfilled, which also requires a request's asynchronous work to complete, if ofWork is set, and yield
// otherwise.
func referenceOf(s *experiments.Scenario, ofWork bool) *YearReference {
	names := []string{"yield", "fulfilled"}
	if ofWork {
		slices.Reverse(names)
	}
	for _, name := range names {
		for _, r := range s.References {
			if IsWholeRunMeasure(r.Measure, name) && r.Expected >= 0 {
				// The last bits of a formula differ between processors, so keep 13 decimal places.
				const scale = 1e13
				downtime := stats.Round(math.Round((1-r.Expected)*scale) / scale * year.Minutes)
				return &YearReference{r.Measure, r.Source, downtime, stats.Round(r.Tolerance * year.Minutes)}
			}
		}
	}
	return nil
}

// ReadCurves reads the folder of sweep --year.
func ReadCurves(folder Folder) (*Curves, error) {
	c, err := parse[Curves](folder, CurvesFile, "seed", "points", "axes")
	if err != nil {
		return nil, err
	}
	for _, p := range c.Points {
		isRefused := p.Result == nil && p.Refused != ""
		if why := p.inconsistency(); why != "" && !isRefused {
			return nil, damaged(CurvesFile, why)
		}
	}
	isInvalid := func(a CurveAxis) bool {
		strayVariantAxis := a.Path == "" && len(c.Axes) > 1
		return !a.isConsistentWith(c.Points) || strayVariantAxis
	}
	misfits := func(a CurveAxis) bool { return a.Path == "" || !a.isConsistentWith(c.Points) }
	if len(c.Axes) == 0 || slices.ContainsFunc(c.Axes, isInvalid) || slices.ContainsFunc(c.VariantAxes, misfits) {
		return nil, damaged(CurvesFile, "its axes do not fit its points")
	}
	if c.RankedCaveats == nil {
		c.Qualify(new(experiments.File)) // rebuilds them from the points
	}
	return c, nil
}

// Verdict returns that on the worst configuration. One that was refused is undecided.
func (c *Curves) Verdict() (s Status) {
	for _, p := range c.Points {
		if p.Result == nil || c.Strict && p.NoEstimate {
			s = max(s, Undecided)
		}
		if p.Result != nil {
			s = max(s, p.Verdict())
		}
	}
	return s
}

// Only implements OfVariants.
func (c *Curves) Only(variant string) Answer {
	if !slices.ContainsFunc(c.Points, func(p YearPoint) bool { return p.Variant == variant }) {
		return nil
	}
	only := *c
	index := map[int]int{-1: -1} // from c.Points to only.Points; -1 means absent
	only.Points, only.Axes, only.VariantAxes = nil, slices.Clone(c.AllAxes()), nil
	for i, p := range c.Points {
		index[i] = -1
		if p.Variant == variant {
			index[i], only.Points = len(only.Points), append(only.Points, p)
		}
	}
	for i, a := range c.AllAxes() {
		only.Axes[i].Lines = nil
		for _, l := range a.Lines {
			l.Points = slices.Clone(l.Points)
			for k, point := range l.Points {
				l.Points[k] = index[point]
			}
			if slices.Max(l.Points) >= 0 {
				only.Axes[i].Lines = append(only.Axes[i].Lines, l)
			}
		}
	}
	only.Axes = slices.DeleteFunc(only.Axes, func(a CurveAxis) bool { return a.Lines == nil })
	if len(only.Axes) == 0 || only.Axes[0].Path == "" {
		only.Axes = []CurveAxis{only.variantAxis(new(experiments.File))}
	}
	// Rebuild the caveats from the remaining points and the warnings about the scenario file.
	only.Qualify(&experiments.File{Caveats: c.RankedCaveats.OfScenario()})
	for _, differs := range c.RankedCaveats.Only(caveat.ReferenceDiffers) {
		if differs.ID == variant {
			only.RankedCaveats = only.RankedCaveats.With(differs).Ranked()
		}
	}
	return &only
}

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

// Year returns the answer for one configuration that has a Result, as the year command would give it.
func (c *Curves) Year(p YearPoint) *AllYears {
	y := &AllYears{Stamp: c.Stamp, Scenario: c.Scenario, Hash: c.Hash, Seed: c.Seed, OneYear: p.OneYear}
	y.Qualify(&experiments.File{Caveats: c.RankedCaveats.OfScenario()})
	return y
}
