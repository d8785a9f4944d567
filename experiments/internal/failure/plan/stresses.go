package plan

import (
	"cmp"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
)

// stresses offers to provoke the state of a line, and to try it under each placement of the leaders.
func (p *Planner) stresses(l *estimate.Line) (o offer) {
	if len(l.Samples) == 0 {
		return o
	}
	_, done := l.Provocation()
	provocations := min(l.ProvocationsNeeded(), max(estimate.Enough, 2*done), len(l.Samples)) - done
	if done > 0 && l.LeastLoad() > steady.Thin {
		provocations = 0
	}
	if provocations > 0 {
		weight, removed := p.weights.omitted, 1.0
		if p.Goal.mustProvoke(p.Estimate, l) {
			weight = 1
		}
		if done+provocations < l.ProvocationsNeeded() {
			removed -= estimate.UnseenIn(float64(done+provocations)) / estimate.UnseenIn(float64(done))
		}
		o.gain = float64(weight * removed * (l.Unprovoked + l.Unseen))
	}
	placements := p.Table.Unchecked(l.Row)
	count := provocations
	if checking := p.narrowing(min(l.Unchecked, l.Below), min(l.Unchecked, l.Above), 0); checking > o.gain {
		count, o.gain = max(count, len(placements)), o.gain+checking
	}
	for i := range count {
		step := Step{Action: Stress, Row: l.Row, Model: busiest(l), Effort: p.stressEffort(l), Stress: trial.Stress{Provoke: i < provocations}}
		if l.ProvocationsNeeded() > 1 {
			step.Model = (done + i) % len(l.Samples)
		}
		if i < len(placements) {
			step.Stress.Placement = placements[i]
		}
		o.Steps, o.cost = append(o.Steps, step), o.cost+float64(p.Costs.Trial+p.Costs.Timers)
	}
	return o
}

// busiest returns the sample whose lasting state was nearest to its capacity, and not an outage anyway.
func busiest(l *estimate.Line) (found int) {
	for i := range l.Samples {
		if strainOf(&l.Samples[i]) > strainOf(&l.Samples[found]) {
			found = i
		}
	}
	return found
}

func strainOf(s *estimate.Sample) float64 {
	const idle = 0.01 // so that the share decides between states without any measured load
	return (idle + s.Utilisation/cmp.Or(s.Weight, 1)) * (1 - s.Yield.Lasting/cmp.Or(s.Steady, 1))
}

// stressEffort is a thin load, unless the stress must also show that no request fails at the peak.
func (p *Planner) stressEffort(l *estimate.Line) steady.Effort {
	e := steady.Effort{Load: steady.Thin, Patience: l.Patience}
	if p.Table.Facts.Daily && l.Class != nil && l.Minutes == 0 && l.First.Kind.Moves {
		e.Load = steady.Windows
	}
	return e
}
