package estimate

import (
	"cmp"
	"slices"

	"nines/experiments/internal/failure/trial"
	"nines/experiments/stats"
)

// catchUps is what all samples of a row know of the catching up after a backlog.
type catchUps struct {
	deepest    []trial.Backlog // at least half as large as the largest
	seen, most float64         // the share of the requests that a brief one delays, and its upper bound
}

func (r *Row) catchUps() (c catchUps) {
	const deepestMax = 3 // show how much they differ
	var sent, delayed int64
	for i := range r.Samples {
		if b := r.Samples[i].Backlog; b.Filled > 0 {
			sent, delayed, c.deepest = sent+b.Sent, delayed+b.Delayed, append(c.deepest, b)
		}
	}
	if c.deepest == nil {
		return c
	}
	slices.SortStableFunc(c.deepest, func(a, b trial.Backlog) int { return cmp.Compare(b.Filled, a.Filled) })
	largest := c.deepest[0].Filled
	c.deepest = slices.DeleteFunc(c.deepest[:min(len(c.deepest), deepestMax)], func(b trial.Backlog) bool { return 2*b.Filled < largest })
	c.seen, c.most = float64(delayed)/float64(max(1, sent)), stats.Round(stats.AtMost(delayed, sent, stats.Confidence))
	if sent < int64(len(r.Samples)) { // further samples would hardly bring any
		c.seen = c.most
	}
	return c
}

// harm returns the bad seconds that the backlog of skipped time costs most likely, and at most. The
// part of these that is unsampled is only due to the lack of requests.
func (c catchUps) harm(own trial.Backlog) (likely, most, unsampled float64) {
	// A short catching up is mostly overhead, so trials that have let far more pile up know better.
	models := c.deepest
	if len(models) == 0 || models[len(models)-1].Filled < 2*own.Filled {
		models = []trial.Backlog{own}
	}
	for _, b := range models {
		likely += b.Harm(own.Unfilled) / float64(len(models))
		longer, open := float64(b.Ratio()*own.Unfilled), 0.0
		if b.Brief() {
			longer, open = float64(longer*c.most), float64(longer*(c.most-c.seen))
		}
		if longer > most {
			most, unsampled = longer, open
		}
	}
	return likely, most, unsampled
}
