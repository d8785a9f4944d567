package decode

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim/words"
)

// weighKept reports a variant with more operations than can be kept, if a measure needs them all.
func (d *decoder) weighKept(s *experiments.Scenario, n *document.Node) {
	operations, needs := s.Operations(), s.Ungathered()
	if operations <= experiments.KeptMax || needs == nil {
		d.atMost(n, operations, experiments.GatheredMax, "operations") // closed clients count here, too
		return
	}
	d.Report(n, fmt.Sprintf("about %.3g operations in a run are too many for %s, which needs a record of every operation: at most %d", operations, needs[0].Text, int64(experiments.KeptMax)),
		fmt.Sprintf("remove that measure, or lower the rate or the duration to %.2g%% of its current value", 95*experiments.KeptMax/operations))
}

// leftOut says which of the usual measures long runs do not report.
func leftOut(f *experiments.File) caveat.List {
	var texts []string
	for _, p := range slices.Concat(f.Bases(), f.Points) {
		for _, text := range p.Scenario.LeftOut {
			if !slices.ContainsFunc(p.Scenario.Measures, func(e experiments.Expression) bool { return e.Text == text }) {
				texts = words.Once(texts, text)
			}
		}
	}
	return caveat.Of(caveat.TooManyOperations, texts, words.Grouped(int64(experiments.OperationsMax)))
}
