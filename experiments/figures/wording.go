package figures

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"nines/experiments"
	"nines/plots"
	"nines/sim/words"
)

// xLabel returns the name of the lower axis.
func (p *picture) xLabel(usual string) string {
	if p.Labels.X == "" {
		return p.rename(usual)
	}
	return p.withUnit(p.Labels.X, usual)
}

// yLabel returns the name of an axis of y. The author's labels go to the different
// axes in the order in which they are drawn.
func (p *picture) yLabel(usual string) string {
	p.labelled = words.Once(p.labelled, usual)
	if i := slices.Index(p.labelled, usual); i < len(p.Labels.Y) {
		return p.withUnit(p.Labels.Y[i], usual)
	}
	return p.rename(usual)
}

// The units that are words. An axis is labelled "quantity, unit", also by the Label of a measure.
const (
	percentagePoints = "percentage points"
	inYears          = "years"
	perSecond        = "per second"
	inBytes          = "bytes"
	bytesPerSecond   = "bytes per second"
)

// labelUnits are the units that usual labels end with.
var labelUnits = []string{"%", percentagePoints, "ns", "µs", "ms", "s", "min", "h", "d", "days", "y", inYears, perSecond, inBytes, bytesPerSecond}

// withUnit gives an author's label the unit of the usual one, unless it says it.
func (p *picture) withUnit(own, usual string) string {
	for _, unit := range labelUnits {
		if strings.HasSuffix(usual, ", "+unit) && !strings.HasSuffix(own, " "+unit) && !strings.Contains(own, "%") {
			return own + ", " + p.rename(unit)
		}
	}
	return own
}

// rename puts the author's names in the place of whole names in a text, longer ones first.
func (p *picture) rename(text string) string {
	if len(p.Labels.Names) == 0 {
		return p.displayed(text)
	}
	names := slices.SortedFunc(maps.Keys(p.Labels.Names), func(a, b string) int { return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) })
	var b strings.Builder
	for at := 0; at < len(text); {
		i := slices.IndexFunc(names, func(name string) bool { return standsAt(text, at, name) })
		if i < 0 {
			b.WriteByte(text[at])
			at++
			continue
		}
		b.WriteString(p.Labels.Names[names[i]])
		at, p.renamed[names[i]] = at+len(names[i]), true
	}
	return p.displayed(b.String())
}

// displayed replaces a name by its display name if it is the whole text or is quoted. Elsewhere,
// a name such as reads may be an ordinary word.
func (p *picture) displayed(text string) string {
	parts := strings.Split(text, `"`)
	for i, part := range parts {
		if p.Labels.Names[part] == "" {
			parts[i] = cmp.Or(p.display[part], part)
		}
	}
	return strings.Join(parts, `"`)
}

// standsAt tells whether a name begins at a byte of a text, and is no part of a longer one.
func standsAt(text string, at int, name string) bool {
	rest, ok := strings.CutPrefix(text[at:], name)
	before, _ := utf8.DecodeLastRuneInString(text[:at])
	after, _ := utf8.DecodeRuneInString(rest)
	isPart := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_.", r) }
	return ok && name != "" && !isPart(before) && !isPart(after)
}

// renameAxis returns an axis with the author's names for its values.
func (p *picture) renameAxis(a plots.Axis) plots.Axis {
	a.Categories, a.Names = slices.Clone(a.Categories), maps.Clone(a.Names)
	for i, name := range a.Categories {
		a.Categories[i] = p.rename(name)
	}
	for at, name := range a.Names {
		a.Names[at] = p.rename(name)
	}
	return a
}

