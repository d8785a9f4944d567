package cli

import (
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present"
)

// conclude sets the exit code from the verdict of an answer, unless the command was interrupted.
func (a *app) conclude(found answer.Answer) {
	if a.code != Interrupted {
		a.code = map[answer.Status]int{answer.Undecided: Undecided, answer.Missed: Failed}[found.Verdict()]
	}
}

// told begins the text of an answer for standard output. It uses nothing but the answer, so that explain
// prints the same from its folder.
func (a *app) told(found answer.Answer) *present.Page {
	p := newPage(a.out)
	if _, isTranslated := found.(*answer.Review); isTranslated {
		p = a.page()
	}
	p.Tell(present.Document(found, present.Source{Language: p.Language}))
	return p
}
