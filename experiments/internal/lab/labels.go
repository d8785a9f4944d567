package lab

import (
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
)

// Labels are the words that the page shows in the place of names, by name. No map is nil.
type Labels struct {
	Variants map[string]Text `json:"variants"`
	Load     map[string]Text `json:"load"`
	Faults   map[string]Text `json:"faults"`
}

func labelsOf(file *experiments.File) Labels {
	translated := func(labels map[string]string) map[string]Text {
		texts := make(map[string]Text)
		for name, label := range labels {
			texts[name] = Text{label, language.Chinese.Label(label)}
		}
		return texts
	}
	written := course.LabelsOf(file.Tree)
	return Labels{translated(written.Variants), translated(written.Load), translated(written.Faults)}
}

// labelOr returns the label of a name, or else the name.
func labelOr(labels map[string]Text, name string) Text {
	if label, ok := labels[name]; ok {
		return label
	}
	return Text{name, name}
}

// labels returns those of the decoded source that can be trusted. A variant's label says what sets it
// apart, so it is dropped when such a setting has changed, unless the label was rewritten too.
func (s Source) labels(file *experiments.File, reg *experiments.Registry) Labels {
	labels := labelsOf(file)
	if len(labels.Variants) == 0 || !s.changed() {
		return labels
	}
	opened, err := Source{Name: s.Name, Text: s.Opened}.Decode(reg)
	if err != nil {
		return labels // the edit has repaired the file, and there is nothing to compare with
	}
	paths, original := differingPaths(opened.Variants), course.LabelsOf(opened.Tree)
	for _, now := range file.Variants {
		then := firstOf(opened.Variants, []string{now.Name})
		if then == nil || labels.Variants[now.Name].English != original.Variants[now.Name] {
			continue
		}
		isEdited := func(path string) bool {
			return !course.Same(course.At(then[0].Resolved, path), course.At(now.Resolved, path))
		}
		if slices.ContainsFunc(paths, isEdited) {
			delete(labels.Variants, now.Name)
		}
	}
	return labels
}

// differingPaths returns the settings in which variants differ. It never returns a whole section, to
// which a click may add a fault or a load.
func differingPaths(variants []*experiments.Scenario) (paths []string) {
	section := func(s *experiments.Scenario, key string) *document.Node {
		if n := s.Resolved.Get(key); n != nil && n.Kind == document.Map {
			return n
		}
		return document.NewMap()
	}
	for _, key := range course.Changeable {
		if key == "measure" {
			continue // how a variant is watched says nothing of what it is
		}
		for _, other := range variants[1:] {
			for _, change := range document.Differences(section(variants[0], key), section(other, key)) {
				paths = append(paths, key+"."+change.Path)
			}
		}
	}
	return paths
}
