package experiments

import "slices"

// Figure is a picture that a scenario asks for. It names measures and series;
// what is drawn are their values in the runs.
type Figure struct {
	Kind     string   // one of FigureKinds
	Title    string   // empty: what is drawn names itself
	X        string   // path of the axis that it is drawn against; empty: none
	By       string   // what has a line of its own: "variant", "load", or the path of an axis
	Variants []string // that are drawn; empty: all
	Y        []string
	Against  []string // of a plane: the measures of what is wrong, as Y before and during; of a frontier: the measure to the right
	Along    string   // of a frontier: path of the axis whose values are its points; empty: none
	Baseline string   // of differences: the variant that the others are compared with
	Fault    string   // of a plane: what it is before and during of
	Labels   Labels
	View     View
}

// View is how an author wants a figure laid out. What is empty is chosen to suit the values.
type View struct {
	X, Y   AxisView
	Legend string // its place: "top", "right", "bottom-left" and so on, or "none"
}

// AxisView is the scale and the range of one axis of a figure.
type AxisView struct {
	Scale    string // "linear", "log" or "nines"
	From, To string // as a scenario writes quantities: "10ms", "99.9%"
}

// Labels are an author's words for a figure. What is empty keeps the usual ones.
type Labels struct {
	X       string
	Y       []string          // for each different axis of y, in order
	Names   map[string]string // what is written in the place of a name
	Caption string            // the whole text below the figure, or NoCaption
}

// NoCaption is the caption of a figure that has none.
const NoCaption = "none"

// Shows tells whether the figure draws a variant.
func (f Figure) Shows(variant string) bool {
	return len(f.Variants) == 0 || slices.Contains(f.Variants, variant)
}

// The kinds of figures by name.
const (
	FigureTimeline     = "timeline"
	FigureCurve        = "curve"
	FigureFrontier     = "frontier"
	FigureNines        = "nines"
	FigureDistribution = "distribution"
	FigurePlane        = "plane"
	FigureDifferences  = "differences"
	FigureBars         = "bars"
	FigureTasks        = "tasks"
	FigureRoutes       = "routes"
	FigureHistory      = "history"
)
