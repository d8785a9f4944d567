package lab

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/lab/steer"
	"nines/experiments/internal/present/language"
)

// titleOf says a measure in words: "Stale reads · users at A · during partition". Names are set
// off, because no grammar fits them all. They are left out where the scenario offers no choice.
func titleOf(file *experiments.File, e experiments.Expression) Text {
	labels, s := course.LabelsOf(file.Tree), language.SubjectsOf(file)
	s.Loads = slices.DeleteFunc(s.Loads, steer.ByHand)
	title := func(l language.Language) string {
		s.Load = func(name string) string { return labelIn(l, labels.Load, name) }
		s.Fault = func(name string) string { return labelIn(l, labels.Faults, name) }
		brief, omitted := l.Brief(e)
		parts := []string{brief}
		for _, arg := range omitted {
			if said := s.Argument(l, e, arg); said != "" {
				parts = append(parts, said)
			}
		}
		return strings.Join(parts, " · ")
	}
	return Text{title(language.English), title(language.Chinese)}
}

// labelIn returns the label of a name in a language, or else the name.
func labelIn(l language.Language, labels map[string]string, name string) string {
	if label, ok := labels[name]; ok {
		return l.Label(label)
	}
	return name
}