// worded returns a figure with the author's labels and names. The panels of a time line have
// theirs already, because they may begin with the name of a variant.
func (p *picture) worded(figure plots.Figure) plots.Figure {
	switch f := figure.(type) {
	case plots.Curve:
		f.X = p.renameAxis(f.X)
		f.X.Label, f.Y.Label = p.xLabel(f.X.Label), p.yLabel(f.Y.Label)
		renameAll(p, f.Lines, func(l *plots.Line) *string { return &l.Name })
		return f
	case plots.Availability:
		f.Title, f.Caption, f.Names = p.rename(f.Title), p.rename(f.Caption), p.Labels.Names
		f.Curve, f.Downtime = p.worded(f.Curve).(plots.Curve), p.yLabel(f.Downtime)
		return f
	case plots.Heatmap:
		f.Title, f.X, f.Y = p.rename(f.Title), p.renameAxis(f.X), p.renameAxis(f.Y)
		f.X.Label, f.Y.Label = p.xLabel(f.X.Label), p.rename(f.Y.Label)
		return f
	case plots.Frontier:
		f.X.Label, f.Y.Label = p.xLabel(f.X.Label), p.yLabel(f.Y.Label)
		renameAll(p, f.Trails, func(t *plots.Trail) *string { return &t.Name })
		for _, t := range f.Trails {
			renameAll(p, t.Stops, func(s *plots.Stop) *string { return &s.At })
		}
		return f
	case plots.Timeline:
		f.Axis = p.xLabel(cmp.Or(f.Axis, "simulated time"))
		renameAll(p, f.Bands, func(b *plots.Band) *string { return &b.Name })
		for _, panel := range f.Panels {
			renameAll(p, panel.Series, func(s *plots.Series) *string { return &s.Name })
		}
		return f
	case plots.Bars:
		f.Axis.Label = p.yLabel(f.Axis.Label)
		renameAll(p, f.Rows, func(r *plots.Row) *string { return &r.Name })
		return f
	case plots.Differences:
		f.Label, f.Baseline = p.yLabel(f.Label), p.rename(f.Baseline)
		if len(p.labelled) <= len(p.Labels.Y) {
			f.Heading = f.Label
		}
		renameAll(p, f.Rows, func(r *plots.Difference) *string { return &r.Name })
		return f
	case plots.Distribution:
		f.Label, f.UpTo, f.Beyond = p.xLabel(f.Label), p.yLabel("at or below (CDF), %"), p.yLabel("above (complementary CDF), %")
		renameAll(p, f.Tallies, func(t *plots.Tally) *string { return &t.Name })
		return f
	case plots.Plane: // the labels go by where the axes are: y is drawn to the right
		f.Yield = strings.TrimSuffix(p.xLabel(f.Yield+", %"), ", %")
		if heading := p.yLabel("responses that are not " + f.Wrong + ", %"); len(p.labelled) <= len(p.Labels.Y) {
			f.Heading = heading
		}
		renameAll(p, f.Arrows, func(a *plots.Arrow) *string { return &a.Name })
		return f
	}
	return figure
}

// Labelled returns a figure with an author's labels, names and caption. It renames the lines in place.
func Labelled(figure plots.Figure, l experiments.Labels) plots.Figure {
	p := picture{artist: &artist{renamed: make(map[string]bool)}, Figure: experiments.Figure{Labels: l}}
	return Captioned(p.worded(figure), l)
}

// renameAll renames the parts of a figure in their places.
func renameAll[T any](p *picture, parts []T, name func(*T) *string) {
	for i := range parts {
		*name(&parts[i]) = p.rename(*name(&parts[i]))
	}
}

// Captioned returns a figure with the caption of some labels, and with their names for the
// few words that a figure writes by itself.
func Captioned(figure plots.Figure, l experiments.Labels) plots.Figure {
	r := plots.Reworded{Figure: figure, Words: maps.Clone(l.Names)}
	maps.DeleteFunc(r.Words, func(word, _ string) bool { return !slices.Contains(plots.OwnWords(), word) })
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

// unused remarks on labels that a picture has no place for. Figures may share their names,
// so a name is in vain only if no figure has it.
func (p *picture) unused() {
	if !p.isDrawn {
		return
	}
	if more := len(p.Labels.Y) - len(p.labelled); more > 0 {
		p.miss(fmt.Sprintf("y-label has %d labels, for %s", len(p.Labels.Y), words.Agree(len(p.labelled), "1 axis", fmt.Sprint(len(p.labelled), " axes"))))
	}
	isUsed := func(name string) bool { return p.renamed[name] || slices.Contains(plots.OwnWords(), name) }
	if names := slices.DeleteFunc(slices.Sorted(maps.Keys(p.Labels.Names)), isUsed); len(names) > 0 {
		p.miss("nothing that is drawn is called " + words.List(words.Quoted(names), "or") + ", so it is not renamed")
	}
}
