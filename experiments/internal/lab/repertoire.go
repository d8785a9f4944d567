package lab

import (
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
)

// repertoire is all that the lab can show of a scenario. The variants of the tour stay out of the
// file, so that the study, its numbers and its digest know nothing of them.
type repertoire struct {
	file     *experiments.File
	variants []*experiments.Scenario // those of the study, and then those of the tour
	tour     []course.Moment         // each one says what it shows

	// flaw is why the variants of the tour are missing. It does not keep the scenario from
	// opening, because a student's edit may have taken away what they change.
	flaw error
}

func (s Source) repertoire(reg *experiments.Registry) (*repertoire, error) {
	file, err := s.watchable(reg)
	if err != nil {
		return nil, err
	}
	r := &repertoire{file: file, tour: course.TourOf(file.Tree)}
	ofTour, flaw := tourVariants(file, reg)
	r.variants, r.flaw = slices.Concat(file.Variants, ofTour), flaw
	usual := names(Source{}.shown(file))
	for i := range r.tour {
		if r.tour[i].Show == nil {
			r.tour[i].Show = usual
		}
	}
	return r, nil
}

func tourVariants(file *experiments.File, reg *experiments.Registry) ([]*experiments.Scenario, error) {
	// Unlike Tree, Written lacks the defaults, which may be wrong for a variant of another kind.
	tree := course.TourScenario(file.Written)
	if tree == nil {
		return nil, nil
	}
	own, err := decode.Tree(file.Name, tree, reg)
	if err != nil {
		return nil, err
	}
	err = checkMemory(own)
	if err != nil {
		return nil, err
	}
	return own.Variants, nil
}

// firstProblem says an error in one line, with the line of the scenario that it is about.
func firstProblem(err error) Text {
	wrong, ok := errors.AsType[*document.Errors](err)
	if !ok {
		return Translated(err.Error())
	}
	first := wrong.List[0]
	place, message := fmt.Sprintf("%d:%d: ", first.Line, first.Column), Translated(first.Message)
	return Text{place + message.English, place + message.Chinese}
}

// shown returns the variants that are on screen.
func (r *repertoire) shown(s Source) []*experiments.Scenario {
	chosen := firstOf(r.variants, s.Shown)
	if chosen == nil {
		return s.shown(r.file)
	}
	return chosen
}

// isToured tells whether the tour can go on from some variants on screen: they are those that the
// lab shows first, or those of a moment.
func (r *repertoire) isToured(shown []*experiments.Scenario) bool {
	shows := func(m course.Moment) bool { return slices.Equal(m.Show, names(shown)) }
	return slices.Equal(shown, Source{}.shown(r.file)) || slices.ContainsFunc(r.tour, shows)
}

// toured returns the variants on screen, and then the others that the tour shows.
func (r *repertoire) toured(shown []*experiments.Scenario) []*experiments.Scenario {
	all := slices.Clone(shown)
	for _, m := range r.tour {
		for _, variant := range firstOf(r.variants, m.Show) {
			if !slices.Contains(all, variant) {
				all = append(all, variant)
			}
		}
	}
	return all
}

// onlyOfTour returns those among some variants that the study lacks.
func (r *repertoire) onlyOfTour(variants []*experiments.Scenario) []*experiments.Scenario {
	isStudied := func(v *experiments.Scenario) bool { return slices.Contains(r.file.Variants, v) }
	return slices.DeleteFunc(slices.Clone(variants), isStudied)
}
