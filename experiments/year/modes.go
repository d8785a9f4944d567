package year

import (
	"cmp"
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/stats"
	"nines/sim/words"
)

// culprit is what the lines have in common that share a Mode.
type culprit struct {
	sort   modes.Sort
	part   modes.Part
	rank   modes.Rank
	atOnce int
}

func culpritOf(l *estimate.Line) culprit {
	c := culprit{sort: l.Line()}
	ofOneRisk := l.First != nil && (l.Alone() || l.First == l.Second && !l.Many)
	switch {
	case l.Class != nil:
		c.part, c.rank = l.Class.Part, l.Class.Rank
	case ofOneRisk && l.First.Parts == nil && l.First.Sources > 1:
		c.part, c.atOnce = l.First.Classes[0].Part, 2
	case ofOneRisk:
		c.part, c.atOnce = l.Shared()
	}
	return c
}

func modeOf(lines []*estimate.Line, r Risk) Mode {
	c := culpritOf(lines[0])
	m := Mode{Risk: r, System: c.part.System, Role: c.part.Role, Machines: c.part.Size, Rank: string(c.rank), AtOnce: c.atOnce, Tried: r.Episodes > 0}
	var seconds, tried, failing float64 // of a year
	for _, l := range lines {
		own := float64(l.Often.PerYear * l.Often.Length)
		if seconds += own; len(l.Samples) > 0 && l.Class != nil {
			tried, failing = tried+own, failing+float64(own*l.Share)
		}
		for i := range l.Stresses {
			for _, system := range l.Stresses[i].Provocation.Stalled {
				m.Stalled = words.Once(m.Stalled, system)
			}
		}
		worst, _ := l.Provocation()
		m.Collapses = cmp.Or(m.Collapses, worst.System)
	}
	if r.PerYear > 0 {
		m.Seconds, m.Failing = stats.Round(seconds/r.PerYear), stats.Round(max(0, min(failing/cmp.Or(tried, 1), 1)))
	}
	return m
}

// largestDoubt looks above the estimate, or below it.
func largestDoubt(byMode [][]*estimate.Line, upwards bool, confidence float64) *Doubt {
	var all []Doubt
	for i, lines := range byMode {
		d := sum(lines)
		below, above := d.Margins(confidence)
		what := cmp.Or[trial.Cause](d.Unknown.Why, trial.WhyUntried).String()
		if upwards {
			all = append(all, Doubt{i, FewTrials, "", above}, Doubt{i, NotTried, "", d.Untried}, Doubt{i, NotSimulated, what, d.Unknown.More},
				Doubt{i, NotProvoked, "", d.Unprovoked}, Doubt{i, NeverSeen, "", d.Omitted() - d.Unprovoked})
		} else {
			all = append(all, Doubt{i, FewTrials, "", below}, Doubt{i, NotTried, "", d.Guessed}, Doubt{i, NotSimulated, what, d.Unknown.Less})
		}
	}
	largest := slices.MaxFunc(all, func(a, b Doubt) int { return cmp.Compare(a.Minutes, b.Minutes) })
	largest.Minutes = stats.Round(min(largest.Minutes, Minutes))
	return &largest
}
