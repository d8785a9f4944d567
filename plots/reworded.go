package plots

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Reworded is a figure without words that its author did not choose.
type Reworded struct {
	Figure
	// Caption takes the place of the whole caption, with its notes and its provenance.
	// If it is nil, the caption stays; if it is empty, there is none.
	Caption *string
	// Words replace those of OwnWords.
	Words map[string]string
}

// OwnWords returns the English words that a figure may write outside of its caption,
// whatever its labels are.
func OwnWords() []string { return []string{"day", "days", "year", "years", "nines", "no data"} }

func (r Reworded) compose(width float64) *sheet {
	s := r.Figure.compose(width)
	if r.Caption != nil && s.body.height > 0 {
		s.recaption(caption{notes: []string{*r.Caption}, isVerbatim: true})
	}
	for _, word := range slices.Sorted(maps.Keys(r.Words)) {
		// These words stand at the end of a label: "1 day", "time (days)", "abd (no data)".
		ending := regexp.MustCompile(`(^|\d |, |[(（])` + regexp.QuoteMeta(word) + `([)）]?)$`)
		for i, m := range s.marks {
			if t, isText := m.(text); isText {
				t.words = ending.ReplaceAllString(t.words, "${1}"+strings.ReplaceAll(r.Words[word], "$", "$$")+"${2}")
				s.marks[i] = t
			}
		}
	}
	return s
}
