package figures

import (
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/verdicts/caveat"
)

// survivorsNote warns that the latencies of a sheet leave out failed requests. It returns "" if the
// runs show that few failed, or if the sheet draws how many did.
func (p *picture) survivorsNote(s sheet) string {
	worst := 0.0
	for _, m := range s.measures {
		drawsFailures := slices.ContainsFunc(s.measures, func(e experiments.Expression) bool { return isYieldOf(e, m.Args) })
		if !caveat.LeavesOutFailures(m.Text) || drawsFailures {
			continue
		}
		for _, point := range s.facet.points {
			failed := p.failedShare(point, m)
			if math.IsNaN(failed) || failed > negligibleFailures(m) {
				worst = max(worst, failed) // NaN stays
			}
		}
	}
	if worst == 0 {
		return ""
	}
	// An author replaces the whole note by its first words, because the share varies with the seed.
	usual := p.say(caveat.SuccessfulOnly)
	own := p.style.Rename(usual)
	if own != usual || math.IsNaN(worst) {
		return own
	}
	return p.say("Latency of successful requests only (up to {1} failed)", digits.Rough(100*worst, 100)+"%")
}

// isYieldOf tells whether a measure is the yield of just the requests that some arguments select.
func isYieldOf(e experiments.Expression, requests experiments.Arguments) bool {
	differs := func(arg string) bool { return e.Args[arg] != requests[arg] }
	return e.Measure.Name == "yield" && !slices.ContainsFunc([]string{"load", "kind", "when"}, differs)
}

// failedShare returns the share of the requests that a latency leaves out at a point. It is NaN if the
// scenario does not measure that.
func (a *artist) failedShare(point int, latency experiments.Expression) float64 {
	wholeLoad := experiments.Arguments{"load": latency.Args["load"]}
	for _, m := range a.Variants[point].Metrics {
		noneFailed := isYieldOf(m.Expression, wholeLoad) && m.Interval.Value == 1
		if m.Runs > 0 && (isYieldOf(m.Expression, latency.Args) || noneFailed) {
			return 1 - m.Interval.Value
		}
	}
	return math.NaN()
}

// negligibleFailures returns the share of failed requests that hardly moves a latency.
func negligibleFailures(latency experiments.Expression) float64 {
	const (
		p100       = 100_000 // as Arguments.Percentile counts
		usualTail  = 0.01    // a mean, a distribution and a lower percentile count as p99
		partOfTail = 0.1     // so many failures turn the p99 of all requests into the p99.1 of the successes
	)
	tail := usualTail
	if strings.TrimSpace(latency.Args["percentile"]) != "" {
		tail = min(tail, float64(p100-latency.Args.Percentile("percentile"))/p100)
	}
	return partOfTail * tail
}
