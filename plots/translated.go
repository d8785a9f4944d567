package plots

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// Translated is a figure in another language. The names of lines, rows and bands stay, and
// so does the table of its data.
type Translated struct {
	Figure
	// Text translates a title, a label, some sentences of the caption, or one of OwnWords.
	// It returns what it does not know as it is.
	Text func(english string) string
}

func (t Translated) compose(width float64) *sheet {
	words := make(map[string]string)
	for _, word := range OwnWords() {
		words[word] = t.Text(word)
	}
	s := Reworded{Figure: t.labelled(t.Figure), Words: words}.compose(width)
	if c := s.caption; s.body.height > 0 {
		c.caveat, c.origin, c.brief, c.notes = t.Text(c.caveat), t.Text(c.origin), t.Text(c.brief), slices.Clone(c.notes)
		for i, note := range c.notes {
			c.notes[i] = t.Text(strings.TrimSpace(note))
		}
		s.recaption(c)
	}
	return s
}

// legend returns a legend that has the translations of LegendWords, where it has no others.
func (t Translated) legend(l Legend) Legend {
	names := make(map[string]string)
	for _, word := range LegendWords() {
		names[word] = t.Text(word)
	}
	maps.Copy(names, l.Names)
	l.Names = names
	return l
}

// labelled returns a copy of a figure with its title and the names of its axes translated.
func (t Translated) labelled(figure Figure) Figure {
	say := func(labels ...*string) {
		for _, label := range labels {
			*label = t.Text(*label)
		}
	}
	switch f := figure.(type) {
	case Reworded:
		f.Figure = t.labelled(f.Figure)
		return f
	case Availability:
		f.Curve = t.labelled(f.Curve).(Curve)
		say(&f.Downtime)
		return f
	case Curve:
		f.Legend = t.legend(f.Legend)
		say(&f.Title, &f.X.Label, &f.Y.Label)
		return f
	case Frontier:
		f.Legend = t.legend(f.Legend)
		say(&f.Title, &f.X.Label, &f.Y.Label)
		return f
	case Timeline:
		f.Axis, f.Panels = cmp.Or(f.Axis, "simulated time"), slices.Clone(f.Panels)
		say(&f.Title, &f.Axis)
		for i := range f.Panels {
			say(&f.Panels[i].Label)
		}
		return f
	case Bars:
		say(&f.Title, &f.Axis.Label)
		f.Rows = slices.Clone(f.Rows)
		for i := range f.Rows {
			if _, isWorded := f.Names[f.Rows[i].Name]; !isWorded && strings.Contains(f.Rows[i].Name, " ") { // more than a name
				say(&f.Rows[i].Name)
			}
		}
		return f
	case Differences:
		f.Shown = cmp.Or(f.Shown, f.heading())
		say(&f.Title, &f.Shown)
		return f
	case Distribution:
		f.Label, f.UpTo, f.Beyond = cmp.Or(f.Label, "duration"), cmp.Or(f.UpTo, upTo.label), cmp.Or(f.Beyond, beyond.label)
		say(&f.Title, &f.Label, &f.UpTo, &f.Beyond)
		return f
	case Plane:
		f.translate = t.Text
		f.Yield = f.Legend.name(f.Yield)
		say(&f.Title, &f.Yield, &f.Heading)
		return f
	case Tasks:
		f.Axis = cmp.Or(f.Axis, "simulated time")
		say(&f.Title, &f.Axis)
		return f
	case Histories:
		f.Axis = cmp.Or(f.Axis, "simulated time")
		say(&f.Title, &f.Axis)
		return f
	case Routes:
		f.From, f.To = cmp.Or(f.From, "from"), cmp.Or(f.To, "to")
		say(&f.Title, &f.From, &f.To)
		for reach := range Reaches {
			f.Reaches[reach] = t.Text(f.name(reach))
		}
		return f
	}
	return figure
}
