package chart

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
	"nines/plots"
	"nines/sim/words"
)

// Apply returns a figure with its legend, and with the author's labels, names and caption. It renames
// the lines in place. The panels of a time line have their labels already, because these may begin with
// the name of a variant.
func (s *Style) Apply(figure plots.Figure) plots.Figure {
	return Captioned(s.worded(figure), s.Labels)
}

func (s *Style) worded(figure plots.Figure) plots.Figure {
	switch f := figure.(type) {
	case plots.Curve:
		return s.curve(f, f.References != nil)
	case plots.Availability:
		hasReference := func(a plots.Annotation) bool {
			return slices.ContainsFunc(a.Reference, func(v float64) bool { return v >= 0 })
		}
		f.Curve, f.Names = s.curve(f.Curve, slices.ContainsFunc(f.Annotations, hasReference)), s.Labels.Names
		f.Title, f.Caption, f.Downtime = s.Sentence(f.Title), s.Sentence(f.Caption), s.YLabel(f.Downtime)
		return f
	case plots.Heatmap:
		f.Title, f.X, f.Y = s.Sentence(f.Title), s.labelled(s.renamedValues(f.X), s.Labels.X), s.renamedValues(f.Y)
		return f
	case plots.Frontier:
		return s.frontier(f)
	case plots.Timeline:
		return s.timeline(f)
	case plots.Bars:
		f.Axis, f.Names = s.YAxis(f.Axis), s.legend(namesOf(f.Rows, func(r *plots.Row) *string { return &r.Name }), false).Names
		return f
	case plots.Differences:
		if own := s.nextY(f.Label); own != "" {
			f.Label = ownLabel(own, f.Label)
			f.Heading, f.Shown = f.Label, f.Label
		}
		f.Label, f.Baseline, f.Shown = s.Sentence(f.Label), s.Rename(f.Baseline), s.unitSaid(f.Shown)
		f.Names = s.legend(namesOf(f.Rows, func(r *plots.Difference) *string { return &r.Name }), false).Names
		return f
	case plots.Distribution:
		f.Label, f.UpTo, f.Beyond = s.XLabel(f.Label), s.YLabel("At or below (CDF), %"), s.YLabel("Above (complementary CDF), %")
		f.Legend = s.legend(namesOf(f.Tallies, func(t *plots.Tally) *string { return &t.Name }), true)
		return f
	case plots.Tasks:
		f.Names = s.legend(namesOf(f.Panels, func(p *plots.Schedule) *string { return &p.Name }), false).Names
		return f
	case plots.Routes:
		f.Names = s.legend(namesOf(f.Panels, func(p *plots.Traffic) *string { return &p.Name }), false).Names
		return f
	case plots.Histories:
		maps.Copy(f.Names, s.legend(namesOf(f.Panels, func(p *plots.History) *string { return &p.Name }), false).Names)
		return f
	case plots.Plane:
		return s.plane(f)
	}
	return figure
}

// namesOf returns the places of the names of some parts of a figure.
func namesOf[T any](parts []T, name func(*T) *string) (names []*string) {
	for i := range parts {
		names = append(names, name(&parts[i]))
	}
	return names
}

func (s *Style) curve(f plots.Curve, hasReference bool) plots.Curve {
	f.X, f.Y = s.labelled(s.renamedValues(f.X), s.Labels.X), s.YAxis(f.Y)
	f.Legend = s.legend(namesOf(f.Lines, func(l *plots.Line) *string { return &l.Name }), true)
	hasGap := func(l plots.Line) bool {
		return slices.ContainsFunc(l.Points, func(s plots.Sample) bool { return math.IsNaN(s.Y.Value) })
	}
	if slices.ContainsFunc(f.Lines, hasGap) {
		f.Legend.Note = s.Rename(s.Language.Format("Gaps have no estimate"))
	}
	if len(f.Lines) == 1 && hasReference && f.Legend.Names[f.Lines[0].Name] == "" {
		f.Legend.Names[f.Lines[0].Name] = s.Rename(s.Language.Format("simulation"))
	}
	return f
}

func (s *Style) frontier(f plots.Frontier) plots.Frontier {
	f.X, f.Y = s.labelled(f.X, s.Labels.X), s.YAxis(f.Y)
	note, shown := f.Legend.Note, f.Legend.Names
	f.Legend = s.legend(namesOf(f.Trails, func(t *plots.Trail) *string { return &t.Name }), true)
	f.Legend.Note = note
	for _, t := range f.Trails {
		for i, stop := range t.Stops {
			t.Stops[i].At = s.Rename(stop.At)
			if words, ok := shown[stop.At]; ok {
				f.Legend.Names[t.Stops[i].At] = words
			}
		}
	}
	return f
}

