package course

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
)

// Question is asked before a scenario runs. Like a conclusion, its answer is true only of
// runs that meet all expectations.
type Question struct {
	Ask      string
	Choices  []string
	Answer   int64 // the right choice, from 1
	Because  string
	Variants []string          // that it is about
	Meanings map[string]string // of these, in a few words; nil: their names must do

	// Unbacked tells that the expectations of a shipped lesson were replaced, so that
	// they do not check the answer any more.
	Unbacked bool
}

const choicesMax = 9

// QuestionOf returns the question of a scenario, or nil.
func QuestionOf(f *experiments.File) *Question {
	q := ReadQuestion(new(document.Reader), f.Tree)
	if q != nil {
		q.Unbacked = f.Conclusion == nil && f.Tree.Get("conclusion") != nil
	}
	return q
}

// QuestionKeys returns the keys of a question.
func QuestionKeys() []param.Param { return new(writtenQuestion).Params() }

type writtenQuestion struct{ ask, choices, answer, because, variants *document.Node }

// Params returns the keys of a question.
func (w *writtenQuestion) Params() []param.Param {
	return []param.Param{
		{Name: "ask", Value: param.Node(&w.ask, "text"), Needed: true, Doc: "the question; students see it with only the scenario's title"},
		{Name: "choices", Value: param.Node(&w.choices, "list"), Needed: true, Doc: "from 2 to 9 answers to choose from"},
		{Name: "answer", Value: param.Node(&w.answer, "whole number").As(param.FormNumber), Needed: true, Doc: "which choice is right, counted from 1"},
		{Name: "because", Value: param.Node(&w.because, "text"), Doc: "the explanation of the right answer"},
		{Name: "variants", Value: param.Node(&w.variants, "list or map"), Doc: "the variants that the lab shows first. A map says in a few words what each one is: {abd: waits for a majority}; default: the first two that the conclusion quotes"},
	}
}

// ReadQuestion reads the question of a scenario. It returns nil if there is none, or if it
// has reported an error.
func ReadQuestion(r *document.Reader, tree *document.Node) *Question {
	n := tree.Get("question")
	if n == nil {
		return nil
	}
	w, before := new(writtenQuestion), r.Reports()
	(&param.Reader{Reader: r}).ReadMap(n, w.Params(), "question")
	q := &Question{Ask: sentence(r, w.ask), Because: strings.TrimSpace(r.String(w.because))}
	for _, item := range r.List(w.choices) {
		choice := sentence(r, item)
		if choice != "" && slices.Contains(q.Choices, choice) {
			r.Errorf(item, "this choice is listed twice")
		}
		q.Choices = append(q.Choices, choice)
	}
	q.readVariants(r, w.variants, Keys(At(tree, "study.variants")))
	switch count := int64(len(q.Choices)); {
	case count >= 2 && count <= choicesMax:
		q.Answer = r.Int(w.answer, 1, count)
	case w.choices != nil && w.choices.Kind == document.List:
		r.Errorf(w.choices, "a question needs from 2 to %d choices, not %d", choicesMax, count)
	}
	if r.Reports() > before {
		return nil
	}
	return q
}

func (q *Question) readVariants(r *document.Reader, n *document.Node, known []string) {
	if n == nil || n.Kind != document.Map {
		for _, item := range r.List(n) {
			q.Variants = append(q.Variants, among(r, item, "variant", known))
		}
		return
	}
	q.Meanings = make(map[string]string)
	for _, e := range r.Entries(n) {
		name := among(r, e.Key, "variant", known)
		q.Variants, q.Meanings[name] = append(q.Variants, name), sentence(r, e.Value)
	}
}

// sentence reads a text that must say something.
func sentence(r *document.Reader, n *document.Node) string {
	text := strings.TrimSpace(r.String(n))
	if text == "" && n != nil && n.Kind == document.Text {
		r.Errorf(n, "the text is empty")
	}
	return text
}
