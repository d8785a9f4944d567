package grade

import (
	"errors"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/mistake"
)

// Exam returns what is run to grade a scenario, which must have a challenge. Its variants are the trials.
func Exam(file *experiments.File, reg *experiments.Registry) (*experiments.File, error) {
	return decode.Tree(file.Name, course.ChallengeOf(file).Exam(written(file)), reg)
}

// written returns the tree of a scenario with its files, but without defaults. A default may not fit
// a trial, as the batches of a steady state do not fit one that terminates.
func written(file *experiments.File) *document.Node {
	return course.With(file.Written, "files", file.Tree.Get("files"))
}

// Check returns what is wrong with the challenge of a scenario, which must have one: goals and
// trials that do not fit, and paths that students may change but no scenario can have.
// The error is a *document.Errors.
func Check(file *experiments.File, reg *experiments.Registry) error {
	c := course.ChallengeOf(file)
	if _, err := Exam(file, reg); err != nil {
		return err
	}
	r := new(document.Reader)
	for _, rule := range c.Rules {
		if course.At(file.Tree, rule.Path) != nil {
			continue
		}
		probe := course.With(written(file), rule.Path, &document.Node{Kind: document.Null, Pos: rule.Key().Pos})
		_, err := decode.Tree(file.Name, c.Exam(probe), reg)
		all, wrong := errors.AsType[*document.Errors](err)
		for i := 0; wrong && i < len(all.List); i++ {
			if one := all.List[i]; mistake.Of(one).Kind == mistake.UnknownKey {
				r.Report(rule.Key(), one.Message, one.Hint)
			}
		}
	}
	return r.Err()
}
