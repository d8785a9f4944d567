package plots

import (
	"cmp"
	"regexp"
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
	for i, m := range s.marks {
		if line, isText := m.(text); isText {
			line.words = unitAfterHan.ReplaceAllString(line.words, "$1（$2）")
			s.marks[i] = line
		}
	}
	if s.body.height > 0 {
		var caption []string
		for _, sentences := range s.caption {
			caption = append(caption, t.Text(strings.TrimSpace(sentences)))
		}
		s.recaption(afterStop.ReplaceAllString(strings.Join(caption, " "), "。"))
	}
	return s
}

// Chinese has the unit of an axis in brackets, and no blank after a full stop.
var (
	unitAfterHan = regexp.MustCompile(`(\p{Han}.*), (%|[nµm]?s|min|h|\p{Han})$`)
	afterStop    = regexp.MustCompile(`。 +`)
)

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
	case Curve:
		say(&f.Title, &f.X.Label, &f.Y.Label)
		return f
	case Frontier:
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
			if strings.Contains(f.Rows[i].Name, " ") { // more than a name: "dns: failover promotion"
				say(&f.Rows[i].Name)
			}
		}
		return f
	case Differences:
		f.Heading = f.heading()
		say(&f.Title, &f.Heading)
		return f
	case Distribution:
		f.Label, f.UpTo, f.Beyond = cmp.Or(f.Label, "duration"), cmp.Or(f.UpTo, upTo.label), cmp.Or(f.Beyond, beyond.label)
		say(&f.Title, &f.Label, &f.UpTo, &f.Beyond)
		return f
	case Plane:
		f.translate = t.Text
		say(&f.Title, &f.Yield, &f.Heading)
		return f
	case Tasks:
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
