package year

import (
	"math"

	"nines/experiments/stats"
)

// lossInterval returns how many incidents of some rows lose data in a year; nil if nothing keeps
// any. Each row has the exact interval of a proportion, and their errors add up in squares.
func (s *Study) lossInterval(rows []*row, confidence float64) *Estimate {
	var value, below, above float64
	for _, r := range rows {
		var lossy, unknown int64
		each := 1 - oneIf(r.calm()) // an episode without faults stands for as many losses as fit into a year
		for i := range r.episodes {
			if e := &r.episodes[i]; e.lost > 0 {
				lossy, each = lossy+1, max(each, e.lost)
			} else if e.mayLose {
				unknown++
			}
		}
		mean, low, high := max(0, r.mean(func(e *episode) float64 { return e.lost })), 0.0, each
		if n := int64(len(r.episodes)); n > 0 {
			low = float64(each * (1 - stats.AtMost(n-lossy, n, (1+confidence)/2)))
			high = float64(each * stats.AtMost(lossy+unknown, n, (1+confidence)/2))
		}
		less, more := float64(s.perYear(r)*max(0, mean-low)), float64(s.perYear(r)*max(0, high-mean))
		value, below, above = value+float64(s.perYear(r)*mean), below+float64(less*less), above+float64(more*more)
	}
	if s.losses == nil && value == 0 {
		return nil
	}
	return &Estimate{stats.Round(value), stats.Round(max(0, value-math.Sqrt(below))), stats.Round(value + math.Sqrt(above))}
}
