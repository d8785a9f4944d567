package lab

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/sim"
)

// Source is a scenario as the editor has it.
type Source struct {
	Name  string   `json:"name"`
	Text  string   `json:"text"`
	Shown []string `json:"shown"` // the variants on screen; empty: those of the question, or of the conclusion

	Opened string `json:"opened"` // the text before any change; empty: this one
}

// changed tells whether the runs differ from those of the text as it was opened.
// What its author has said of them may then be wrong.
func (s Source) changed() bool {
	if s.Opened == "" || s.Opened == s.Text {
		return false
	}
	now, err := document.Parse(s.Name, []byte(s.Text))
	then, other := document.Parse(s.Name, []byte(s.Opened))
	return err != nil || other != nil || slices.ContainsFunc(slices.Concat(course.Changeable, []string{"study.variants", "study.seed", "files", "products"}), func(path string) bool {
		return !course.Same(course.At(now.Root, path), course.At(then.Root, path))
	})
}

// Decode reads the scenario.
func (s Source) Decode(reg *experiments.Registry) (*experiments.File, error) {
	return decode.File(s.Name, []byte(s.Text), nil, reg)
}

// memoryMax is what a run may hold. WebAssembly has 4 GB, and garbage takes as much again.
const memoryMax = 1 << 30

// runnable decodes a scenario, and refuses one that would kill the worker.
func (s Source) runnable(reg *experiments.Registry) (*experiments.File, error) {
	file, err := s.Decode(reg)
	if err != nil {
		return nil, err
	}
	return file, checkMemory(file)
}

func checkMemory(file *experiments.File) error {
	if slices.ContainsFunc(file.Variants, func(v *experiments.Scenario) bool { return v.Memory() > memoryMax }) {
		return errors.New("this scenario needs more memory than a browser gives: shorten it, or use nines run")
	}
	return nil
}

// shown returns the variants of the study that are on screen.
func (s Source) shown(file *experiments.File) []*experiments.Scenario {
	if chosen := firstOf(file.Variants, s.Shown); chosen != nil {
		return chosen
	}
	var names []string
	if q := course.QuestionOf(file); q != nil {
		if asked := firstOf(file.Variants, q.Variants); asked != nil {
			return asked
		}
	}
	for _, p := range file.Conclusion {
		names = append(names, p.Variant)
	}
	for _, v := range file.Variants {
		if v.Name != bare {
			names = append(names, v.Name)
		}
	}
	return firstOf(file.Variants, names)
}

// firstOf returns the first variants among some names, as many as there are panes.
func firstOf(all []*experiments.Scenario, names []string) (variants []*experiments.Scenario) {
	for _, name := range names {
		i := slices.IndexFunc(all, func(v *experiments.Scenario) bool { return v.Name == name })
		if i >= 0 && len(variants) < course.PanesMax && !slices.Contains(variants, all[i]) {
			variants = append(variants, all[i])
		}
	}
	return variants
}

// firstRun is the replication that the lab shows.
func firstRun(file *experiments.File) sim.Options { return sim.Options{Seed: file.Study.Seed} }

// Unit is the shipped scenarios on one subject.
type Unit struct {
	Title   Text     `json:"title"`
	Lessons []Lesson `json:"lessons"`
}

// Lesson is a shipped scenario.
type Lesson struct {
	Name   string `json:"name"`
	Title  Text   `json:"title"`
	Text   string `json:"text,omitempty"`
	Course bool   `json:"course"` // it has a question and a tour
}

// Units returns the shipped scenarios by subject.
func Units(reg *experiments.Registry) (all []Unit, err error) {
	for _, u := range course.Units {
		unit := Unit{Title: Translated(u.Title)}
		for _, name := range u.Lessons {
			raw, _ := reg.Open(experiments.Lessons, name)
			first, _, _ := bytes.Cut(raw, []byte("\n")) // to parse them all would delay the start of nines lab
			doc, err := document.Parse(name, first)
			if err != nil || doc.Root.Get("title") == nil {
				return nil, fmt.Errorf("the lesson %s does not begin with its title", name)
			}
			unit.Lessons = append(unit.Lessons, Lesson{name, Translated(doc.Root.Get("title").Text), string(raw), slices.Contains(course.Lessons, name)})
		}
		all = append(all, unit)
	}
	return all, nil
}
