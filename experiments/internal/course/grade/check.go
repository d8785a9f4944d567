package grade

import (
	"errors"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/mistake"
)

// Check returns what is wrong with the challenge of a scenario, which must have one: goals and
// trials that do not fit, and paths that students may change but no scenario can have.
// The error is a *document.Errors.
func Check(file *experiments.File, reg *experiments.Registry) error {
	c := course.ChallengeOf(file)
	if _, err := decode.Tree(file.Name, c.Exam(file.Tree), reg); err != nil {
		return err
	}
	r := new(document.Reader)
	for _, rule := range c.Rules {
		if course.At(file.Tree, rule.Path) != nil {
			continue
		}
		probe := course.With(file.Tree, rule.Path, &document.Node{Kind: document.Null, Pos: rule.Key().Pos})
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
