package present

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
)

// This file holds the result of sweep --year. BadMinutes is the yearly downtime, and Budget the error
// budget. Judged returns the numbers that the goal applies to, which may count incomplete asynchronous work
// as downtime. Rules are the expectations other than the availability goal. NoAllClear is set if the
// scenario may lack calls between services, which rules out "met".

// YearPoint is the yearly estimate of one configuration (point) of a study. Its Result is nil if there is
// no estimate.
type YearPoint struct {
	OneYear
	Coordinates report.Coordinates `json:"coordinates"`
	Refused     string             `json:"refused,omitempty"` // why it has no Result
	Reference   *YearReference     `json:"reference,omitempty"`
	Imprecise   *year.Imprecision  `json:"imprecise,omitempty"` // its Needs are those of the whole study

	// NoEstimate is set if it was refused or has only bounds. The folders of 1.1.0 and before lack it.
	NoEstimate bool `json:"noEstimate,omitempty"`
}

// YearReference is the downtime that the scenario's reference formula predicts for a configuration. It is
// shown for comparison, and affects no verdict.
type YearReference struct {
	Measure    string  `json:"measure"`
	Source     string  `json:"source"`
	BadMinutes float64 `json:"badMinutes"`

	tolerance float64 // in minutes a year; not stored, because the caveat that it leads to is
}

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
}

// CurvesFile holds the Curves in their folder.
const CurvesFile = "curves.json"

// NewCurves arranges the estimates of a study along its axes. It copies everything that text and figures
// need from the file, so that a stored result can be shown without its scenario.
func NewCurves(file *experiments.File, points []YearPoint) *Curves {
	c := &Curves{Points: slices.Clone(points)}
	scenarios := make(map[string]*experiments.Scenario)
	for _, p := range file.Points {
		point := YearPoint{OneYear: OneYear{Variant: p.Variant}, Coordinates: report.NewCoordinates(p.Coordinates)}
		scenarios[point.groupKey(file.Study.Axes)] = p.Scenario
	}
	for i, p := range points {
		c.Points[i].NoEstimate = !p.estimated()
		if s := scenarios[p.groupKey(file.Study.Axes)]; s != nil {
			c.Points[i].Reference = referenceOf(s, p.Result != nil && p.Judged() != p.Result)
		}
	}
	c.arrange(file)
	c.Qualify(file) // sets RankedCaveats
	c.RankedCaveats = c.RankedCaveats.With(c.referenceCaveats()...).Ranked()
	return c
}

// groupKey returns a grouping key that is equal for configurations with the same variant and the same values on
// the given axes.
func (p YearPoint) groupKey(axes []experiments.Axis) string {
	key := p.Variant
	for _, a := range axes {
		key += "\x00" + p.Coordinates[a.Path]
	}
	return key
}

// countDistinct counts the different combinations of a variant and values on the given axes.
func (c *Curves) countDistinct(axes ...experiments.Axis) int {
	return len(groupedBy(c.Points, func(p YearPoint) string { return p.groupKey(axes) }))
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

// groupedBy groups elements with equal keys, in the order in which the keys first occur.
func groupedBy[T any](all []T, key func(T) string) (groups [][]T) {
	index := make(map[string]int)
	for _, one := range all {
		k := key(one)
		if _, known := index[k]; !known {
			index[k], groups = len(groups), append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], one)
	}
	return groups
}

// isWholeRunMeasure reports whether measure is name(...) over the whole run, with no second argument such
// as "during cut".
func isWholeRunMeasure(measure, name string) bool {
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
			if isWholeRunMeasure(r.Measure, name) && r.Expected >= 0 {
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

// Only returns the curves of one variant. They have no points if there is none of that name.
func (c *Curves) Only(variant string) *Curves {
	only := *c
	index := map[int]int{-1: -1} // from c.Points to only.Points; -1 means absent
	only.Points, only.Axes, only.VariantAxes = nil, slices.Clone(c.allAxes()), nil
	for i, p := range c.Points {
		index[i] = -1
		if p.Variant == variant {
			index[i], only.Points = len(only.Points), append(only.Points, p)
		}
	}
	for i, a := range c.allAxes() {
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

// standing is a configuration's combined verdict on its goal and its expectations, from best to worst.
type standing int

const (
	standsMet       standing = iota
	standsMetIfSeen          // undecided only because of the allowance for unobserved failures
	standsUndecided
	standsMissed
)

// standings are values in nines.csv and map.csv. Scripts may match them, so they must not change.
var standings = [...]string{"met", "met apart from what was never seen", "undecided", "missed"}

func (p YearPoint) standing() standing {
	intervalExceeds := max(p.BadMinutes.High, p.downtime().High) > p.Budget
	hasOpenExpectation := slices.ContainsFunc(p.Rules, func(r year.Rule) bool { return !r.Met })
	switch missed, undecided := p.Verdict(); {
	case missed:
		return standsMissed
	case !undecided:
		return standsMet
	case p.Interrupted, p.NoAllClear != "", intervalExceeds, hasOpenExpectation:
		return standsUndecided
	}
	return standsMetIfSeen
}

// downtime returns the yearly minutes that are compared with the error budget, or NaN if there is no estimate.
func (p YearPoint) downtime() year.Estimate {
	if p.Result == nil {
		return noEstimate
	}
	return p.Judged().BadMinutes
}

// estimateMeetsGoal reports whether the point estimate is within the error budget. That is weaker than "met", which
// also needs the upper bound to be.
func (p YearPoint) estimateMeetsGoal() bool {
	couldMeet := p.estimated() && !p.cannotPass() && p.Goal > 0 && !p.Missed
	return couldMeet && p.downtime().Value <= p.Budget
}

// cannotPass reports whether "met" is ruled out whatever the numbers are, because the architecture is not
// modelled or calls may be missing.
func (p YearPoint) cannotPass() bool { return p.Unmodelled() || p.NoAllClear != "" }

// hasOnlyInterval reports whether the trials may have missed the largest cause of downtime. The estimate
// counts such a cause as 0, so only the confidence interval is shown.
func (p YearPoint) hasOnlyInterval() bool { return p.Result != nil && LacksEstimate(p.Result) }

// LacksEstimate reports whether a year has only a confidence interval that is fit to show.
func LacksEstimate(r *year.Result) bool {
	const fiveNines = 1e-5 * year.Minutes // less downtime hardly matters, even without a goal
	return isFarBelowUpperBound(r.Judged()) && r.Judged().BadMinutes.High > cmp.Or(r.Budget, fiveNines)
}

// estimated reports whether the configuration has a point estimate that is fit to show.
func (p YearPoint) estimated() bool { return p.Result != nil && !p.hasOnlyInterval() }

// downtimeName returns what the minutes of the whole sweep count: unfulfilled work if that decides the goal of
// any configuration, and otherwise downtime.
func (c *Curves) downtimeName() string {
	if slices.ContainsFunc(c.Points, func(p YearPoint) bool { return p.Result != nil && p.countsAsyncWork() }) {
		return unfulfilledUnit
	}
	return downtimeUnit
}
