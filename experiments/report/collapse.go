package report

import (
	"cmp"
	"fmt"
	"slices"

	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/words"
)

// Collapse says that some runs of a variant collapsed and others did not, or did so much later.
type Collapse struct {
	Variant      string       `json:"variant"`
	Coordinates  Coordinates  `json:"coordinates,omitempty"`
	Metric       string       `json:"metric"`
	TippingPoint bool         `json:"tippingPoint"`
	Collapsed    int          `json:"collapsed"`
	Runs         int64        `json:"runs"`
	Replications []int64      `json:"replications"` // that collapsed
	Low          stats.Number `json:"low"`          // the metric in a collapse
	High         stats.Number `json:"high"`         // and without one
	First        stats.Number `json:"first"`        // the second at which the earliest one began
	Last         stats.Number `json:"last"`
	Text         string       `json:"text"`
}

func collapses(r *run.Result) (all []Collapse) {
	for i := range r.Variants {
		v := &r.Variants[i]
		if c := v.Collapse; c != nil {
			all = append(all, Collapse{
				Variant: v.Scenario.Name, Coordinates: NewCoordinates(v.Coordinates), Metric: collapsedMetric(c), TippingPoint: c.Tipping,
				Collapsed: len(c.Replications), Runs: c.Runs, Replications: c.Replications, Low: stats.Number(c.Low), High: stats.Number(c.High),
				First: stats.Number(c.First.Sub(sim.Start).Seconds()), Last: stats.Number(c.Last.Sub(sim.Start).Seconds()), Text: Collapsed(c, ""),
			})
		}
	}
	return all
}

func collapsedMetric(c *run.Collapse) string {
	if c.Fulfilled {
		return "fulfilled(" + c.Load + ")"
	}
	return "yield(" + c.Load + ")"
}

// Collapsed tells of a collapse in a sentence; it is empty for nil. where is empty or says whose
// runs these are, as in " with retries".
func Collapsed(c *run.Collapse, where string) string {
	if c == nil {
		return ""
	}
	n, metric, low, high := len(c.Replications), collapsedMetric(c), percentOf(c.Low), percentOf(c.High)
	switch {
	case int64(n) == c.Runs:
		return fmt.Sprintf("All %d runs collapsed%s, at different times: %s fell from %s to %s.", n, where, metric, high, low)
	case c.Tipping:
		return fmt.Sprintf("A tipping point%s: %d of %d runs collapsed, with %s at %s, while the other runs stayed at %s.", where, n, c.Runs, metric, low, high)
	case c.OtherFaults:
		return fmt.Sprintf("Faults differed between the runs%s: %s fell to %s in %d of %d runs, at a time when it was %s in the rest.", where, metric, low, n, c.Runs, high)
	}
	return fmt.Sprintf("The runs differ%s: %s fell to %s in %d of %d runs, at a time when it was %s in the rest.", where, metric, low, n, c.Runs, high)
}

// percentOf never rounds up to 100%.
func percentOf(share float64) string {
	if share > 0.99 && share < 1 {
		return fmt.Sprintf("%.1f%%", min(100*share, 99.9))
	}
	return fmt.Sprintf("%.0f%%", 100*share)
}

// collapsed tells of the variant that is divided most evenly, tipping points first, and names the
// other tipping points.
func collapsed(r *run.Result) (sentences []string) {
	var all, tipping []*run.Variant
	for i := range r.Variants {
		if v := &r.Variants[i]; v.Collapse != nil {
			if all = append(all, v); v.Collapse.Tipping {
				tipping = append(tipping, v)
			}
		}
	}
	if all == nil {
		return nil
	}
	if tipping != nil {
		all = tipping
	}
	minority := func(v *run.Variant) int64 { n := int64(len(v.Collapse.Replications)); return min(n, v.Collapse.Runs-n) }
	told := slices.MaxFunc(all, func(a, b *run.Variant) int { return cmp.Compare(minority(a), minority(b)) })
	var others []string
	for _, v := range tipping {
		if v != told {
			others = append(others, quoted(v))
		}
	}
	if sentences = []string{Collapsed(told.Collapse, with(r, told))}; others != nil {
		sentences = append(sentences, "Some runs also collapsed with "+words.Some(others, namedMax)+".")
	}
	return sentences
}
