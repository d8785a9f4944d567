package chart

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/axes"
	"nines/sim/words"
)

// Study is what all figures of one scenario share.
type Study struct {
	Language language.Language
	axes     []experiments.Axis
	subjects language.Subjects
	aliases  course.Labels           // the scenario's labels
	readings map[string]axes.Reading // by path
	used     map[string]bool         // the names that an author has replaced in some figure
}

// NewStudy returns the study of a scenario. Without a file, the keys of the axes are their labels.
func NewStudy(file *experiments.File, l language.Language) *Study {
	s := &Study{Language: l, readings: make(map[string]axes.Reading), used: make(map[string]bool)}
	if file != nil {
		s.axes, s.subjects, s.aliases = file.Study.Axes, language.SubjectsOf(file), course.LabelsOf(file.Tree)
	}
	return s
}

// WithAxes returns the study with other axes. Those without a label get the one that the scenario has.
func (s Study) WithAxes(all []experiments.Axis) *Study {
	all = slices.Clone(all)
	for i, a := range all {
		all[i].Label = cmp.Or(a.Label, s.axis(a.Path).Label)
	}
	s.axes, s.readings = all, make(map[string]axes.Reading)
	return &s
}

// axis returns the axis of a path.
func (s *Study) axis(path string) experiments.Axis {
	if i := slices.IndexFunc(s.axes, func(a experiments.Axis) bool { return a.Path == path }); i >= 0 {
		return s.axes[i]
	}
	return experiments.Axis{Path: path}
}

// Unused returns those of an author's names that no figure of the study has had a place for.
func (s *Study) Unused(names map[string]string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(names)), func(name string) bool { return s.used[name] || isOwnWord(name) })
}

// Style words and scales the sheets of one figure.
type Style struct {
	*Study
	Labels experiments.Labels
	View   experiments.View

	// Refusals say why the View was impossible for some axes. These have their usual scale and range.
	Refusals []string

	series  map[string]Series // by their names in the table
	upright []string          // the usual labels of the axes of y, in the order in which they were drawn
}

// Style returns the style of a figure with an author's labels and view.
func (s *Study) Style(labels experiments.Labels, view experiments.View) *Style {
	return &Style{Study: s, Labels: labels, View: view, series: make(map[string]Series)}
}

// In returns the style in another language.
func (s Style) In(l language.Language) *Style {
	study := *s.Study
	study.Language, s.Study = l, &study
	return &s
}

// refuse notes an error of the view of an axis, and tells whether there is one.
func (s *Style) refuse(axis string, err error) bool {
	if err != nil {
		s.Refusals = words.Once(s.Refusals, axis+" axis: "+err.Error())
	}
	return err != nil
}

// Overridden returns a figure with the title, the labels and the view of another, as far as that has any.
func Overridden(f, by experiments.Figure) experiments.Figure {
	f.Title, f.Labels.X, f.Labels.Caption = cmp.Or(by.Title, f.Title), cmp.Or(by.Labels.X, f.Labels.X), cmp.Or(by.Labels.Caption, f.Labels.Caption)
	if by.Labels.Y != nil {
		f.Labels.Y = by.Labels.Y
	}
	names := make(map[string]string)
	maps.Copy(names, f.Labels.Names)
	maps.Copy(names, by.Labels.Names)
	f.Labels.Names = names
	overridden := func(v, by experiments.AxisView) experiments.AxisView {
		if by.From != "" || by.To != "" {
			v.From, v.To = by.From, by.To
		}
		v.Scale = cmp.Or(by.Scale, v.Scale)
		return v
	}
	f.View = experiments.View{X: overridden(f.View.X, by.View.X), Y: overridden(f.View.Y, by.View.Y), Legend: cmp.Or(by.View.Legend, f.View.Legend)}
	return f
}

// own returns the author's name for the first of some spellings that has one.
func (s *Style) own(spellings ...string) (name string, ok bool) {
	for _, spelling := range spellings {
		if name, ok := s.Labels.Names[spelling]; ok {
			s.used[spelling] = true
			return name, true
		}
	}
	return "", false
}

// Rename returns the author's name for a name, or else the name. Only a whole name is replaced.
func (s *Style) Rename(name string) string {
	own, _ := s.own(name)
	return cmp.Or(own, name)
}

// Name returns what a picture calls a variant, a workload or a fault: the author's name for this
// figure, or the scenario's label.
func (s *Style) Name(name string) string {
	return s.aliased(name, s.aliases.Variants, s.aliases.Load, s.aliases.Faults)
}

// Fault and load are Name for what is known to be one, because a variant may be named after its fault.
func (s *Style) Fault(name string) string { return s.aliased(name, s.aliases.Faults) }
func (s *Style) load(name string) string  { return s.aliased(name, s.aliases.Load) }

// aliased returns the author's name, or the first of some labels, or the name itself.
func (s *Style) aliased(name string, aliases ...map[string]string) string {
	shown := name
	for _, labels := range aliases {
		if label, ok := labels[name]; ok {
			shown = s.Language.Label(label)
			break
		}
	}
	own, _ := s.own(name, shown)
	return cmp.Or(own, shown)
}

// quoted replaces the names that a text has in quotes. Elsewhere, a name such as reads may be an
// ordinary word.
func quoted(text, quote string, replace func(name string) string) string {
	parts := strings.Split(text, `"`)
	if len(parts)%2 == 0 {
		return text
	}
	for i := 1; i < len(parts); i += 2 {
		parts[i] = replace(parts[i])
	}
	return strings.Join(parts, quote)
}

// Sentence returns a sentence with the author's names for those in quotes.
func (s *Style) Sentence(text string) string { return quoted(text, `"`, s.Rename) }

// Capital begins a label with a capital, unless its first word is no ordinary one, as p99 is not.
func Capital(label string) string {
	word, _, _ := strings.Cut(label, " ")
	if word == "" || strings.Trim(word, "abcdefghijklmnopqrstuvwxyz-,") != "" {
		return label
	}
	return strings.ToUpper(label[:1]) + label[1:]
}

// MidSentence puts the first word of a label in lower case, unless it has further capitals, as MTTR has.
func MidSentence(label string) string {
	word, _, _ := strings.Cut(label, " ")
	if lower := strings.ToLower(word); len(word) > 1 && Capital(lower) == word {
		return lower + label[len(word):]
	}
	return label
}
