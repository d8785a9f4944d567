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

// YearPoint is the year of one point of a study.
type YearPoint struct {
	OneYear
	Coordinates report.Coordinates `json:"coordinates"`
	Refused     string             `json:"refused,omitempty"` // why it has no Result
	Reference   *YearReference     `json:"reference,omitempty"`
}

// YearReference is what a reference of the scenario expects at a point. It decides nothing.
type YearReference struct {
	Measure    string  `json:"measure"`
	Source     string  `json:"source"`
	BadMinutes float64 `json:"badMinutes"`
}

// Curves is what sweep --year --json prints.
type Curves struct {
	Stamp
	Scenario string      `json:"scenario"`
	Hash     string      `json:"scenarioHash"`
	Seed     report.Seed `json:"seed"`
	Axes     []CurveAxis `json:"axes"` // that tell points apart; the answer is about the first
	Points   []YearPoint `json:"points"`
	Results  string      `json:"results,omitempty"` // the folder; not in its own file

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"` // of all points
}

// CurvesFile holds the Curves in their folder.
const CurvesFile = "curves.json"

// NewCurves puts the years of all points of a file together, with all that text and figures need of it.
func NewCurves(file *experiments.File, points []YearPoint) *Curves {
	c := &Curves{Points: slices.Clone(points)}
	scenarios := make(map[string]*experiments.Scenario)
	for _, p := range file.Points {
		scenarios[YearPoint{OneYear: OneYear{Variant: p.Variant}, Coordinates: report.NewCoordinates(p.Coordinates)}.key(file.Study.Axes)] = p.Scenario
	}
	for i, p := range points {
		if s := scenarios[p.key(file.Study.Axes)]; s != nil {
			c.Points[i].Reference = referenceOf(s, p.Result != nil && p.Judged() != p.Result)
		}
	}
	free := c.freeAxes(file.Study.Axes)
	for i, axis := range free {
		c.Axes = append(c.Axes, c.along(file, axis, slices.Delete(slices.Clone(free), i, i+1)))
	}
	slices.SortStableFunc(c.Axes, func(a, b CurveAxis) int { return cmp.Compare(a.rank(), b.rank()) })
	if free == nil {
		c.Axes = []CurveAxis{c.variantAxis(file)}
	}
	c.Qualify(file)
	return c
}

// key is equal for the points of a variant that agree on some axes.
func (p YearPoint) key(axes []experiments.Axis) string {
	key := p.Variant
	for _, a := range axes {
		key += "\x00" + p.Coordinates[a.Path]
	}
	return key
}

// distinct counts the points that the variants and some axes tell apart.
func (c *Curves) distinct(axes ...experiments.Axis) int {
	return len(groupedBy(c.Points, func(p YearPoint) string { return p.key(axes) }))
}

// freeAxes leaves out the axes that have one value, or move in lockstep with an earlier one.
func (c *Curves) freeAxes(all []experiments.Axis) (free []experiments.Axis) {
	for i, a := range all {
		if c.distinct(all[:i+1]...) > c.distinct(all[:i]...) {
			free = append(free, a)
		}
	}
	return free
}

// groupedBy keeps the order in which the keys first occur.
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

// isWhole tells whether a measure has a name, and is about all the time of a run.
func isWhole(measure, name string) bool {
	return strings.HasPrefix(measure, name+"(") && !strings.Contains(measure, ",")
}

// referenceOf returns the first reference of the yield, or rather of the fulfilled share if that decides.
func referenceOf(s *experiments.Scenario, ofWork bool) *YearReference {
	names := []string{"yield", "fulfilled"}
	if ofWork {
		slices.Reverse(names)
	}
	for _, name := range names {
		for _, r := range s.References {
			if isWhole(r.Measure, name) && r.Expected >= 0 {
				// The last bits of a formula differ between processors.
				return &YearReference{r.Measure, r.Source, stats.Round(math.Round((1-r.Expected)*1e13) / 1e13 * year.Minutes)}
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
		if why := p.flaw(); why != "" && (p.Result != nil || p.Refused == "") {
			return nil, damaged(CurvesFile, why)
		}
	}
	if len(c.Axes) == 0 || slices.ContainsFunc(c.Axes, func(a CurveAxis) bool { return !a.fits(c.Points) || a.Path == "" && len(c.Axes) > 1 }) {
		return nil, damaged(CurvesFile, "its axes do not fit its points")
	}
	if c.RankedCaveats == nil {
		c.Qualify(new(experiments.File))
	}
	return c, nil
}

// Only returns the curves of one variant. They have no points if there is none of that name.
func (c *Curves) Only(variant string) *Curves {
	only, index := *c, map[int]int{-1: -1}
	only.Points, only.Axes = nil, slices.Clone(c.Axes)
	for i, p := range c.Points {
		if index[i] = -1; p.Variant == variant {
			index[i], only.Points = len(only.Points), append(only.Points, p)
		}
	}
	for i, a := range c.Axes {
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
	if c.Axes[0].Path == "" {
		only.Axes[0] = only.variantAxis(new(experiments.File))
	}
	only.Qualify(&experiments.File{Caveats: c.RankedCaveats.OfScenario()})
	return &only
}

// standing is how a point does against its goal and its rules together, the best first.
type standing int

const (
	standsMet standing = iota
	standsMetIfSeen
	standsUndecided
	standsMissed
)

var standings = [...]string{"met", "met apart from what was never seen", "undecided", "missed"}

func (p YearPoint) standing() standing {
	switch missed, undecided := p.Verdict(); {
	case missed:
		return standsMissed
	case !undecided:
		return standsMet
	case p.Interrupted, p.NoAllClear != "", max(p.BadMinutes.High, p.bad().High) > p.Budget, slices.ContainsFunc(p.Rules, func(r year.Rule) bool { return !r.Met }):
		return standsUndecided
	}
	return standsMetIfSeen
}

// bad returns the minutes that decide the goal. They are NaN where there is no estimate.
func (p YearPoint) bad() year.Estimate {
	if p.Result == nil {
		return year.Estimate{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}
	}
	return p.Judged().BadMinutes
}

// reaches tells whether the estimate is within the budget. That is less than a goal that is met.
func (p YearPoint) reaches() bool {
	return p.estimated() && !p.cannotPass() && p.Goal > 0 && !p.Missed && p.bad().Value <= p.Budget
}

// cannotPass tells whether no numbers could show the goal to be met.
func (p YearPoint) cannotPass() bool { return p.Unmodelled() || p.NoAllClear != "" }

// onlyBounded tells whether the episodes may have missed the largest risk. That counts as 0 in the
// estimate, so only the interval is shown.
func (p YearPoint) onlyBounded() bool {
	const fiveNines = 1e-5 * year.Minutes // less downtime hardly matters, even without a goal
	return p.Result != nil && mostlyUnobserved(p.Judged()) && p.bad().High > cmp.Or(p.Budget, fiveNines)
}

func (p YearPoint) estimated() bool { return p.Result != nil && !p.onlyBounded() }

// unit names the minutes that decide.
func (c *Curves) unit() string {
	if slices.ContainsFunc(c.Points, func(p YearPoint) bool { return p.Result != nil && p.differs() && !p.YieldOnly }) {
		return unfulfilledMinutes
	}
	return badMinutes
}
