package figures

import (
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
)

// A request that fails has no latency. So a design that rejects half of its requests looks fast, and
// one whose requests time out seems to level off at the deadline. Papers drop captions, so the figure
// itself must warn of this survivorship bias.

// survivorsNote returns that warning for a sheet, or "" if the runs show that it needs none.
func (p *picture) survivorsNote(s sheet) string {
	worst := 0.0
	for _, m := range s.measures {
		if m.Measure.Name != "latency" || slices.ContainsFunc(s.measures, isYieldOf(m)) {
			continue
		}
		for _, point := range s.facet.points {
			if failed := p.failedShare(point, m); math.IsNaN(failed) || failed > negligibleFailures(m) {
				worst = max(worst, failed) // NaN stays
			}
		}
	}
	if worst == 0 {
		return ""
	}
	// An author replaces the whole note by its first words, because the share varies with the seed.
	usual := p.say("Successful requests only")
	if own := p.style.Rename(usual); own != usual || math.IsNaN(worst) {
		return own
	}
	return p.say("Successful requests only (up to {1} failed)", digits.Rough(100*worst, 100)+"%")
}

// isYieldOf returns a test for the yield of the workloads that a latency is about.
func isYieldOf(latency experiments.Expression) func(experiments.Expression) bool {
	return func(e experiments.Expression) bool {
		return e.Measure.Name == "yield" && e.Args["load"] == latency.Args["load"]
	}
}

// failedShare returns the share of the requests that a latency leaves out at a point. It is NaN if the
// scenario does not measure that.
func (a *artist) failedShare(point int, latency experiments.Expression) float64 {
	for _, m := range a.Variants[point].Metrics {
		if !isYieldOf(latency)(m.Expression) || m.Runs == 0 {
			continue
		}
		kind, when := m.Expression.Args["kind"], m.Expression.Args["when"]
		isOfSameRequests := kind == latency.Args["kind"] && when == latency.Args["when"]
		noneFailedAtAll := kind == "" && when == "" && m.Interval.Value == 1
		if isOfSameRequests || noneFailedAtAll {
			return 1 - m.Interval.Value
		}
	}
	return math.NaN()
}

// negligibleFailures returns the share of failed requests that hardly moves a latency: a tenth of the
// tail beyond its percentile. A mean, a distribution and a lower percentile count as p99.
func negligibleFailures(latency experiments.Expression) float64 {
	const (
		whole     = 100_000 // p100, as Arguments.Percentile counts
		usualTail = 0.01
	)
	tail := usualTail
	if strings.TrimSpace(latency.Args["percentile"]) != "" {
		tail = min(tail, float64(whole-latency.Args.Percentile("percentile"))/whole)
	}
	return tail / 10
}
