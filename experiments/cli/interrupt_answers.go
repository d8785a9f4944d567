package cli

import (
	"errors"
	"fmt"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/validate"
	"nines/sim"
	"nines/sim/words"
)

// These commands have no answer until all parts are done. After an interruption they print the parts
// that they have, and their JSON document is an error with these parts beside it.

// answerSoFar prints the estimates of an interrupted sweep, beside the error that says how to go on.
func (r *running) answerSoFar(all estimates, stopped error) error {
	var points []answer.YearPoint
	for i := range r.plan.Points {
		if p := all[i]; p.Result != nil {
			p.Interrupt()
			points = append(points, p)
		}
	}
	known := &answer.Curves{Points: points}
	known.Qualify(r.plan.File)
	switch {
	case points == nil:
		return stopped
	case r.json:
		return r.document(struct {
			Error         *report.Failure    `json:"error"`
			Points        []answer.YearPoint `json:"points"`
			RankedCaveats caveat.List        `json:"rankedCaveats,omitempty"`
		}{report.NewFailure(Interrupted, stopped), points, known.RankedCaveats})
	}
	return errors.Join(stopped, r.told(known).Print())
}

// rowsSoFar prints the rows that were judged before an interruption. It returns any other error as it is.
func (v *validating) rowsSoFar(tables []*validate.Table, rows []validate.Row, stopped error) error {
	if len(rows) == 0 || !errors.Is(stopped, sim.ErrInterrupted) || !v.interrupt.raised() {
		return stopped
	}
	stopped = fmt.Errorf("%w after %s; the others were not checked", stopped, words.Count(len(rows), "row"))
	if v.json {
		return v.document(struct {
			Error *report.Failure        `json:"error"`
			Rows  []validate.RowDocument `json:"rows"`
		}{report.NewFailure(Interrupted, stopped), validate.NewDocument(rows, v.seed, "").Rows})
	}
	page := newPage(v.out)
	page.RowsSoFar(tables, rows, v.mutants)
	return errors.Join(stopped, page.Print())
}
