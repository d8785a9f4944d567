package chart

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
	"nines/plots"
)

// Series is what a line or a bar stands for.
type Series struct {
	Variant  string
	Settings []experiments.Setting
	// Part tells it from the other measures of its figure. The table has Part, and the picture PartWords.
	Part, PartWords string
}

// Series notes what a name in the table stands for, and returns the name.
func (s *Style) Series(name string, of Series) string {
	of.Settings = slices.DeleteFunc(slices.Clone(of.Settings), func(c experiments.Setting) bool { return c.Text == "" })
	s.series[name] = of
	return name
}

// seriesOf returns what a name stands for. One that was not noted stands for itself.
func (s *Style) seriesOf(name string) Series {
	if of, isKnown := s.series[name]; isKnown {
		return of
	}
	return Series{Variant: name}
}

// Words says all that a series stands for: "raft, MTTF 30 days".
func (s *Style) Words(of Series) string {
	parts := []string{s.aliased(of.Variant, s.aliases.Variants)}
	for _, c := range of.Settings {
		if own, ok := s.ownValue(c.Path, c.Text); ok {
			parts = append(parts, own) // such as "5 probes", which needs no label
		} else if c.Text != "" {
			parts = append(parts, s.legendLabel(c.Path)+" "+s.Value(c.Path, c.Text))
		}
	}
	return s.List(append(parts, of.PartWords)...)
}

// AllWords is Words for the series of some names in the table.
func (s *Style) AllWords(names []string) (all []string) {
	for _, name := range names {
		all = append(all, s.Words(s.seriesOf(name)))
	}
	return all
}

// differing returns some series without what they all have in common.
func differing(all []Series) []Series {
	isCommon := func(has func(Series) bool) bool {
		return !slices.ContainsFunc(all, func(other Series) bool { return !has(other) })
	}
	reduced := make([]Series, len(all))
	for i, one := range all {
		if !isCommon(func(other Series) bool { return other.Variant == one.Variant }) {
			reduced[i].Variant = one.Variant
		}
		if !isCommon(func(other Series) bool { return other.Part == one.Part }) {
			reduced[i].PartWords = one.PartWords
		}
		for _, c := range one.Settings {
			if !isCommon(func(other Series) bool { return slices.Contains(other.Settings, c) }) {
				reduced[i].Settings = append(reduced[i].Settings, c)
			}
		}
	}
	return reduced
}

// soleAxis returns the path of the axis in which some series differ, if they differ in nothing else. It is
// empty too if the author has named all their values, because those names stand by themselves.
func (s *Style) soleAxis(all []Series) (path string) {
	areNamed := true
	for _, one := range all {
		if one.Variant != "" || one.PartWords != "" || len(one.Settings) != 1 || path != "" && one.Settings[0].Path != path {
			return ""
		}
		path = one.Settings[0].Path
		_, isNamed := s.ownValue(path, one.Settings[0].Text)
		areNamed = areNamed && isNamed
	}
	if areNamed {
		return ""
	}
	return path
}

// legend gives the lines of a figure the author's names in the table, and returns what the picture
// calls them. That is only what differs between them. With isTitled, the label of the one axis in
// which they differ stands once, as the title.
func (s *Style) legend(names []*string, isTitled bool) plots.Legend {
	l := plots.Legend{Names: make(map[string]string), Place: plots.LegendPlace(max(0, slices.Index(axes.LegendPlaces(), s.View.Legend)))}
	for _, word := range plots.LegendWords() {
		l.Names[word] = s.word(word)
	}
	var all []Series
	for _, name := range names {
		all = append(all, s.seriesOf(*name))
	}
	reduced := differing(all)
	path := s.soleAxis(reduced)
	if isTitled && path != "" {
		l.Title = s.Language.Format("{1}:", Capital(s.legendLabel(path)))
	}
	for i, name := range names {
		shown := s.Words(reduced[i])
		if _, isKnown := s.series[*name]; l.Title != "" {
			shown = s.Value(path, reduced[i].Settings[0].Text)
		} else if shown == "" && (!isKnown || !isTitled || s.hasOwnName(*name, all[i])) {
			shown = cmp.Or(s.Words(all[i]), *name)
		}
		own, _ := s.own(*name, shown)
		*name = cmp.Or(own, s.inTable(*name, all[i]))
		l.Names[*name] = cmp.Or(own, shown)
	}
	return l
}

// hasOwnName tells whether the author has named a series or its variant, and so wants to see it.
func (s *Style) hasOwnName(name string, of Series) bool {
	_, ok := s.own(name, of.Variant)
	return ok
}

// inTable returns the name of a series with the author's names for its parts.
func (s *Style) inTable(name string, of Series) string {
	for _, c := range of.Settings {
		if own, ok := s.own(c.Text); ok {
			steps := strings.Split(c.Path, ".")
			name = strings.Replace(name, steps[len(steps)-1]+"="+c.Text, steps[len(steps)-1]+"="+own, 1)
		}
	}
	if rest, ok := strings.CutSuffix(name, of.Part); ok && of.Part != "" {
		name = rest + s.Rename(of.Part)
	}
	if rest, ok := strings.CutPrefix(name, of.Variant); ok && of.Variant != "" {
		name = s.Rename(of.Variant) + rest
	}
	return name
}

// List joins those texts that are not empty, with the commas of the language.
func (s *Study) List(texts ...string) (list string) {
	for _, text := range texts {
		if list == "" || text == "" {
			list += text
		} else {
			list = s.Language.Format("{1}, {2}", list, text)
		}
	}
	return list
}