func (s *Style) timeline(f plots.Timeline) plots.Timeline {
	f.Axis = s.XLabel(cmp.Or(f.Axis, Capital(s.Language.Text("simulated time"))))
	for i := range f.Bands {
		f.Bands[i].Name = s.Fault(f.Bands[i].Name)
	}
	var names []*string
	for _, panel := range f.Panels {
		names = append(names, namesOf(panel.Series, func(s *plots.Series) *string { return &s.Name })...)
	}
	f.Legend = s.legend(names, true)
	return f
}

// plane labels the axes by where they are: y is drawn to the right.
func (s *Style) plane(f plots.Plane) plots.Plane {
	shown := f.Legend.Names
	if s.Labels.X != "" {
		f.Yield = strings.TrimSuffix(s.Labels.X, ", %")
	}
	if own := s.nextY("responses that are not " + f.Wrong); own != "" {
		f.Heading = ownLabel(own, "share, %")
	}
	f.Legend = s.legend(namesOf(f.Arrows, func(a *plots.Arrow) *string { return &a.Name }), true)
	maps.Copy(f.Legend.Names, shown)
	if yield := s.Sentence(f.Yield); yield != f.Yield {
		f.Legend.Names[yield], f.Yield = cmp.Or(shown[f.Yield], yield), yield
	}
	return f
}

// renamedValues returns an axis with the author's names for its categories. The other values of an axis
// that Along has made have theirs already.
func (s *Style) renamedValues(a plots.Axis) plots.Axis {
	a.Categories, a.Names = slices.Clone(a.Categories), maps.Clone(a.Names)
	for i, name := range a.Categories {
		a.Categories[i] = s.Rename(name)
	}
	for at, name := range a.Names {
		if a.TableLabel == "" && a.Categories == nil {
			a.Names[at] = s.Rename(name)
		}
	}
	return a
}

// labelled returns an axis with a label of the author's, if that is not empty.
func (s *Style) labelled(a plots.Axis, own string) plots.Axis {
	if own == "" {
		a.Label, a.TableLabel = s.unitSaid(s.Rename(s.Sentence(a.Label))), s.Rename(s.Sentence(a.TableLabel))
		return a
	}
	a.Label = s.unitSaid(ownLabel(own, a.Label))
	if a.TableLabel != "" {
		a.TableLabel = ownLabel(own, a.TableLabel)
	}
	return a
}

// YAxis returns an upright axis with the author's label.
func (s *Style) YAxis(a plots.Axis) plots.Axis {
	return s.labelled(a, s.nextY(cmp.Or(a.TableLabel, a.Label)))
}

// XLabel and YLabel return the author's label in the place of a usual one.
func (s *Style) XLabel(usual string) string {
	return s.labelled(plots.Axis{Label: usual}, s.Labels.X).Label
}
func (s *Style) YLabel(usual string) string { return s.YAxis(plots.Axis{Label: usual}).Label }

// nextY returns the author's label for an axis of y, or "". The labels go to the different axes in the
// order in which they are drawn.
func (s *Style) nextY(usual string) string {
	s.upright = words.Once(s.upright, usual)
	if i := slices.Index(s.upright, usual); i < len(s.Labels.Y) {
		return s.Labels.Y[i]
	}
	return ""
}

// comingY returns the label that nextY will give to the axis of a quantity, whose unit is not chosen yet.
// Each axis is labelled before the next is scaled.
func (s *Style) comingY(q Quantity) string {
	i := slices.IndexFunc(s.upright, func(usual string) bool {
		rest, _ := cutUnit(usual)
		return rest == q.TableLabel
	})
	if i < 0 {
		i = len(s.upright)
	}
	if i < len(s.Labels.Y) {
		return s.Labels.Y[i]
	}
	return ""
}

// UprightAxes returns how many different axes of y have been labelled.
func (s *Style) UprightAxes() int { return len(s.upright) }

// ownLabel gives an author's label the unit of the usual one, unless it states that unit. The
// author may also say in other words what a rate or a share is of.
func ownLabel(own, usual string) string {
	_, unit := cutUnit(usual)
	stated := plots.LabelUnit(own)
	isRateOrShare := stated == units[axes.Rate] || stated == units[axes.Share]
	if unit == "" || stated == unit || isRateOrShare {
		return own
	}
	return own + ", " + unit
}

// isOwnWord tells whether a name is one of the few words that a plot writes by itself.
func isOwnWord(name string) bool { return slices.Contains(plots.OwnWords(), name) }

// Captioned returns a figure with the caption of some labels, and with their names for the
// few words that a figure writes by itself.
func Captioned(figure plots.Figure, l experiments.Labels) plots.Figure {
	r := plots.Reworded{Figure: figure, Words: maps.Clone(l.Names)}
	maps.DeleteFunc(r.Words, func(word, _ string) bool { return !isOwnWord(word) })
	switch {
	case l.Caption == experiments.NoCaption:
		r.Caption = new("")
	case l.Caption != "":
		r.Caption = &l.Caption
	case len(r.Words) == 0:
		return figure
	}
	return r
}
