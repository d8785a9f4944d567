package cli

import (
	"sync"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present"
	"nines/experiments/year"
)

// estimateShares returns the reported shares of a variant whose year is known. They may take far
// longer than the verdict, so that is told as soon as they begin to work.
func (y *yearly) estimateShares(s *experiments.Scenario, of answer.Estimator, known answer.OneYear) ([]year.Share, error) {
	announce := sync.OnceFunc(func() { y.say("%s", present.BeforeShares(known)) })
	o, _ := answer.Expected(of.Options, s)
	o.Work = of.Share()
	o.Progress = func(done int64) {
		announce()
		of.Progress(known.Work + done)
	}
	shares, err := year.Shares([]*experiments.Scenario{s}, o)
	return shares[0], err
}
