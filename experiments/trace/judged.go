package trace

import "nines/workloads/history"

// judged returns an operation as a witness has it. A rule on a system judges each attempt by itself,
// and two attempts may follow each other although their operations overlap.
func (op *Operation) judged(witness history.History) (attempts []*Operation) {
	for _, w := range witness {
		isOwn := w.Cause == op.Cause && w.Group == op.Group && w.ID.Operation() == op.ID.Operation()
		if isOwn && (w.Invoke > op.Invoke || w.Return < op.Return) {
			attempts = append(attempts, &Operation{w, op.Desk})
		}
	}
	if attempts == nil {
		return []*Operation{op}
	}
	return attempts
}

// judgedAttempts tells of those that are not the whole operation.
func (x *Index) judgedAttempts(op *Operation, witness history.History) (told []Sentence) {
	for _, attempt := range op.judged(witness) {
		if attempt != op {
			told = append(told, Sentence{attempt.Invoke, "the check evaluates this attempt of " + x.askedAndAnswered(attempt)})
		}
	}
	return told
}

func (x *Index) askedAndAnswered(op *Operation) string {
	text := x.asked(op) + ": " + x.answer(op)
	if !unanswered(op) {
		text += " after " + span(op.Return.Sub(op.Invoke))
	}
	return text
}
