package experiments

import (
	"math"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
)

// File is a scenario as it was written, with what was set on the command
// line: one tree, and the overlays that make its variants and their points.
type File struct {
	Name       string         // of the shipped scenario, or the path
	Tree       *document.Node // settings applied, defaults written out, variants not applied
	Written    *document.Node // Tree without the defaults, and without the files that were read
	Title      string
	Lesson     string
	Conclusion []Passage // what the author says came out; see Passage
	Study      Study
	Variants   []*Scenario // in the order of the study; one without a name if there are none
	Points     []Point     // of the whole study: each variant at each point of the axes
	Figures    []Figure
	Mutants    []Mutant // changes that the references must notice
	Remarks    []string // what there is to say about ranges, files of recorded values and likely mistakes
	Warnings   []string // those Remarks that are about likely mistakes, which -q does not hide

	// Caveats are the Warnings as values.
	Caveats caveat.List

	// Renamed says which measures and axes the author has named by a synonym: "availability is
	// shown as yield". A results folder does not keep it.
	Renamed string

	// DataWarnings are those Warnings that doubt what a file means: its values, or its encoding.
	// Each begins with the name of its file.
	DataWarnings []string

	// What differs from the shipped scenario that this one was made of, apart from how
	// often it is run and what is shown. It is empty if the expectations were changed, too.
	// A results folder knows only that something differs: one Change without a Path.
	Changed []document.Change

	// Unrepeatable says why this program cannot make the runs of a results folder again.
	// If it is not nil, the scenarios describe the stored numbers and must not be run.
	Unrepeatable error
}

// Passage is a part of a conclusion, such as "{abd: yield(left)} were answered": words, or
// a place for the value of a measure.
type Passage struct {
	Words   string
	Measure string // canonical text; empty: there are words here
	Variant string // whose measure it is
}

// BaseName returns the name without the folders before it: the part that is the
// same wherever the scenario lies and from wherever it is run. What is kept of
// the runs calls the scenario that.
func (f *File) BaseName() string {
	return f.Name[strings.LastIndexAny(f.Name, `/\`)+1:]
}

// Study says how the points are run and judged.
type Study struct {
	Seed         uint64 // for commands that name none
	Replications int64  // of each point; the first round where there is a Precision
	Primary      string // canonical text of the one measure that decides; empty: none was named
	Axes         []Axis
	Precision    Precision
	Bootstrap    bool // intervals are found by resampling the runs, not by formulas
}

// Axis is a value of the scenario that a study varies.
type Axis struct {
	Path   string   // dotted: faults.cut.for
	Values []string // as they were written, in order

	// Label says in words what is varied, as it would stand inside a sentence: "partition length",
	// "MTTF". It has no unit, and differs from those of the study's other axes unless they
	// advance in lockstep.
	Label string
	// AreNames says that the values have no size, although they may look like numbers, as RAID levels do.
	AreNames bool
	// Variants are those that have the axis; nil: all. At the points of the others, its Setting has no Text.
	Variants []string

	// Means has the mean of each value if some are distributions, and else is nil.
	Means   []float64
	OfTimes bool // the means are nanoseconds
}

// Mean returns the mean of a value: +Inf if its tail is too heavy for one, and NaN if it is
// no distribution.
func (a Axis) Mean(value string) float64 {
	if i := slices.Index(a.Values, value); i >= 0 && a.Means != nil {
		return a.Means[i]
	}
	return math.NaN()
}

// Precision says when a study has replications enough: when the 95 % interval
// of the primary measure is narrow enough at every point. The zero value asks
// for no more than the study's replications.
type Precision struct {
	HalfWidth float64 // of the interval, in the measure's base unit or as a share of the estimate
	Relative  bool    // the half-width is a share of the estimate
	AtMost    int64   // replications of each point, narrow enough or not
}

// Wanted tells whether replications go on until an interval is narrow enough.
func (p Precision) Wanted() bool { return p.AtMost > 0 }

// Setting is the value of one axis.
type Setting struct{ Path, Text string }

// String prints the setting: "faults.cut.for=20s".
func (s Setting) String() string { return s.Path + "=" + s.Text }

// Point is one variant with one value of each axis.
type Point struct {
	Variant     string    // empty if the study has none
	Coordinates []Setting // one for each axis of the study, without Text if the variant lacks it; none where the values of the file stand
	Scenario    *Scenario
}

// String names the point: "abd, faults.cut.for=20s".
func (p Point) String() string {
	var parts []string
	if p.Variant != "" {
		parts = append(parts, p.Variant)
	}
	for _, c := range p.Coordinates {
		if c.Text != "" {
			parts = append(parts, c.String())
		}
	}
	return strings.Join(parts, ", ")
}

// Bases returns the variants as points, each at the values in the file.
func (f *File) Bases() []Point {
	points := make([]Point, len(f.Variants))
	for i, s := range f.Variants {
		points[i] = Point{Variant: s.Name, Scenario: s}
	}
	return points
}

// Scenarios returns all that was decoded, variants first.
func (f *File) Scenarios() []*Scenario {
	all := append([]*Scenario(nil), f.Variants...)
	if len(f.Study.Axes) > 0 { // otherwise the points are the variants
		for _, p := range f.Points {
			all = append(all, p.Scenario)
		}
	}
	return all
}

// Mutant is a change that the references must not survive: one that turns none
// of them red shows that they are no evidence.
type Mutant struct {
	Name      string
	Scenarios []*Scenario // the variants with the change, in the order of the file
}
