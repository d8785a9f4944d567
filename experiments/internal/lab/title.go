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
	labels := course.LabelsOf(file.Tree)
	return inBoth(func(l language.Language) string {
		brief, omitted := l.Brief(e)
		details := arguments(l, subjectsIn(l, file, labels), e, omitted)
		return strings.Join(slices.Insert(details, 0, brief), " · ")
	})
}

func inBoth(say func(language.Language) string) Text {
	return Text{say(language.English), say(language.Chinese)}
}

// subjectsIn returns the subjects of a scenario, called by their labels in a language.
func subjectsIn(l language.Language, file *experiments.File, labels course.Labels) language.Subjects {
	s := language.SubjectsOf(file)
	s.Loads = slices.DeleteFunc(s.Loads, steer.ByHand)
	s.Load = func(name string) string { return labelIn(l, labels.Load, name) }
	s.Fault = func(name string) string { return labelIn(l, labels.Faults, name) }
	return s
}

// arguments says those of some arguments for which the scenario offers a choice.
func arguments(l language.Language, s language.Subjects, e experiments.Expression, args []experiments.Arg) (all []string) {
	for _, arg := range args {
		if said := s.Argument(l, e, arg); said != "" {
			all = append(all, said)
		}
	}
	return all
}

// labelIn returns the label of a name in a language, or else the name.
func labelIn(l language.Language, labels map[string]string, name string) string {
	if label, ok := labels[name]; ok {
		return l.Label(label)
	}
	return name
}
