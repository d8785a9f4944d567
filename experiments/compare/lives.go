package compare

import (
	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/stats"
)

// survival estimates how long the spells of some runs last.
func survival(all []experiments.Quantity) *stats.Survival {
	return stats.KaplanMeier(run.Lifetimes(all)...)
}

// asSpans returns the lives of runs as plain lengths of time. ok is false if one is censored.
func asSpans(lives []experiments.Quantity) (spans []experiments.Quantity, ok bool) {
	for _, q := range lives {
		span := experiments.Quantity{Unit: experiments.Span, Missing: !q.Defined()}
		for _, life := range q.Spells {
			if !life.Ended {
				return nil, false
			}
			span.Num = int64(life.Length)
		}
		spans = append(spans, span)
	}
	return spans, true
}

// meanLives compares two mean lives by a test for lengths of time. If a life is censored, it
// compares the intervals a and b of the two means instead.
func meanLives(a, b stats.Interval, first, second []experiments.Quantity, paired bool) stats.Comparison {
	firstSpans, isFirstWhole := asSpans(first)
	secondSpans, isSecondWhole := asSpans(second)
	switch {
	case !isFirstWhole || !isSecondWhole:
		return stats.MeanLives(a, b, survival(first), survival(second), run.Confidence)
	case paired:
		return Paired(experiments.Expression{}, firstSpans, secondSpans)
	}
	return Unpaired(experiments.Expression{}, firstSpans, secondSpans)
}

// meanLife is that of some runs, without an assumption about the censored ones.
func meanLife(all []experiments.Quantity) stats.Interval { return survival(all).Mean(run.Confidence) }
